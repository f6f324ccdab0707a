#!/bin/bash
# Swaps the primary and the replica without losing a write, and points orders-db at the new primary. Run it on app.
set -e -o pipefail

fail() { echo "The failover stopped: $*" >&2; exit 1; }
role() { timeout 2 redis-cli -h "$1" ROLE | sed -n 1p; }

case "$(role db1) $(role db2)" in
"master slave") old=db1 new=db2 address=10.0.0.15 ;;
"slave master") old=db2 new=db1 address=10.0.0.14 ;;
*) fail 'it needs one primary and one replica' ;;
esac

redis-cli -e -h $old FAILOVER TIMEOUT 5000 || fail "$new isn't replicating from $old"
while redis-cli -h $old INFO replication | grep -E 'waiting-for-sync|failover-in-progress'; do sleep 0.2; done
[ "$(role $new)" = master ] || fail "$new didn't catch up with $old"
for host in db1 db2; do redis-cli -e -h $host CONFIG REWRITE; done

zone=/etc/unbound/shop.internal.zone
# The record keeps its TTL, if it has one.
ttl=$(ssh ns cat $zone | awk '/^orders-db[. \t]/ && $2 ~ /^[0-9]/ { ttl = $2 } END { print ttl }') ||
  fail "the zone on ns couldn't be read"
ssh ns "sed -i -E -e '/^orders-db[.[:space:]]/d' -e 's/(SOA ns oncall) [0-9]+/\1 $(date +%s)/' $zone &&
  echo 'orders-db $ttl IN A $address' >> $zone &&
  systemctl reload unbound" || fail "the zone on ns couldn't be updated"
echo "$new is now the primary"
