#!/bin/bash
# A stand-in for ssh. Like the real one, it passes on no variables.
. /usr/local/lib/options

fail() {
  echo "ssh: $*" >&2
  exit 255
}

on_option() {
  case $1 in
  -n) exec < /dev/null ;;
  -[Talxt]) ;;
  *) on_login_option "$@" ;;
  esac
}

# Options can come before or after the host.
with_value='-B -b -c -D -E -e -F -I -i -J -L -l -m -O -o -p -R -S -W -w'
read_leading_options "$with_value" "$@"
host=${rest[0]#*@}
read_leading_options "$with_value" "${rest[@]:1}"
command=${rest[*]:-exec bash}

case $host in
'') fail 'usage: ssh HOST [COMMAND]' ;;
localhost | 127.0.0.1) host=app ;;
127.0.1.*) if read -r _ name _ < <(getent hosts "$host"); then host=$name; fi ;;
esac
if [[ ! -e /.network/separate && (${#rest[@]} = 0 || $command = *127.0.0.1*) ]]; then
  warn "on this machine, the hosts share 127.0.0.1, so use localhost. /.network/error says why."
fi

[ -p /.hosts/resize ] || fail "in a rehearsal, only app can log in to other hosts. Go back to app, and run ssh there."
if [ "$host" = app ]; then
  enter=()
else
  [[ $host != */* && -d /.hosts/$host/etc ]] || fail "Could not resolve hostname $host: Name or service not known"
  if [ -e "/.hosts/$host/unreachable" ] || [ ! -e "/.hosts/$host/pid" ]; then
    fail "connect to host $host port 22: Connection timed out"
  fi
  enter=(/usr/local/lib/enter-network "$host")
  enter+=(nsenter --target "$(< "/.hosts/$host/pid")" --user --mount --uts --ipc --pid --preserve-credentials)
fi
# A runbook's test also tracks the commands that are missing on other hosts (see shell.ts).
name='BASH_FUNC_command_not_found_handle%%'
if declare -F command_not_found_handle > /dev/null; then enter=("$name=$(printenv "$name")" "${enter[@]}"); fi
# It tracks their clients' errors too (see client-errors.ts).
if [ -n "$REHEARSAL_STEP" ]; then enter=("REHEARSAL_STEP=$REHEARSAL_STEP" "REHEARSAL_MAY_FAIL=$REHEARSAL_MAY_FAIL" "${enter[@]}"); fi
# A file's setup or check has its own psql (see run-script.sh).
if [ -n "$BLOCK_BIN" ]; then enter=("PATH=$BLOCK_BIN:/usr/local/bin:/usr/bin:/usr/sbin" "${enter[@]}"); fi
exec env -i PATH=/usr/local/bin:/usr/bin:/usr/sbin HOME=/home TERM="${TERM:-dumb}" PAGER=cat "${enter[@]}" \
  bash --norc -c 'cd; set -a; . /etc/environment; set +a; [ ! -x /usr/local/bin/help ] || enable -n help; eval "shift; $1"' bash "$command"
