# Asks the proxies and poolers that survey.sh has found; patience is the seconds that each answer may take.

# BusyBox's timeout would leave an orphan to the container's first process.
limited() {
  { "$@" <&3 & } 3<&0
  job=$! turns=$((patience * 10))
  while kill -0 "$job"; do
    [ $((turns -= 1)) -ge 0 ] || kill -9 "$job"
    sleep 0.1 || { sleep 1; turns=$((turns - 9)); }
  done
  wait "$job"
} 2> /dev/null

relay='import socket, sys
if sys.argv[2:]: link = socket.create_connection(tuple(sys.argv[1:]))
else: link = socket.socket(socket.AF_UNIX); link.connect(sys.argv[1])
request = sys.stdin.buffer.read()
if request: link.sendall(request); sys.stdout.buffer.write(link.makefile("rb").read())'

# Succeeds as well if there is no tool that could tell.
knock() {
  if has bash; then limited bash -c 'exec 4<> "/dev/tcp/$0/$1"' "$@"
  elif has python3; then limited python3 -Ic "$relay" "$@"
  elif nc -h 2>&1 | grep -q -e '-z'; then limited nc -z "$@"
  fi
}

talk_to_port() {
  if has bash; then limited bash -c 'exec 4<> "/dev/tcp/$0/$1" && cat >&4 && exec cat <&4' "$@"
  elif has python3; then limited python3 -Ic "$relay" "$@"
  else limited nc "$@"
  fi
}

talk_to_socket() {
  if has socat; then limited socat - "UNIX-CONNECT:$1"
  elif has perl; then limited perl -MIO::Socket::UNIX -e '$s = IO::Socket::UNIX->new($ARGV[0]) or exit 1; print $s <STDIN>; print <$s>' "$1"
  elif has python3; then limited python3 -Ic "$relay" "$1"
  else limited nc "local:$1"
  fi
}

# The address, the path and the login of the first page of statistics without TLS.
statistics_page() {
  contents "$@" | awk '
    function close_section() { if (path && bind && !done++) print bind "\n" path "\n" login; bind = path = login = "" }
    $1 ~ /^(global|defaults|listen|frontend|backend)$/ { close_section() }
    $1 == "bind" && !/ ssl/ && !bind { bind = $2; sub(/,.*/, "", bind) }
    $1 == "stats" && $2 == "enable" && !path { path = "/haproxy?stats" }
    $1 == "stats" && $2 == "uri" { path = $3 }
    $1 == "stats" && $2 == "auth" { login = $3; gsub(/"/, "", login) }
    END { close_section() }'
}

statistics() {
  files=$(proxy_files)
  # Perl before 5.26 loads modules from the working folder.
  cd / || return
  for socket in $(contents $files | awk '$1 == "stats" && $2 == "socket" { sub(/^unix@/, "", $3); print $3; exit }'); do
    [ -S "$socket" ] || continue
    echo 'show stat' | talk_to_socket "$socket"
    case $? in 0 | 137) return ;; esac
  done
  set -- $(statistics_page $files)
  [ $# -ge 2 ] || return
  case ${1%:*} in '' | '*' | 0.0.0.0 | :: | '[::]') host=127.0.0.1 ;; *) host=${1%:*} ;; esac
  # The page's password travels in clear text, and a floating address may be on another host.
  case $host in *[!0-9.]*) host=$(address_of "$host") ;; esac
  own_addresses | grep -qxF "${host:-none}" || [ "${host%%.*}" = 127 ] || return
  {
    printf 'GET %s;csv HTTP/1.0\r\n' "$2"
    [ $# = 2 ] || printf 'Authorization: Basic %s\r\n' "$(printf %s "$3" | base64 | tr -d '\n')"
    printf '\r\n'
  } | talk_to_port "$host" "${1##*:}"
}

address_of() { limited getent ahosts "$1" | sed -n 's/^\([0-9.]*\)[[:space:]].*/\1/p' | head -n 1; }
ipv6_address_of() { limited getent ahostsv6 "$1" | sed 's/[[:space:]].*//;q'; }

# "PORT COUNT" of the connections that the pooler's account has open to each target's port.
pooler_connections() {
  pooler_uid=$(printf '%s\n' "$found" | awk '$1 == "pgbouncer" { print $6; exit }')
  for port in $(printf '%s\n' "${pooler_uid:+$targets}" | sed 's/.*://' | distinct); do
    contents /proc/net/tcp /proc/net/tcp6 |
      awk -v port="$port" -v uid="$pooler_uid" '$3 ~ sprintf(":%04X$", port) && $4 == "01" && $8 == uid { count++ } END { print port, count + 0 }'
  done
}

# How an operator can give orders to the proxy and the pooler with the tools that are here.
controls() {
  for socket in $(contents $(proxy_files) | awk '$1 == "stats" && $2 == "socket" && /level[ \t]+admin/ { sub(/^unix@/, "", $3); print $3 }'); do
    if [ -S "$socket" ] && has socat; then mark admin "$socket"; fi
  done
  account=$(printf '%s\n' "$found" | awk '$1 == "pgbouncer" { print $6; exit }')
  [ -n "$account" ] && has psql || return 0
  for main in $(paths_of pgbouncer '/\.ini$/p' /etc/pgbouncer/pgbouncer.ini); do
    folder=$(setting unix_socket_dir "$main" | tail -n 1) port=$(setting listen_port "$main" | tail -n 1)
    [ ! -S "${folder:=/tmp}/.s.PGSQL.${port:=6432}" ] || mark console "$(account_name "$account")" "$folder $port"
  done
}

entrance() {
  found=$(processes)
  for name in $(printf '%s\n' "$targets" | sed 's/:[0-9]*$//' | distinct); do
    mark resolved "$name" "$(address_of "$name")" &
    mark ipv6 "$name" "$(ipv6_address_of "$name")" &
  done
  for target in $targets; do knock "${target%:*}" "${target##*:}" || mark unreached "$target" & done
  # The columns are pxname, svname, status, check_status and addr. A quoted text between them may have commas.
  table=$([ -z "$has_proxy" ] || statistics | sed 's/"[^"]*"//g' | cut -d, -f1,2,18,37,74 | head -n 2000)
  wait
  # The copy of the configuration lacks these rules, since their conditions may have secrets.
  if contents $(proxy_files) | grep -qE '^[^#]*(accept-proxy|expect-proxy|tcp-request .*(reject|silent-drop))'; then mark selective; fi
  for count in $(pooler_connections); do mark pooled "$count"; done
  controls
  mark statistics
  printf '%s\n' "$table"
  mark end
}

# The connections that this container has accepted since its start.
accepted() { awk '$1 == "Tcp:" && $7 ~ /^[0-9]+$/ { print $7 }' /proc/net/snmp; }

# Waits so many seconds for any connection, such as a health check.
arrival() {
  before=$(accepted)
  while [ -n "$before" ] && [ "$(accepted)" = "$before" ]; do
    [ $((seconds -= 1)) -ge 0 ] || { mark nothing; break; }
    sleep 1
  done
  mark end
}
