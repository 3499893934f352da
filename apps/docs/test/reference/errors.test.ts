// Every error code of the sources has an explanation.
import { expect, test } from "vitest";
import { occurrencesIn } from "../../src/reference/error-messages.ts";
import { errorEntries } from "../../src/reference/errors.ts";
import { parse, sourcesWith } from "../../src/reference/syntax.ts";

const entries = errorEntries();
const entryOf = (code: string) => entries.find((entry) => entry.code === code);

test("every code that a source names has a page", () => {
  // Variables of the environment have the same prefix.
  const code = /(?<!(?:env|variables)\["|name: ")(?<=")QUORATE_[A-Z]+(?:_[A-Z]+)*(?=")/g;
  const named = sourcesWith(/"QUORATE_/).flatMap(({ text }) => text.match(code) ?? []);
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

test("an entry joins the library, HTTP and the command line", () => {
  expect(entryOf("QUORATE_NO_LEADER")).toMatchObject({ retryable: true, status: 503, exitCode: 3 });
  expect(entryOf("QUORATE_CLOSED")?.topic).toBe("Arguments and options");
  expect(entryOf("QUORATE_INTERNAL")).toMatchObject({ status: 500, outcome: "unknown" });
  expect(entryOf("QUORATE_CONFIG_INVALID")).toMatchObject({ status: undefined, exitCode: 2 });
});

test.each([
  ['fail({ code: "QUORATE_A", message: `${id} has ` + "no vote" })', ["… has no vote"]],
  ['{ const message = "it is late"; fail("QUORATE_A", message); }', ["it is late"]],
  ['{ const message = "it is late"; } (message) => fail("QUORATE_A", message);', []],
  ['function late(text) { return fail("QUORATE_A", text); } late("it is late");', ["it is late"]],
  ['fail("QUORATE_A", `${id}: ${reason}`)', []],
])("the source %s has the messages %j", (text, messages) => {
  expect(occurrencesIn(parse("a.ts", text)).map(({ message }) => message)).toEqual(messages);
});
