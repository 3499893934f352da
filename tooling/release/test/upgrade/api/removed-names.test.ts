// Checks which changes to an API report count as removing a public name.

import { expect, test } from "vitest";
import { unannouncedRemovals } from "./removed-names.ts";

function report(entry: string, exports: string, declarations: string): string {
  const block = (code: string): string => `\`\`\`ts\n${code}\n\`\`\``;
  const sections = [`## \`${entry}\``, block(exports), "## Declarations", block(declarations)];
  return [`# The interface of ${entry}`, ...sections].join("\n\n");
}

function removalsBetween(before: readonly string[], after: readonly string[]): readonly string[] {
  return unannouncedRemovals({ reports: before, notes: [] }, { reports: after, notes: [] });
}

const exportingA = (declarations: string): string => report("p", "export { A };", declarations);

test.each([
  ["an option", "type A = { x: 1; y: 1 };", "type A = { y: 1 };", "A"],
  ["a nested option", "type A = { n: { x: 1 }; x: 1 };", "type A = { n: {}; x: 1 };", "A.n"],
  ["a method", "declare class A { x(): void }", "declare class A {}", "A"],
  ["an inherited field", "interface A extends B {} type B = { x: 1 };", "interface A {}", "A"],
  ["a string value", 'type A = "x" | "y";', 'type A = "y";', "A"],
  ["an omitted field", "type A = { x: 1 };", 'type A = Omit<{ x: 1 }, "x">;', "A"],
  ["a picked field", 'type A = Pick<{ x: 1 }, "x">;', 'type A = Pick<{ x: 1 }, "y">;', "A"],
  ["a newly internal field", "type A = { x: 1 };", "type A = { /** @internal */ x: 1 };", "A"],
  ["a recursive type's field", "type A = { a: A; x: 1 };", "type A = { a: A };", "A"],
  [
    "a method's option",
    "type A = { f(o: { x: 1 }): { x: 1 } };",
    "type A = { f(): { x: 1 } };",
    "A.f(arguments)",
  ],
  [
    "a result's field",
    "declare function A(): Promise<B>; type B = { x: 1 };",
    "declare function A(): Promise<B>; type B = {};",
    "A(result)",
  ],
])("removing %s is reported", (_what, before, after, path) => {
  const removals = removalsBetween([exportingA(before)], [exportingA(after)]);
  expect(removals).toEqual([`\`x\` was removed from p: ${path}`]);
});

test.each([
  ["moving a field to a helper type", "type A = { x: 1 };", "type A = B; type B = { x: 1 };"],
  ["renaming a parameter", "declare function A(x: 1): 1;", "declare function A(y: 1): 1;"],
  ["removing an internal field", "type A = { /** @internal */ x: 1 };", "type A = {};"],
  ["changing a type that's shadowed", "type A<B> = B; type B = { x: 1 };", "type A<B> = B;"],
])("%s isn't reported", (_what, before, after) => {
  expect(removalsBetween([exportingA(before)], [exportingA(after)])).toEqual([]);
});

test("removed exports and entry points are reported, unless they're internal", () => {
  const other = report("q", "export { B };", "type B = 1;");
  const internal = report("p/internal", "export { C };", "type C = 1;");
  const before = [report("p", 'export * from "q";', ""), other, internal, report("r", "", "")];
  expect(removalsBetween(before, [report("p", "export {};", ""), other])).toEqual([
    "`B` was removed from p",
    "`r` was removed from the entry points",
  ]);
});

test("a field can move to a type in another package", () => {
  const after = [
    exportingA('import { B as B$1 } from "q"; type A = B$1;'),
    report("q", "export { B };", "type B = { x: 1 };"),
  ];
  expect(removalsBetween([exportingA("type A = { x: 1 };")], after)).toEqual([]);
});

test.each([
  ["Remove `A.maxSize` and `version`.", 0],
  ["Remove maxSize in this version.", 1],
  ["Remove `maxSizeBytes` and `versions`.", 2],
  ["## 0.2.0\n\n- 1234abc: Add `maxSize`\n  and `version`.", 2],
])("the note %j leaves %i of two removals unannounced", (note, count) => {
  const oldChangeset = '---\n"p": minor\n---\n\nAdd `maxSize`\nand `version`.\n';
  const reports = [exportingA("type A = { maxSize: 1; version: 1 };")];
  const after = { reports: [exportingA("type A = {};")], notes: [note] };
  expect(unannouncedRemovals({ reports, notes: [oldChangeset] }, after)).toHaveLength(count);
});
