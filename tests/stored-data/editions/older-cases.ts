/**
 * The entries that 0.9.0 already applied to a block that doesn't descend from their target, with that block's section.
 * Editions may rely on them by now, so they stay as they are. Don't add to this list: fix the chapter instead.
 */
export const olderCases: Readonly<Partial<Record<string, string>>> = {
  // A heading that was cut or merged is forwarded to one that was released beside it.
  "change/architecture-teams#releasing-together": "change/architecture-teams#the-distributed-monolith",
  "change/architecture-teams#what-else-changes-across-a-service-boundary":
    "change/architecture-teams#the-cost-of-splitting",
  "change/architecture-teams#when-to-split": "change/architecture-teams#good-reasons-to-split-a-system",
  "operate/ducks-in-a-row#as-the-team-grows": "operate/ducks-in-a-row#holding-the-review",
  "operate/ducks-in-a-row#independent-failures": "operate/ducks-in-a-row#limits",
  "operate/ducks-in-a-row#testing-fallbacks": "operate/ducks-in-a-row#soft-dependencies-and-fallbacks",
  "operate/ducks-in-a-row#the-rule-of-the-extra-nine": "operate/ducks-in-a-row#hard-dependencies",
  "operate/ducks-in-a-row#what-you-need-to-recover": "operate/ducks-in-a-row#what-the-provider-leaves-to-you",
  "physics/replication#replicas-and-backups": "robust/regions-and-recovery#replicas-versus-backups",
  "physics/time-and-order#when-last-write-wins-is-good-enough": "physics/time-and-order#version-checks",
  "physics/why-more-than-one-machine#automatic-failover": "physics/replication#automatic-failover",
  "physics/why-more-than-one-machine#where-each-part-is-covered":
    "physics/why-more-than-one-machine#the-system-in-this-book",
  "robust/metastable-failure#after": "robust/metastable-failure#trigger-and-sustaining-effect",
  "secure/people-and-agents#single-sign-on": "secure/people-and-agents#phishing-and-passkeys",

  // A paragraph that was cut matches a similar one that was released beside it.
  "operate/on-call-incidents#b-23dae6260d6f":
    "operate/on-call-incidents#i-ve-been-paged-and-production-is-down-what-do-i-do-first",
  "robust/metastable-failure#b-4901dafd8754":
    "robust/metastable-failure#the-cause-is-fixed-but-we-re-still-down-what-now",
  "secure/tenants-personal-data-audit#b-178fc59676b0":
    "secure/tenants-personal-data-audit#should-each-tenant-have-its-own-database",

  // The section was renamed and rewritten, so these may be right, but its text doesn't show that.
  "change/architecture-teams#from-a-modular-monolith-to-services": "change/architecture-teams#splitting-a-live-system",
  "operate/ducks-in-a-row#what-two-replicas-have-in-common": "robust/failure-domains#common-causes",
  "operate/measuring#cardinality": "operate/finding-the-cause#labels-and-cardinality",
  "operate/measuring#tail-sampling-and-head-sampling": "operate/finding-the-cause#tail-sampling",
  "operate/measuring#wide-events": "operate/finding-the-cause#from-logs-to-wide-events",
  "physics/consensus#learners": "physics/consensus#replacing-an-etcd-member",
  "secure/identity-certificates-zero-trust#lateral-movement":
    "secure/how-a-breach-spreads#assume-that-one-machine-falls",

  // The paragraph was rewritten, so these may be right too, but it kept few of its words.
  "physics/replication#b-06a49c9d8cb8": "physics/replication#a-manual-failover",
  "robust/regions-and-recovery#b-3280e2af44df": "robust/regions-and-recovery#switching-to-a-restored-server",
  "robust/regions-and-recovery#b-a182d706538a": "robust/regions-and-recovery#restoring-to-a-point-in-time",
  "secure/people-and-agents#b-0503fb798518": "secure/people-and-agents#_top",
  "secure/people-and-agents#b-288ed9782373": "secure/people-and-agents#phishing-and-passkeys",
  "secure/people-and-agents#b-6f50ee8dd298": "secure/people-and-agents#phishing-and-passkeys",
};
