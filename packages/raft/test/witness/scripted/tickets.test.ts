// Tests how the leader creates, checks and closes tickets while its situation keeps changing.

import { expect, test, vi } from "vitest";
import { encodeJson } from "../../../src/messaging/json.ts";
import {
  ALONE,
  FOLDER,
  NEVER,
  NO_TICKET,
  PAIR,
  refuse,
  type ScriptedNode,
  ScriptedPair,
  TERM,
  TICKET,
} from "../../support/scripted-witness.ts";

const OPEN = `${FOLDER}${TICKET}/open`;
const ROUNDS = /put .*-access\//;
const PROBES = /put (?!.*-access).*probe-1/;
const WITHOUT_TICKET = { partner: "b", ticket: undefined };

function callOf(request: object): Uint8Array {
  return Uint8Array.of(0x86, ...encodeJson(request));
}

/** Makes the other node miss the objects that `writer` stores during a probe. */
function hideProbes(pair: ScriptedPair, writer: ScriptedNode): void {
  writer.after = (_, key) => key.endsWith("probe-2") && pair.objects.delete(key);
}

test("a leader checks its ticket every 30 s, but only probes each partner once", async () => {
  const pair = new ScriptedPair();
  const { a, b } = pair;
  await a.lead();
  expect(a.work.status).toEqual({ isReady: true, isOnOneDisk: false });
  await a.run(29_999);
  expect(a.count(ROUNDS)).toBe(1);
  await a.run(1);
  expect([a.count(ROUNDS), b.count(ROUNDS), a.count(PROBES), b.count(PROBES)]).toEqual([
    2, 2, 1, 1,
  ]);
  await a.run(1000);
  expect([pair.paths, a.offer?.ticket]).toEqual([[`${TICKET}/open`], undefined]);
  expect(a.requests[0]).toBe(`put ${FOLDER}${TERM}-access/probe-2`);
  expect(b.requests[0]).toBe(`put ${FOLDER}${TERM}-access/probe-1`);

  a.onPartnerRestarted();
  a.turn();
  expect(a.work.status.isReady).toBe(false);
  await a.run();
  expect([a.count(PROBES), a.work.status.isReady]).toEqual([2, true]);
});

test("a leader closes old tickets, but keeps marks and tickets from later terms", async () => {
  const pair = new ScriptedPair();
  const kept = [`${TICKET}/process-old.0`, `${TERM + 1}-0-later/open`];
  for (const path of [...kept, `${TERM}-0-unused/open`]) pair.put(FOLDER + path);
  pair.a.core.partner = undefined;
  await pair.a.lead(ALONE);
  await pair.a.run(60_000);
  expect([pair.paths, pair.a.count(/list/), pair.a.offer]).toEqual([kept, 1, undefined]);
  expect(pair.a.codes).toEqual(["QUORATE_ON_ONE_DISK"]);
});

test("a leader that's alone keeps trying to close old tickets", async () => {
  const pair = new ScriptedPair();
  pair.a.core.partner = undefined;
  pair.a.before = refuse;
  await pair.a.lead(ALONE);
  pair.a.before = () => {};
  await pair.a.run(1000);
  expect(pair.paths).toEqual([]);
});

test("an offered ticket outlasts the 2 s wait, but is withdrawn before it's closed", async () => {
  const pair = new ScriptedPair();
  const { a } = pair;
  await a.lead(ALONE);
  await a.run(29_999);
  expect(pair.paths).toEqual([`${a.offer?.ticket}/open`]);
  expect(a.offer).toEqual({ partner: "b", ticket: expect.stringMatching(/^5-[0-9a-f]+-\w+$/) });
  expect(a.work.status.isReady).toBe(false);
  a.holdBack("before", /delete/);
  await a.run(1);
  expect(a.offer).toEqual(WITHOUT_TICKET);
});

test.each([
  ["hangs", () => NEVER],
  ["is down", refuse],
])("a promotion waits 2 s while the bucket %s, even if uploads fail too", async (_, before) => {
  const { a, clock } = new ScriptedPair();
  await clock.run(500);
  a.before = before;
  await a.lead(ALONE);
  await a.run(1000);
  a.areUploadsFailing = true;
  await a.run(999);
  expect(a.offer).toBeUndefined();
  await a.run(1);
  expect(a.offer).toEqual(WITHOUT_TICKET);
  await a.run(5000);
  expect(a.offer).toEqual(WITHOUT_TICKET);
});

test("the wait starts again when a learner that was silent responds", async () => {
  const { a } = new ScriptedPair();
  const otherLearner = { id: "c", silentMs: 0 };
  a.before = () => NEVER;
  await a.lead(ALONE);
  a.core.peers = [otherLearner, { id: "b", silentMs: 300 }];
  await a.run(3000);
  a.core.peers = [otherLearner, { id: "b", silentMs: 299 }];
  await a.run(1999);
  expect(a.core.offer).toBeUndefined();
  await a.run(1);
  expect(a.offer).toEqual(WITHOUT_TICKET);
});

test("a voter that's briefly silent doesn't cause another check", async () => {
  const { a } = new ScriptedPair();
  await a.lead();
  a.core.peers = [{ id: "b", silentMs: 300 }];
  await a.run();
  expect([a.work.status.isReady, a.requests.includes(`list ${FOLDER}`)]).toEqual([true, false]);
});

test("an offer is withdrawn when the partner restarts, and the next one waits 1 s", async () => {
  const { a } = new ScriptedPair();
  await a.lead(NO_TICKET);
  const first = a.offer?.ticket;
  await a.run(400);
  a.onPartnerRestarted();
  await a.run(599);
  expect(a.core.offer).toBeUndefined();
  await a.run(1);
  expect([typeof first, typeof a.offer?.ticket]).toEqual(["string", "string"]);
  expect(a.offer?.ticket).not.toBe(first);
});

test("a leader that's deposed during its partner's last listing offers nothing", async () => {
  const pair = new ScriptedPair();
  const { a, b } = pair;
  b.before = (action) => {
    if (action !== "list" || a.count(/put .*open/) === 0) return;
    a.core.leaderId = undefined;
    a.turn();
  };
  await a.lead(NO_TICKET);
  await a.run(60_000);
  expect([a.count(/put .*open/), a.core.offer, a.codes]).toEqual([1, undefined, []]);
});

test("a check that's cancelled by a newer one doesn't report a problem", async () => {
  const { a } = new ScriptedPair();
  a.before = () => NEVER;
  await a.lead();
  a.core.term += 1;
  a.core.lastCommitted = { index: 11, term: a.core.term };
  await a.run();
  expect([a.events, a.count(ROUNDS)]).toEqual([[], 2]);
});

test.each([
  ["missing", (pair: ScriptedPair) => pair.objects.delete(OPEN), /node "a" can't find.*memory:/],
  ["marked", (pair: ScriptedPair) => pair.put(`${FOLDER}${TICKET}/process-x.0`), /unfinished/],
  ["probeFailed", (pair: ScriptedPair) => hideProbes(pair, pair.a), /listing.*just written/],
  ["probeFailed", (pair: ScriptedPair) => hideProbes(pair, pair.b), /listing.*just written/],
  ["optionMissing", (pair: ScriptedPair) => (pair.b.serve = () => undefined), /"b" doesn't have/],
])("a ticket is dropped for the reason %s", async (reason, spoil, detail) => {
  const pair = new ScriptedPair();
  spoil(pair);
  await pair.a.lead();
  const condition = { code: "QUORATE_WITNESS_UNUSABLE", reason };
  expect(pair.a.core.dropped).toEqual([TICKET]);
  expect(pair.a.events).toEqual([
    { type: "condition", ...condition, detail: expect.stringMatching(detail) },
  ]);
});

test("a ticket is dropped if it's deleted between the two nodes' listings", async () => {
  const pair = new ScriptedPair();
  pair.a.after = (_, key) => key.includes(TICKET) && pair.objects.delete(OPEN);
  await pair.a.lead();
  expect(pair.a.work.conditions[0]?.detail).toMatch(/unusable.*node "b" can't find/);
});

test("a ticket that was copied from another archive is dropped", async () => {
  const pair = new ScriptedPair();
  pair.put(`${FOLDER}4-0-foreign/open`);
  await pair.a.lead({ ...PAIR, ticket: "4-0-foreign" });
  expect(pair.a.codes).toEqual(["QUORATE_WITNESS_UNUSABLE/missing"]);
});

test.each(["a", "b"] as const)("an outage on %s keeps the ticket and is retried", async (id) => {
  const pair = new ScriptedPair();
  const { a } = pair;
  await a.lead();
  await a.run(1000);
  const refusing = vi.fn<typeof refuse>(refuse);
  pair[id].before = refusing;
  await a.run(32_000);
  expect([a.core.dropped, a.work.status.isReady]).toEqual([[], false]);
  expect(refusing).toHaveBeenCalledTimes(4);
  expect(a.events).toHaveLength(1);
  expect(a.work.conditions[0]?.detail).toMatch(new RegExp(`node "${id}" can't use.*refused`));
  pair[id].before = () => {};
  await a.run(1000);
  expect([a.codes, a.work.status.isReady]).toEqual([[], true]);
});

test("a partner has time to report that its requests hang", async () => {
  const { a, b } = new ScriptedPair();
  b.before = () => NEVER;
  await a.lead();
  await a.run(5000);
  expect(a.codes).toEqual(["QUORATE_WITNESS_UNUSABLE/unreachable"]);
});

test("a silent partner says nothing about the witness, and is asked again", async () => {
  const { a, b } = new ScriptedPair();
  await a.lead();
  await a.run(1000);
  b.serve = vi.fn<typeof b.serve>(() => Promise.reject(new Error("no response")));
  await a.run(32_000);
  expect([a.events, a.work.status.isReady]).toEqual([[], true]);
  // Each of the four rounds sends its call three times.
  expect(b.serve).toHaveBeenCalledTimes(4 * 3);
});

test("a leader stops calling a silent partner when it stops", async () => {
  const { a, b, clock } = new ScriptedPair();
  b.serve = () => NEVER;
  await a.lead();
  a.work.stop();
  await clock.run(6000);
  expect(clock.dueTimesMs).toEqual([]);
});

test("a failed probe allows a promotion at once, and is retried less and less often", async () => {
  const pair = new ScriptedPair();
  const { a } = pair;
  hideProbes(pair, pair.b);
  await a.lead(ALONE);
  expect([a.offer, a.count(/put .*open/)]).toEqual([WITHOUT_TICKET, 0]);
  await a.run(60_999);
  expect(a.count(ROUNDS)).toBe(6);
  await a.run(1);
  // Only the latest round's probes are left.
  expect([a.count(ROUNDS), pair.paths.length]).toEqual([7, 5]);
});

test("ten probes must pass after a failure, and one is enough after that", async () => {
  const pair = new ScriptedPair();
  const { a, b } = pair;
  hideProbes(pair, a);
  await a.lead();
  expect([a.work.advice?.reason, b.work.advice?.reason]).toEqual(Array(2).fill("witnessPending"));
  a.after = () => {};
  await a.run(1000);
  expect(b.count(PROBES)).toBe(1 + 10);
  a.onPartnerRestarted();
  await a.run();
  expect(b.count(PROBES)).toBe(1 + 10 + 1);
});

test("a probe fills the reader's cache before the other node writes", async () => {
  const pair = new ScriptedPair();
  const seen: string[][] = [];
  const nameOf = (path: string) => path.slice(path.indexOf("/") + 1);
  const names = () => pair.paths.filter((path) => !path.includes("-access/")).map(nameOf);
  pair.b.after = (action) => action === "list" && seen.push(names());
  await pair.a.lead();
  expect(seen.slice(0, 2)).toEqual([
    ["open", "probe-1"],
    ["open", "probe-1", "probe-2"],
  ]);
});

test("the ticket is checked again when uploads fail, and after an abandoned claim", async () => {
  const pair = new ScriptedPair();
  const { a } = pair;
  await a.lead();
  a.areUploadsFailing = true;
  await a.run();
  expect(a.count(ROUNDS)).toBe(2);

  a.after = (action, key) => {
    if (action !== "put" || !key.includes("process-")) return;
    a.core.ticketToClaim = undefined;
    refuse();
  };
  await a.claim();
  await a.run(25);
  expect(a.codes).toEqual(["QUORATE_WITNESS_UNUSABLE/marked"]);
});

test("a leader waits until its configuration and an entry of its term are committed", async () => {
  const { a } = new ScriptedPair();
  a.core.lastCommitted = { index: 10, term: TERM - 1 };
  await a.lead(ALONE);
  expect([a.requests, a.codes]).toEqual([[], []]);
  a.core.lastCommitted = { index: 11, term: TERM };
  a.core.latestConfiguration = { index: 12, configuration: PAIR };
  await a.run();
  expect(a.requests).toEqual([]);
  a.core.lastCommitted = { index: 12, term: TERM };
  await a.run();
  expect(a.work.status.isReady).toBe(true);
});

test("a leader leaves tickets alone during a joint configuration", async () => {
  const { a } = new ScriptedPair();
  await a.lead({ voters: ["a"], outgoing: ["a", "b"], learners: [] });
  expect([a.requests, a.codes, a.work.status.isReady]).toEqual([[], [], false]);
});

test("a new ticket isn't ready until it has been checked", async () => {
  const { a } = new ScriptedPair();
  await a.lead();
  a.before = () => NEVER;
  await a.lead({ ...PAIR, ticket: "next" });
  expect(a.work.status.isReady).toBe(false);
});

test("a node responds to a put with no names, and says if the put failed", async () => {
  const { b } = new ScriptedPair();
  const put = async () => {
    const response = await b.serve(callOf({ action: "put", path: "5-access/probe-1" }));
    return JSON.parse(new TextDecoder().decode(response));
  };
  expect(await put()).toEqual({ names: [] });
  b.before = refuse;
  expect(await put()).toEqual({ names: [], failure: expect.stringContaining("refused") });
});

test("a response from some other handler means that the partner has no witness", async () => {
  const { a, b } = new ScriptedPair();
  b.serve = async (call) => call.subarray(1);
  await a.lead();
  expect(a.codes).toEqual(["QUORATE_WITNESS_UNUSABLE/optionMissing"]);
});

test.each([
  ["an unknown action", { action: "get", path: "" }],
  ["a path outside its folder", { action: "delete", path: "../log" }],
])("a node ignores a request with %s", (_, request) => {
  expect(new ScriptedPair().b.serve(callOf(request))).toBeUndefined();
});
