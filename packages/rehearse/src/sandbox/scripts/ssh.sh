#!/bin/bash
# A stand-in for ssh. Like the real one, it passes on no variables.
fail() {
  echo "ssh: $*" >&2
  exit 255
}

read_options() {
  OPTIND=1
  while getopts :B:b:c:D:E:e:F:I:i:J:L:l:m:O:o:p:R:S:W:w:n option; do
    if [ "$option" = n ]; then exec < /dev/null; fi
  done
}

# Options can come before or after the host.
read_options "$@"
shift $((OPTIND - 1))
host=${1#*@}
shift
read_options "$@"
shift $((OPTIND - 1))
command=${*:-exec bash}

[ -p /.hosts/resize ] || fail "in a rehearsal, only app can log in to other hosts"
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
exec env -i PATH=/usr/local/bin:/usr/bin:/usr/sbin HOME=/home TERM="${TERM:-dumb}" PAGER=cat "${enter[@]}" \
  bash --norc -c 'cd; set -a; . /etc/environment; set +a; eval "shift; $1"' bash "$command"
