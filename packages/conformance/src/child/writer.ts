// The program of a child process that writes to the user's store. It receives one job, runs a
// script for each trial of the job, and then waits to be killed.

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

/** The resources of Node whose callbacks are no steps, or are steps through `node:fs` already. */
const NO_STEP = /^(PROMISE|Microtask|TickObject|Timeout|Immediate|FS|FILEHANDLE|DIRHANDLE)/;

/** Undefined between trials. */
let injector: Injector | undefined;
/** The stores of all trials. The garbage collector would close their files, and release locks. */
const stores: OpenStore<unknown>[] = [];

// This listener also keeps the process alive.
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

/** Makes a step of each response from a socket, a thread or native code, such as a database. */
function countResponses(): void {
  const sources = new Map<number, string>();
  createHook({
    init(id, type) {
      if (!NO_STEP.test(type)) sources.set(id, type);
    },
    before(id) {
      if (sources.has(id)) injector?.step(`at a response from ${sources.get(id)}`);
    },
  }).enable();
}

async function runTrial({ location, fault }: Trial, trial: Injector): Promise<void> {
  const start = async (): Promise<OpenStore<unknown>> => {
    // The second argument is the `step` of a durable state machine.
    const adapter = await (job.port === "durable state machine"
      ? open(location, () => {})
      : open(location));
    // The suite of the port has chosen the opener that fits this adapter.
    const store = await openers[job.port](adapter as never);
    stores.push(store);
    return store;
  };
  /** The store, while it has calls in flight. */
  let called: OpenStore<unknown> | undefined;
  try {
    let store = await start();
    for (const [position, element] of job.script.entries()) {
      if (element === "restart") {
        // A node ends after `close`, whatever its error is.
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

/** Makes the calls at once. Waits for all of them, and then throws the first error. */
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
    trial.step("directly after a call had resolved");
    trial.unsyncedStep("at the end of a call");
  });
  await Promise.allSettled(pending);
  await Promise.all(pending);
}
