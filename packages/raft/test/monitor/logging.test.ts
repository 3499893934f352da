// Tests what a node prints when neither `logger` nor `onEvent` is set.

import { expect, test, vi } from "vitest";
import { type NodeEvent, NodeMonitor } from "../../src/index.ts";
import { withLogging } from "../../src/monitor/logging.ts";

const id = "aaaa000000000001";
const rejected = { type: "peerRejected", peer: "b", from: "10.0.0.2:1", detail: "no" } as const;

function printed(...events: NodeEvent[]): string {
  using warn = vi.spyOn(console, "warn").mockReturnValue();
  const monitor = new NodeMonitor({ wallClock: () => 0 });
  monitor.setNodeId(id);
  monitor.names.own = { name: "web-1" };
  withLogging({ monitor });
  for (const event of events) monitor.onEvent(event);
  return warn.mock.calls.join("\n");
}

test.each([`stop ${id}`, `stop ${id}.`])("a line has the time, names and hint %j", (hint) => {
  expect(printed({ type: "condition", code: "QUORATE_BUSY", detail: `${id} is busy`, hint })).toBe(
    "1970-01-01T00:00:00.000Z WARN  web-1  QUORATE_BUSY: web-1 is busy. Hint: stop web-1.",
  );
});

test.each<[NodeEvent, string]>([
  [{ ...rejected, code: "QUORATE_TLS_FAILED", reason: "secretMismatch" }, "Give all nodes"],
  [{ type: "condition", code: "QUORATE_CERTIFICATE_EXPIRING", detail: "soon" }, "Replace the"],
  [{ type: "incident", code: "QUORATE_PAGE_REPAIRED", detail: "page 2" }, "Check this node's disk"],
])("%j is printed with the hint for its code", (event, remedy) => {
  expect(printed(event)).toContain(`. Hint: ${remedy}`);
});

test.each([
  [{ peer: "b" }, 'rejected peer "b" from 10.0.0.2:1: no'],
  [{}, "rejected a connection from 10.0.0.2:1: no"],
])("a rejection with %j is printed as %j", (claimed, text) => {
  const { peer: _peer, ...event } = rejected;
  expect(printed({ ...event, ...claimed, code: "QUORATE_TLS_FAILED" })).toContain(text);
});

test("rejections without a peer ID are printed once per host", () => {
  const event = { type: "peerRejected", code: "QUORATE_TLS_FAILED", detail: "no" } as const;
  const events = ["a:1", "a:2", "b:3"].map((from) => ({ ...event, from }));
  expect(printed(...events).match(/from \w:\d/g)).toEqual(["from a:1", "from b:3"]);
});

test.each<NodeEvent>([
  { ...rejected, code: "QUORATE_NODE_MISMATCH", reason: "peer" },
  { type: "peerDisconnected", peer: "b", code: "QUORATE_PEER_UNREACHABLE", detail: "closed" },
  { type: "messagesDropped", peer: "b", lane: "append", count: 1, reason: "queueFull" },
  { type: "loopStalled", stalledMs: 200 },
])("$type isn't printed, because it also happens during a normal deployment", (event) => {
  expect(printed(event)).toBe("");
});

test("a thread that blocks twice in a minute is only reported once", () => {
  const blocked = { type: "incident", code: "QUORATE_SLOW", detail: "blocked" } as const;
  expect(printed(blocked, blocked).split("\n")).toHaveLength(1);
});

test("an error that quotes a client's input can't forge a line or control the terminal", () => {
  using error = vi.spyOn(console, "error").mockReturnValue();
  const monitor = new NodeMonitor({});
  monitor.setNodeId("n\n1");
  monitor.logger.error({ err: new Error("tea\nFORGED\u001b") }, "a\u2028b");
  expect(error).toHaveBeenCalledExactlyOnceWith(
    expect.stringMatching(/^\S+ ERROR n\\n1 {2}a\\u2028b\n {2}Error: tea\\nFORGED\\u001b\n +at /),
  );
});
