// Which events of a node the service logs, and how.

import { type NodeEvent, NodeMonitor } from "@quorate/raft";
import { withLogging } from "@quorate/raft/internal";
import { expect, test } from "vitest";
import { createLogger, nodeLoggerOf, prettyLine } from "../../src/service/log.ts";

function logged(...events: NodeEvent[]): string[] {
  const lines: string[] = [];
  const logger = createLogger(
    { cluster: "c", id: "n1", log: { level: "info", format: "json" } },
    { write: (line) => lines.push(line) },
  );
  const monitor = new NodeMonitor({ id: "n1" });
  withLogging({ monitor, logger: nodeLoggerOf(logger) });
  for (const event of events) monitor.onEvent(event);
  return lines;
}

test("a warning of the node is logged with its own remedy", () => {
  const lines = logged({
    type: "condition",
    code: "QUORATE_NOT_BOOTSTRAPPED",
    detail: "n4",
    hint: 'set "bootstrapUntil": "2027-01-15T12:00Z"',
  });
  expect(lines.map((line) => JSON.parse(line))).toMatchObject([
    {
      msg: "condition",
      code: "QUORATE_NOT_BOOTSTRAPPED",
      hint: expect.stringContaining("2027-01-15T12:00Z"),
    },
  ]);
});

test("a condition without a hint is logged with the remedy of its code", () => {
  const [line] = logged({ type: "condition", code: "QUORATE_CERTIFICATE_EXPIRING", detail: "" });
  expect(line).toContain('"hint":"Replace the');
});

test("an event is one line of text, and is logged again only after a change", () => {
  const down = {
    type: "peerUnreachable",
    peer: "n2",
    code: "X",
    detail: "two\n\u001blines",
  } as const;
  const line = expect.stringMatching(
    /^\S{23}Z INFO {2}n1 {2}X: no connection to peer "n2": two lines\n$/,
  );
  expect(
    logged(down, down, { type: "peerConnected", peer: "n2" }, down).map((json) =>
      prettyLine(json, false),
    ),
  ).toEqual([line, expect.stringContaining('connected to peer "n2"'), line]);
});

test("a line without a sentence shows its fields", () => {
  const json = JSON.stringify({
    level: "info",
    time: new Date(),
    node: "n1",
    msg: "ready",
    http: "h:1",
    data: "a b",
  });
  expect(prettyLine(json, true).slice(25)).toBe(
    '\u001b[32mINFO \u001b[39m n1  ready http=h:1 data="a b"\n',
  );
});

test("an error can't forge a line or fill the log, in either format", () => {
  let json = "";
  const logger = createLogger(
    { cluster: "c", id: "n1", log: { level: "info", format: "json" } },
    { write: (line) => (json += line) },
  );
  const cause = new Error(`tea\nFORGED\u009b\u2028${"x".repeat(1_000_000)}`);
  nodeLoggerOf(logger).error({ err: new AggregateError([cause], "failed", { cause }) }, "failed");
  const pretty = prettyLine(json, false);
  expect(json.length).toBeLessThan(30_000);
  expect(json + pretty).not.toMatch(/^\s*FORGED|[\u009b\u2028]/m);
  expect(pretty).toMatch(/cause: Error: tea\\nFORGED.*\n +at /);
});
