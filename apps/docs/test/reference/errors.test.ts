// Every error code of the sources has an explanation.
import { expect, test } from "vitest";
import { occurrencesIn, wordsOf } from "../../src/reference/error-messages.ts";
import { errorEntries, errorExamples } from "../../src/reference/errors.ts";
import { nodesIn, parse, sourceAt, sourcesWith } from "../../src/reference/syntax.ts";

const entries = errorEntries();
const entryOf = (code: string) => entries.find((entry) => entry.code === code);

/** The files that compose a message apart from its code, where `occurrencesIn` finds nothing. */
const composedIn: Readonly<Record<string, string>> = {
  QUORATE_CLOCK_AHEAD: "packages/state/src/definition/rejection.ts",
  QUORATE_JOB_BLOCKED: "packages/locks/src/jobs/runner.ts",
  QUORATE_SIMULATION_FAILED: "packages/simulator/src/run/failure.ts",
  QUORATE_TRANSFER_ABORTED: "packages/raft/src/calls/changes.ts",
};

function messagesOf(code: string): string[] {
  const path = composedIn[code];
  if (path === undefined) return entryOf(code)?.occurrences.map(({ message }) => message) ?? [];
  return nodesIn(sourceAt(path).program).flatMap((node) => wordsOf(node) ?? []);
}

/** Matches the first line of a message, with any values. */
function matcherOf(message: string): RegExp {
  const [firstLine = ""] = message.split("\n");
  const escaped = firstLine.replaceAll(/[$()*+.?[\\\]^{|}]/g, "\\$&");
  return new RegExp(`^${escaped.replaceAll(/‹\w+›/g, ".*")}$`);
}

test("every code that a source names has a page", () => {
  // Variables of the environment have the same prefix.
  const code =
    /(?<!(?:env|variables)\["|name: "|checkPath\(")(?<=")QUORATE_[A-Z]+(?:_[A-Z]+)*(?=")/g;
  const named = sourcesWith(/"QUORATE_/)
    .filter(({ path }) => !path.endsWith("variables.ts"))
    .flatMap(({ text }) => text.match(code) ?? []);
  expect(new Set(entries.map((entry) => entry.code))).toEqual(new Set(named));
});

test("every reason that a source names with its code is explained", () => {
  const explained = entries.flatMap(({ code, reasons }) =>
    reasons.map(({ reason }) => `${code}/${reason}`),
  );
  const named = sourcesWith(/QUORATE_/).flatMap(
    ({ text }) => text.match(/QUORATE_[A-Z_]+\/[a-z]\w+/g) ?? [],
  );
  expect(named.filter((fullCode) => !explained.includes(fullCode))).toEqual([]);
});

test("every code has a title and a remedy", () => {
  expect(entries.filter(({ title, hint }) => title === "" || hint === "")).toEqual([]);
});

test("every code has an example, and every example has a code", () => {
  expect(new Set(Object.keys(errorExamples))).toEqual(new Set(entries.map(({ code }) => code)));
});

test.each(Object.entries(errorExamples))("the sources have the example of %s", (code, example) => {
  expect(example).not.toMatch(/[…‹]/);
  expect(messagesOf(code).filter((message) => matcherOf(message).test(example))).not.toEqual([]);
});

test("an entry joins the library, HTTP and the command line", () => {
  expect(entryOf("QUORATE_NO_LEADER")).toMatchObject({ retryable: true, status: 503, exitCode: 3 });
  expect(entryOf("QUORATE_CLOSED")?.topic).toBe("Arguments and options");
  expect(entryOf("QUORATE_INTERNAL")).toMatchObject({ status: 500, outcome: "unknown" });
  expect(entryOf("QUORATE_CONFIG_INVALID")).toMatchObject({ status: undefined, exitCode: 2 });
});

test.each([
  ['fail({ code: "QUORATE_A", message: `${id} has ` + "no vote" })', ["‹id› has no vote"]],
  ['fail("QUORATE_A", `${show(a.peer)} is not ${ids.join()}`)', ["‹peer› is not ‹ids›"]],
  ['{ const message = "it is late"; fail("QUORATE_A", message); }', ["it is late"]],
  ['{ const message = "it is late"; } (message) => fail("QUORATE_A", message);', []],
  ['function late(text) { return fail("QUORATE_A", text); } late("it is late");', ["it is late"]],
  [
    'function a(x) { return f("QUORATE_A", x); } function b(y) { return a(y); } b("it is late");',
    ["it is late"],
  ],
  ['fail("QUORATE_A", `job "${id}" threw ${error}`)', ['job "‹id›" threw ‹error›']],
  ['fail("QUORATE_A", `${id}: ${reason}`)', []],
])("the source %s has the messages %j", (text, messages) => {
  expect(occurrencesIn(parse("a.ts", text)).map(({ message }) => message)).toEqual(messages);
});
