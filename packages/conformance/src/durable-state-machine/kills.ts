// Defines the durable state machine workload for crash tests. The child process applies commands,
// persists its state and receives snapshots until it's killed.

import type { OpenStore, Script } from "../child/protocol.ts";
import type { Scripts } from "../child/trials.ts";
import { assertEqual, loadOrClose, range } from "../harness.ts";
import {
  type DurableSession,
  type Machine,
  positionOf,
  receive,
  type ReferenceLog,
  stageOf,
  storeOf,
  type Transfer,
} from "./session.ts";

/** The number of batches in the child process's log. */
export const KILLED_STAGES = 60;

/**
 * Advances the state machine to `stage`. `persist` and `receive` make the new state durable, but
 * `apply` doesn't.
 */
export type MachineCall = { readonly log: ReferenceLog; readonly stage: number } & (
  | { readonly type: "apply" | "persist" }
  | { readonly type: "receive"; readonly transfer: Transfer }
);

export async function openMachine(machine: Machine): Promise<OpenStore<MachineCall>> {
  const snapshots = storeOf(machine);
  const loadedStage = await loadOrClose(snapshots, async () => {
    const snapshot = await snapshots.load();
    if (snapshot !== undefined) await machine.install(snapshot);
    return stageOf(snapshot);
  });
  let stage = loadedStage;
  return {
    async make(call) {
      if (call.type === "receive") {
        await machine.install(await receive(machine, call.transfer));
      } else {
        for (const batch of call.log.batches.slice(stage, call.stage)) await machine.apply(batch);
      }
      stage = call.stage;
      if (call.type === "persist") await machine.persist(positionOf(stage));
    },
    async assertHolds(calls) {
      const durableStage = calls.findLast(({ type }) => type !== "apply")?.stage ?? 0;
      assertEqual(loadedStage, durableStage, "the number of batches in the loaded state");
      const log = calls[0]?.log;
      if (log === undefined) return;
      const results = log.queries.map((query) => machine.query(query));
      assertEqual(
        results,
        log.queryResults[durableStage],
        "the query results for the loaded state",
      );
    },
    close: () => snapshots.close(),
  };
}

export async function machineScripts(session: DurableSession): Promise<Scripts<MachineCall>> {
  const { log } = session;
  const own = (type: "apply" | "persist", stage: number) => [{ type, stage, log }];
  const received = async (stage: number): Promise<MachineCall[]> => {
    return [{ type: "receive", stage, log, transfer: await session.transferOf(stage) }];
  };
  const short: Script<MachineCall> = [
    own("apply", 1),
    own("persist", 2),
    own("apply", 3),
    "restart",
    own("persist", 4),
    await received(6),
    own("persist", 7),
  ];
  const continuation: MachineCall[][] = [];
  for (const stage of range(8, KILLED_STAGES)) {
    continuation.push(stage % 4 === 0 ? await received(stage) : own("persist", stage));
  }
  return { short, continuation };
}
