# Prints the logs and the configuration of this host for failscope. It reads only, and writes no file.
# since and until are seconds since 1970. FAILSCOPE_ROOT names the mounted disk of another host.
root=${FAILSCOPE_ROOT:+$(readlink -f "$FAILSCOPE_ROOT" || echo "$FAILSCOPE_ROOT")}
root=${root%/}
export LC_ALL=C
nl='
'
programs=$(printf '%s\n' patroni postgresql postgres pgbouncer haproxy etcd consul repmgr repmgrd)

# No log can know the token, so none can forge a mark.
mark() { printf '\n%s %s %s %s\n' "$token" "$1" "${2:-}" "${3:-}"; }
briefly() { if has timeout; then timeout 5 "$@"; else "$@"; fi 2> /dev/null; }
distinct() { awk 'NF && !seen[$0]++'; }
contents() { for path; do cat "$path" && echo; done 2> /dev/null; }

# The values of a key in YAML, JSON, postgresql.conf, an ini file or a unit.
setting() {
  key=$1
  shift
  contents "$@" | sed -nE "s/^([^#;]*[[:space:]{,=])?[[:space:]]*[\"']?(${key})[\"']?[[:space:]]*[:=][[:space:]]*//p" |
    tr -d '[]' | sed -E "s/^(\"([^\"]*)|'([^']*)|([^\"'#,}]*)).*/\2\3\4/; s/[[:space:]]+\$//"
}

# Goes from the folder $1 along the pattern $2 after $3 links, by hand, as an absolute link would leave a mounted disk.
walk() {
  case $2 in
    '') printf 'found %s\n' "${1:-/}" ;;
    /* | ./*) walk "$1" "${2#*/}" "$3" ;;
    ../*) if [ "$1" = "$root" ]; then walk "$1" "${2#*/}" "$3"; else walk "${1%/*}" "${2#*/}" "$3"; fi ;;
    *)
      [ ! -d "$1" ] || [ -x "$1" ] || printf 'shut %s\n' "$1"
      for step in "$1"/${2%%/*}; do
        case $step in *"$nl"*) continue ;; esac
        if [ -L "$step" ] && [ "$3" -lt 10 ]; then
          target=$(readlink "$step")
          case $target in /*) target=$(walk "$root" "$target/" $(($3 + 1))) ;; *) target=$(walk "$1" "$target/" $(($3 + 1))) ;; esac
          case $target in
            found*) walk "${target#found }" "${2#*/}" "$3" ;;
            *) printf '%s\n' "${target:-broken $step}" ;;
          esac
        elif [ -e "$step" ] && [ ! -L "$step" ]; then
          walk "$step" "${2#*/}" "$3"
        fi
      done
      ;;
  esac
}

# Where patterns lead: to what is "found", to a folder that is "shut", or to a link that is "broken".
reached() {
  how=$1
  shift
  for path; do set +f; walk "$root" "${path#"$root"}/" 0; done | sed -n "s/^$how //p" | distinct
}
existing() { reached found "$@"; }
rooted() { while read -r path; do case $path in /*) printf '%s\n' "$root$path" ;; ?*) [ -z "${1:-}" ] || printf '%s\n' "$1/$path" ;; esac; done; }

# The files of a name in some folders; a link must keep that name, since with sudo it could lead to any file.
named() {
  name=$1
  shift
  for folder; do existing "$folder/$name"; done | grep "/$name\$" | distinct
}

# Processes and units name files that lie elsewhere; units do so while they are stopped, too.
find_places() {
  units=$(for name in patroni etcd pgbouncer repmgr; do
    existing "$root/etc/systemd/system/$name*.service" "$root/etc/systemd/system/$name*.d/*" \
      "$root/usr/lib/systemd/system/$name*.service" "$root/lib/systemd/system/$name*.service"
  done)
  running=$(
    [ -z "$root" ] && briefly ps -A -o user= -o args= | grep -E '^ *(root|postgres|patroni|gitlab-[a-z+]*) '
    contents $units | grep '^ExecStart='
  )
  agent_paths=$(
    printf '%s\n' "$running" | sed -n 's#.*patroni  *\(/[^ ]*\.ya\{0,1\}ml\).*#\1#p' | rooted
    printf '%s\n' /etc/patroni/*.y*ml /etc/patroni.y*ml /var/opt/gitlab/patroni/patroni.yaml | rooted
  )
  agents=$(existing $agent_paths)
  variables=$(named patroni_env.conf "$root/etc"; named env.conf "$root/etc/patroni")
  data_paths=$({
    setting 'data_dir|PATRONI_POSTGRESQL_DATA_DIR' $agents $variables $units
    printf '%s\n' "$running" | sed -nE 's#.*(postgres|postmaster) -D (/[^ ]*).*#\2#p'
  } | rooted)
  [ -n "$(existing $data_paths)" ] || data_paths=$data_paths$nl$(printf '%s\n' /var/lib/pgsql/*/data /var/lib/pgsql/data /var/lib/postgresql/*/main /pg/data | rooted)
  data=$(existing $data_paths)
  poolers=$(existing "$root"/etc/pgbouncer/*.ini "$root"/var/opt/gitlab/pgbouncer/*.ini)
  stores=$(existing "$root"/etc/default/etcd "$root"/etc/etcd/etcd.conf* "$root"/etc/etcd/etcd.y*ml "$root"/etc/systemd/system/etcd.service)
  managers=$(existing "$root"/etc/repmgr.conf "$root"/etc/repmgr/repmgr.conf "$root"/etc/repmgr/*/repmgr.conf)
  settings=$(existing $data $(setting config_dir $agents | rooted))
}

# The files to which a program is known to write.
declared_logs() {
  for folder in $data; do contents "$folder/current_logfiles" | sed 's/^[a-z]* //' | rooted "$folder"; done
  setting 'logfile|log_file|log-outputs|ETCD_LOG_OUTPUTS' $poolers $managers $stores | rooted
  setting 'StandardOutput|StandardError' $units | sed 's/^[a-z]*://' | rooted
}

log_folders() {
  setting 'dir|PATRONI_LOG_DIR' $agents $variables $units | rooted
  for folder in $data; do
    {
      printf '%s\n' log pg_log
      setting log_directory $agents $(for place in $settings "$root"/etc/postgresql/*/*; do existing "$place/postgresql*.conf" "$place/conf.d/*.conf"; done)
      contents "$folder/current_logfiles" | sed -n 's#^[a-z]* \(.*\)/.*#\1#p'
    } | rooted "$folder"
  done
  for name in $programs; do printf '%s\n' "/var/log/$name" "/var/log/gitlab/$name" "/pg/log/$name"; done | rooted
}

# Sets places to folders, and stems to files beside which their rotated copies lie.
find_logs() {
  places=$(existing $(log_folders))
  stems=$(
    for path in $(declared_logs); do existing "${path%/*}" | while read -r folder; do printf '%s\n' "$folder/${path##*/}"; done; done
    for folder in $(existing "$root/var/log"); do
      for name in $programs; do printf '%s\n' "$folder/$name.log"; done
      [ -n "$reads_journal" ] || printf '%s\n' "$folder/syslog" "$folder/messages"
    done
  )
}

# Only names of logs count, and links are not followed: with sudo, a setting or a link could lead to any file.
candidates() {
  find /dev/null $places $(set +f; for stem in $stems; do printf '%s\n' "$stem" "$stem"[.-]*; done) -maxdepth 1 \
    \( -name '*.log*' -o -name '*.csv*' -o -name 'postgres*.json*' -o -name current -o -name '@*.[su]' -o -name 'syslog*' -o -name 'messages*' \) \
    ! -name "*$nl*" "$@" 2> /dev/null
}

# "CHANGED INODE SIZE PATH" of each log, the oldest first.
logs() { candidates -type f -exec stat -c '%Y %i %s %n' {} + | sort -nk1,1 | distinct; }

part() { { dd bs=1 skip="$1" count=0 2> /dev/null && head -c "$2"; } < "$file"; }

# "OFFSET SECONDS FORM ZONE" of the dated lines in 64 KiB from an offset on; the seconds are counted as if in UTC.
stamps() {
  part "$1" 65536 | tr '\000' ' ' | awk -v offset="$1" -v changed="$changed" '
    function seconds(y, m, d, hour, minute) {
      y -= m + 0 < 3
      return ((y * 365 + int(y / 4) + int((153 * ((m + 9) % 12) + 2) / 5) + d - 719484) * 24 + hour) * 3600 + minute * 60
    }
    (NR > 1 || offset == 0) && !/^\t/ {
      rest = substr($0, 1, 300); latest = 0; passed = 0
      sub(/[A-Z]:  .*/, "", rest)
      while (match(rest, /([12][0-9][0-9][0-9][-\/][01][0-9][-\/][0-3][0-9][ T_]|[A-S][a-u][b-y] [ 0-3][0-9] )[0-2][0-9]:[0-5][0-9]:[0-6][0-9]|[12][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][.][0-9]/)) {
        text = substr(rest, RSTART, RLENGTH); form = (passed++ || RSTART > 1) "-" RLENGTH; rest = substr(rest, RSTART + RLENGTH)
        count = split(text, t, /[-\/ T_:]+/); time = int(text)
        if (count == 6) time = seconds(t[1], t[2], t[3], t[4], t[5])
        if (count == 5 && (month = index("  JanFebMarAprMayJunJulAugSepOctNovDec", t[1]) / 3)) {
          year = 1971 + int(changed / 31556952)
          do { time = seconds(year--, month, t[2], t[3], t[4]) } while (time > changed + 86400)
        }
        if (match(rest, /^[.,][0-9]+/)) { form = form substr(rest, 1, 1); rest = substr(rest, RLENGTH + 1) }
        zone = match(rest, /^(Z| ?[-+][0-9][0-9:]*| (UTC|MSK|[A-Z]+T))/) ? substr(rest, 1, RLENGTH) : "none"
        # The start of the session may stand beside the time of the line.
        if (time > latest) { latest = time; found = form (zone == "none" ? " " : "z ") zone }
      }
      if (latest) printf "%.0f %.0f %s\n", offset, latest, found
    }
    { offset += length($0) + 1 }'
}

# Sets last, form and zone from the commonest form of date at the end; others may be data, or from another clock.
read_end() {
  last=$(stamps $((size > 65536 ? size - 65536 : 0)) | awk '++count[$3] >= most { most = count[$3]; found = $2 " " $3 " " $4 } END { print found }')
  zone=${last##* } form=${last#* }
  last=${last%% *} form=${form% *}
}

# "OFFSET EARLIEST LATEST" of the lines in that form from an offset on; another zone may be 26 hours behind.
probe() {
  stamps "$1" | awk -v form="$form" -v zone="$zone" '$3 == form "" {
    if (!count++) { offset = $1; least = $2 }
    if ($2 < least) least = $2
    time = $2 + ($4 == zone "" ? 0 : 93600)
    if (time > most) most = time
  } END { if (count) printf "%s %s %.0f\n", offset, least, most }'
}

# The offset of a line that is shown to be "before" or "after" a time, near it; whatever is in doubt stays in the period.
bisect() {
  side=$1 time=$2 low=0 high=$size IFS=' '
  set -- $(probe 0)
  first=${2:-0}
  if [ "$side" = before ]; then cut=0; else cut=$size; fi
  while [ $((high - low)) -gt 131072 ]; do
    middle=$(((low + high) / 2))
    set -- $(probe "$middle")
    if [ "$side" = before ]; then
      if [ $# = 3 ] && [ "$3" -lt "$time" ] && [ "$2" -ge "$first" ]; then cut=$1 first=$2 low=$middle; else high=$middle; fi
    else
      if [ $# = 3 ] && [ "$2" -gt "$time" ] && [ "$2" -le "$last" ]; then cut=$1 high=$middle; else low=$middle; fi
    fi
  done
  echo "$cut"
}

# The last line was written when the file was changed, which relates the log's unknown zone to the period.
excerpt() {
  case $(head -c 2 "$file" | od -An -tx1) in
    *1f*8b) gzip -dc "$file"; return ;;
    *28*b5 | *fd*37 | *42*5a | *04*22) cat "$file"; return ;;
  esac
  read_end
  [ -n "$last" ] && [ $((last - changed)) -le $((14 * 3600)) ] || { cat "$file"; return; }
  start=$(bisect before $((last - changed + since - margin))) end=$size
  [ "$last" -le $((until + 15 * 3600)) ] || end=$(bisect after $((until + 15 * 3600)))
  if [ "$end" -lt "$size" ] && [ "$end" -gt "$start" ]; then part "$start" $((end - start)); else tail -c "+$((start + 1))" "$file"; fi
}

journal() { journalctl ${root:+"--root=$root"} --quiet --no-pager --all --output short-iso-precise "$@"; }

# Without the rights for it, journalctl prints nothing and succeeds.
find_journal() {
  reads_journal=
  if has journalctl && [ -n "$(journal --system --lines 1 2> /dev/null)" ]; then
    reads_journal=1
  elif [ -z "$root" ] && [ -S /run/systemd/journal/socket ] && [ "$(id -u)" != 0 ]; then
    mark refused journal
  elif [ -n "$(existing "$root"/var/log/journal/*/system.journal)" ]; then
    mark failed journal
  fi
}

unreadable() {
  reached shut "$@"
  for path in $(existing "$@"); do [ -r "$path" ] && { [ -f "$path" ] || [ -x "$path" ]; } || printf '%s\n' "$path"; done
}

# Whether a program's lines of the period are in a file that was found, or in the system's log.
is_heard() {
  for entry in $(logs); do
    fields "$entry"
    [ "$changed" -ge "$since" ] && [ "$size" -gt 0 ] || continue
    case ${file##*/} in
      "$1"*) tail -n 3 "$file" 2> /dev/null | grep -q 'Future log output' || return 0 ;;
      syslog* | messages*) ! grep -qs "$2" "$file" || return 0 ;;
    esac
  done
  [ -n "$reads_journal" ] && journal --since "@$since" | grep -q "$2"
}

# Names each place from which lines may be missing; closed settings are one if they may hide a program's only log.
obstacles() {
  folders=$(log_folders) shut_agents=$(unreadable $agent_paths) shut_data=$(unreadable $data_paths)
  for path in $({
    unreadable $folders $(declared_logs | sed 's#/[^/]*$##') | grep -vxF "${shut_data:-/}"
    [ -z "$shut_agents" ] || is_heard patroni ' patroni[^ ]*: .*INFO: ' || printf '%s\n' "$shut_agents"
    [ -z "$shut_data" ] || is_heard postgres ' postgres[^ ]*: \[[0-9]*-1\]' || printf '%s\n' "$shut_data"
  } | distinct); do mark refused "$path"; done
  for path in $(reached broken $folders ${root:+$agent_paths} $data_paths); do mark broken "$path"; done
  listed=$(candidates -type f)
  for path in $(existing $(declared_logs) $(candidates -type l) | grep -vxF "${listed:-/}"); do
    if [ -f "$path" ] && [ -s "$path" ] && [ "$(stat -c %Y "$path")" -ge "$since" ]; then mark skipped "$path"; fi
  done
}

configuration() {
  for path in $(unreadable $agent_paths $data_paths "$root"/etc/pgbouncer "$root"/etc/haproxy "$root"/etc/etcd); do mark closed "$path"; done
  for file in $({
    printf '%s\n' $agents $variables $poolers $stores $managers
    for name in patroni.dynamic.json postgresql.auto.conf pg_hba.conf; do named "$name" $settings; done
    existing $(contents $poolers | sed -n 's/^%include[[:space:]]*//p' | rooted "$root/etc/pgbouncer") | grep '/etc/pgbouncer/'
    existing "$root"/etc/haproxy/*.cfg "$root"/etc/haproxy/conf.d/*.cfg
  } | distinct); do
    [ -f "$file" ] || continue
    [ -r "$file" ] || { mark closed "$file"; continue; }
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

# Read from Patroni's source. `patroni --version` would run files that often belong to postgres, perhaps as root.
version() {
  [ -z "$root" ] && launcher=$(PATH=$given_path:/usr/local/bin:/opt/gitlab/embedded/bin && command -v patroni) || return 0
  launcher=$(readlink -f "$launcher")
  for file in $(existing "${launcher%/*}/patroni/version.py" "${launcher%/*/*}/lib*/python3*/*-packages/patroni/version.py"); do
    [ -f "$file" ] || continue
    mark version "$(sed -n 's/^__version__ *= *.\([0-9.]*\).*/\1/p' "$file")"
    return
  done
}

describe() {
  configuration
  version
}

audit() { describe; }

collect() {
  margin=300
  [ "$(date +%z)" = "$(date -d "@$since" +%z 2> /dev/null)" ] || margin=3900
  configuration
  if [ -n "$reads_journal" ]; then
    # A journal that is kept in memory begins anew with each boot.
    if [ -z "$(journal --until "@$since" | head -n 1)" ]; then
      for file in $(existing "$root/var/log/syslog" "$root/var/log/messages"); do
        [ "$(stat -c %Y "$file")" -lt "$since" ] || mark earlier "$file"
      done
    fi
    mark log journal
    journal --since "@$((since - 300))" --until "@$((until + 300))" || mark failed journal
  fi
  for entry in $(logs); do
    fields "$entry"
    [ "$changed" -ge $((since - 300)) ] && [ "$size" -gt 0 ] || continue
    [ -r "$file" ] || [ ! -e "$file" ] || { mark refused "$file"; continue; }
    mark log "$file"
    # It may have been rotated since it was listed.
    excerpt && [ "$(stat -c %i "$file")" = "$inode" ] && [ "$(stat -c %s "$file")" -ge "$size" ] || mark failed "$file"
  done
  version
}

# A clone or a rewind copies another member's logs with the data directory; this goes to the first line after that.
skip_inherited() {
  case $file in "$pgdata"/*) ;; *) return 0 ;; esac
  ! (set +f; grep -qsxE 'pg_rewind|pg_basebackup' /proc/[0-9]*/comm) || [ -e "$pgdata/postmaster.pid" ] || return 1
  copied=$(set +f; stat -c %Y "$pgdata"/backup_label* "$pgdata/backup_manifest" 2> /dev/null | sort -n | tail -n 1)
  eval "seen=\${at_copy$inode:-}"
  [ -n "$copied" ] && [ "$copied" != "$seen" ] || return 0
  own=$size
  read_end
  if [ "$changed" -gt "$copied" ] || [ -n "$(find "$file" -newer "$pgdata/postmaster.opts" 2> /dev/null)" ] && [ -n "$last" ]; then
    own=$(head -c "$size" "$file" | awk -v limit="$(date -u -d "@$((copied + (last - changed + 86850) / 900 * 900 - 86400))" '+%F %T')" '
      !/^\t/ && match(substr($0, 1, 300), /2[0-9][0-9][0-9]-..-.. ..:..:../) && substr($0, RSTART, 19) >= limit { exit }
      { bytes += length($0) + 1 } END { printf "%.0f\n", bytes }')
  fi
  if [ -n "${at_round:-}" ] || [ "$own" -gt "$at" ]; then at=$own; fi
  eval "at_$inode=$at at_copy$inode=$copied"
  mark at "$inode $at"
  mark at "copy$inode $copied"
}

# Each second, prints what is new and how far it has read; a later connection sets these positions before it begins.
follow() {
  turn=0
  while :; do
    # A member that is set up later has no folder of logs yet.
    if [ -z "${only:-}" ] && [ $(((turn += 1) % 30)) = 0 ]; then find_places; find_logs; fi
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
  set -f
  token=$(od -An -N8 -tx1 /dev/urandom | tr -d ' ')
  printf '\nfailscope.host/1 %s' "$token"
  if [ -n "$root" ]; then mark host "$(contents $(existing "$root/etc/hostname"))"; else mark host "$(uname -n)"; fi
  zone=$(readlink "$root/etc/localtime" | sed 's#.*zoneinfo/##')
  [ -z "$root" ] || export TZ=":${zone:-$root/etc/localtime}"
  mark zone "$(date +%z)" "$zone"
  mark clock "$(date +%s)"
  # In a container, the caller knows the folders.
  if [ -n "${only:-}" ]; then
    places=$only stems= reads_journal=
    "$1"
    return
  fi
  find_places
  case $1 in collect | follow) find_journal; find_logs; obstacles ;; esac
  "$1"
  mark end
}
