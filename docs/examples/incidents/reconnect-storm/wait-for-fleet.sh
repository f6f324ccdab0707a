# Waits up to 40 seconds for the broker to count all 80 access points.
while [ $SECONDS -lt 40 ]; do
  clients=$(mosquitto_sub -h broker -t '$SYS/broker/clients/connected' -C 1 -W 2)
  if [ "${clients:-0}" -ge 80 ]; then exit; fi
  sleep 1
done
echo "Only ${clients:-0} of the 80 access points are online"
exit 1
