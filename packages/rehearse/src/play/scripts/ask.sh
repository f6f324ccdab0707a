#!/bin/bash
# Installed as help, hint, status, and prompt. It asks Fieldbook for the text, so the sandbox never holds an unread hint.
PATH=/usr/bin
name=${0##*/} dir=/usr/local/lib/rehearsal

# With a topic, it's Bash's own help.
if [[ $name = help && $# -gt 0 ]]; then
  help "$@"
  exit
elif [ $# -gt 0 ]; then
  echo "$name takes no arguments. status shows the last few minutes, and hint gives the next hint." >&2
  exit 2
fi

# Process IDs repeat from one host to another.
id=$$$RANDOM$RANDOM
trap 'rm -f "$dir/reply-$id"' EXIT
mkfifo "$dir/reply-$id" || exit
# Opening a FIFO for both reading and writing never blocks, even if the relay is gone.
exec 3<> "$dir/reply-$id"
echo "$id $name" 1<> "$dir/requests"

if [ "$name" = prompt ]; then seconds=2; else seconds=20; fi
if ! IFS= read -r -d '' -t $seconds -u 3 reply; then
  echo "$name: the rehearsal didn't respond. Try again, or read the request log in /var/log on app." >&2
  exit 1
fi
printf '%s\n' "$reply"
