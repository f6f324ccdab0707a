#!/bin/bash
# Runs a command in a host's network. Arguments: the host, and then the command.
dir=/.network/$1
shift
[ -e /.network/separate ] || exec "$@"
exec nsenter --user="$dir/user" --net="$dir/net" --preserve-credentials "$@"
