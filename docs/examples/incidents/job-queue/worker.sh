# Moves each job from the list builds to the list running, and then to the list done.
set -e
redis() { redis-cli -e -h redis "$@"; }

# After a crash, the unfinished job goes back to the front of the queue.
job=$(redis LMOVE running builds RIGHT LEFT)
while :; do
  job=$(redis BLMOVE builds running LEFT RIGHT 1)
  [ -n "$job" ] || continue
  # A webhook rebuilds everything, so it takes much longer than one customer's build.
  if [[ $job = webhook* ]]; then sleep 1; fi
  job=$(redis LMOVE running done LEFT RIGHT)
  echo "built $job"
done
