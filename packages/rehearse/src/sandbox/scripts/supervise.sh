#!/bin/bash
# Starts a service, prints its process ID, and records whether it fails. The command is in a variable, SERVICE_COMMAND,
# so that `pgrep -f` only finds the service. If it may restart, SERVICE_RESTART has its policy, delay, and name.
env -u SERVICE_COMMAND -u SERVICE_RESTART setsid bash --norc -ac "$SERVICE_COMMAND" >&2 &
pid=$!
rm -f "/run/unit-state/$pid".{crashed,restarting}
echo "$pid"
wait "$pid" 2>&-

# systemd counts SIGHUP, SIGINT, SIGPIPE, and SIGTERM as clean exits.
case $? in
0 | 129 | 130 | 141 | 143) result=clean ;;
1[3-9]?) result=signal ;;
*) result=error ;;
esac
if [ $result != clean ]; then touch "/run/unit-state/$pid.crashed"; fi

read -r policy seconds unit <<< "$SERVICE_RESTART"
case $policy/$result in
always/* | on-success/clean | on-failure/error | on-failure/signal | on-abnormal/signal | on-abort/signal) ;;
*) exit ;;
esac
touch "/run/unit-state/$pid.restarting"
echo $result >> "/run/unit-state/$unit.exits"
sleep "$seconds"
EXITED_PID=$pid exec systemctl auto-restart "$unit" >&2
