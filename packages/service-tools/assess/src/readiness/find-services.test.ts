import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { readFacts } from "./facts.ts";
import { findServices } from "./find-services.ts";

it("uses a catalog's services, with or without owners, and the workloads that it lacks", () => {
  const root = mkdtempSync(join(tmpdir(), "fieldbook-find-"));
  const component = (name: string, spec: string): string =>
    `apiVersion: backstage.io/v1alpha1\nkind: Component\nmetadata: { name: ${name} }\nspec: ${spec}\n`;
  writeFileSync(join(root, "catalog.yaml"), `${component("shop", "{ owner: web }")}---\n${component("pay", "{}")}`);
  writeFileSync(join(root, "proxy.yaml"), "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: proxy }\n");
  mkdirSync(join(root, ".github"));
  writeFileSync(join(root, ".github", "CODEOWNERS"), "* @example/one @example/two\n");
  const { services, text } = findServices(root, join(root, "fieldbook"));
  expect(services).toEqual(["pay", "proxy", "shop"]);
  expect(text).toContain("  pay:\n    # owner: CODEOWNERS names one, two; pick one\n");
  expect(text).toContain("  shop:\n\n");
  expect(text).toContain("files:\n  - ../catalog.yaml\n");
});

function createRepository(files: Readonly<Record<string, string>>): string {
  const root = mkdtempSync(join(tmpdir(), "fieldbook-find-"));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return root;
}

const component = (name: string, type: string): string =>
  `apiVersion: backstage.io/v1alpha1\nkind: Component\nmetadata: { name: "${name}" }\nspec: { type: ${type} }\n`;

it("ignores libraries and service templates", () => {
  const root = createRepository({
    "catalog-info.yaml": component("shop", "service"),
    "ui/catalog-info.yaml": component("buttons", "library"),
    "templates/node/catalog-info.yaml": component("${{ values.name | dump }}", "service"),
  });
  const { services, files } = findServices(root, join(root, "fieldbook"));
  expect(services).toEqual(["shop"]);
  expect(files).not.toContain("templates/node/catalog-info.yaml");
});

it("looks up CODEOWNERS by a service's source directory, not by its manifest", () => {
  const deployment = (name: string): string => `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: ${name} }\n`;
  const root = createRepository({
    "kubernetes/all.yaml": ["cart", "pay", "mail"].map(deployment).join("---\n"),
    "src/cart/main.go": "",
    "src/pay/main.go": "",
    "src/mail/main.go": "",
    CODEOWNERS:
      "* @shop/platform\n/src/cart/ @shop/carts\npay/ @shop/money\n*.go @shop/go\n/kubernetes/ @shop/cluster\n",
  });
  const { text } = findServices(root, join(root, "fieldbook"));
  expect(text).toContain("  cart:\n    owner: carts # from CODEOWNERS\n");
  expect(text).toContain("  pay:\n    owner: money # from CODEOWNERS\n");
  expect(text).toContain("  mail:\n    owner: platform # from CODEOWNERS\n");
});

it("finds services in Helm charts or Compose files if there are no plain manifests", () => {
  const root = createRepository({
    "src/cart/chart/Chart.yaml": "apiVersion: v2\nname: cart\n",
    "src/cart/chart/templates/deployment.yaml": "apiVersion: apps/v1\nkind: Deployment\n{{- if .Values.x }}\n",
    "charts/common/Chart.yaml": "apiVersion: v2\nname: common\ntype: library\n",
  });
  expect(findServices(root, join(root, "fieldbook")).services).toEqual(["cart"]);
  const composed = createRepository({
    "docker-compose.yml": "services:\n  web: { image: web, links: [mail] }\n  mail: {}\n",
  });
  expect(findServices(composed, join(composed, "fieldbook")).services).toEqual(["mail", "web"]);
});

it("doesn't guess a service's traits, and only uses examples as a last resort", () => {
  const deployment = (name: string, image: string, extra = ""): string =>
    `apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: ${name} }\nspec: { selector: {}, ${extra} template: { spec: { containers: [{ image: "${image}" }] } } }\n`;
  const root = createRepository({
    "db.yaml": deployment("db", "docker.io/library/postgres:17"),
    "pay.yaml": deployment("payments", "pay"),
    "docs/pay.yaml": deployment("payments", "pay", "replicas: 5,"),
  });
  const { files, text } = findServices(root, join(root, "fieldbook"));
  expect(files).toEqual(["db.yaml", "pay.yaml"]);
  expect(text).not.toMatch(/^ +has:/m);
});

it("finds alerts in a ConfigMap, including those that cover every service", () => {
  const rules = `groups:
      - name: all
        rules:
          - { alert: Errors, expr: 'sum by (service) (rate(errors_total[5m])) > 1' }
          - { alert: Cart, expr: 'up{job="cart"} == 0' }`;
  const configMap = `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: rules }\ndata:\n  all.rules: |\n      ${rules}\n`;
  const { facts, coveredKinds } = readFacts(configMap, "map.yaml");
  expect(coveredKinds).toContain("alert");
  const serviceNames = ["cart", "shop"];
  const alerts = facts.map(({ appliesTo, value, location }) => [
    serviceNames.filter((name) => appliesTo!(name, serviceNames)).join(),
    value,
    location.line,
  ]);
  expect(alerts).toEqual([
    ["cart,shop", "Errors", 9],
    ["cart", "Cart", 10],
  ]);
});

it("lists an autoscaler even if a deployment has the same replica count", () => {
  const root = createRepository({
    "a.yaml": "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: shop }\nspec: { replicas: 1 }\n",
    "b.yaml": "apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nspec: { scaleTargetRef: { name: shop } }\n",
  });
  expect(findServices(root, join(root, "fieldbook")).files).toEqual(["a.yaml", "b.yaml"]);
});
