// Each check finds a mistake in a document, and names its line.
import { expect, test } from "vitest";
import { callsIn, commandProblems } from "../../src/guides/command-lines.ts";
import { configurationProblems } from "../../src/guides/configurations.ts";
import { snippetsOf } from "../../src/guides/snippets.ts";
import { typeProblems } from "../../src/guides/types.ts";

const block = (kind: string, code: string) => `\`\`\`${kind}\n${code}\n\`\`\`\n`;
const guide = (...parts: readonly string[]) => snippetsOf("new.md", parts.join(""));

test("a wrong option, a wrong type of an earlier block and an unknown name are found", () => {
  const snippets = guide(
    block("js", "await start({ state, voter: 3 });"),
    block("ts", 'const { count } = { count: "3" };'),
    block("ts", "count.toFixed();"),
    block("ts", "authorize: { allows: () => true },"),
    block("ts", "missing();"),
  );
  expect(typeProblems(snippets)).toEqual([
    expect.stringMatching(/^new.md:2 .*'voter'/s),
    expect.stringMatching(/^new.md:8 .*'toFixed'/s),
    expect.stringMatching(/^new.md:11 .*'allows'/s),
    expect.stringMatching(/^new.md:14 .*'missing'.*system-tests\/guide-context/s),
  ]);
});

test.each([
  ["a && quorate status | jq . # quorate doctor", [["status"]]],
  ["for id in a b; do quorate-counter start \\\n --id $id & done", [["start", "--id", "1"]]],
  ["index=$(A=b quorate-counter counter add 'a b')", [["counter", "add", "a b"]]],
  ["npx @quorate/counter status", [["status"]]],
  ["kubectl -n quorate exec a -- quorate status", [["status"]]],
  ["kubectl -n quorate get pods", []],
])("the calls in %j are found", (script, calls) => {
  expect(callsIn(script)).toEqual(calls);
});

test.each([
  [block("sh", "quorate member list"), "unknown command 'member'"],
  [block("sh", "quorate status --follow"), "unknown option '--follow'"],
  [block("sh", "quorate members remove"), "missing required argument"],
  [block("sh", "quorate-counter counter get a --consistency weak"), "'weak' is invalid"],
  [block("sh", "npx quorate start"), "only available in `quorate-counter`"],
  ["Run `quorate snapshot load`.", "unknown command `load`"],
  ["Run `quorate members add ID --await`.", "unknown option `--await`"],
])("%j is rejected", async (text, problem) => {
  expect(await commandProblems(guide(text))).toEqual([expect.stringContaining(problem)]);
});

test.each([
  [block("json", '{ "http": { "host": [] } }'), 'unknown key "host"'],
  [block("json", '{ "voters": "three" }'), "voters"],
  [block("json data", "{ a: 1 }"), "SyntaxError"],
])("%j is invalid", (text, problem) => {
  expect(configurationProblems(guide(text))).toEqual([expect.stringContaining(problem)]);
});
