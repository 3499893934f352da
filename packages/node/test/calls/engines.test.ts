// The call layer uses engines only through their port. Several engines share one log, and are
// undone and saved together.
import { expect, test } from "vitest";
import { add, ScriptedLog } from "../support/scripted-log.ts";
import { Tape } from "../support/tape.ts";

function append(byte: number) {
  return { type: "call", engine: 1, body: Uint8Array.of(byte) } as const;
}

test("two engines are undone together, and reach followers by log and by snapshot", async () => {
  const log = new ScriptedLog();
  const tapes = [new Tape(), new Tape(), new Tape(), new Tape()] as const;
  log.add({ moreEngines: [tapes[0]] });
  const leader = await log.addLeader({ moreEngines: [tapes[1]] });
  await leader.submit(append(1));
  await leader.send(add(1));
  await log.reject("none");
  await leader.submit(append(2));
  await leader.call(add(10));
  await leader.submit(append(3));
  await log.commitAll();
  const restored = new ScriptedLog().add({ moreEngines: [tapes[2]] });
  await restored.restore(leader.snapshot());
  const replayed = new ScriptedLog().add({ moreEngines: [tapes[3]] });
  await replayed.layer.apply(log.entries);
  expect(tapes.map(({ hash }) => hash)).toEqual(["2,3", "2,3", "2,3", "2,3"]);
  expect([...log.members, restored, replayed].map((member) => member.read())).toEqual([
    10, 10, 10, 10,
  ]);
});

test("a node without an engine stops at its effects instead of dropping them", async () => {
  const log = new ScriptedLog();
  log.add();
  const leader = await log.addLeader({ moreEngines: [new Tape()] });
  await leader.submit(append(1));
  await expect(log.commit()).rejects.toMatchObject({
    code: "QUORATE_STORAGE_MISMATCH",
    details: { reason: "database" },
  });
});
