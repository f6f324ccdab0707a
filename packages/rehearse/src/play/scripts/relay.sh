# Passes each request from ask.sh to Fieldbook on standard output, and passes back the reply from standard input.
dir=/usr/local/lib/rehearsal
exec 3<> $dir/requests
echo ready
while read -r -u 3 id name; do
  echo "$name"
  IFS= read -r -d '' reply || exit
  if [ -p "$dir/reply-$id" ]; then printf '%s\0' "$reply" 1<> "$dir/reply-$id"; fi
done
