// The history files that `parseHistory` accepts, and its errors for the others.

import { expect, test } from "vitest";
import {
  checkHistory,
  counter,
  HistoryError,
  parseHistory,
  register,
  stringMap,
} from "../src/index.ts";

const call = '{"process":0,"type":"invoke","f":"write","value":1}';

test("events are read line by line; empty lines, other fields and a final newline do not matter", () => {
  const ok = '{"process":0,"type":"ok","f":"write","value":1,"time":12,"node":"n1","key":null}';
  const text = `${call}\n\n${ok}\r\n`;
  expect(parseHistory(text, register())).toEqual([
    { process: 0, type: "invoke", f: "write", value: 1 },
    { process: 0, type: "ok", f: "write", value: 1, time: 12 },
  ]);
});

test.each([
  ["broken JSON", [call, '{"process":'], 2, "invalid JSON"],
  ["a line that is no object", ["[1]"], 1, "not a JSON object"],
  ["a missing process", ['{"type":"invoke","f":"read"}'], 1, '"process" is missing'],
  [
    "a process that is no number",
    ['{"process":"a","type":"invoke","f":"read"}'],
    1,
    '"process" is "a"',
  ],
  ["an unknown type", ['{"process":0,"type":"done","f":"read"}'], 1, '"type" is "done"'],
  ["a missing function", ['{"process":0,"type":"invoke"}'], 1, '"f" is missing'],
  [
    "a key that is a fraction",
    ['{"process":0,"type":"invoke","f":"read","key":0.5}'],
    1,
    '"key" is 0.5',
  ],
  [
    "a number that is rounded",
    ['{"process":0,"type":"invoke","f":"write","value":[9007199254740993]}'],
    1,
    "2^53",
  ],
  [
    "a read that is invoked with a key",
    ['{"process":0,"type":"invoke","f":"read","value":[3,null]}'],
    1,
    "--independent",
  ],
  [
    "a time that is no number",
    ['{"process":0,"type":"invoke","f":"read","time":"now"}'],
    1,
    '"time" is "now"',
  ],
  [
    "an unknown function",
    ['{"process":0,"type":"invoke","f":"erase"}'],
    1,
    'unknown function "erase"',
  ],
  [
    "a completion without an invoke",
    ['{"process":0,"type":"ok","f":"read","value":1}'],
    1,
    "without a matching invoke",
  ],
  [
    "a second completion",
    [call, '{"process":0,"type":"info","f":"write"}', '{"process":0,"type":"ok","f":"write"}'],
    3,
    "without a matching invoke",
  ],
  ["a process that invokes twice", [call, "", call], 3, "still in progress"],
  [
    "a completion of another function",
    [call, '{"process":0,"type":"ok","f":"read","value":1}'],
    2,
    "invoked write on line 1",
  ],
  [
    "a completion on another key",
    [call, '{"process":0,"type":"ok","f":"write","key":"x"}'],
    2,
    "no key",
  ],
  [
    "a write without a value",
    ['{"process":0,"type":"invoke","f":"write"}'],
    1,
    "write is missing the value",
  ],
  [
    "an ok of another value",
    [call, '{"process":0,"type":"ok","f":"write","value":2}'],
    2,
    "with 2, but was invoked with 1",
  ],
  [
    "a cas that is not a pair",
    ['{"process":0,"type":"invoke","f":"cas","value":[1]}'],
    1,
    "[expected, new]",
  ],
  [
    "a read that carries nothing",
    ['{"process":0,"type":"invoke","f":"read"}', '{"process":0,"type":"ok","f":"read"}'],
    2,
    "read completed without a value",
  ],
  [
    "values nested without end",
    [`{"process":0,"type":"invoke","f":"write","value":${"[".repeat(101)}${"]".repeat(101)}}`],
    1,
    "nested",
  ],
])("a register's history with %s is rejected with line and reason", (_, lines, line, reason) => {
  expect(rejection(() => parseHistory(lines.join("\n"), register()))).toEqual({
    code: "HISTORY_INVALID",
    line,
    reason: expect.stringContaining(reason),
  });
});

test.each([
  [
    "a delta that is no whole number",
    ['{"process":0,"type":"invoke","f":"add","value":0.5}'],
    "integer delta",
  ],
  [
    "an add that returns no pair",
    [
      '{"process":0,"type":"invoke","f":"add","value":1}',
      '{"process":0,"type":"ok","f":"add","value":1}',
    ],
    "[delta, valueAfter]",
  ],
  [
    "an add that returns another delta",
    [
      '{"process":0,"type":"invoke","f":"add","value":1}',
      '{"process":0,"type":"ok","f":"add","value":[2,2]}',
    ],
    "delta 2, but was invoked with 1",
  ],
  [
    "a read of a text",
    [
      '{"process":0,"type":"invoke","f":"read"}',
      '{"process":0,"type":"ok","f":"read","value":"1"}',
    ],
    "integer or null",
  ],
])("a counter's history with %s is rejected", (_, lines, reason) => {
  const { reason: found, line } = rejection(() => parseHistory(lines.join("\n"), counter()));
  expect({ found, line }).toEqual({ found: expect.stringContaining(reason), line: lines.length });
});

test.each([
  ["a put of a number", ['{"process":0,"type":"invoke","f":"put","value":1}'], "must be a string"],
  [
    "a get of null",
    ['{"process":0,"type":"invoke","f":"get"}', '{"process":0,"type":"ok","f":"get","value":null}'],
    "string",
  ],
])("a string map's history with %s is rejected", (_, lines, reason) => {
  expect(rejection(() => parseHistory(lines.join("\n"), stringMap())).reason).toContain(reason);
});

test("info and fail may carry any value, such as an error text", () => {
  const text = `${call}\n{"process":0,"type":"info","f":"write","value":"timed out"}`;
  expect(parseHistory(text, register())).toHaveLength(2);
});

test("the nemesis of Jepsen is skipped, whatever its events look like", () => {
  const events = [
    { process: 0, type: "invoke", f: "write", value: 1 },
    { process: "nemesis", type: "info", f: "start-partition", value: { n1: ["n2"] } },
    { process: "nemesis", type: "invoke", f: null },
    { process: 0, type: "ok", f: "write", value: 1 },
  ];
  expect(parseHistory(toLines(events), register())).toEqual([events[0], events[3]]);
});

test("a number and a string are different keys", () => {
  const events = [
    { process: 0, type: "invoke", f: "write", value: 1, key: 3 },
    { process: 0, type: "ok", f: "write", value: 1, key: 3 },
    { process: 0, type: "invoke", f: "read", key: "3" },
    { process: 0, type: "ok", f: "read", value: null, key: "3" },
  ];
  const history = parseHistory(toLines(events), register());
  expect(checkHistory(history, register())).toMatchObject({ verdict: "linearizable", keys: 2 });
});

test("independent keys are read from the values, and errors without a pair are accepted", () => {
  const events = [
    { process: 0, type: "invoke", f: "cas", value: [3, [1, 2]] },
    { process: 1, type: "invoke", f: "read", value: [4, null] },
    { process: 0, type: "info", f: "cas", value: "timed out", error: ["timeout"], index: 3 },
    { process: 1, type: "ok", f: "read", value: [4, 5] },
  ];
  expect(parseHistory(toLines(events), register(), { independent: true })).toEqual([
    { process: 0, type: "invoke", f: "cas", key: 3, value: [1, 2] },
    { process: 1, type: "invoke", f: "read", key: 4, value: null },
    { process: 0, type: "info", f: "cas" },
    { process: 1, type: "ok", f: "read", key: 4, value: 5 },
  ]);
});

test("an independent value that is not a pair is rejected", () => {
  const text = '{"process":0,"type":"invoke","f":"write","value":1}';
  expect(rejection(() => parseHistory(text, register(), { independent: true })).reason).toContain(
    "[key, value]",
  );
});

test("events may come as one list; an error names the position of the event", () => {
  const events = [{ process: 0, type: "invoke", f: "write", value: 1 }];
  expect(parseHistory(JSON.stringify(events, undefined, 2), register())).toEqual(events);
  expect(
    rejection(() => parseHistory(JSON.stringify([...events, ...events]), register())).line,
  ).toBe(2);
});

function toLines(events: readonly object[]): string {
  return events.map((event) => JSON.stringify(event)).join("\n");
}

function rejection(run: () => unknown): {
  readonly code: string;
  readonly line: number;
  readonly reason: string;
} {
  try {
    run();
  } catch (error) {
    if (error instanceof HistoryError) {
      return { code: error.code, line: error.line, reason: error.reason };
    }
    throw error;
  }
  throw new Error("it was not rejected");
}
