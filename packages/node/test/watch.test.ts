// A node that is dropped without being closed, as after a simulated crash, must not stay in memory because of its watches.
import { setImmediate as nextTurn } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { emptyQuery } from "@quorate/state";
import { expect, test } from "vitest";
import type { ReplicatedState } from "../src/index.ts";
import { queryWatcher } from "../src/watch.ts";
import { newState } from "./support/state-cluster.ts";

async function abandonedState(): Promise<WeakRef<ReplicatedState>> {
  const machine = newState({});
  const watch = queryWatcher({
    machine,
    closing: new AbortController().signal,
  });
  await watch(emptyQuery, new AbortController().signal).next();
  return new WeakRef(machine);
}

test("an open watch does not keep a state in memory that nothing else refers to", async () => {
  const state = await abandonedState();
  // A weak reference keeps its target until the end of the turn.
  await nextTurn();
  setFlagsFromString("--expose-gc");
  runInNewContext("gc()");
  expect(state.deref()).toBeUndefined();
});
