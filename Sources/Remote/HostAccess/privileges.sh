# Keeps the scripts from running a file that another user could have written. This comes before any other command.
given_path=$PATH
system_path=/usr/sbin:/usr/bin:/sbin:/bin
PATH=$system_path:$PATH
own_uid=$(id -u) own_gid=$(id -g)

# Every file, link and folder through which the absolute path $1 leads, except for /.
path_steps() {
  while [ -n "$1" ]; do
    if [ -L "$1" ]; then
      link_target=$(readlink "$1")
      case $link_target in /*) path_steps "$link_target" ;; *) path_steps "${1%/*}/$link_target" ;; esac
    fi
    printf '%s\n' "$1"
    set -- "${1%/*}"
  done
}

# Whether only root and the account with the uid $2 and the gid $3, by default our own, can change what the path $1 means.
is_protected() (
  IFS='
'
  set -f
  case $1 in *"$IFS"*) exit 1 ;; /*) ;; *) exit 1 ;; esac
  # In a sticky folder such as /tmp, others cannot replace an entry, but they can add one.
  [ -e "$1" ] && [ ! -k "$1" ] || exit 1
  modes=$(stat -c '%A %u %g' / $(path_steps "$1") 2> /dev/null) || exit 1
  root_uid=
  for entry in $modes; do
    owners=${entry#* }
    # In a user namespace, the owner of / has another number than 0.
    : "${root_uid:=${owners% *}}"
    case ${owners% *} in 0 | "$root_uid" | "${2:-$own_uid}") ;; *) exit 1 ;; esac
    case $entry in
      l* | d????????[tT]*) ;;
      ????????w*) exit 1 ;;
      ?????w*) [ "${owners#* }" = 0 ] || [ "${owners#* }" = "${3:-$own_gid}" ] || exit 1 ;;
    esac
  done
)

# The protected folders of the search path $1; $2 and $3 as above.
protected_folders() (
  IFS=: kept=
  set -f
  for folder in $1; do
    if is_protected "$folder" "${2:-}" "${3:-}"; then kept=${kept:+$kept:}$folder; fi
  done
  printf '%s\n' "$kept"
)

PATH=$(protected_folders "$given_path:/usr/sbin:/usr/local/bin:/opt/gitlab/embedded/bin")
PATH=${PATH:+$PATH:}$system_path

# A protected folder may still have a link to somebody's own installation.
has() {
  set -- "$(command -v "$1")"
  case $1 in '') return 1 ;; /*) is_protected "$1" ;; esac
}
