// Code that can run on another node sees no store of an `AsyncLocalStorage`, even on one node.

import { AsyncLocalStorage } from "node:async_hooks";
import { systemClock } from "@quorate/contracts";
import { applyCommands } from "@quorate/contracts/internal";
import { serve } from "@quorate/server";
import { checked, localState } from "@quorate/state";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { beforeEach, expect, test } from "vitest";
import { defineState, locks, start, table } from "../src/index.ts";

const user = new AsyncLocalStorage<string>();
const seen = new Set<string>();
beforeEach(() => seen.clear());

function note(place: string): true {
  const name = user.getStore();
  seen.add(name === undefined ? place : `${place} as ${name}`);
  return true;
}

const validate = () => ({ value: note("schema") });
const notes = defineState({
  tables: { texts: table<boolean>("texts") },
  commands: {
    put: checked({ "~standard": { version: 1, vendor: "test", validate } }, ({ texts }) => {
      texts.set("a", note("command"));
    }),
  },
  queries: { get: () => note("query") },
  migrations: { step: { table: "texts", each: () => note("migration") } },
});
const ofState = ["schema", "command", "query", "migration"];

test("localState runs no function in the context of its caller", async () => {
  await user.run("ada", async () => {
    const state = localState({ notes });
    await state.call.notes.put(1);
    await state.read.notes.get();
    await state.migrate();
    expect(user.getStore()).toBe("ada");
  });

  expect(seen).toEqual(new Set(ofState));
});

test.each([false, true])(
  "a node runs no function in the context of a caller (worker: %s)",
  async (worker) => {
    await user.run("ada", async () => {
      const state = { notes, locks: locks.state };
      const onEvent = () => void note("event");
      const node = await start({
        state,
        data: temporaryDirectory(),
        worker,
        onEvent,
        closeTimeoutMs: 0,
      });
      await using service = await serve(node, {
        access: "open",
        authorize: { allow: () => !note("allow") },
      });
      await node.ready();
      await node.call.notes.put(1);
      await node.read.notes.get(undefined, { consistency: "stale" });
      for await (const _ of node.watch.notes.get()) break;
      await node.migrate();
      await locks(node).runOnce("report", { dueAt: Date.now() }, () => note("job"));
      await service.handle(new Request("http://localhost/v1/changes/notes/texts"));
      expect(user.getStore()).toBe("ada");
    });

    expect(seen).toEqual(new Set([...ofState, "event", "job", "allow"]));
  },
);

test("a classic state machine and the timers of a node see no context", async () => {
  await user.run("ada", async () => {
    void applyCommands({ apply: () => [note("apply")] }, [
      { index: 1, term: 1, data: Uint8Array.of() },
    ]);
    await new Promise((resolve) => systemClock.defer(() => resolve(note("turn"))));
    await new Promise((resolve) => systemClock.schedule(0, () => resolve(note("timer"))));
  });

  expect(seen).toEqual(new Set(["apply", "turn", "timer"]));
});
