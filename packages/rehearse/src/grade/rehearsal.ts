import type { Timeline } from "@fieldbook/content/runbook-steps";
import assert from "node:assert";
import { Client } from "../systems/client/client.ts";
import { diagnose, findFault, isTimeout, readWait } from "./diagnosis.ts";
import type { Diagnosis, Evidence } from "./diagnosis.ts";
import { listOwnAdditions, listOwnPackages } from "../incidents/file/own-additions.ts";
import { listOwnArchives } from "../incidents/file/own-archives.ts";
import { gradeCheck } from "./grade.ts";
import type { GradedCheck } from "./grade.ts";
import { selectIncident } from "../contract/incident.ts";
import type {
  AnyIncident,
  Check,
  Choices,
  Complication,
  FaultOptions,
  Incident,
  IncidentEvent,
} from "../contract/incident.ts";
import { healNetwork } from "./healing.ts";
import { assertRequirements } from "./requirements.ts";
import { StepRunner } from "../blocks/run-block.ts";
import { getWatcher } from "../blocks/watcher.ts";
import { findMainPackage, requirePackages } from "../sandbox/debian-packages.ts";
import { listVersionCommands } from "../sandbox/programs.ts";
import { withQuickPostgresStarts } from "../sandbox/quick-postgres-starts.ts";
import { writeFile } from "../sandbox/write-file.ts";
import { Sandbox } from "../sandbox/sandbox.ts";
import { Shell } from "../sandbox/shell.ts";
import type { CommandResult } from "../sandbox/shell.ts";
import { describeUnitsLeftOff, readUnitStates } from "../sandbox/unit-states.ts";
import type { UnitStates } from "../sandbox/unit-states.ts";
import type { Variation } from "../contract/teaching.ts";
import { Recorder } from "../contract/timeline/recorder.ts";
import { extendStreak, readClock } from "../contract/timeline/requests.ts";
import type { RequestSource, Streak, TimeSpan } from "../contract/timeline/requests.ts";

export const settingsFile = "/etc/rehearsal-settings.sh";

/** Bash's own `help` would hide the one that a game installs. */
const preferRehearsalHelp = "if [ -x /usr/local/bin/help ]; then enable -n help; fi";

/** How long one command or pasted block may take. */
export const commandTimeoutSeconds = 180;

/** A service check only gives up after this many failures, so they all came after the operator's last command. */
const maxLatestErrors = 4;

export const getComplication = ({ complications }: AnyIncident, seed: number): Complication<unknown> =>
  complications[seed % complications.length]!;

/** Returns the hints and the lesson for a seed's complication. */
export function getVariation(incident: Incident, seed: number): Variation {
  const { name } = getComplication(incident, seed);
  const variation = incident.variations[name];
  assert(variation !== undefined, `${incident.name} has no hints for its complication "${name}".`);
  return variation;
}

const findClient = (incident: AnyIncident, sandbox: Sandbox, system: unknown): RequestSource =>
  incident.getClient?.(system) ?? Client.find(sandbox);

export interface RehearsalOptions {
  /** Whether to add the incident's ordinary traffic, if it has any. The default is `true`, so that tests include it. */
  readonly hasTraffic?: boolean;
}

/** One incident with one complication, running in its own sandbox. */
export class Rehearsal {
  readonly choices: Choices;
  readonly sandbox: Sandbox;
  readonly client: RequestSource;
  readonly #incident: AnyIncident;
  readonly #complication: Complication<unknown>;
  readonly #system: unknown;
  readonly #unitsAtAlert: UnitStates;
  #unitChanges: readonly string[] = [];
  #errorsAtAlert: readonly string[] = [];
  #latestErrors: readonly string[] = [];
  #diagnosis: Diagnosis | undefined;
  #events: readonly IncidentEvent[] = [];
  #recorder: Recorder;
  #streak: Streak | undefined;
  #shell: Shell | undefined;

  private constructor(
    incident: AnyIncident,
    seed: number,
    sandbox: Sandbox,
    { system, choices, units }: { readonly system: unknown; readonly choices: Choices; readonly units: UnitStates },
  ) {
    this.#incident = incident;
    this.#complication = getComplication(incident, seed);
    this.sandbox = sandbox;
    this.#system = system;
    this.#unitsAtAlert = units;
    this.choices = choices;
    this.client = findClient(incident, sandbox, system);
    this.#recorder = this.#recordAlert();
    this.client.on("request", (request) => {
      this.#recorder.addRequest(request);
      this.#streak = extendStreak(this.#streak, request);
      if (request.error !== undefined)
        this.#latestErrors = [...this.#latestErrors, request.error].slice(-maxLatestErrors);
    });
  }

  /**
   * Starts the servers, and breaks them. Call `stop` afterward.
   *
   * @throws UserError
   */
  static async start(
    source: AnyIncident,
    seed: number,
    { hasTraffic = true, skipsHealthyGrade = false }: RehearsalOptions & FaultOptions = {},
  ): Promise<Rehearsal> {
    const incident = source.file === undefined ? source : selectIncident(source, seed);
    assertRequirements(incident);
    const sandbox = await Sandbox.start(incident, listOwnAdditions(incident.file));
    try {
      await sandbox.must(writeFile(settingsFile, `${incident.settings}\n`));
      const system = await withQuickPostgresStarts(sandbox, () => incident.start(sandbox));
      if (hasTraffic) await incident.addTraffic?.(system);
      const choices = await getComplication(incident, seed).cause(system, { skipsHealthyGrade });
      await findClient(incident, sandbox, system).finishSetup();
      return new Rehearsal(incident, seed, sandbox, { system, choices, units: await readUnitStates(sandbox) });
    } catch (error) {
      await sandbox.stop();
      throw error;
    }
  }

  /** Returns the operator's shell. If that has exited or timed out, it opens another. */
  async #openShell(): Promise<Shell> {
    if (this.#shell === undefined || this.#shell.isClosed) {
      // Only an interactive shell survives an unset ${NAME:?}, as the operator's would.
      const command = ["env", "PS1=", "PS2=", "bash", "--norc", "--noediting", "+H", "-i"];
      this.#shell = new Shell(this.sandbox.spawn(command, "pipe", { caller: "player" }));
      await this.#shell.type(`cd; . ${settingsFile}; ${preferRehearsalHelp}`, commandTimeoutSeconds);
    }
    return this.#shell;
  }

  /** Runs commands in the operator's shell. */
  async type(commands: string, timeoutSeconds = commandTimeoutSeconds): Promise<CommandResult> {
    return (await this.#openShell()).type(commands, timeoutSeconds);
  }

  /** Like `type`, but also puts the commands on the timeline. */
  async typeAndRecord(commands: string): Promise<CommandResult> {
    const at = readClock();
    const result = await this.type(commands);
    this.#recorder.addCommand({ at, text: commands, output: result.output });
    return result;
  }

  /** Prepares the operator's shell for a runbook's steps. */
  async startSteps(): Promise<StepRunner> {
    return new StepRunner(await getWatcher(this.sandbox), await this.#openShell(), commandTimeoutSeconds);
  }

  get recorder(): Recorder {
    return this.#recorder;
  }

  /** The successes since the last failure. Unlike the timeline, it goes on during and after the grade. */
  get streak(): Streak | undefined {
    return this.#streak;
  }

  /** The time when a team's fault ran. */
  get faultSpan(): TimeSpan {
    assert(this.#incident.file !== undefined, "Only a team's incident has a fault script.");
    return this.#incident.getFaultSpan(this.#system);
  }

  /** Starts the clock again, so that further setup doesn't count toward the time to recover. */
  restartTimeline(): void {
    this.#recorder = this.#recordAlert();
  }

  #recordAlert(): Recorder {
    const leadUp = this.client.listLeadUp();
    this.#errorsAtAlert = [...new Set(leadUp.flatMap(({ error }) => error ?? []))];
    return new Recorder(readClock(), leadUp, this.client.healthyStreak);
  }

  /** Call it after grading, so that it includes a recovery that came just after the last command. */
  getTimeline(): Timeline {
    return this.#recorder.getTimeline();
  }

  /** The changes that are only shown. */
  get changes(): readonly string[] {
    return [...this.#unitChanges, ...(this.#incident.listChanges?.(this.#system) ?? [])];
  }

  /** The reason that requests failed a check, if they did. */
  get diagnosis(): Diagnosis | undefined {
    return this.#diagnosis;
  }

  get events(): readonly IncidentEvent[] {
    return this.#events;
  }

  /** A sentence about damage that the grade ignores. */
  get unchecked(): string | undefined {
    return this.#incident.describeUnchecked?.(this.#system);
  }

  /** The settings in the started units that had no effect, each with its host and location. */
  get unitWarnings(): readonly string[] {
    return this.sandbox.units.warnings;
  }

  /** Returns names and versions such as "PostgreSQL 15.14". */
  async listVersions(): Promise<readonly string[]> {
    const versions = listVersionCommands(this.#incident.programs).map(async ([title, command]) => {
      const number = /\d+(?:\.\d+)+/u.exec(await this.sandbox.must(command));
      return number === null ? title : `${title} ${number[0]}`;
    });
    const { file } = this.#incident;
    const { named, withDependencies } = requirePackages(listOwnPackages(file));
    const packages = new Set(named.map((item) => findMainPackage(item, withDependencies)));
    return [
      ...(await Promise.all(versions)),
      ...listOwnArchives(file).map(({ name, sha256 }) => `${name} (sha256 ${sha256.slice(0, 12)})`),
      ...[...packages].map(({ name, version }) => `${name} ${version}`),
    ];
  }

  /**
   * Looks at the system, and not at the commands that were run. It changes the servers, so it can't be repeated.
   *
   * @param isControl Whether only the verdict matters, so that a failed recovery can end the grade.
   */
  async grade(onStage?: (stage: string) => void, isControl = false): Promise<readonly GradedCheck[]> {
    // The checks restart servers, and those failures aren't the operator's, so the timeline ends first. If requests are
    // still failing, a fix may be about to take effect, so it goes on until the incident has checked service.
    const isHealthy = await this.client.isHealthyNow();
    if (isHealthy) this.#recorder.end(readClock(), true);
    else {
      this.client.once("checked", (isServed) => {
        this.#recorder.end(readClock(), isServed);
        onStage?.("checking the recovery");
      });
    }
    await this.#recordOperatorsEffects();
    const noun = this.#incident.requestNoun ?? "order";
    onStage?.(isHealthy ? "checking the recovery" : `${noun}s are still failing, so giving them time to recover`);
    const underFault = await this.#incident.checkRecovery(this.#system, onStage);
    if (isControl && underFault.some(({ ok, isUnrepaired }) => ok === false && isUnrepaired !== true)) {
      this.sandbox.assertRunning();
      return underFault.map((check) => gradeCheck(this.#incident, check, false));
    }
    await this.#diagnose(underFault);
    const healed = await healNetwork(this.#incident, this.#system, this.sandbox.network, onStage);
    // If the fix didn't work, service after healing says nothing about it.
    const recovery = underFault.every(({ ok }) => ok === true) ? [...underFault, ...healed] : underFault;
    await this.#diagnose(recovery);
    onStage?.("checking for damage");
    const damage = await this.#checkDamage();
    const last = recovery.every(({ ok }) => ok === true) ? await this.#checkLast(onStage) : [];
    this.sandbox.assertRunning();
    return [...[...recovery, ...last].map((check) => gradeCheck(this.#incident, check, false)), ...damage];
  }

  /** Healing and the damage checks repair the servers, so this has to follow the failure at once. */
  async #diagnose(checks: readonly Check[]): Promise<void> {
    const outage = checks.find(({ areRequestsFailing }) => areRequestsFailing);
    if (outage !== undefined) this.#diagnosis ??= diagnose(outage.name, await this.#collectEvidence());
  }

  async #checkLast(onStage?: (stage: string) => void): Promise<readonly Check[]> {
    if (this.#incident.checkLast === undefined) return [];
    onStage?.("running the incident's own check");
    return this.#incident.checkLast(this.#system);
  }

  /** Grades a recovery that was left unfinished. */
  async gradeDamage(): Promise<readonly GradedCheck[]> {
    const isServed = await this.client.isHealthyNow();
    this.#recorder.end(readClock(), isServed);
    await this.#recordOperatorsEffects();
    await healNetwork(this.#incident, this.#system, this.sandbox.network);
    const damage = await this.#checkDamage();
    this.sandbox.assertRunning();
    return damage;
  }

  /** Call it before the checks, which start and stop units themselves. */
  async #recordOperatorsEffects(): Promise<void> {
    this.#unitChanges = describeUnitsLeftOff(this.#unitsAtAlert, await readUnitStates(this.sandbox));
    const events = (await this.#incident.listEvents?.(this.#system)) ?? [];
    const clockOffset = readClock() - Date.now() / 1000;
    this.#events = events.map(({ at, text }) => ({ at: this.#recorder.sincePage(at + clockOffset), text }));
  }

  async #collectEvidence(): Promise<Evidence> {
    const incident = this.#incident;
    const errors = this.#latestErrors;
    const wait = errors.some(isTimeout) ? await readWait(this.sandbox, incident.hosts) : undefined;
    const fault = await findFault(incident, this.#complication, this.#system, this.#recorder.hasEverRecovered);
    return { errorsAtAlert: this.#errorsAtAlert, errors, wait, fault };
  }

  async #checkDamage(): Promise<readonly GradedCheck[]> {
    const damage = await this.#incident.checkDamage(this.#system);
    return damage.map((check) => gradeCheck(this.#incident, check, true));
  }

  stop(): Promise<void> {
    return this.sandbox.stop();
  }
}
