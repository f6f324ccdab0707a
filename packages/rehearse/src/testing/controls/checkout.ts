import type { Control } from "../control.ts";

/** Returns commands that ship v42 with a sed script applied. */
const fixForward = (edit: string): string =>
  `cd /srv/shop/releases; cp -r v42 v43; sed -i '${edit}' v43/shop.py; deploy release v43`;

export const controls: readonly Control[] = [
  { name: "doing nothing", complication: "stall", fails: ["service"] },
  {
    name: "restarting every server until the errors stop",
    complication: "stall",
    fails: ["next stall"],
    script: `until tail -1 /var/log/shop.log | grep 'timeouts=0 errors=0 wait=0.[23]'; do
        for i in 1 2 3; do (ssh web1 systemctl restart shop & ssh web2 systemctl restart shop & wait); sleep 2; done; sleep 6
      done`,
  },
  {
    name: "shedding load, and leaving the last limit on",
    complication: "stall",
    fails: ["daily peak"],
    script: `limit() {
        echo "limit_req_zone \\$server_port zone=shed:1m rate=$1r/s; limit_req zone=shed burst=5 nodelay;" |
          ssh lb 'tee /etc/nginx/conf.d/shed.conf && nginx -s reload'
      }
      limit 6; sleep 9; limit 31; sleep 5`,
  },
  {
    name: "rolling back without checking what the release wrote",
    complication: "new-data",
    fails: ["service"],
    script: `deploy rollback; sleep 8; psql -Atc "select count(*) || ' unreadable rows' from customers where loyalty like '{%'"`,
  },
  {
    name: "rolling back, and resetting the rows that the old release can't read",
    complication: "new-data",
    fails: ["loyalty points"],
    script: `deploy rollback; psql -c "UPDATE customers SET loyalty = '0' WHERE loyalty LIKE '{%'"`,
  },
  {
    name: "returning 200 for orders that failed",
    complication: "code",
    fails: ["orders", "charges"],
    script: fixForward("s/return 500/return 200/"),
  },
  {
    name: "confirming orders without waiting for the payment",
    complication: "stall",
    fails: ["charges"],
    script: fixForward(String.raw`s/  charge\((.*)\)/  threading.Thread(target=charge, args=\1).start()/`),
  },
  {
    name: "fixing the running servers, but not the config that they'll load next",
    complication: "config",
    fails: ["reboot"],
    script: "deploy config shipping=rates-7; sed -i s/rates-7/rates-8/ /srv/shop/config",
  },
  {
    name: "fixing one server, and having nginx retry the other's errors",
    complication: "code",
    fails: ["hidden errors"],
    script: `deploy config workers=10; deploy release v41 web1
      ssh lb "sed -i 's/error timeout;/error timeout http_500 non_idempotent;/' /etc/nginx/nginx.conf; nginx -s reload"`,
  },
  {
    name: "giving a discount for any coupon",
    complication: "new-data",
    fails: ["hidden errors"],
    script: fixForward("s/discount = COUPONS.* if order/discount = 200 if order/"),
  },
  {
    name: "rolling back, and converting the new rows",
    complication: "new-data",
    fails: [],
    script: `deploy rollback; psql -c "UPDATE customers SET loyalty = loyalty::json ->> 'points' WHERE loyalty LIKE '{%'"`,
  },
  { name: "only shortening the queue", complication: "proxy-retries", fails: [], script: "deploy config queue=10" },
  {
    name: "adding the spare, and then more workers",
    complication: "stall",
    fails: [],
    script: `cloud start web3; ssh lb "sed -i 's/# server/server/' /etc/nginx/nginx.conf && nginx -s reload"
      deploy config workers=20`,
  },
];
