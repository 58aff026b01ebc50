# Runs $probe with the Python and the account of the Patroni $pid; without a process, with those of its installation.

variable_of() { tr '\000' '\n' < "/proc/${pid:-$$}/environ" | sed -n "s/^$1=//p" | head -n 1; } 2> /dev/null

# The file that Patroni's process means by the command $1.
command_file() {
  case $1 in
    /*) printf '%s\n' "$1" ;;
    */*) printf '%s\n' "$(readlink "/proc/$pid/cwd")/$1" ;;
    ?*) (PATH=$(variable_of PATH):$given_path && command -v -- "$1") ;;
  esac
}

# A virtual environment works only through its own link to Python, so the process's executable comes late.
interpreter_names() {
  {
    arguments_of "${pid:-0}" | head -n 1
    head -n 1 "${launcher:-$(command_file patroni)}" 2> /dev/null | sed -n 's/^#! *//p' | tr ' ' '\n'
    printf '%s\n' "$executable" python3
  } | grep -E 'python[0-9.]*m?$'
}

# The arguments of a process are its caller's choice, so they count only if they name what the process executes.
interpreter() {
  executable=$(executable_of "${pid:-0}")
  for name in $(interpreter_names); do
    python=$(command_file "$name")
    [ -z "$executable" ] || [ "$python" -ef "$executable" ] || continue
    is_protected "$python" "$uid" "$gid" && printf '%s\n' "$python"
    return
  done
  return 1
}

# Patroni may run from its source, which Python finds beside the script, or with -m in the working folder.
source_folder() {
  script=$(arguments_of "${pid:-0}" | grep -E '(^|/)patroni(\.py)?$' | head -n 1)
  case $script in '') return ;; /*) ;; *) script=$(command_file "./$script") ;; esac
  dirname "$(readlink -f "$script")"
}

# Root is kept only in a container whose Patroni is seen to run as root.
choose_account() {
  if [ "$own_uid" != 0 ]; then
    [ "$uid" = "$own_uid" ] || pid=
    uid=$own_uid gid=$own_gid
  elif [ "${uid:-0}" = 0 ] && { [ -z "$in_container" ] || [ -z "$(executable_of "${pid:-0}")" ]; }; then
    uid=$(id -u postgres || id -u nobody || echo 65534) gid=$(id -g postgres || id -g nobody || echo 65534)
  fi 2> /dev/null
}

as_account() {
  if [ "$uid" = "$own_uid" ]; then "$@"
  elif setpriv --help 2>&1 | grep -q init-groups; then setpriv --reuid "$uid" --regid "$gid" --init-groups "$@"
  else su -s /bin/sh -c 'exec "$0" "$@"' -- "$(account_name "$uid" || echo nobody)" "$@"
  fi
}

member() {
  cd / || exit
  choose_account
  python=$(interpreter) || { echo "Patroni's Python was not found, or another user can change it" >&2; exit 1; }
  home=$(variable_of HOME)
  home=${home:-$(account_entry "$uid" | cut -d : -f 6)}
  is_protected "$home/.local/lib" "$uid" "$gid" && user_modules= || user_modules=-s
  mark answers
  printf '%s\n' "$probe" | as_account env HOME="$home" \
    PYTHONPATH="$(protected_folders "$(source_folder):$(variable_of PYTHONPATH)" "$uid" "$gid")" \
    LD_LIBRARY_PATH="$(protected_folders "$(variable_of LD_LIBRARY_PATH)" "$uid" "$gid")" \
    "$python" $user_modules -B - && mark end
}
