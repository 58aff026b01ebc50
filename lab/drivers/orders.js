// Saves one order with node-postgres and its pool.
const readline = require('readline');
const { Pool } = require('pg');

const lines = readline.createInterface({ input: process.stdin })[Symbol.asyncIterator]();

function fail(error) {
  console.error(`${new Date().toISOString()} ERROR could not save the order:`, error);
  process.exit(1);
}

async function saveOrder() {
  const client = await new Pool({ connectionTimeoutMillis: 3000 }).connect();
  // A lost connection is an event, which ends the process if nothing listens.
  client.on('error', fail);
  await lines.next();
  await client.query('BEGIN');
  const { rows } = await client.query("SELECT price FROM prices WHERE item = 'book'");
  await lines.next();
  await client.query('INSERT INTO orders (id, total) VALUES ($1, $2)', [1001, rows[0].price]);
  await client.query('COMMIT');
  await client.end();
}

saveOrder().catch(fail);
