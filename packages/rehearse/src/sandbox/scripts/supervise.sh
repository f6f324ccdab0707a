#!/bin/bash
# Starts a service, prints its process ID, and records whether it fails. The command is in a variable, SERVICE_COMMAND,
# so that `pgrep -f` only finds the service.
env -u SERVICE_COMMAND setsid bash --norc -ac "$SERVICE_COMMAND" >&2 &
pid=$!
rm -f "/run/unit-state/$pid.crashed"
echo "$pid"
wait "$pid" 2>&-

# systemd counts SIGHUP, SIGINT, SIGPIPE, and SIGTERM as clean exits.
case $? in
0 | 129 | 130 | 141 | 143) ;;
*) touch "/run/unit-state/$pid.crashed" ;;
esac
