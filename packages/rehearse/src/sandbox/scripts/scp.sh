#!/bin/bash
# A stand-in for scp. Each source travels as an archive, and `cp` decides what the paths at both ends mean.
. /usr/local/lib/options
cp_flags=-L

on_option() {
  case $1 in
  -r | -p) cp_flags+=${1#-} ;;
  -[3BO]) ;;
  *) on_login_option "$@" ;;
  esac
}

read_leading_options '-c -D -F -i -J -l -o -P -S -X' "$@"
set -- "${rest[@]}"
if [ $# -lt 2 ]; then
  echo 'usage: scp [HOST:]FILE... [HOST:]DESTINATION' >&2
  exit 1
fi

# Runs a script wherever a [HOST:]PATH is, with an empty directory in $stage. Its arguments are what the path expands to.
run_at() {
  local script="set -e; shopt -s dotglob; flags=$cp_flags; "'stage=$(mktemp -d); trap "rm -rf $stage" EXIT; '$2
  if [[ $1 =~ ^([^/:]+):(.*) ]]; then
    ssh "${BASH_REMATCH[1]}" "bash -c ${script@Q} scp ${BASH_REMATCH[2]:-.}"
  else
    bash -c "$script" scp "$1"
  fi
}

archive=$(mktemp)
trap 'rm -f "$archive"' EXIT
for source in "${@:1:$#-1}"; do
  run_at "$source" 'cp $flags -- "$@" "$stage"; tar -cC "$stage" .' < /dev/null > "$archive" || exit
  run_at "${!#}" 'tar -xpC "$stage"; cp $flags -- "$stage"/* "$1"' < "$archive" || exit
done
