#!/bin/bash
# A stand-in for sudo. A rehearsal has one user, who owns everything and has no privileges.
. /usr/local/lib/options

on_option() {
  case $1 in
  -v | --validate) exit ;;
  -l | --list) echo '(ALL : ALL) NOPASSWD: ALL' && exit ;;
  # The real user's home directory isn't ours, and the caller may already be in it.
  -i | --login) ;;
  -D | --chdir) cd "$2" || exit ;;
  -[EHSgknpsu] | --preserve-env | --set-home | --stdin | --group | --non-interactive | --prompt | --shell | --user) ;;
  *) ignore "$@" ;;
  esac
}

read_leading_options '-u --user -g --group -p --prompt -D --chdir -C --close-from -T --command-timeout' "$@"
[ ${#rest[@]} -gt 0 ] || rest=(bash)
exec env "${rest[@]}"
