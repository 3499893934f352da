// Each recipe keeps its promise when the leader crashes.
import { expect, onTestFinished, test, vi } from "vitest";
import { runOutbox, state as outboxState } from "../recipes/outbox.ts";
import { directory } from "../recipes/secondary-index.ts";
import { runTimers, shop } from "../recipes/timer.ts";
import { threeMembers } from "./cluster.ts";

const patiently = { timeoutMs: 60_000 };

/** The recipes print each failure after which they try again. */
function muteErrors(): void {
  const spy = vi.spyOn(console, "error").mockImplementation(() => {});
  onTestFinished(() => spy.mockRestore());
}

test("the indexes match the records when the leader crashes during writes", async () => {
  const cluster = await threeMembers({ directory });
  const leader = await cluster.leader();
  const { call, read } = cluster.otherThan(leader);
  const ids = Array.from({ length: 20 }, (_, at) => String(10 + at));
  const userIn = (team: string) => (id: string) => ({ id, team, email: `${id}@${team}` });
  const saveAllIn = (team: string) =>
    Promise.all(ids.map(userIn(team)).map((user) => call.directory.save(user, patiently)));
  await saveAllIn("old");

  await Promise.all([saveAllIn("new"), cluster.crash(leader)]);

  const taken = call.directory.save({ id: "11", team: "old", email: "10@new" }, patiently);
  await expect(taken).rejects.toMatchObject({ code: "EMAIL_TAKEN" });
  expect((await read.directory.byTeam({ team: "new" })).users).toEqual(ids.map(userIn("new")));
  expect((await read.directory.byTeam({ team: "old" })).users).toEqual([]);
  expect(await read.directory.byEmail("11@new")).toEqual(userIn("new")("11"));
  expect(await read.directory.byEmail("11@old")).toBeUndefined();
});

test("the next leader fires the timers that are due, and no others", async () => {
  muteErrors();
  const cluster = await threeMembers({ shop });
  const leader = await cluster.leader();
  await leader.call.shop.order({ id: "paid", payWithinMs: 100 });
  await leader.call.shop.pay("paid");
  await leader.call.shop.order({ id: "unpaid", payWithinMs: 200 });
  await leader.call.shop.order({ id: "later", payWithinMs: 3_600_000 });

  const { read, call } = await cluster.crash(leader);
  for (const node of cluster.nodes) void runTimers(node);

  await expect.poll(() => read.shop.status("unpaid")).toBe("cancelled");
  expect(await read.shop.status("paid")).toBe("paid");
  expect(await read.shop.status("later")).toBe("open");
  expect(await call.shop.fire(undefined)).toBe(0);
});

test("an e-mail whose sender crashes after the sending is retried under its key", async () => {
  muteErrors();
  const cluster = await threeMembers(outboxState);
  const leader = await cluster.leader();
  await leader.call.accounts.signUp("ada@example.org");
  const keys: string[] = [];
  const firstSent = Promise.withResolvers<void>();
  const crashed = Promise.withResolvers<void>();
  void runOutbox(leader, async (_mail, { key }) => {
    keys.push(key);
    firstSent.resolve();
    await crashed.promise;
  });
  await firstSent.promise;

  const survivor = await cluster.crash(leader);
  crashed.resolve();
  void runOutbox(survivor, async (_mail, { key }) => void keys.push(key));

  await expect.poll(() => survivor.read.accounts.unsent({})).toEqual({ entries: [] });
  expect(keys.length).toBeGreaterThan(1);
  expect(new Set(keys).size).toBe(1);
});

test("e-mails that fail stay in the outbox, and do not hold back the others", async () => {
  muteErrors();
  const node = await (await threeMembers(outboxState)).leader();
  const bad = Array.from({ length: 150 }, (_, at) => `bad-${at}`);
  const good = Array.from({ length: 50 }, (_, at) => `good-${at}`);
  await Promise.all([...bad, ...good].map((email) => node.call.accounts.signUp(email)));
  const sent = new Set<string>();

  void runOutbox(node, async ({ to }) => {
    if (bad.includes(to)) throw new Error("no such address");
    sent.add(to);
  });

  await expect.poll(() => sent).toEqual(new Set(good));
  expect((await node.read.accounts.unsent({})).entries).toHaveLength(100);
});
