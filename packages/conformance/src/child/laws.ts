// Crash tests shared by every interface that promises durability. A child process writes to the
// store until it's killed or hits an injected disk failure, and then the parent reopens the store
// and checks its contents.

import { SeededRandom, type Suite } from "../harness.ts";
import { callsOf, type Fault, type Progress, type Script } from "./protocol.ts";
import { type KillSubject, Trials } from "./trials.ts";

type AnySuite = Pick<Suite<unknown, unknown>, "testUnless" | "notChecked">;

const RANDOM_KILLS = 20;
/**
 * Try several file size limits, because a store that preallocates large files may hit a small limit
 * before it handles any calls.
 */
const fileLimits = [16 * 1024, 64 * 1024, 512 * 1024];

/** The group title for these tests. Test runners can filter on it. */
export const CHILD_GROUP = "in a child process";

export function declareKillLaws<Call>(suite: AnySuite, subject: KillSubject<Call>): void {
  const declare = suite.testUnless(subject.isNotDurable ?? subject.setup.cannotKill);
  const law = (title: string, check: (trials: Trials<Call>) => Promise<void>) =>
    declare(title, async () => check(new Trials(subject, await subject.scripts())));

  law("calls are durable and atomic when the process is killed at any step", killAtEachStep);
  law("calls are durable and atomic when the process is killed at random times", killAtRandom);
  law("reports disk failures without losing data", async (trials) => {
    const wasInjected = [await failEachOperation(trials), await limitFiles(trials)];
    if (!wasInjected.includes(true)) suite.notChecked(NO_FAILURE);
  });
  law("calls that write to a file only resolve after a successful fsync", async (trials) => {
    const hasSeenSyncs = await failSyncs(trials);
    await loseUnsyncedWrites(trials);
    if (!subject.simulatesPowerLoss) suite.notChecked(hasSeenSyncs ? SOME_SYNCS : NO_SYNCS);
  });
}

const NO_FAILURE =
  "disk failures, because the suite didn't find a local file to inject errors into.\n" +
  "To check this yourself, stop your database or fill its disk, and confirm that writes reject.";

const HOW_TO_CHECK_SYNCS =
  "Killing a process can't reveal a missing fsync, because the OS keeps unflushed data.\nTo " +
  "check this yourself, write a script that makes one write and then prints a line, and run\n" +
  "`strace -f -y -e trace=write,pwrite64,rename,fsync,fdatasync node FILE`. Before the line " +
  "is\nprinted, there must be an fsync for every written file, and for the parent directory of " +
  "every\nnew or renamed file.";

const SOME_SYNCS =
  "power failures. The store calls fsync, but could still miss a directory or a native write.\n" +
  HOW_TO_CHECK_SYNCS;

const NO_SYNCS =
  "power failures. The suite saw no fsync calls, although it can't see into native code,\n" +
  "worker threads or servers. Many databases only call fsync if you set an option such as\n" +
  "`sync: true`.\n" +
  HOW_TO_CHECK_SYNCS;

async function killAtEachStep<Call>(trials: Trials<Call>): Promise<void> {
  const { steps } = await trials.runWithoutFault();
  await inPairs(trials.spreadOver(steps), (step) =>
    trials.run({ faults: [{ type: "kill", step }] }),
  );
}

/**
 * Random kills can interrupt synchronous native code, which the child's step counter can't see
 * into.
 */
async function killAtRandom<Call>(trials: Trials<Call>): Promise<void> {
  const random = new SeededRandom(1);
  const script = [...trials.short, ...trials.continuation];
  await inPairs(trials.spreadOver(RANDOM_KILLS), () => {
    const afterCalls = callsOf(trials.short).length + random.integer(4, 9);
    const kill = { afterCalls, fraction: random.next() };
    return trials.run({ faults: [{ type: "none" }], script, kill });
  });
}

/**
 * Makes each `node:fs` call fail in turn. Returns false if no store call failed, for example
 * because the store doesn't use `node:fs`.
 */
async function failEachOperation<Call>(trials: Trials<Call>): Promise<boolean> {
  const { operations } = await trials.runWithoutFault();
  const faults = trials.spreadOver(operations).map((operation): Fault => {
    return { type: "failure", operation };
  });
  const results = await trials.run({ faults });
  return results.some(hasFailedCall);
}

/**
 * Runs the store under a file size limit. Unlike the `node:fs` hooks, this also makes writes from
 * native code fail partway through.
 */
async function limitFiles<Call>(trials: Trials<Call>): Promise<boolean> {
  if (process.platform === "win32") return false;
  // End the script with the largest write, because a later call could mask the fact that it was
  // lost.
  const script = [...trials.short, ...trials.continuation.slice(0, 1)];
  const results: Progress[] = [];
  for (const maxFileBytes of fileLimits) {
    results.push(...(await trials.run({ faults: [{ type: "none" }], script, maxFileBytes })));
  }
  return results.some(hasFailedCall);
}

/**
 * Checks that a call rejects when its fsync fails. Returns true if the store calls fsync through
 * `node:fs`.
 */
async function failSyncs<Call>(trials: Trials<Call>): Promise<boolean> {
  const { subject, short } = trials;
  const faults = short.flatMap((element, position): Fault[] => {
    return isDurable(subject, element) ? [{ type: "failingSyncs", position }] : [];
  });
  const results = await trials.run({ faults });
  for (const { neededSync, failure, fault, begun } of results) {
    if (neededSync !== true || failure !== undefined) continue;
    const call = subject.describe(trials.calls[begun - 1] as Call);
    const mistake = fault === undefined ? "without calling fsync" : "even though its fsync failed";
    throw new Error(
      "Expected: calls only resolve after a successful fsync, and a failed fsync is never " +
        `retried. Actual: "${call}" wrote to a file and resolved ${mistake}.`,
    );
  }
  return results.some(hasFailedCall);
}

/**
 * Simulates power failures to catch an fsync that's too early, too late or on the wrong file,
 * including during `load` and `close`.
 */
async function loseUnsyncedWrites<Call>(trials: Trials<Call>): Promise<void> {
  const { subject, short } = trials;
  // Stop at the last durable call, since anything after it may legitimately be lost in a power
  // failure.
  const lastDurable = short.findLastIndex((element) => isDurable(subject, element));
  const script = short.slice(0, lastDurable + 1);
  const [counted] = await trials.run({ faults: [{ type: "powerLoss" }], script });
  await inPairs(trials.spreadOver(counted?.unsyncedSteps ?? 0), (step) =>
    trials.run({ faults: [{ type: "powerLoss", step }], script }),
  );
}

function isDurable<Call>(subject: KillSubject<Call>, element: Script<Call>[number]): boolean {
  return element !== "restart" && element.every((call) => subject.isDurable?.(call) ?? true);
}

/**
 * Runs two child processes at a time, because each one spends most of its time waiting for Node.js
 * to start.
 */
async function inPairs(
  numbers: readonly number[],
  run: (number: number) => Promise<unknown>,
): Promise<void> {
  for (let at = 0; at < numbers.length; at += 2) {
    const pair = numbers.slice(at, at + 2).map((number) => run(number));
    // Wait for both children even if one fails, so that neither outlives the test.
    await Promise.allSettled(pair);
    for (const result of pair) await result;
  }
}

function hasFailedCall({ failure, begun, acknowledged }: Progress): boolean {
  return failure !== undefined && begun > acknowledged;
}
