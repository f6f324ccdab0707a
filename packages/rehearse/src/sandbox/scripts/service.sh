#!/bin/bash
# A stand-in for service, which calls systemctl on a real host too.
. /usr/local/lib/options

on_option() {
  case $1 in
  --status-all) exec systemctl list-units --type service ;;
  *) ignore "$@" ;;
  esac
}

read_options '' "$@"
set -- "${operands[@]}"
if [ $# -lt 2 ]; then
  echo 'usage: service NAME start|stop|restart|reload|status, or service --status-all' >&2
  exit 1
fi
[ $# = 2 ] || ignore "${*:3}"
exec systemctl "$2" "$1"
