# Tells which programs of a cluster run here. It reads only, connects to nothing, and uses the functions of collect.sh.

arguments_of() { tr '\000' '\n' < "/proc/$1/cmdline"; } 2> /dev/null

# Empty without the right to see it. An upgrade may have replaced the file.
executable_of() { readlink "/proc/$1/exe" 2> /dev/null | sed 's/ (deleted)$//'; }

# BusyBox has no getent, and its id takes no number.
account_entry() { getent passwd "$1" || grep "^[^:]*:[^:]*:$1:" /etc/passwd; } 2> /dev/null
account_name() { account_entry "$1" | sed 's/:.*//;q' | grep .; }

own_addresses() { contents /proc/net/fib_trie | awk '/32 host/ { print last } { last = $2 }' | distinct; }

# Sets program to what the process $pid with the name $name is; Python may run Patroni under its own name.
identify() {
  case $name in
    patroni | patroni.py) program=patroni ;;
    python* | platform-python*) arguments_of "$pid" | sed -n 2,4p | grep -qE '(^|/)patroni(\.py)?$' && program=patroni ;;
    postgres | postmaster)
      title= program=postgresql
      { read -r title < "/proc/$pid/cmdline"; } 2> /dev/null
      case $title in 'postgres: '*) program=backend && [ "$state" = T -o "$state" = t ] ;; esac
      ;;
    etcd | haproxy | pgbouncer) program=$name ;;
    *) return 1 ;;
  esac
}

# A host also sees the processes of its containers.
shares_namespace() { [ ! -e "/proc/$pid/ns/$1" ] || [ "/proc/$pid/ns/$1" -ef "/proc/$$/ns/$1" ]; }

is_cluster_account() {
  [ "$1" = 0 ] || [ "$1" = "${SUDO_UID:-$own_uid}" ] ||
    account_name "$1" | grep -qxE 'postgres|patroni|etcd|haproxy|pgbouncer|gitlab-psql|enterprisedb'
}

# Through a link to a setuid program, any user can give a process of root a name and arguments.
is_disguised() {
  [ "$uid" = 0 ] || return 1
  executable=$(executable_of "$pid")
  case ${executable##*/} in '' | *python* | "$name"*) return 1 ;; esac
}

# Anybody on a host can call a process pgbouncer, and would then be sent Patroni's login.
is_trusted() {
  ! is_disguised || return 1
  if [ -n "$in_container" ] || is_cluster_account "$uid"; then return 0; fi
  case $program in
    haproxy | pgbouncer) [ "${unit#*"$program"}" != "$unit" ] ;;
    *) [ -n "$unit" ] || [ "$uid" -lt 1000 ] ;;
  esac
}

# "PROGRAM PID PARENT STATE AGE UID GID UNIT" of each process, or "unasked PROGRAM REASON".
processes() (
  set +f
  IFS=' 	'
  read -r uptime _ < /proc/uptime
  for folder in /proc/[0-9]*; do
    set -f
    { read -r line < "$folder/stat"; } 2> /dev/null || continue
    pid=${folder##*/} name=${line#*(} uid= gid= unit=
    name=${name%)*}
    set -- ${line##*)}
    state=${1:-Z}
    [ "$state" != Z ] && [ $# -ge 20 ] && identify && shares_namespace net || continue
    while read -r key value _; do case $key in Uid:) uid=$value ;; Gid:) gid=$value && break ;; esac; done < "$folder/status"
    [ -n "$in_container" ] || unit=$(sed -n 's#.*:/system.slice/\(.*/\)*\([^/]*\)\.service$#\2#p' "$folder/cgroup" | head -n 1)
    case $unit in cron* | atd | ssh* | supervisor* | rc-local | *runsvdir) unit= ;; esac
    [ -n "$gid" ] || continue
    if ! shares_namespace pid; then echo "unasked $program container"
    elif ! is_trusted; then echo "unasked $program account"
    else echo "$program $pid $2 $state $((${uptime%.*} - ${20} / 100)) $uid $gid $unit"
    fi
  done
)

pids_of() { printf '%s\n' "$found" | sed -n "s/^$1 \([0-9]*\).*/\1/p"; }

# The paths that match the script $2 among the arguments of the program $1, or else $3 on a host.
paths_of() {
  for pid in $(pids_of "$1"); do arguments_of "$pid" | sed -n "$2" | rooted "$(readlink "/proc/$pid/cwd" || pwd)"; done | distinct
  [ -n "$in_container$(pids_of "$1")" ] || existing "$root$3"
}

proxy_paths() { paths_of haproxy '/^-f$/{n;p;}' /etc/haproxy/haproxy.cfg; }
proxy_files() { for path in $(proxy_paths); do if [ -d "$path" ]; then existing "$path/*.cfg"; else echo "$path"; fi; done; }

show() {
  program=$1
  shift
  for file; do [ -r "$file" ] || { mark closed "$program"; return; }; done
  mark configuration "$program"
  contents "$@" | head -c 262144 | without_secrets "$1"
}

pooler() {
  set -- "$1" $(contents "$1" | sed -n 's/^%include[[:space:]]*//p' | rooted "${1%/*}")
  show pgbouncer "$@"
  # A login that is sure to fail is not tried, as the log would show it.
  logins=$(setting auth_file "$@" | rooted "${1%/*}")
  if [ -r "$logins" ] && [ -z "$(setting auth_user "$@")" ] && [ "$(setting auth_type "$@")" != any ]; then
    mark logins
    sed -n 's/^"\([^"]*\)".*/\1/p' "$logins"
  fi
}

# The arguments of a process may name any user's file.
is_installed() { [ "${1#/etc/}" != "$1" ] || is_cluster_account "$(stat -c %u "$1")"; }

# The unit that starts Patroni with the file $1; Debian's template takes the file's name.
unit_for() {
  for unit_file in $units; do
    grep -qsF " $1" "$unit_file" && [ "${unit_file%.service}" != "$unit_file" ] && basename "$unit_file" .service && return
  done
  case $units in */patroni@.service*) echo "patroni@$(basename "$1" .yml)" ;; esac
}

# Marks the configuration $1 if Patroni has used its data directory, and no process is seen to run with it.
idle_member() {
  stored=$(named patroni.dynamic.json $(setting data_dir "$1" | head -n 1 | rooted))
  [ -n "$stored" ] && is_installed "$1" || return 0
  for pid in $(pids_of patroni); do
    for argument in $(arguments_of "$pid"); do [ ! "$argument" -ef "$1" ] || return 0; done
  done
  mark idle "$1 $(stat -c '%u %g' "$stored")" "$(unit_for "$1")"
}

# What a host is set up to run.
installed() {
  find_places
  for program in patroni etcd haproxy pgbouncer; do
    unit=$(set +f; for link in "$root"/etc/systemd/system/*.wants/"$program"@*.service; do [ -L "$link" ] && basename "$link" .service && break; done)
    wish=$(briefly systemctl is-enabled "${unit:=$program}")
    [ "$wish" != disabled ] || [ "$(briefly systemctl is-failed "$unit")" != failed ] || wish=enabled
    case $wish in enabled* | disabled | masked*) mark unit "$program" "$unit ${wish%-*}" ;; esac
  done
  for file in $agents; do idle_member "$file"; done
  for file in $agents; do
    [ ! -r "$file" ] || [ -n "$(setting data_dir "$file" $variables $units)" ] || continue
    is_installed "$file" || continue
    mark path PATRONI_YML "$file"
    break
  done
  for file in $(named patroni.dynamic.json $data | head -n 1); do mark owner "$(stat -c '%u %g' "$file")"; done
  mark path PATRONI "$(contents $units | sed -n 's#^ExecStart=\(/[^ ]*/patroni\)\( .*\)*$#\1#p' | head -n 1)"
}

# The ports on which something listens. Another user may have taken one that a proxy or pooler is configured for.
ports() {
  for listener in $(contents /proc/net/tcp /proc/net/tcp6 | awk '$4 == "0A" { sub(/.*:/, "", $2); print $2, $8 }' | distinct); do
    mark port "${listener% *}"
    is_cluster_account "${listener#* }" || printf '%s\n' "$found" | grep -qE "^(haproxy|pgbouncer)( [^ ]+){4} ${listener#* } " ||
      mark foreign "${listener% *}"
  done
}

# The file of each supervisord that runs here. On a host, a step gives that file to sudo, so it must be the system's.
supervisor_files() {
  for pid in $(set +f; grep -lxE 'supervisord|python[0-9.]*' /proc/[0-9]*/comm 2> /dev/null | cut -d/ -f3); do
    arguments_of "$pid" | sed -n 1,3p | grep -qE '(^|/)supervisord$' && shares_namespace pid && shares_namespace net || continue
    named=$(arguments_of "$pid" | sed -nE '/^(-n?c|--configuration)$/{n;p;}; s/^--configuration=//p' | rooted "$(readlink "/proc/$pid/cwd")")
    for file in $(existing ${named:-/etc/supervisord.conf} ${named:-/etc/supervisor/supervisord.conf} | head -n 1); do
      if [ -n "$in_container" ] || [ "${file#/etc/}" != "$file" ]; then echo "$file"; fi
    done
  done
}

# "PROGRAM NAME" of each program that supervisorctl can control with the file $1, and that starts by itself or runs.
supervised() {
  included=$(setting files "$1" | tr ' ' '\n' | rooted "${1%/*}")
  contents "$1" $(for pattern in $included; do existing "$pattern"; done) | awk -v running="$(printf '%s\n' "$found" | cut -d' ' -f1 | tr '\n' ' ')" '
    function take(text) { if (match(text, /patroni|etcd|haproxy|pgbouncer/)) program[name] = substr(text, RSTART, RLENGTH) }
    /^\[/ { name = group = "" }
    /^\[rpcinterface:/ { is_open = 1 }
    /^\[group:/ { split($0, words, /[]:]/); group = words[2] }
    /^\[program:/ { split($0, words, /[]:]/); name = words[2]; if (name ~ /^(patroni|etcd|haproxy|pgbouncer)$/) program[name] = name }
    group && /^programs[ \t]*=/ { for (n = split($0, words, /[=, \t]+/); n > 1; n--) prefix[words[n]] = group ":" }
    name && /^command[ \t]*=/ && match($0, /[=\/ ](patroni|etcd|haproxy|pgbouncer)( |$)/) { take(substr($0, RSTART, RLENGTH)) }
    name && /^autostart[ \t]*=[ \t]*[^t \t]/ { is_manual[name] = 1 }
    END {
      for (name in program) count[program[name]]++
      for (name in program)
        if (is_open && count[program[name]] == 1 && (!is_manual[name] || index(running, program[name]))) print program[name], prefix[name] name
    }'
}

survey() {
  mark user "$(id -u)"
  [ -r /proc/1/stat ] || mark closed processes
  found=$(processes)
  for process in $found; do mark process "$process"; done
  for address in $(own_addresses); do mark address "$address"; done
  ports
  for file in $(supervisor_files); do for entry in $(supervised "$file"); do mark supervised "$entry" "$file"; done; done
  [ -n "$in_container" ] || installed
  files=$(proxy_files)
  [ -z "$files" ] || { mark path HAPROXY_CFG "$(proxy_paths | head -n 1)"; show haproxy $files; }
  for main in $(paths_of pgbouncer '/\.ini$/p' /etc/pgbouncer/pgbouncer.ini); do pooler "$main"; done
  mark end
}
