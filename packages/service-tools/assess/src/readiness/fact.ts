import type { FileLocation } from "@fieldbook/kernel";
import type { RuleLimit } from "@fieldbook/slo";
import type { FactKind } from "./item.ts";
import type { Timestamp } from "../input/timestamp.ts";

/**
 * How closely a manifest describes a service: by name, by label, or as a Compose file, which is usually for
 * development.
 */
export const distances = { name: 0, label: 1, compose: 2 } as const;

type Distance = (typeof distances)[keyof typeof distances];

/** A patch overrides a manifest's replica count, and an autoscaler overrides both. */
export const precedences = { patch: 1, autoscaler: 2 } as const;

/** The fields that match a Service to its pods. A port is a name or a number. */
export interface ServiceRouting {
  /** Its selector. */
  readonly labels: Readonly<Record<string, unknown>>;
  /** Its target ports. */
  readonly ports: readonly string[];
  /** Whether it only publishes its pods' addresses instead of balancing requests across them. */
  readonly isHeadless: boolean;
  readonly exposure: ServiceExposure;
}

export interface ServicePort {
  /** Empty if it has none. */
  readonly name: string;
  readonly number: string;
  /** The pod's port, as a name or a number. */
  readonly target: string;
  /** Whether the Service's annotations tell Prometheus to scrape it. */
  readonly isAnnotated: boolean;
}

/** The fields that show who uses a Service. */
export interface ServiceExposure {
  /** The Service's own labels, which a ServiceMonitor selects. */
  readonly labels: Readonly<Record<string, unknown>>;
  /** Whether it can be reached from outside the cluster. */
  readonly isExternal: boolean;
  readonly ports: readonly ServicePort[];
}

/** An object that forwards requests to a Service, or scrapes it. With no port, it may use any of them. */
export type ServiceClient = { readonly port: string | undefined } & (
  | { readonly kind: "route"; readonly service: string }
  | { readonly kind: "monitor"; readonly selector: Readonly<Record<string, unknown>> }
);

/** The fields that match a pod to Services and to other pods. */
export interface PodRouting {
  readonly labels: Readonly<Record<string, unknown>>;
  /** The ports that it declares or probes, by name and by number. */
  readonly ports: readonly string[];
  readonly probedPorts: readonly string[];
  /** Its images without tags, sorted. */
  readonly images: readonly string[];
  readonly taggedImages: readonly string[];
  /** Its containers' commands and arguments. */
  readonly commands: string;
  /** Everything that can choose its role: commands, environment variables, and volumes. */
  readonly config: string;
}

/** Something a file says about a service. */
export interface Fact {
  /**
   * A component is a service in a catalog or cluster. A selector is a Kubernetes Service, or
   * a patch that may change which pods one selects.
   */
  readonly kind: FactKind | "component" | "selector";
  /** Empty if `appliesTo` is set. */
  readonly service: string;
  /** For facts that can apply to several services. `all` lists the declared services. */
  readonly appliesTo?: (service: string, all: readonly string[]) => boolean;
  /** Whether a deployment setting is in place. Undefined if the file doesn't show it. */
  readonly isMet?: boolean;
  /** The reason it may not describe production, and the fix. It can't fail an item if this is set. */
  readonly caveat?: string;
  /** Whether a workload may lack the setting. Another workload that shares its label can't pass in its place. */
  readonly mayBeUnmet?: boolean;
  /** Whether it stands in for a chart or a Kustomization that wasn't rendered. */
  readonly isUnrendered?: boolean;
  /** Whether it's from a patch or another object that may change the setting. The setting can't fail then. */
  readonly isPatch?: boolean;
  /** Whether that change may remove the setting, so that it can't pass either. */
  readonly mayRemove?: boolean;
  /** A workload's long-running containers. For a patch, those with no memory limit, which only matter if they're new. */
  readonly containers?: readonly string[];
  /** The fields that hold a memory limit, such as `mem_limit`. For a patch or an override, the only ones it can delete. */
  readonly fields?: readonly string[];
  /** For a selector patch, whether it only changes a container's command or config. */
  readonly onlyReconfigures?: boolean;
  /** It's set for a Service, for the replica count in a full manifest, and for a pod with no probe or port. */
  readonly routing?: ServiceRouting | PodRouting;
  /** It's set for an Ingress, a Gateway route, or a ServiceMonitor. */
  readonly client?: ServiceClient;
  /** The path of the Kustomization whose output has it. */
  readonly build?: string;
  /** The replica count, if it's a number. */
  readonly replicas?: number;
  /** The Kubernetes namespace, if the object names one. */
  readonly namespace?: string;
  /** If no workload's manifest has the setting, the closest other source wins. */
  readonly distance?: Distance;
  /**
   * The owner, alert name, SLO name, or expiring item. For a component, its source: "catalog", "cluster", or "Compose".
   */
  readonly value: string;
  readonly location: FileLocation;
  /** The workload's own name, if `service` comes from one of its labels. */
  readonly workload?: string;
  /** The Kubernetes kind of the workload that it describes or targets, if the file names one. */
  readonly workloadKind?: string;
  /** The services that a Kubernetes component can belong to: its own name and those in its labels. */
  readonly names?: readonly string[];
  /** Whether `service` names a Helm chart, so that a change can affect any of its workloads. */
  readonly isForChart?: boolean;
  /** A component's container image. */
  readonly image?: string;
  /** The names in a Compose service's dependencies and settings, some of which are other services. */
  readonly mentions?: readonly string[];
  /** Whether nothing in a Compose service's own settings shows that it keeps running. */
  readonly mayBeTask?: boolean;
  /** Whether a Compose service runs a script instead of its image's server, and has no port. */
  readonly isScript?: boolean;
  /** The expiration time. */
  readonly until?: Timestamp;
  /** Whether an alert links a runbook. */
  readonly hasRunbook?: boolean;
  /** An alerting rule's threshold. */
  readonly limit?: RuleLimit;
  /** Whether only metric names support `limit`. */
  readonly isAssumed?: boolean;
  /** The reason an alerting rule can never fire. */
  readonly neverFires?: string | undefined;
  /** The same, if only metric names suggest it. */
  readonly mayNeverFire?: string | undefined;
  /** For a replica count, its rank among the manifests. Undefined for a full manifest, which ranks lowest. */
  readonly precedence?: (typeof precedences)[keyof typeof precedences];
  /** The file name of a reusable workflow that this pipeline calls. */
  readonly calls?: string;
  /** The file name of the reusable workflow that this fact is in. It only counts if a pipeline calls it. */
  readonly calledAs?: string;
  /** Whether it's example or test data. */
  readonly generated?: boolean;
}

/** The kinds of facts that come from a workload's manifest. */
export const settingKinds = ["probe", "limit", "copies"] as const;

export const isSetting = (fact: Fact): boolean => settingKinds.some((kind) => kind === fact.kind);

export const isOverride = ({ isPatch, precedence }: Fact): boolean => isPatch === true || precedence !== undefined;

export const mayShareNamespace = (a: Fact, b: Fact): boolean =>
  a.namespace === undefined || b.namespace === undefined || a.namespace === b.namespace;

/** The facts in a document, and the kinds of facts it could have contained. */
export interface DocumentFacts {
  readonly facts: readonly Fact[];
  readonly coveredKinds: readonly Fact["kind"][];
  /** The reason part of the document was ignored. */
  readonly skipped?: string;
}

/** A file or directory that was ignored, in whole or in part. */
export interface SkippedPath {
  readonly path: string;
  readonly reason: string;
}
