// Random histories of a leader and a follower, against a model that copies whole maps: calls,
// expiry, seal, confirm, undo, changes of the leader, and snapshots.
import { deepStrictEqual as assertSame } from "node:assert";
import type { Condition } from "@quorate/contracts";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Data, defineState, rejection, table } from "../src/index.ts";
import { ok, Member } from "./member.ts";

type Name = "left" | "right";
type Step =
  | { type: "set"; table: Name; key: string; value: Data; ttlMs: number | undefined }
  | { type: "delete" | "get" | "page"; table: Name; key: string };
type Script = { readonly steps: readonly Step[]; readonly end: "return" | "reject" | "throw" };
type Event = Script | "seal" | "confirm" | "undo" | "elect" | "tick" | "snapshot" | "restore";
type Stored = { readonly value: Data; readonly deadlineMs: number };
type Model = Record<Name, Map<string, Stored>>;

const scripted = defineState({
  tables: { left: table<Data>("left"), right: table<Data>("right") },
  commands: {
    run(tables, { steps, end }: Script) {
      const seen = steps.map(({ table: name, ...step }) => {
        const own = tables[name];
        if (step.type === "set") own.set(step.key, step.value, { ttlMs: step.ttlMs });
        if (step.type === "delete") return own.delete(step.key);
        if (step.type === "page") return own.page({ after: step.key, limit: 2 }).entries;
        return [own.size, own.get(step.key) ?? null, own.remainingMs(step.key) ?? Infinity];
      });
      if (end === "throw") throw new Error("a defect");
      return end === "reject" ? rejection("REJECTED") : seen;
    },
  },
  queries: { all: ({ left, right }) => [[...left.entries()], [...right.entries()]] },
});

const place = {
  table: fc.constantFrom("left", "left", "right"),
  key: fc.constantFrom("", "a", "a\0", "b", "c", "\uffff", "😀"),
};
const anyStep: fc.Arbitrary<Step> = fc.oneof(
  fc.record({
    ...place,
    type: fc.constant("set"),
    value: fc.oneof(fc.integer(), fc.string(), fc.array(fc.constant(null))),
    ttlMs: fc.constantFrom(undefined, undefined, 0, 1, 3),
  }),
  fc.record({ ...place, type: fc.constantFrom("delete", "get", "page", "page") }),
);
const anyScript: fc.Arbitrary<Script> = fc.record({
  steps: fc.array(anyStep, { maxLength: 8 }),
  end: fc.constantFrom("return", "return", "return", "reject", "throw"),
});
const anyEvent: fc.Arbitrary<Event> = fc.oneof(
  { weight: 6, arbitrary: anyScript },
  { weight: 6, arbitrary: fc.constantFrom("seal", "confirm", "tick") },
  { weight: 1, arbitrary: fc.constantFrom("undo", "elect", "snapshot", "restore") },
);

class Cluster {
  #leader = newMember();
  #follower = newMember();
  #committed: Model = { left: new Map(), right: new Map() };
  #pending = this.#committed;
  #sealed: { readonly effects: Uint8Array; readonly model: Model }[] = [];
  #begun: { readonly chunks: Iterable<Uint8Array>; readonly model: Model } | undefined;

  async perform(event: Event): Promise<void> {
    const { engine } = this.#leader;
    if (typeof event === "object") this.#run(event);
    if (event === "seal") this.#sealed.push({ effects: engine.seal(), model: this.#pending });
    if (event === "confirm") this.#confirm();
    if (event === "undo" || event === "elect") this.#undo();
    if (event === "elect") this.#elect();
    if (event === "tick") this.#tick();
    if (event === "snapshot") this.#begun ??= { chunks: engine.snapshot(), model: this.#committed };
    if (event === "restore") await this.#follower.restore(engine.snapshot());
  }

  check(): void {
    const { engine } = this.#leader;
    assertSame(this.#leader.read("scripted.all"), entriesOf(this.#committed));
    assertSame(this.#follower.read("scripted.all"), entriesOf(this.#committed));
    assertSame(this.#follower.engine.hash, engine.hash);
    const records = Object.values(this.#pending).flatMap((each) => [...each.values()]);
    assertSame(engine.nextDueMs, Math.min(...records.map(({ deadlineMs }) => deadlineMs)));
    // The same lookup before and after each event reveals a stale cache on the leader.
    this.#run({ steps: [{ type: "get", table: "right", key: "a" }], end: "return" });
  }

  async checkSnapshots(): Promise<void> {
    assertSame([...this.#follower.engine.snapshot()], [...this.#leader.engine.snapshot()]);
    if (this.#begun === undefined) return;
    const restored = await newMember().restore(this.#begun.chunks);
    assertSame(restored.read("scripted.all"), entriesOf(this.#begun.model));
  }

  #run(script: Script): void {
    const model = copyOf(this.#pending);
    const seen = script.steps.map((step) => runStep(model, step, this.#leader.elapsedMs));
    const completion = this.#leader.run("scripted.run", script);
    if (script.end !== "return") return assertSame(completion.type, "rejected");
    assertSame(completion, ok(seen));
    this.#pending = model;
  }

  #confirm(): void {
    const batch = this.#sealed.shift();
    if (batch === undefined) return;
    this.#leader.engine.confirm();
    this.#follower.engine.apply(batch.effects);
    this.#committed = batch.model;
  }

  #undo(): void {
    this.#leader.engine.undo();
    this.#sealed = [];
    this.#pending = this.#committed;
  }

  #elect(): void {
    const old = this.#leader;
    this.#leader = this.#follower;
    this.#follower = old;
    this.#leader.revision = old.revision;
    this.#leader.elapsedMs = old.elapsedMs;
  }

  #tick(): void {
    this.#leader.elapsedMs += 1;
    this.#leader.expire();
    this.#pending = copyOf(this.#pending);
    for (const records of Object.values(this.#pending)) {
      for (const [key, { deadlineMs }] of records) {
        if (deadlineMs <= this.#leader.elapsedMs) records.delete(key);
      }
    }
  }
}

test("commands see the pending writes, and queries and followers the committed ones", async () => {
  const history = fc.array(anyEvent, { maxLength: 60, size: "max" });
  const property = fc.property(history, async (events) => {
    const cluster = new Cluster();
    for (const event of events) {
      await cluster.perform(event);
      cluster.check();
    }
    await cluster.checkSnapshots();
  });
  await expect(fc.assert(property, { numRuns: 200 })).resolves.toBeUndefined();
}, 60_000);

test("a command reads a record correctly after a commit to another table has moved it", () => {
  const member = newMember();
  const call = (step: Partial<Step>) =>
    member.call("scripted.run", { steps: [{ key: "a", ...step }], end: "return" });
  call({ type: "set", table: "left", value: 1 });
  call({ type: "set", table: "right", value: 2 });
  call({ type: "get", table: "right" });
  call({ type: "delete", table: "left" });
  call({ type: "set", table: "left", value: 3 });
  expect(call({ type: "get", table: "right" })).toEqual(ok([[1, 2, Infinity]]));
});

function newMember(): Member {
  const onAlarm = ({ detail }: Condition) => expect.unreachable(detail);
  return new Member({ scripted }, { limits: { feedBytes: 200 }, onAlarm });
}

function runStep(model: Model, step: Step, elapsedMs: number): unknown {
  const records = model[step.table];
  if (step.type === "delete") return records.delete(step.key);
  if (step.type === "page") {
    return sorted(records)
      .filter(([key]) => key > step.key)
      .slice(0, 2);
  }
  if (step.type === "set") {
    records.set(step.key, { value: step.value, deadlineMs: elapsedMs + (step.ttlMs ?? Infinity) });
  }
  const { value = null, deadlineMs = Infinity } = records.get(step.key) ?? {};
  return [records.size, value, Math.max(0, deadlineMs - elapsedMs)];
}

function copyOf({ left, right }: Model): Model {
  return { left: new Map(left), right: new Map(right) };
}

function entriesOf({ left, right }: Model): unknown {
  return [sorted(left), sorted(right)];
}

function sorted(records: Map<string, Stored>): (readonly [string, Data])[] {
  const entries = Array.from(records, ([key, { value }]) => [key, value] as const);
  return entries.toSorted(([one], [other]) => (one < other ? -1 : 1));
}
