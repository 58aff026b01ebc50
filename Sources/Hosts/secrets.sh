# Copies a configuration from standard input; the argument is its path.
without_secrets() {
  sed -E \
    -e 's#(://[^/:@ ]*:)[^@ ]*@#\1hidden@#g' \
    -e 's/(stats auth|[[:space:]-]password)[[:space:]]+[^=: ].*/\1 hidden/' \
    -e 's/("[^"]*(pass|secret|token|command|conninfo)[^"]*": *)"([^"\\]|\\.)*"/\1"hidden"/g' \
    -e 's/^([a-z_]*(command|conninfo)[[:space:]]*=).*/\1 hidden/' \
    -e '/^[{]/!s/((pass|PASS|secret|SECRET|token|TOKEN)(word|WORD|wd)?["'\'']?[[:space:]]*:)[[:space:]].*/\1 hidden/' \
    -e 's/((pass|PASS|secret|SECRET|token|TOKEN)[A-Za-z_]*[[:space:]]*=[[:space:]]*)("[^"]*"|'\''[^'\'']*'\''|[^"'\'' ]*)/\1hidden/g'
}
