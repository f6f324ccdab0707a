/** A container's job. The control plane, such as a config server or service registry, isn't on the request path. */
export type ContainerRole = "tool" | "control plane" | "queue" | "proxy" | "cache" | "database" | "service";

const buildWordPattern = (list: string): RegExp =>
  new RegExp(`(?<![a-z])(?:${list.trim().replaceAll(/\s+/g, "|").replaceAll("-", "[-_]?")})(?![a-z])`, "i");

const tools = buildWordPattern(`
  monitoring prometheus alertmanager pushgateway grafana jaeger zipkin tempo$ tracing-server otel$ otel-col otel-collector
  opentelemetry-collector loki promtail kibana logstash filebeat fluentd fluent-bit telegraf cadvisor heapster exporter
  kube-state-metrics datadog-agent opensearch-dashboards hystrix-dashboard
  ^alloy$ ^mimir$ pyroscope beyla ^thanos$ victoria-metrics vmagent statsd apm-server metricbeat graylog netdata
  adminer pgadmin pgweb phpmyadmin mongo-express redis-insight redis-commander kafka-ui kafdrop akhq swagger-ui flower$
  mailhog mailpit mailcatcher maildev portainer watchtower certbot dozzle
  load-test load-generator load-gen user-sim locust k6 jmeter gatling playwright cypress selenium e2e`);

const controlPlane = buildWordPattern(`consul eureka nacos etcd zookeeper ^vault$ ^config$ config-server ^registry$
  service-registry jhipster-registry ^discovery$ discovery-server service-discovery naming-server`);

const queues = buildWordPattern("kafka redpanda rabbitmq nats activemq pulsar mosquitto rocketmq");

const databases = buildWordPattern(String.raw`db database postgres\w* postgis pgvector timescaledb mysql mariadb mssql
  sqlserver mongo\w* cassandra scylla\w* elasticsearch opensearch clickhouse\w* cockroach\w* minio influxdb neo4j couchdb
  couchbase dynamodb documentdb`);

const persistentStores = buildWordPattern("redis redismod valkey etcd");

/** The first match wins, so that `postgres-exporter` is a tool. */
const roles: readonly (readonly [ContainerRole, RegExp])[] = [
  ["tool", tools],
  ["control plane", controlPlane],
  ["queue", queues],
  ["proxy", buildWordPattern("nginx openresty traefik haproxy envoy caddy kong proxy pgbouncer ^gateway api-gateway")],
  ["cache", buildWordPattern("redis redismod valkey memcached cache")],
  ["database", databases],
];

/** Drops the tag and the publisher, who may also publish other things, unless the rest is too generic to identify. */
function getProduct(image: string): string {
  const [product = "", publisher = ""] = image
    .replace(/[:@][^/]*$/, "")
    .split("/")
    .toReversed();
  return /^(?:server|agent|all-in-one)$/.test(product) ? `${publisher.replace(/tracing$/, "")}-${product}` : product;
}

/** A name such as `kafka-consumer` or `mongo-api` describes an application that uses the product. */
const applicationName = /[-_](?:api|app|web|backend|frontend|worker|consumer|producer)$/i;

const findRole = (name: string): ContainerRole | undefined =>
  applicationName.test(name) ? undefined : roles.find(([, pattern]) => pattern.test(name))?.[0];

/** Identifies a container by its image or, if that isn't a known product, by its name. */
export const identifyContainer = (name: string, image = ""): ContainerRole =>
  findRole(getProduct(image)) ?? findRole(name) ?? "service";

/** Whether a name or image suggests data that may need a backup. */
export const holdsData = (nameOrImage: string): boolean =>
  findRole(getProduct(nameOrImage)) !== "tool" &&
  [databases, queues, persistentStores].some((pattern) => pattern.test(nameOrImage));

/** Whether a Compose service runs a script and has no port, in which case its image doesn't show what it does. */
export function runsScript({ entrypoint, command, ports, expose }: Readonly<Record<string, unknown>>): boolean {
  const [program] = [command].flat();
  const isShell = typeof program === "string" && /^(?:\S*\/)?(?:ba)?sh(?:\s|$)/.test(program);
  return (Boolean(entrypoint) || isShell) && ports === undefined && expose === undefined;
}
