# Prints the logs and the configuration of this host for failscope. It reads only, and writes no file.
# since and until are seconds since 1970. FAILSCOPE_ROOT names the mounted disk of another host.
root=${FAILSCOPE_ROOT:-}
PATH=$PATH:/usr/sbin:/usr/local/bin:/opt/gitlab/embedded/bin
export LC_ALL=C
nl='
'

# No log can know the token, so none can forge a mark.
mark() { printf '\n%s %s %s %s\n' "$token" "$1" "${2:-}" "${3:-}"; }
has() { command -v "$1" > /dev/null; }
briefly() { if has timeout; then timeout 5 "$@"; else "$@"; fi 2> /dev/null; }
distinct() { awk 'NF && !seen[$0]++'; }

# The values of a key in YAML, postgresql.conf or an ini file.
setting() {
  key=$1
  shift
  cat "$@" /dev/null 2> /dev/null | sed -n "s/^[[:space:]]*${key}[[:space:]]*[:=][[:space:]]*[\"']\{0,1\}\([^\"'#[:space:]]*\).*/\1/p"
}

# Processes and units name files that lie elsewhere; units do so while they are stopped, too.
commands() {
  [ -z "$root" ] && briefly ps -eo user=,args= | grep -E '^ *(root|postgres|patroni|gitlab)'
  cat "$root"/etc/systemd/system/patroni*.service "$root"/etc/systemd/system/patroni*.d/* \
    "$root"/usr/lib/systemd/system/patroni*.service "$root"/lib/systemd/system/patroni*.service 2> /dev/null | grep '^ExecStart='
}

existing() { for path; do if [ -e "$path" ]; then readlink -f "$path"; fi; done | distinct; }
rooted() { while read -r path; do case $path in /*) printf '%s\n' "$root$path" ;; esac; done; }

find_places() {
  running=$(commands)
  agents=$(existing $(printf '%s\n' "$running" | sed -n 's#.*patroni  *\(/[^ ]*\.ya\{0,1\}ml\).*#\1#p' | rooted) \
    "$root"/etc/patroni/*.y*ml "$root"/etc/patroni.y*ml "$root"/var/opt/gitlab/patroni/patroni.yaml)
  data=$(existing $({ setting data_dir $agents; printf '%s\n' "$running" | sed -n 's#.*postgres -D \(/[^ ]*\).*#\1#p'; } | rooted))
  [ -n "$data" ] || data=$(existing "$root"/var/lib/pgsql/*/data "$root"/var/lib/postgresql/*/main "$root"/pg/data)
  poolers=$(existing "$root"/etc/pgbouncer/*.ini "$root"/var/opt/gitlab/pgbouncer/*.ini)
}

folders() {
  existing $(
    setting dir $agents | rooted
    for folder in $data; do
      for name in log pg_log $(setting log_directory $agents "$folder/postgresql.conf") \
        $(sed -n 's#^[a-z]* \(.*\)/.*#\1#p' "$folder/current_logfiles" 2> /dev/null); do
        case $name in /*) echo "$root$name" ;; *) echo "$folder/$name" ;; esac
      done
    done
    for name in patroni postgresql postgres pgbouncer haproxy etcd consul repmgr; do
      printf '%s\n' "$root/var/log/$name" "$root/var/log/gitlab/$name" "$root/pg/log/$name"
    done
  )
}

# "CHANGED INODE SIZE PATH" of each log, the oldest first. Links are not followed: with sudo, one could lead to any file.
logs() {
  find $places $(existing $(setting logfile $poolers | rooted)) "$root"/var/log/haproxy.log* $syslogs -maxdepth 1 -type f \
    \( -name '*.log*' -o -name '*.csv*' -o -name 'postgres*.json*' -o -name current -o -name '@*.[su]' -o -name 'syslog*' -o -name 'messages*' \) \
    ! -name "*$nl*" -exec stat -c '%Y %i %s %n' {} + 2> /dev/null | sort -nk1,1 | distinct
}

# The seconds of the first or the last line that begins with a date, whatever its zone.
stamp() {
  awk -v which="$1" 'NR > 1 && match(substr($0, 1, 36), /^[^ \t]?[^ \t0-9]* ?2[0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9][ T_][0-9][0-9]:[0-9][0-9]/) {
    split(substr($0, RSTART + RLENGTH - 16, 16), t, /[^0-9]/)
    y = t[1] - (t[2] + 0 < 3); m = (t[2] + 9) % 12
    found = ((y * 365 + int(y / 4) + int((153 * m + 2) / 5) + t[3] - 719484) * 24 + t[4]) * 3600 + t[5] * 60
    if (which == "first") exit
  } END { if (found) printf "%.0f\n", found }'
}

# Sets low and high to offsets before and after the place where the file reaches a time.
bisect() {
  low=0 high=$size
  while [ $((high - low)) -gt 131072 ]; do
    middle=$(((low + high) / 2))
    time=$(tail -c "+$middle" "$file" | head -c 65536 | stamp first)
    [ -n "$time" ] || return 0
    if [ "$time" -lt "$1" ]; then low=$middle; else high=$middle; fi
  done
}

# The last line was written when the file was changed, which relates the log's unknown zone to the period.
excerpt() {
  case $(head -c 2 "$file" | od -An -tx1) in
    *1f*8b) gzip -dc "$file"; return ;;
    *28*b5 | *fd*37 | *42*5a) cat "$file"; return ;;
  esac
  last=$(tail -c 262144 "$file" | stamp last)
  [ -n "$last" ] || { cat "$file"; return; }
  bisect $((until + 15 * 3600))
  end=$high
  bisect $((last - changed + since - margin))
  [ "$end" -gt "$low" ] || return 0
  tail -c "+$((low + 1))" "$file" | head -c $((end - low)) | if [ "$low" = 0 ]; then cat; else
    awk 'on || NR > 1 && /^[^ \t]*2[0-9][0-9][0-9]-|^< 2/ { on = 1; print }'
  fi
}

journal() { journalctl ${root:+"--root=$root"} --quiet --no-pager --all --output short-iso-precise "$@"; }

# Without the rights for it, journalctl prints nothing and succeeds.
find_journal() {
  syslogs= reads_journal=
  if has journalctl && [ -n "$(journal --system --lines 1 2> /dev/null)" ]; then
    reads_journal=1
  else
    if [ -z "$root" ] && [ -S /run/systemd/journal/socket ] && [ "$(id -u)" != 0 ]; then mark refused journal; fi
    syslogs=$(existing "$root"/var/log/syslog* "$root"/var/log/messages*)
  fi
}

configuration() {
  for file in "$@" $agents $poolers $(for folder in $data; do existing "$folder/patroni.dynamic.json"; done | grep '/patroni.dynamic.json$') \
    $(existing "$root"/etc/haproxy/*.cfg "$root"/etc/haproxy/conf.d/*.cfg "$root"/etc/default/etcd "$root"/etc/etcd/etcd.conf* "$root"/etc/repmgr.conf); do
    [ -r "$file" ] || { mark refused "$file"; continue; }
    [ "$(wc -c < "$file")" -le 262144 ] || mark cut "$file"
    mark configuration "$file"
    head -c 262144 "$file" | without_secrets "$file"
  done
}

fields() {
  changed=${1%% *} file=${1#* }
  inode=${file%% *} file=${file#* }
  size=${file%% *} file=${file#* }
}

version() {
  [ -n "$root" ] || mark version "$(briefly patroni --version)"
}

describe() {
  configuration
  version
}

# A link must keep its name or its folder: with sudo, one could lead to any file.
audit() {
  configuration $(
    for folder in $data $(setting config_dir $agents | rooted); do existing "$folder/pg_hba.conf" "$folder/postgresql.auto.conf"; done |
      grep -E '/(pg_hba|postgresql[.]auto)[.]conf$'
    existing $(sed -n 's/^%include[[:space:]]*//p' $poolers /dev/null 2> /dev/null | sed 's#^[^/]#/etc/pgbouncer/&#' | rooted) |
      grep '/etc/pgbouncer/'
    existing "$root"/etc/patroni_env.conf "$root"/etc/repmgr/*/repmgr.conf "$root"/etc/etcd/etcd.y*ml "$root"/etc/systemd/system/etcd.service
  )
  version
}

collect() {
  margin=300
  [ "$(date +%z)" = "$(date -d "@$since" +%z 2> /dev/null)" ] || margin=3900
  configuration
  if [ -n "$reads_journal" ]; then
    mark log journal
    journal --since "@$((since - 300))" --until "@$((until + 300))" || mark failed journal
  fi
  for entry in $(logs); do
    fields "$entry"
    [ "$changed" -ge $((since - 300)) ] && [ "$size" -gt 0 ] || continue
    [ -r "$file" ] || { mark refused "$file"; continue; }
    mark log "$file"
    excerpt || mark failed "$file"
  done
  version
}

# A clone or a rewind copies another member's logs with the data directory; this goes to the first line after that.
skip_inherited() {
  case $file in "$pgdata"/*) ;; *) return 0 ;; esac
  ! grep -qsxE 'pg_rewind|pg_basebackup' /proc/[0-9]*/comm || [ -e "$pgdata/postmaster.pid" ] || return 1
  copied=$(stat -c %Y "$pgdata"/backup_label* "$pgdata/backup_manifest" 2> /dev/null | sort -n | tail -n 1)
  eval "seen=\${at_copy$inode:-}"
  [ -n "$copied" ] && [ "$copied" != "$seen" ] || return 0
  own=$size last=$(tail -c 65536 "$file" | sed 's/^{"timestamp":"//' | { echo; cat; } | stamp last)
  if [ "$changed" -gt "$copied" ] || [ -n "$(find "$file" -newer "$pgdata/postmaster.opts" 2> /dev/null)" ] && [ -n "$last" ]; then
    own=$(head -c "$size" "$file" | awk -v limit="$(date -u -d "@$((copied + (last - changed + 86850) / 900 * 900 - 86400))" '+%F %T')" '
      match(substr($0, 1, 40), /2[0-9][0-9][0-9]-..-.. ..:..:../) && substr($0, RSTART, 19) >= limit { exit }
      { bytes += length($0) + 1 } END { printf "%.0f\n", bytes }')
  fi
  if [ -n "${at_round:-}" ] || [ "$own" -gt "$at" ]; then at=$own; fi
  eval "at_$inode=$at at_copy$inode=$copied"
  mark at "$inode $at"
  mark at "copy$inode $copied"
}

# Each second, prints what is new and how far it has read; a later connection sets these positions before it begins.
follow() {
  while :; do
    for entry in $(logs); do
      fields "$entry"
      eval "at=\${at_$inode:-}"
      if [ -z "$at" ]; then
        at=0
        if [ -z "${at_round:-}" ] && [ "$size" -gt 1048576 ]; then at=$((size - 1048576)); fi
        # A rotated name that is new is a copy of what was read.
        case $file in *.log | *.csv | *.json | */current | */syslog | */messages) ;; *) at=$size ;; esac
        [ "$changed" -ge "$since" ] || at=$size
        eval "at_$inode=$at"
        mark at "$inode $at"
      fi
      case $file in *.gz | *.zst | *.xz | *.bz2 | */@*) continue ;; esac
      if [ -n "${pgdata:-}" ] && { [ "$size" != "$at" ] || [ -z "${at_round:-}" ]; }; then skip_inherited || continue; fi
      [ "$size" != "$at" ] || continue
      [ -r "$file" ] || { mark refused "$file"; continue; }
      [ "$size" -gt "$at" ] || at=0
      [ $((size - at)) -le 8388608 ] || size=$((at + 8388608))
      # The name may have gone to a new file since it was listed.
      {
        [ "$(stat -Lc %i /dev/stdin)" = "$inode" ] || continue
        mark log "$file"
        tail -c "+$((at + 1))" | head -c $((size - at))
      } < "$file"
      eval "at_$inode=$size"
      mark at "$inode $size"
    done
    if [ -n "$reads_journal" ]; then
      if [ -n "${at_journal:-}" ]; then set -- --after-cursor "$at_journal"; else set -- --since "@$since"; fi
      lines=$(journal --show-cursor "$@")
      cursor=$(printf '%s\n' "$lines" | sed -n '$s/^-- cursor: //p')
      if [ -n "$cursor" ]; then
        at_journal=$cursor
        mark log journal
        printf '%s\n' "$lines" | sed '$d'
        mark at "journal $cursor"
      fi
    fi
    at_round=1
    mark at round 1 || exit
    [ -z "${rounds:-}" ] || [ $((rounds -= 1)) -gt 0 ] || return 0
    sleep 1
  done
}

main() {
  IFS=$nl
  token=$(od -An -N8 -tx1 /dev/urandom | tr -d ' ')
  printf '\nfailscope.host/1 %s' "$token"
  if [ -n "$root" ]; then mark host "$(cat "$root/etc/hostname")"; else mark host "$(uname -n)"; fi
  mark zone "$(date +%z)" "$(readlink "$root/etc/localtime" | sed 's#.*zoneinfo/##')"
  mark clock "$(date +%s)"
  # In a container, the caller knows the folders.
  if [ -n "${only:-}" ]; then
    places=$only poolers= syslogs= reads_journal=
    "$1"
    return
  fi
  find_places
  places=
  [ "$1" = audit ] || places=$(folders)
  for folder in $places $data $(existing "$root"/etc/patroni "$root"/var/lib/pgsql "$root"/var/log/gitlab); do
    [ -r "$folder" ] || mark refused "$folder"
  done
  [ "$1" = audit ] || find_journal
  "$1"
  mark end
}
