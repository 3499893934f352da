// A replay without a node passes on the same effects as a follower would apply.

import type { Entry } from "@quorate/contracts";
import type { Engine } from "@quorate/state";
import { seededRandom } from "@quorate/testkit/random";
import { expect, test, vi } from "vitest";
import { CommittedState } from "../../../src/calls/committed/committed-state.ts";
import { replayDatabase } from "../../../src/calls/committed/database-replay.ts";
import { CacheChanges } from "../../../src/calls/format/cache-changes.ts";
import { encodeEffectBatch } from "../../../src/calls/format/effect-batch.ts";
import {
  decodeEntry,
  encodeEntry,
  type Fragment,
  restoreCommand,
} from "../../../src/calls/format/entries.ts";
import { framed } from "../../../src/calls/format/frames.ts";
import { takeSnapshot } from "../../../src/calls/format/snapshot.ts";
import { ScriptedLog } from "../../support/scripted-log.ts";

/** Returns the fragments of a batch. Its effect on the database is its counter. */
function batch(counter: number, { after }: { after: number }): Uint8Array[] {
  const names = { name: { term: 0, counter }, predecessor: { term: 0, counter: after } };
  const others = { elapsedMs: 0, revision: 0, endsRestore: false, results: new CacheChanges(1000) };
  const sections = [Uint8Array.of(99), Uint8Array.of(counter)];
  return encodeEffectBatch({ ...names, ...others, sections }, 4);
}

async function* streamOf<Item>(items: Iterable<Item>): AsyncIterable<Item> {
  yield* items;
}

async function effectsOf(commands: Uint8Array[], snapshot?: Uint8Array[]): Promise<number[]> {
  const entries = commands.map(
    (data, at): Entry => ({ index: at + 1, term: 0, kind: "command", data }),
  );
  const effects: number[] = [];
  const apply = (bytes: Uint8Array) => void effects.push(...bytes);
  async function restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    for await (const chunk of chunks) apply(chunk);
  }
  const replayed = { snapshot: snapshot && streamOf(snapshot), entries: () => streamOf([entries]) };
  await replayDatabase(replayed, { apply, restore });
  return effects;
}

test("a batch whose predecessor was lost is skipped", async () => {
  const batches = [batch(1, { after: 0 }), batch(3, { after: 2 }), batch(4, { after: 1 })];
  expect(await effectsOf(batches.flat())).toEqual([1, 4]);
});

test.each([
  ["a barrier", encodeEntry({ type: "barrier", name: { term: 0, counter: 2 } }), []],
  ["a restore", restoreCommand(), []],
  ["a foreign entry", Uint8Array.of(0), [1]],
])("%s between two fragments has the same effect as on a node", async (_, entry, effects) => {
  expect(await effectsOf(batch(1, { after: 0 }).toSpliced(1, 0, entry))).toEqual(effects);
});

test("the log completes a batch that begins in the snapshot", async () => {
  const fragments = batch(1, { after: 0 });
  const state = new CommittedState([]);
  for (const each of fragments.slice(0, -1)) state.assembler.add(decodeEntry(each) as Fragment);
  const engines = [...framed(16, [Uint8Array.of(99)]), ...framed(17, [Uint8Array.of(7)])];
  expect(await effectsOf(fragments.slice(-1), [...takeSnapshot(state), ...engines])).toEqual([
    7, 1,
  ]);
});

test("a configuration has no effect, even with the bytes of a batch", async () => {
  const entries = batch(1, { after: 0 }).map(
    (data, at): Entry => ({ index: at + 1, term: 0, kind: "configuration", data }),
  );
  const engine = { apply: vi.fn<Engine["apply"]>(), restore: vi.fn<Engine["restore"]>() };
  await replayDatabase({ snapshot: undefined, entries: () => streamOf([entries]) }, engine);
  expect(engine.apply).not.toHaveBeenCalled();
});

test("a replay without an engine rejects the effects for a database", async () => {
  const entries = batch(1, { after: 0 }).map(
    (data, at): Entry => ({ index: at + 1, term: 0, kind: "command", data }),
  );
  const replaying = replayDatabase({ snapshot: undefined, entries: () => streamOf([entries]) });
  await expect(replaying).rejects.toMatchObject({ details: { reason: "database" } });
});

test("a replay and a follower apply the same batches of random logs", async () => {
  const random = seededRandom(1);
  let applied = 0;
  for (let round = 0; round < 100; round += 1) {
    const commands = randomLog(random);
    const effects = await effectsOnFollower(commands);
    expect(await effectsOf(commands)).toEqual(effects);
    applied += effects.length;
  }
  expect(applied).toBeGreaterThan(50);
});

/** Returns batches with right and wrong predecessors, and other entries among their fragments. */
function randomLog(random: () => number): Uint8Array[] {
  const below = (limit: number) => Math.floor(random() * limit);
  // A new type of entry does not compile until it is listed here.
  const others: Record<NonNullable<ReturnType<typeof decodeEntry>>["type"], Uint8Array[]> = {
    barrier: [encodeEntry({ type: "barrier", name: { term: 0, counter: 9 } })],
    restore: [restoreCommand()],
    fragment: batch(8, { after: 0 }).slice(0, 1),
  };
  const log = [1, 2, 3, 4, 5].flatMap((counter) => batch(counter, { after: below(counter) }));
  for (const other of Object.values(others).flat()) log.splice(below(log.length), 0, other);
  return log;
}

async function effectsOnFollower(commands: Uint8Array[]): Promise<number[]> {
  const effects: number[] = [];
  const { tables: database } = new ScriptedLog().add();
  vi.spyOn(database, "apply").mockImplementation((bytes) => void effects.push(...bytes));
  const log = new ScriptedLog();
  const follower = log.add({ moreEngines: [database] });
  vi.spyOn(follower.tables, "apply").mockReturnValue();
  for (const command of commands) await log.append(command);
  return effects;
}
