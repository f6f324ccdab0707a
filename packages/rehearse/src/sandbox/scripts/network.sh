# Gives each host its own network namespace, and so its own 127.0.0.1. Process 1 runs this, since it takes privileges.
# Arguments: the hosts. app is 127.0.1.1, the others count up from there, and app routes between them over veth pairs.
#
# A namespace outlives its host's power failures, so a stopped host refuses connections instead of timing out.
#
# Every connection comes from 127.0.0.1, which a default pg_hba.conf admits, because a runbook's own rules name its real
# subnets. So a response finds its way back by port: each host connects from its own range. When db2 connects to db1:
#   1. db2 sends from 127.0.0.1:62500.
#   2. That port isn't in db1's range, so db1 sends its response to app.
#   3. app forwards it to the host whose range has that port.
set -eu
[ -d /.network ] # Never change a network outside the sandbox.

# Lets this namespace route loopback addresses, and lets nginx listen on port 443.
configure_kernel() {
  cd /proc/sys/net/ipv4
  for setting in route_localnet=1 accept_local=1 arp_announce=2 arp_ignore=0 rp_filter=0 forwarding=1; do
    for devices in all default; do echo "${setting#*=}" > "conf/$devices/${setting%=*}"; done
  done
  echo 0 > ip_unprivileged_port_start
}
export -f configure_kernel

# By default, lo claims all of 127.0.0.0/8.
narrow_loopback='address add 127.0.0.1/24 dev lo
address delete 127.0.0.1/8 dev lo'

# By default, local addresses take priority over every rule.
demote_local_routes='rule add priority 3 table local
rule delete priority 0'

# app keeps the kernel's default range, and the other hosts split the ports above it.
last_port=60999
spare_ports=4500

configure_kernel
number=1
app_commands=
for host in "$@"; do
  address=127.0.1.$((++number))
  ports=$((last_port + 1))-$((last_port += spare_ports / $#))
  dir=/.network/$host
  mkdir -p "$dir"
  touch "$dir"/{user,net}
  # `ssh` has no privileges, so it can only enter a network that belongs to a nested user namespace.
  read -r pid < <(exec unshare --map-current-user --net sh -c 'echo $$; exec sleep infinity')
  for type in user net; do mount -n --bind "/proc/$pid/ns/$type" "$dir/$type"; done
  kill "$pid"
  set_ports="echo ${ports/-/ } > /proc/sys/net/ipv4/ip_local_port_range"
  nsenter --net="$dir/net" bash --norc -ec "configure_kernel; $set_ports; exec ip -batch -" << END
link set lo up
$narrow_loopback
link add eth0 mtu 65535 type veth peer name to-$number mtu 65535 netns 1
address add $address/32 dev eth0 scope global
link set eth0 up
route replace local $address dev eth0 src 127.0.0.1
route add 127.0.1.1 dev eth0 src 127.0.0.1
route add 127.0.1.0/24 via 127.0.1.1 src 127.0.0.1
route add 127.0.0.1 via 127.0.1.1 table 1
rule add priority 1 to 127.0.0.1 dport $ports table local
rule add priority 2 from $address to 127.0.0.1 table 1
$demote_local_routes
END
  app_commands+="address add 127.0.1.1/32 dev to-$number scope global
link set to-$number up
route add $address dev to-$number src 127.0.0.1
route add 127.0.0.1 via $address table $number
rule add priority 1 from 127.0.1.0/24 to 127.0.0.1 dport $ports table $number
"
done

# app changes last, so that the hosts can still share its network if the kernel rejected anything above.
ip -batch - << END
$narrow_loopback
address add 127.0.1.1/32 dev lo
route replace local 127.0.1.1 dev lo src 127.0.0.1
$app_commands
$demote_local_routes
END
