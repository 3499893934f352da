// The limit on how much client traffic a follower has in flight to the leader.
import { VirtualClock } from "@quorate/memory";
import { expect, test } from "vitest";
import { ClientWindow } from "../../../src/calls/callers/client-window.ts";
import { sizeOf } from "../../../src/calls/submission.ts";
import { RecordedSubmission } from "../../support/leader-parts.ts";
import { task } from "../../support/scripted-caller.ts";

/** The largest request that may switch to the second lane. */
const SMALL = 2048;
/** Exactly fills a lane's window. */
const LARGE = 2 * SMALL;
const TERM = 2;
const busy = { code: "QUORATE_BUSY", outcome: "none", message: "too many pending calls" };
const overheadBytes = sizeOf(new RecordedSubmission({ ...task, body: new Uint8Array(0) }));

function started() {
  const clock = new VirtualClock();
  const window = new ClientWindow<RecordedSubmission>(clock, 8 * LARGE);
  let count = 0;
  function add(sizeBytes: number) {
    // The key makes each request distinguishable in assertions.
    count += 1;
    const body = new Uint8Array(sizeBytes - overheadBytes);
    const submission = new RecordedSubmission({ ...task, key: `${count}`, body });
    window.add(submission);
    return submission;
  }
  return { clock, window, add };
}

/** Returns a window whose main lane is full, because `sent` is in flight. */
function congested() {
  const parts = started();
  const sent = parts.add(LARGE);
  parts.window.take(TERM);
  return { ...parts, sent };
}

function expectSame(actual: RecordedSubmission[], expected: RecordedSubmission[]): void {
  const keyOf = ({ request }: RecordedSubmission) => request.type === "call" && request.key;
  expect(actual.map(keyOf)).toEqual(expected.map(keyOf));
}

test("requests are sent in order while the main lane has room", () => {
  const { window, add } = started();
  const [first, second] = [add(SMALL + 1), add(SMALL)];
  expectSame(window.take(TERM), [first, second]);
  expect(window.hasQueued).toBe(false);
});

test("a request waits until a response frees space in the window", () => {
  const { window, add, sent } = congested();
  const waiting = add(LARGE);
  expectSame(window.take(TERM), []);
  expect(window.hasQueued).toBe(true);
  window.release(sent);
  expectSame(window.take(TERM), [waiting]);
});

test("only small requests overtake a full lane, and they have a window of their own", () => {
  const { window, add } = congested();
  add(SMALL + 1);
  const [first, second, third] = [add(SMALL), add(SMALL), add(SMALL)];
  expectSame(window.take(TERM), [first, second]);
  window.release(first);
  expectSame(window.take(TERM), [third]);
});

test("requests in flight to the previous leader don't block either lane", () => {
  const { window, add } = congested();
  add(SMALL);
  add(SMALL);
  window.take(TERM);
  const [small, large] = [add(SMALL), add(LARGE)];
  expectSame(window.take(TERM + 1), [small, large]);
});

test("a late response from the previous leader doesn't enlarge the window", () => {
  const { window, add, sent } = congested();
  add(LARGE);
  add(LARGE);
  window.take(TERM + 1);
  window.release(sent);
  expectSame(window.take(TERM + 1), []);
});

test.each([SMALL, LARGE])("a withdrawn request of %i bytes is never sent", (sizeBytes) => {
  const { window, add, sent } = congested();
  expect(window.remove(add(sizeBytes))).toBe(true);
  window.release(sent);
  expectSame(window.take(TERM), []);
});

test("requests that are taken to be failed are never sent", () => {
  const { window, add, sent } = congested();
  const [small, large] = [add(SMALL), add(LARGE)];
  expectSame(window.takeAll(), [small, large]);
  window.release(sent);
  expectSame(window.take(TERM), []);
});

test("a full queue rejects requests, and only withdrawing a queued one makes room", () => {
  const { window, add, sent } = congested();
  const queued = add(LARGE);
  for (let count = 1; count < 8; count += 1) add(LARGE);
  expect(window.remove(sent), "a request in flight may take effect").toBe(false);
  expect(add(LARGE).errors).toMatchObject([busy]);
  window.remove(queued);
  expect(add(LARGE).errors).toEqual([]);
});

test("a request is rejected once it has waited for two seconds, and is never sent", () => {
  const { clock, window, add, sent } = congested();
  const waiting = add(LARGE);
  clock.skip(1999);
  window.take(TERM);
  expect(waiting.errors).toEqual([]);
  clock.skip(1);
  window.release(sent);
  expectSame(window.take(TERM), []);
  expect(waiting.errors).toMatchObject([busy]);
});

test("a cancelled request isn't sent, and doesn't use up the window", () => {
  const { window, add } = started();
  add(LARGE).isCancelled = true;
  const next = add(LARGE);
  expectSame(window.take(TERM), [next]);
});
