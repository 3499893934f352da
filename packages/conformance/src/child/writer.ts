// Entry point for a child process that writes to the user's store. It receives a single job, runs
// the script once per trial, and then waits to be killed.

import { createHook } from "node:async_hooks";
import { once } from "node:events";
import { fullCodeOf, messageOf } from "@quorate/contracts";
import { openArchive } from "../archive/kills.ts";
import { openMachine } from "../durable-state-machine/kills.ts";
import { BrokenRule, failureOf } from "../harness.ts";
import { openLog } from "../log-storage/kills.ts";
import { openSnapshots } from "../snapshot-store/kills.ts";
import { interceptFileOperations } from "./file-operations.ts";
import { Injector } from "./injector.ts";
import { callsOf, type Job, type OpenStore, type PortName, type Trial } from "./protocol.ts";
import { importFunction } from "./setup-module.ts";

const openers: Record<PortName, (adapter: never) => Promise<OpenStore<unknown>>> = {
  "log storage": openLog,
  "snapshot store": openSnapshots,
  archive: openArchive,
  "durable state machine": openMachine,
};

/**
 * Async resource types that don't count as crash points, either because they don't do I/O or
 * because the `node:fs` hooks already cover them.
 */
const NO_STEP = /^(PROMISE|Microtask|TickObject|Timeout|Immediate|FS|FILEHANDLE|DIRHANDLE)/;

/** The current trial's injector, or undefined if no trial is running. */
let injector: Injector | undefined;
/**
 * Keep a reference to every store. Otherwise the garbage collector could close its files and
 * release its locks.
 */
const stores: OpenStore<unknown>[] = [];

// Exit if the parent goes away. Registering this listener also keeps the process alive until then.
process.on("disconnect", () => process.exit());
const job: Job = (await once(process, "message"))[0];
await interceptFileOperations((operation) => injector?.onOperation(operation));
const open = await importFunction(job);
countResponses();
for (const [position, trial] of job.trials.entries()) {
  injector = new Injector(position, trial.fault);
  injector.report();
  await runTrial(trial, injector);
  injector.report({ isFinished: true });
}
injector = undefined;

/**
 * Treats every callback from a socket, thread or native module as a crash point, so that
 * database-backed stores get tested too.
 */
function countResponses(): void {
  const sources = new Map<number, string>();
  createHook({
    init(id, type) {
      if (!NO_STEP.test(type)) sources.set(id, type);
    },
    before(id) {
      if (sources.has(id)) injector?.step(`during a ${sources.get(id)} callback`);
    },
  }).enable();
}

async function runTrial({ location, fault }: Trial, trial: Injector): Promise<void> {
  const start = async (): Promise<OpenStore<unknown>> => {
    // Durable state machines take a `step` callback as their second argument.
    const adapter = await (job.port === "durable state machine"
      ? open(location, () => {})
      : open(location));
    // The cast is safe because each suite sets `job.port` to match its adapter type.
    const store = await openers[job.port](adapter as never);
    stores.push(store);
    return store;
  };
  /** Only set while the store has calls in flight. */
  let called: OpenStore<unknown> | undefined;
  try {
    let store = await start();
    for (const [position, element] of job.script.entries()) {
      if (element === "restart") {
        // A real node exits after `close`, so it doesn't matter which error an injected fault
        // causes here.
        if ((await failureOf(store.close())) !== undefined && trial.hasFault) return;
        store = await start();
        await store.assertHolds(callsOf(job.script.slice(0, position)));
        continue;
      }
      const isLast = fault.type === "failingSyncs" && fault.position === position;
      if (isLast) trial.failSyncs();
      called = store;
      await makeCalls(store, element, trial);
      called = undefined;
      if (isLast) return;
    }
  } catch (error) {
    const probed = called?.probe?.();
    const isStillUsable = probed !== undefined && (await failureOf(probed)) === undefined;
    const isWrongData = error instanceof BrokenRule;
    const code = fullCodeOf(error) ?? "";
    trial.report({ failure: { code, message: messageOf(error), isWrongData, isStillUsable } });
  }
}

/** Runs the calls concurrently. Waits for all of them to settle before throwing the first error. */
async function makeCalls(
  store: OpenStore<unknown>,
  calls: readonly unknown[],
  trial: Injector,
): Promise<void> {
  const { progress } = trial;
  const pending = calls.map(async (call) => {
    const count = progress.begun + 1;
    trial.report({ begun: count });
    await store.make(call);
    trial.report({ acknowledged: Math.max(count, progress.acknowledged) });
    trial.step("right after a call resolved");
    trial.unsyncedStep("at the end of a call");
  });
  await Promise.allSettled(pending);
  await Promise.all(pending);
}
