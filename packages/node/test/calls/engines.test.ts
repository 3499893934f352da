// The call layer uses engines only through their port. Several engines share one log, and are
// undone and saved together.
import type { Engine, EngineRun } from "@quorate/contracts";
import { encodeOutcome } from "@quorate/state/internal";
import { expect, test } from "vitest";
import { add, ScriptedLog } from "../support/scripted-log.ts";

/**
 * An engine whose state is a list of bytes. Each call appends its request. It applies effects
 * asynchronously.
 */
class Tape implements Engine {
  readonly canBeInterrupted = true;
  readonly hasBacklog = false;
  readonly isBlocked = (): boolean => false;
  readonly nextDueMs = Infinity;
  committed: number[] = [];
  #sealed: number[][] = [];
  #open: number[] = [];

  get unsealedBytes(): number {
    return this.#open.length;
  }
  get hash(): string {
    return this.committed.join();
  }
  run(request: Uint8Array): EngineRun {
    this.#open.push(...request);
    return { outcome: encodeOutcome({ type: "answered", answer: null }), revisions: 1 };
  }
  runDue = (): number => 0;
  runRestore = (): number => 0;
  read = (): unknown => this.committed;
  seal(): Uint8Array {
    this.#sealed.push(this.#open);
    const effects = Uint8Array.from(this.#open);
    this.#open = [];
    return effects;
  }
  confirm(): void {
    this.committed.push(...(this.#sealed.shift() ?? []));
  }
  undo(): void {
    this.#sealed = [];
    this.#open = [];
  }
  async apply(effects: Uint8Array): Promise<void> {
    await Promise.resolve();
    this.committed.push(...effects);
  }
  snapshot(): Iterable<Uint8Array> {
    return this.committed.map((byte) => Uint8Array.of(byte));
  }
  async restore(pieces: AsyncIterable<Uint8Array>): Promise<void> {
    this.committed = [];
    for await (const piece of pieces) this.committed.push(...piece);
  }
}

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

test("a member without an engine stops at its effects instead of dropping them", async () => {
  const log = new ScriptedLog();
  log.add();
  const leader = await log.addLeader({ moreEngines: [new Tape()] });
  await leader.submit(append(1));
  await expect(log.commit()).rejects.toMatchObject({ code: "QUORATE_DATABASE_FOUND" });
});
