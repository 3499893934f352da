// Model-based tests for log storage. Each test runs a random sequence of calls and then checks that
// the store matches the model. A failing sequence is shrunk before it's printed.

import { messageOf } from "@quorate/contracts";
import type { Entry } from "@quorate/core";
import { assertEqual, failureOf, range, SeededRandom } from "../harness.ts";
import { append, compact, describeCall, scriptedWrites, type StorageCall } from "./calls.ts";
import {
  begin,
  declareScripts,
  type LogModel,
  type LogSession,
  type LogSuite,
  read,
  restart,
  withLog,
} from "./model.ts";

/**
 * Limits the attempts to shrink a failing history, so that it doesn't take too long with a slow
 * adapter.
 */
const maxShrinkRuns = 150;

/**
 * A failing history. Each step has its own seed, so that removing one while shrinking doesn't
 * change the random choices made by later steps.
 */
type Failure = {
  readonly steps: readonly number[];
  readonly trace: readonly string[];
  readonly reason: unknown;
};

export function declareHistoryLaws(suite: LogSuite): void {
  const { options } = suite;
  const script = scriptedWrites.flatMap((write) => [write, restart]);
  declareScripts(suite, {
    "matches the model when the store is reopened after every write": script,
  });

  const attempt = async (steps: readonly number[]): Promise<Failure | undefined> => {
    const trace: string[] = [];
    const location = await options.newLocation();
    const failure = await failureOf(
      withLog(options, location, (session) => runHistory(session, steps, trace)),
    );
    return failure && { steps, trace, reason: failure.reason };
  };

  suite.test("matches an in-memory model after random sequences of calls", async () => {
    const { seed: firstSeed = 1, runs = 40 } = options;
    for (const seed of range(firstSeed, firstSeed + runs - 1)) {
      const random = new SeededRandom(seed);
      const failure = await attempt(
        range(1, random.integer(12, 70)).map(() => random.integer(0, 2 ** 31)),
      );
      if (failure === undefined) continue;
      const { trace, reason } = await shrink(failure, attempt);
      const history = trace.map((line, position) => `\n  ${position + 1}. ${line}`).join("");
      const message =
        `Failed with seed ${seed}. ${messageOf(reason)}\nShortest failing sequence ` +
        `found:${history}`;
      throw new Error(message, { cause: reason });
    }
  });
}

/**
 * Minimizes a failing history by removing progressively smaller groups of steps, keeping each
 * removal if the history still fails.
 */
async function shrink(
  failure: Failure,
  attempt: (steps: number[]) => Promise<Failure | undefined>,
): Promise<Failure> {
  let shortest = failure;
  let runs = 0;
  for (
    let size = Math.ceil(failure.steps.length / 2);
    size >= 1;
    size = size === 1 ? 0 : Math.ceil(size / 2)
  ) {
    for (let at = 0; at < shortest.steps.length && runs < maxShrinkRuns; runs += 1) {
      const shorter = await attempt(shortest.steps.toSpliced(at, size));
      if (shorter === undefined) at += size;
      else shortest = shorter;
    }
  }
  return shortest;
}

/**
 * Runs the steps and compares the store with the model. A description of each step is appended to
 * `trace`.
 */
async function runHistory(
  session: LogSession,
  steps: readonly number[],
  trace: string[],
): Promise<void> {
  const inFlight: Promise<void>[] = [];
  const call = (one: StorageCall): void => {
    trace.push(describeCall(one));
    inFlight.push(begin(session, one));
  };
  const reopen = (): Promise<unknown> => {
    trace.push("close and reopen the store");
    return Promise.all([restart(session), ...inFlight.splice(0)]);
  };
  for (const random of steps.map((seed) => new SeededRandom(seed))) {
    const chance = random.next();
    if (chance < 0.45) call(randomWrite(session.model, random));
    else if (chance < 0.55) call(randomCompaction(session.model, random));
    else if (chance < 0.75) await randomRead(session, random, trace);
    else if (chance < 0.92) {
      trace.push("wait for all pending calls");
      await Promise.all(inFlight.splice(0));
    } else await reopen();
  }
  await reopen();
}

async function randomRead(
  { store, model }: LogSession,
  random: SeededRandom,
  trace: string[],
): Promise<void> {
  if (model.entries.length === 0) return;
  const first = random.integer(model.base.index + 1, model.lastIndex);
  const last = random.integer(first, model.lastIndex);
  const maxBytes = random.chance(0.5) ? Number.MAX_SAFE_INTEGER : random.integer(0, 500);
  trace.push(`read entries ${first} to ${last} with maxBytes ${maxBytes}`);
  const expected: Entry[] = [];
  let bytes = 0;
  for (const entry of model.entries.filter(({ index }) => index >= first && index <= last)) {
    bytes += entry.data.length;
    if (entry.index === first || bytes <= maxBytes) expected.push(entry);
  }
  assertEqual(await read(store, [first, last], maxBytes), expected, `entries ${first} to ${last}`);
}

/**
 * Returns a random compaction. The new base usually matches an entry in the log, but sometimes it
 * has a different term or falls outside the log at either end.
 */
function randomCompaction(model: LogModel, random: SeededRandom): StorageCall {
  const index = random.integer(
    Math.max(0, model.base.index - 1),
    model.lastIndex + (random.chance(0.1) ? 5 : 0),
  );
  const term = model.termAt(index) ?? model.hardState.term;
  return compact(index, random.chance(0.1) ? term + 1 : term);
}

function randomWrite(model: LogModel, random: SeededRandom): StorageCall {
  const truncateFrom = random.chance(0.25)
    ? random.integer(model.base.index + 1, model.lastIndex + 1)
    : undefined;
  const keptLast = (truncateFrom ?? model.lastIndex + 1) - 1;
  const lastTerm = model.termAt(keptLast) ?? 1;
  const term =
    Math.max(1, model.hardState.term, lastTerm) + (random.chance(0.2) ? random.integer(1, 3) : 0);
  const votedFor = random.chance(0.5) ? `n${random.integer(1, 5)}` : undefined;
  const hardState =
    term > model.hardState.term || random.chance(0.1) ? { term, votedFor } : undefined;
  const count = random.chance(0.2) ? 0 : random.integer(1, 8);
  const fresh = range(keptLast + 1, keptLast + count).map((index) => ({
    index,
    term,
    ...randomContent(random),
  }));
  return append(fresh, { hardState, truncateFrom });
}

function randomContent(random: SeededRandom): Pick<Entry, "kind" | "data"> {
  if (random.chance(0.1)) return { kind: "empty", data: new Uint8Array(0) };
  const data = random.bytes(random.chance(0.05) ? random.integer(0, 5000) : random.integer(0, 60));
  return { kind: random.chance(0.1) ? "configuration" : "command", data };
}
