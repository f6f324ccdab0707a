/** Where a value was published. */
export interface FleetSource {
  readonly title: string;
  /** The version that was read: a commit, a release, or the page's date. */
  readonly asOf: string;
  readonly link: string;
  /** The date it was last checked. */
  readonly checked: string;
}

export const fleetSources = {
  "tr-369": {
    title: "Broadband Forum TR-369, User Services Platform: WebSocket MTP, retry table above R-WS.20; and R-NOT.2",
    asOf: "the version in the specification's repository",
    link: "https://usp.technology/specification/",
    checked: "2026-11-23",
  },
  "ucentral-gateway": {
    title: "OpenWiFi uCentral gateway: CONFIGURATION.md, Websocket parameters; the session timeout in its source",
    asOf: "commit 184debe2",
    link: "https://github.com/Telecominfraproject/wlan-cloud-ucentralgw/blob/main/CONFIGURATION.md",
    checked: "2026-11-23",
  },
  "ucentral-schema": {
    title: "OpenWiFi uCentral configuration schema: metrics.statistics.yml and metrics.health.yml, minimum interval",
    asOf: "commits 0329b383 and 384b58df",
    link: "https://github.com/Telecominfraproject/wlan-ucentral-schema/tree/main/schema",
    checked: "2026-11-23",
  },
  "aws-iot-2017": {
    title: "AWS service limits, AWS IoT message broker: connect requests per second per account",
    asOf: "a 2017 copy; the limit has since changed",
    link: "https://docs.aws.amazon.com/general/latest/gr/iot-core.html",
    checked: "2026-11-23",
  },
  "emqx-2022": {
    title: "EMQX, Reaching 100M MQTT connections with EMQX 5.0",
    asOf: "May 9, 2022",
    link: "https://www.emqx.com/en/blog/reaching-100m-mqtt-connections-with-emqx-5-0",
    checked: "2026-11-23",
  },
  "crowdstrike-2024": {
    title: "CrowdStrike, Preliminary Post Incident Review of the July 19, 2024 content update, as quoted by others",
    asOf: "July 2024; the device count is from Microsoft",
    link: "https://www.crowdstrike.com/falcon-content-update-remediation-and-guidance-hub/",
    checked: "2026-11-23",
  },
} as const satisfies Readonly<Record<string, FleetSource>>;

export type FleetSourceId = keyof typeof fleetSources;

/** A published value that the model can use. */
export interface FleetParameter {
  readonly description: string;
  readonly value: number;
  readonly unit: string;
  readonly source: FleetSourceId;
}

/** Values from real systems for the book's models. Unsourced assumptions aren't listed here. */
export const fleetParameters = {
  retryMinimumWait: {
    description: "Default minimum delay before a session's first retry (m).",
    value: 5,
    unit: "s",
    source: "tr-369",
  },
  retryMultiplier: {
    description: "Default growth of the delay from one retry to the next (k), in thousandths.",
    value: 2_000,
    unit: "1/1000",
    source: "tr-369",
  },
  retryFixedFrom: {
    description: "The retry after which the delay range stops growing.",
    value: 10,
    unit: "retries",
    source: "tr-369",
  },
  leastStatisticsInterval: {
    description: "Shortest interval at which a device may report statistics or health.",
    value: 60,
    unit: "s",
    source: "ucentral-schema",
  },
  sessionTimeout: {
    description: "Default timeout for an idle session.",
    value: 600,
    unit: "s",
    source: "ucentral-gateway",
  },
  mostDevicesPerGateway: {
    description: "Devices per gateway: at most 50 reactors with 2,000 each.",
    value: 100_000,
    unit: "devices",
    source: "ucentral-gateway",
  },
  mostAcceptBacklog: {
    description: "The maximum accept backlog, which is otherwise one connection per 100 devices.",
    value: 500,
    unit: "connections",
    source: "ucentral-gateway",
  },
  accountConnectsPerSecond: {
    description: "Default limit on connections per second per account.",
    value: 300,
    unit: "connections/s",
    source: "aws-iot-2017",
  },
  connectionsPerNode: {
    description: "Connections per broker node in a test of 100 million on 23 nodes.",
    value: 4_350_000,
    unit: "connections",
    source: "emqx-2022",
  },
  badContentMinutes: {
    description: "Time from the release of a bad content update, which wasn't staged, to its withdrawal.",
    value: 78,
    unit: "min",
    source: "crowdstrike-2024",
  },
  badContentDevices: {
    description: "Devices that the bad content update took down.",
    value: 8_500_000,
    unit: "devices",
    source: "crowdstrike-2024",
  },
} as const satisfies Readonly<Record<string, FleetParameter>>;
