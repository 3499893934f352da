// Runs crash test scripts in child processes, and checks the invariants that must hold after any
// fault.

import { assertThat, range } from "../harness.ts";
import type { Child } from "./child-process.ts";
import {
  callsOf,
  type Fault,
  type Job,
  type KillSetup,
  type OpenStore,
  type PortName,
  type Progress,
  type Script,
  type Trial,
} from "./protocol.ts";
import { assertRecovers } from "./recovery.ts";

/** Describes the interface being tested and the user's adapter for it. */
export type KillSubject<Call> = {
  readonly port: PortName;
  readonly setup: KillSetup & { newLocation(): unknown; open(...args: never[]): unknown };
  /** Explains why the adapter isn't expected to survive a crash. Undefined for durable adapters. */
  readonly isNotDurable?: string | undefined;
  /** True if the user has supplied their own power failure simulation. */
  readonly simulatesPowerLoss: boolean;
  /** Opens the store in the parent process. */
  start(location: unknown): Promise<OpenStore<Call>>;
  scripts(): Scripts<Call> | Promise<Scripts<Call>>;
  describe(call: Call): string;
  /**
   * Returns false if the call is allowed to resolve before its data is durable. By default, every
   * call must be durable.
   */
  isDurable?(call: Call): boolean;
  /**
   * The error codes that the store may use to report a disk failure. If undefined, any error is
   * accepted.
   */
  readonly failureCodes?: readonly string[];
};

export type Scripts<Call> = {
  /** A short script that exercises every kind of call. */
  readonly short: Script<Call>;
  /** A long sequence of calls to run after `short`. The first one must be the largest write. */
  readonly continuation: Script<Call>;
};

const DEFAULT_MAX_FAULTS = 60;
/** The number of calls to time when choosing the delay before a random kill. */
const TIMED_CALLS = 3;

/**
 * Starts a child process. Node.js modules are imported lazily so that the remaining tests can also
 * run in a browser.
 */
export async function startChild(
  { port, setup }: Pick<KillSubject<unknown>, "port" | "setup">,
  work: Pick<Job, "script" | "trials">,
  maxFileBytes?: number,
): Promise<Child> {
  assertThat(
    setup.module !== undefined,
    "the `module` option is set, because durable stores are tested in a child process. Export " +
      "your `open` function from a separate module and set `module` to its URL. If that isn't " +
      "possible, set `cannotKill` to the reason.",
  );
  const { Child } = await import("./child-process.ts");
  const origin = { module: String(setup.module), exportName: setup.open.name };
  return new Child({ ...origin, port, ...work }, maxFileBytes);
}

/**
 * Kills the child shortly after `afterCalls` calls have started. `fraction` (0 to 1) scales the
 * delay.
 */
type RandomKill = { readonly afterCalls: number; readonly fraction: number };

type Run<Call> = {
  /** Each fault gets its own trial, and all of the trials run in the same child process. */
  readonly faults: readonly Fault[];
  /** Defaults to the short script. */
  readonly script?: Script<Call>;
  readonly maxFileBytes?: number;
  /** By default, the child is killed once its last trial has finished. */
  readonly kill?: RandomKill;
};

export class Trials<Call> {
  readonly subject: KillSubject<Call>;
  readonly short: Script<Call>;
  readonly continuation: Script<Call>;
  readonly calls: readonly Call[];

  constructor(subject: KillSubject<Call>, { short, continuation }: Scripts<Call>) {
    this.subject = subject;
    this.short = short;
    this.continuation = continuation;
    this.calls = callsOf([...short, ...continuation]);
  }

  /**
   * Returns the numbers from 1 to `count`, or an evenly spaced sample if there are more than
   * `maxFaults`.
   */
  spreadOver(count: number): readonly number[] {
    const chosen = Math.min(count, this.subject.setup.maxFaults ?? DEFAULT_MAX_FAULTS);
    return range(1, chosen).map((number) => Math.ceil((number * count) / chosen));
  }

  async runWithoutFault(): Promise<Progress> {
    const [progress] = await this.run({ faults: [{ type: "none" }] });
    assertThat(progress !== undefined, "the child process reports its progress");
    return progress;
  }

  /**
   * Runs the trials and checks that the store recovers from each one. Returns their final progress
   * reports.
   */
  async run(run: Run<Call>): Promise<readonly Progress[]> {
    const { faults, script = this.short, maxFileBytes, kill } = run;
    if (faults.length === 0) return [];
    const { subject, calls } = this;
    const trials: Trial[] = [];
    for (const fault of faults) trials.push({ fault, location: await subject.setup.newLocation() });
    const child = await startChild(subject, { script, trials }, maxFileBytes);
    const isFinished = () => child.trials[faults.length - 1]?.isFinished === true;
    try {
      await (kill === undefined ? child.until(isFinished) : untilKill(child, kill));
    } finally {
      await child.kill();
    }

    const limit =
      maxFileBytes === undefined
        ? undefined
        : `a write exceeding the ${maxFileBytes}-byte file size limit`;
    for (const progress of child.trials) {
      const fault = progress.fault ?? limit;
      this.#assertReported(progress, fault);
      await assertRecovers({
        start: () => subject.start(trials[progress.trial]?.location),
        describe: (call) => subject.describe(call),
        calls,
        progress,
        fault: fault ?? "a SIGKILL",
      });
    }
    return child.trials;
  }

  #assertReported({ failure }: Progress, fault: string | undefined): void {
    if (failure === undefined) return;
    const { code, message, isWrongData, isStillUsable } = failure;
    const codes = this.subject.failureCodes;
    assertThat(
      fault !== undefined,
      `the store works in a child process when no faults are injected. Actual: ${message}`,
    );
    assertThat(
      !isWrongData && !code.includes("_CORRUPT"),
      "a disk failure is reported by the call that hits it, and is never mistaken for missing " +
        `or corrupt data. Actual, after ${fault}: ${message}`,
    );
    assertThat(
      codes?.some((allowed) => code.startsWith(allowed)) ?? true,
      `${fault} is reported as ${codes?.join(" or ")}. Actual: ${code} ${message}`,
    );
    assertThat(
      !isStillUsable || code.startsWith("QUORATE_STORAGE_FULL"),
      `after ${fault}, the store rejects all calls until it's reopened`,
    );
  }
}

/**
 * Waits until a random point within the next few calls. The delay is scaled to the store's measured
 * speed, because a fixed delay would always kill a slow store near the start of a call.
 */
async function untilKill(child: Child, { afterCalls, fraction }: RandomKill): Promise<void> {
  const untilBegun = (count: number) =>
    child.until(() => {
      const [progress] = child.trials;
      return progress !== undefined && (progress.begun >= count || progress.isFinished);
    });
  await untilBegun(afterCalls - TIMED_CALLS);
  const startedAt = performance.now();
  await untilBegun(afterCalls);
  const delayMs = fraction * (performance.now() - startedAt);
  await new Promise((resolve) => setTimeout(resolve, delayMs));
}
