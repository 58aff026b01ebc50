# Saves one order with the gem pg.
require 'pg'

def save_order
  connection = PG.connect(connect_timeout: 3)
  $stdin.gets
  connection.exec('BEGIN')
  price = connection.exec("SELECT price FROM prices WHERE item = 'book'").getvalue(0, 0)
  $stdin.gets
  connection.exec_params('INSERT INTO orders (id, total) VALUES ($1, $2)', [1001, price])
  connection.exec('COMMIT')
end

begin
  save_order
rescue StandardError => e
  warn "#{Time.now.utc.strftime('%FT%T.%LZ')} ERROR could not save the order: #{e.full_message(highlight: false)}"
end
