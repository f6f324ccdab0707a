# Prints the state that a fix tends to change, and that neither looking around nor waiting does: which hosts and units
# have been started or stopped, the volumes' sizes, and the config files.
shopt -s nullglob
grep ' /\.hosts/' /proc/self/mounts
for dir in /.hosts/*/; do
  if [ -e "$dir/pid" ]; then ssh -n "$(basename "$dir")" "find /run/units -type f -printf '%p %T@\n' | sort"; fi
done
find /run/units -type f -printf '%p %T@\n' | sort
{
  find /.hosts -mindepth 2 -maxdepth 2 -type f -print0
  find /etc /.hosts/*/etc -type f ! -name '.*.sw?' -print0
  find /.hosts/*/var/lib -maxdepth 4 -type f \( -name '*.conf' -o -name '*.signal' \) -print0 2>&-
} | sort -z | xargs -0 cksum
