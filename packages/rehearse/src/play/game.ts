import type { Timeline } from "@fieldbook/content/runbook-steps";
import { toSingleLine } from "@fieldbook/kernel/printable";
import { once } from "node:events";
import type { Writable } from "node:stream";
import type { Diagnosis } from "../grade/diagnosis.ts";
import { combineVerdicts, gradeCheck } from "../grade/grade.ts";
import type { GradedCheck } from "../grade/grade.ts";
import { startsQuickly } from "../contract/incident.ts";
import type { AnyIncident, IncidentEvent } from "../contract/incident.ts";
import { getComplication, Rehearsal, settingsFile } from "../grade/rehearsal.ts";
import type { RehearsalOptions } from "../grade/rehearsal.ts";
import { Control, planPlayedControl } from "../grade/control.ts";
import { readWorkedSolution, solutionFile } from "../grade/runbook/read-runbook.ts";
import { writeFile } from "../sandbox/write-file.ts";
import { RehearsalError } from "../sandbox/sandbox.ts";
import type { CommandResult } from "../sandbox/shell.ts";
import { formatBriefing } from "../screens/briefing.ts";
import { formatNetworkBriefing } from "../screens/network-briefing.ts";
import { listHints } from "../screens/hints.ts";
import { readClock } from "../contract/timeline/requests.ts";
import { installPlayerCommands } from "./player-commands.ts";
import { readScript } from "./read-script.ts";
import { formatPrompt, formatStatus } from "./status.ts";
import type { Traffic } from "./status.ts";
import { TerminalCommands } from "./terminal-commands.ts";

export interface GameResult {
  readonly seed: number;
  readonly hasTraffic?: boolean;
  readonly checks: readonly GradedCheck[];
  readonly timeline: Timeline;
  readonly changes: readonly string[];
  readonly unchecked?: string | undefined;
  /** The settings in the started units that had no effect. */
  readonly unitWarnings?: readonly string[] | undefined;
  readonly diagnosis?: Diagnosis | undefined;
  readonly events?: readonly IncidentEvent[];
  /** Whether the debrief gives the cause. It doesn't if there's no sign of an attempt, so the seed can be replayed. */
  readonly isRevealed: boolean;
}

interface GameOptions extends RehearsalOptions {
  /** Returns the number of columns for `help`, `hint`, and `status`. */
  readonly getWidth: () => number;
}

/** The delay before a control starts, unless it started with the game. Otherwise, grading would take as long as the game did. */
const controlDelayMs = 30_000;

/** With a quick start, the grade waits for the control, so start the control as soon as the prompt has appeared. */
const quickControlDelayMs = 2000;

/** Whether a grade differs from what doing nothing would get. That always fails, and never causes damage. */
export const showsAttempt = ({ checks, timeline, changes }: Omit<GameResult, "seed" | "isRevealed">): boolean =>
  combineVerdicts(checks) !== "failed" ||
  checks.some(({ isDamage, verdict }) => isDamage && verdict === "failed") ||
  timeline.recoveredAt !== undefined ||
  changes.length > 0;

/** A rehearsal that a person plays, with hints, `status`, and a prompt that shows whether customers are failing. */
export class Game {
  readonly #incident: AnyIncident;
  readonly #rehearsal: Rehearsal;
  readonly #seed: number;
  readonly #hasTraffic: boolean;
  /** A team's own incident can end by itself, as when a lock is released, and that mustn't earn a pass. */
  readonly #control: Control | undefined;
  #controlTimer: NodeJS.Timeout | undefined;
  /** The state of the hosts when play began, from fingerprint.sh. */
  #fingerprint = "";
  #hintsTaken = 0;
  #hasSeenCause = false;

  private constructor(
    incident: AnyIncident,
    rehearsal: Rehearsal,
    control: Control | undefined,
    { seed, hasTraffic }: { readonly seed: number; readonly hasTraffic: boolean },
  ) {
    this.#incident = incident;
    this.#rehearsal = rehearsal;
    this.#seed = seed;
    this.#hasTraffic = hasTraffic;
    this.#control = control;
  }

  /**
   * Starts the servers, and breaks them. Call `stop` afterward.
   *
   * @throws UserError
   */
  static async start(incident: AnyIncident, seed: number, { getWidth, ...options }: GameOptions): Promise<Game> {
    const control = incident.file === undefined ? undefined : new Control(incident, seed, options);
    const skipsHealthyGrade = startsQuickly(incident);
    const rehearsal = await Rehearsal.start(incident, seed, { ...options, skipsHealthyGrade }).catch(
      async (error: unknown) => {
        await control?.stop();
        throw error;
      },
    );
    const game = new Game(incident, rehearsal, control, { seed, hasTraffic: options.hasTraffic === true });
    try {
      await installPlayerCommands(rehearsal.sandbox, {
        help: () => [formatBriefing(incident, getWidth()), game.briefNetwork(getWidth())].filter(Boolean).join("\n\n"),
        hint: () => game.#takeHint(listHints(incident, seed, getWidth()), getComplication(incident, seed).reveal),
        status: () => formatStatus(game.#readTraffic(), getWidth()),
        prompt: () => game.prompt,
      });
      if (incident.file === undefined && incident.workedSolution !== undefined) {
        await rehearsal.sandbox.must(writeFile(solutionFile, readWorkedSolution(incident.workedSolution)));
      }
      // The first prompt mustn't report a success from before the fault.
      await rehearsal.client.waitForCurrentResult();
      game.#fingerprint = await game.#readFingerprint();
      rehearsal.restartTimeline();
      const delayMs = skipsHealthyGrade ? quickControlDelayMs : controlDelayMs;
      game.#controlTimer = setTimeout(() => void game.#control?.start(), delayMs).unref();
      return game;
    } catch (error) {
      await game.stop();
      throw error;
    }
  }

  /** The state that the shell's prompt shows, such as "orders failing 0:42", or "Search, requests failing 0:42". */
  get prompt(): string {
    const name = this.#incident.file?.name;
    return `${name === undefined ? "" : `${name}, `}${formatPrompt(this.#readTraffic())}`;
  }

  /** Returns the rest of the briefing, if the fault may have used the network. */
  briefNetwork(width: number): string | undefined {
    const { file, complications } = this.#incident;
    const hasVariations = file !== undefined && complications.length > 1;
    return formatNetworkBriefing(this.#rehearsal.sandbox.network, hasVariations, width);
  }

  listVersions(): Promise<readonly string[]> {
    return this.#rehearsal.listVersions();
  }

  type(commands: string): Promise<CommandResult> {
    return this.#rehearsal.typeAndRecord(commands);
  }

  /**
   * Connects this process's terminal to a shell until it exits. The shell gets its own pseudoterminal, so Ctrl-C only
   * interrupts the player's command.
   */
  async openTerminal(screen: Writable): Promise<void> {
    const { sandbox, recorder } = this.#rehearsal;
    await sandbox.must(writeFile("/run/bashrc", `cd; . ${settingsFile}\n`));
    // `script` has to log something, and a log of the output could fill the sandbox's disk.
    const command = ["script", "--quiet", "--log-in", "/run/typescript", "--command", "bash --rcfile /run/bashrc"];
    const script = sandbox.spawn(command, [0, "pipe", 2], { caller: "player", hasTerminal: true });
    const commands = new TerminalCommands((typed) => recorder.addCommand(typed));
    script.stdout!.on("data", (chunk: Buffer) => screen.write(commands.read(chunk, readClock())));
    const [code] = (await once(script, "close")) as [number | null];
    commands.finishCommand();
    // `script` exits with 0 whatever the shell's status is, so this isn't the player's failure.
    if (code !== 0) throw new RehearsalError("The rehearsal's terminal failed or was killed, so there's no verdict.");
  }

  /** Grades the attempt. It changes the servers, so it can't be repeated. */
  async grade(onStage?: (stage: string) => void): Promise<GameResult> {
    // Starting servers takes CPU time that the grade needs.
    clearTimeout(this.#controlTimer);
    // Until the control's healthy system has passed its own grade, a failure may be the file's and not the player's.
    if (startsQuickly(this.#incident)) await this.#control?.requireStart();
    const hasChangedHosts = (await this.#readFingerprint()) !== this.#fingerprint;
    const checks = await this.#rehearsal.grade(onStage);
    const { changes, unchecked, unitWarnings, diagnosis, events } = this.#rehearsal;
    const timeline = this.#rehearsal.getTimeline();
    const control = combineVerdicts(checks) === "passed" ? await this.#confirmPass(timeline, onStage) : [];
    const result = { checks: [...checks, ...control], timeline, changes, unchecked, unitWarnings, diagnosis, events };
    const hasTried = hasChangedHosts || this.#rehearsal.recorder.hasEverRecovered || showsAttempt(result);
    return { seed: this.#seed, hasTraffic: this.#hasTraffic, ...result, isRevealed: hasTried || this.#hasSeenCause };
  }

  async stop(): Promise<void> {
    clearTimeout(this.#controlTimer);
    await Promise.all([this.#rehearsal.stop(), this.#control?.stop()]);
  }

  async #confirmPass(timeline: Timeline, onStage?: (stage: string) => void): Promise<readonly GradedCheck[]> {
    if (this.#control === undefined) return [];
    const plan = planPlayedControl(timeline);
    if (typeof plan !== "number") return [gradeCheck(this.#incident, plan, false)];
    onStage?.("checking that doing nothing fails");
    return [await this.#control.check(this.#rehearsal, plan)];
  }

  /** Returns the next hint. After the last one, they start over. */
  #takeHint(hints: readonly string[], cause: string): string {
    const hint = hints[this.#hintsTaken % hints.length]!;
    this.#hintsTaken += 1;
    this.#hasSeenCause ||= toSingleLine(hint).includes(toSingleLine(cause));
    return hint;
  }

  #readTraffic(): Traffic {
    const { recentRequests, failingSince, pagedAt } = this.#rehearsal.recorder;
    return { now: readClock(), requests: recentRequests, failingSince, pagedAt, noun: this.#incident.requestNoun };
  }

  /** An error is part of the fingerprint, since a new one also means that something changed. */
  async #readFingerprint(): Promise<string> {
    return (await this.#rehearsal.sandbox.run(readScript("fingerprint"))).output;
  }
}
