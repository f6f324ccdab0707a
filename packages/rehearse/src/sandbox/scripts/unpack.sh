# Creates the files on standard input. Each is "x" or "-", its size, its path, a null byte, and then its content.
set -eu
while IFS= read -rd '' header; do
  read -r mode size _ <<< "$header"
  path=${header#* * }
  [ -d "${path%/*}" ] || mkdir -p "${path%/*}"
  dd bs=1M count="$size" iflag=count_bytes,fullblock status=none > "$path"
  if [ "$mode" = x ]; then chmod +x "$path"; fi
done
