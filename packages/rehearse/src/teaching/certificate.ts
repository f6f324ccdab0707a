import type { Teaching } from "./teaching.ts";

export const teaching: Teaching = {
  difficulty: "easy",
  summary: "A TLS certificate has expired on nginx",
  alert: "Some orders are failing with certificate errors.",
  notes: `You're on app, whose shop sends orders to https://shop.example using /etc/shop.curlrc. nginx serves that name and
others on web1 and web2, from /etc/nginx. Customers only trust /srv/ca/root.pem, and some only support RSA.
To get a certificate with its chain: issue-certificate REQUEST.csr
Try: curl -K /etc/shop.curlrc --connect-to ::web1: https://shop.example/`,
  runbook: "secure/identity-certificates-zero-trust#a-tls-certificate-expired-what-do-i-do-now",
  preventedBy: {
    service: "Reload nginx",
    "every customer": "Renew the certificate",
    "after a reboot": "Renew the certificate",
    verification: "Renew the certificate",
    "private keys": "Renew the certificate",
    "other sites": "Reload nginx",
    "nothing lost": "Reload nginx",
  },
};
