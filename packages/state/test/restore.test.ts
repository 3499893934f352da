// The entry that tells a state that its cluster was restored.
import { expect, test } from "vitest";
import { defineState, encodeRestore, ReplicatedState, table } from "../src/index.ts";
import { Log } from "./log.ts";

const restores = defineState({
  tables: { times: table<number>("times") },
  commands: { note: ({ times }) => times.set("noted", 1) },
  queries: { latest: ({ times }) => times.get("restored") },
  onRestore: ({ times }, restoredAt) => times.set("restored", restoredAt),
});

test("onRestore gets the time of the restore and may exceed the quota, which holds again afterwards", () => {
  const log = new Log(new ReplicatedState({ restores }, { limits: { maxStateBytes: 1 } }));
  log.at(5000);
  log.append(encodeRestore(1000));
  expect(log.read("restores.latest")).toBe(1000);
  expect(log.call("restores.note")).toMatchObject({ code: "QUORATE_STATE_FULL" });
});

test("a later program that replays a restore skips the definitions that were not in force then", () => {
  const log = new Log({ restores });
  log.append(new ReplicatedState({}).due(5000) ?? new Uint8Array());
  log.append(encodeRestore(1000));
  expect(log.read("restores.latest")).toBeUndefined();
});

test("a caller cannot propose a restore", () => {
  expect(() => new ReplicatedState({ restores }).admit(encodeRestore(1000))).toThrow("not a call");
});
