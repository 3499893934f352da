// The rules that let a leader run calls before the batches of earlier calls are committed.
import { expect, test } from "vitest";
import { add, ScriptedLog } from "../support/scripted-log.ts";

async function started() {
  const log = new ScriptedLog();
  const follower = log.add();
  const leader = await log.addLeader();
  return { log, leader, follower };
}

test("calls that arrive while two batches are in flight share the next entry", async () => {
  const { log, leader, follower } = await started();
  const calls = [];
  for (let count = 0; count < 10; count += 1) calls.push(await leader.send(add(1)));
  expect(log.proposals).toHaveLength(2);
  const entriesBefore = log.entries.length;
  await log.commitAll();
  expect(log.entries.length - entriesBefore).toBe(3);
  expect(calls.map(({ result }) => result)).toMatchObject(
    calls.map((_, at) => ({ value: at + 1 })),
  );
  expect(follower.read()).toBe(10);
});

test("a batch that builds on a rejected batch is skipped, and not acknowledged", async () => {
  const { log, leader, follower } = await started();
  const first = await leader.send(add(1));
  const second = await leader.send(add(10));
  await log.reject("none");
  await log.commitAll();
  expect([leader.read(), follower.read()]).toEqual([undefined, undefined]);
  expect([first, second]).toMatchObject([
    { error: { outcome: "none" } },
    { error: { outcome: "none" } },
  ]);
});

test("a batch is skipped even if it commits before the leader learns of the rejection", async () => {
  const { log, leader } = await started();
  await leader.send(add(1));
  const second = await leader.send(add(10));
  const rejected = log.take();
  await log.commit();
  await log.reject("none", rejected);
  expect(second).toMatchObject({ error: { code: "QUORATE_PROPOSAL_DROPPED" } });
  expect(await leader.call(add(100))).toMatchObject({ value: 100 });
});

test("a batch that timed out cannot stand in for its replacement", async () => {
  const { log, leader, follower } = await started();
  await leader.send(add(1));
  const late = await log.reject("unknown");
  await log.commitAll();
  await leader.send(add(10));
  const successor = await leader.send(add(100));
  await log.commit(late);
  await log.commitAll();
  expect(successor).toMatchObject({ error: { outcome: "none" } });
  expect([leader.read(), follower.read()]).toEqual([1, 1]);
});

test("a rejection that depends on a lost write is never delivered", async () => {
  const { log, leader } = await started();
  await leader.call(add(5));
  await leader.send(add(-5));
  const rejected = await leader.send(add(-1));
  expect(rejected).toEqual({});
  await log.reject("none");
  await log.commitAll();
  expect(rejected).toEqual({ error: expect.objectContaining({ retryable: true }) });
});

test("the outcome is unknown after an undo, because the next leader may commit the batch", async () => {
  const { log, leader, follower } = await started();
  const call = await leader.send(add(1));
  const proposal = log.take();
  await log.elect(follower);
  await log.reject("unknown", proposal);
  await log.commit(proposal);
  expect(call).toMatchObject({ error: { outcome: "unknown" } });
  expect([leader.read(), follower.read()]).toEqual([1, 1]);
});

test("a batch that commits after its leader has stepped down still gets a response", async () => {
  const { log, leader, follower } = await started();
  const call = await leader.send(add(1));
  await log.elect(follower);
  await log.commitAll();
  expect(call).toMatchObject({ result: { value: 1 } });
});

test("a query on the leader never sees a pending write", async () => {
  const { log, leader } = await started();
  await leader.send(add(1));
  await leader.send(add(1));
  expect(leader.read()).toBeUndefined();
  await log.commit();
  expect(leader.read()).toBe(1);
});

test("a commit keeps the newer pending writes and results", async () => {
  const { log, leader } = await started();
  await leader.send(add(1));
  await leader.send(add(10), { key: "second" });
  await log.commit();
  const retried = await leader.send(add(10), { key: "second" });
  expect(await leader.call(add(100))).toMatchObject({ value: 111 });
  expect(retried.result).toMatchObject({ value: 11, replayed: true });
});

test("after a failed proposal, the leader continues from the committed state", async () => {
  const { log, leader } = await started();
  await leader.send(add(1));
  await leader.send(add(10));
  const unsealed = await leader.send(add(100));
  const proposals = [log.take(), log.take()];
  for (const proposal of proposals) await log.reject("none", proposal);
  await log.commitAll();
  expect(unsealed.result).toMatchObject({ value: 100 });
});

test("a new leader runs nothing until the batches of earlier terms are decided", async () => {
  const { log, leader, follower } = await started();
  await leader.send(add(1));
  await log.elect(follower);
  const call = await follower.send(add(10));
  expect(log.proposals, "the old batch and the barrier").toHaveLength(2);
  await log.commitAll();
  expect(call.result).toMatchObject({ value: 11 });
});

test("a batch that enters the log in a later term than its own is skipped", async () => {
  const { log, leader, follower } = await started();
  const call = await leader.send(add(1));
  const delayed = log.take();
  await log.elect(leader);
  await log.commit({ ...delayed, term: log.term });
  expect(call).toMatchObject({ error: { outcome: "none" } });
  expect(follower.read()).toBeUndefined();
});

test("calls fail without effect while the leader cannot propose, and then run again", async () => {
  const { log, follower } = await started();
  await log.elect(follower);
  const call = await follower.send(add(1));
  await log.reject("unknown");
  expect(call).toMatchObject({ error: { outcome: "none" } });
  expect(await follower.call(add(1))).toMatchObject({ value: 1 });
});

test("a large batch travels in a window of fragments, and takes effect with the last", async () => {
  const { log, leader, follower } = await started();
  await leader.send({ path: "bank.write", input: 20_000 });
  expect(log.proposals).toHaveLength(4);
  for (let fragments = 0; fragments < 20; fragments += 1) await log.commit();
  expect(follower.read("length")).toBeUndefined();
  const joined = log.add();
  await joined.restore(follower.snapshot());
  await log.commitAll();
  expect(log.members.map((member) => member.read("length"))).toEqual([20_000, 20_000, 20_000]);
});

test("a batch with a lost fragment has no effect", async () => {
  const { log, leader, follower } = await started();
  const call = await leader.send({ path: "bank.write", input: 2500 });
  await log.commit();
  const lost = log.take();
  await log.commit();
  await log.reject("unknown", lost);
  await log.commitAll();
  expect(call).toMatchObject({ error: { outcome: "none" } });
  expect([leader.read("length"), follower.read("length")]).toEqual([undefined, undefined]);
});

test("a leader that commits nothing rejects calls when its queue is full", async () => {
  const { log, follower } = await started();
  await log.elect(follower);
  const calls = [];
  for (let count = 0; count < 20; count += 1) calls.push(await follower.send(add(1)));
  expect(calls.at(0)).toEqual({});
  expect(calls.at(-1)).toMatchObject({ error: { code: "QUORATE_BUSY", outcome: "none" } });
});

test("foreign bytes in the log are ignored, but an entry of a later Quorate stops the node", async () => {
  const { log, leader } = await started();
  await log.append(new TextEncoder().encode("hello"));
  await log.append(new Uint8Array(0));
  expect(await leader.call(add(1))).toMatchObject({ value: 1 });
  await expect(log.append(Uint8Array.of(0x3f))).rejects.toMatchObject({
    code: "QUORATE_VERSION_MISMATCH",
    details: { reason: "log" },
  });
});

test("a full queue still takes the acknowledgements of a session", async () => {
  const { log, leader } = await started();
  const session = await leader.openSession();
  await log.elect(leader);
  for (let count = 0; count < 20; count += 1) await leader.send(add(1));
  const acknowledgement = await leader.submit(session.keepRequest());
  await log.commitAll();
  expect(acknowledgement).toMatchObject({ result: { type: "ok" } });
});
