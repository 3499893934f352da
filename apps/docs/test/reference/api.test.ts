// The pages of the API have every export that the compiler finds, and nothing private.
import { parseSync } from "oxc-parser";
import { expect, test } from "vitest";
import {
  apiPackages,
  explain,
  placesIn,
  reexportsOf,
  startingPointsOf,
} from "../../src/reference/api.ts";
import { resolve } from "../../src/reference/modules.ts";
import { parse } from "../../src/reference/syntax.ts";
import { exists, readText } from "../../src/site/repository.ts";

const reported = apiPackages.filter(({ folder }) => exists(`${folder}/api-report.md`));

/** Returns the names that the report of a package lists as exports of an entry point. */
function exportsInReport(folder: string, entryPoint: string): string[] {
  const [, section = ""] = readText(`${folder}/api-report.md`).split(`## \`${entryPoint}\`\n`);
  const { module } = parseSync("report.d.ts", section.split(/```(?:ts)?/)[1] ?? "");
  const entries = module.staticExports.flatMap((statement) => statement.entries);
  return entries.flatMap(({ exportName }) => exportName.name ?? []);
}

function explained(text: string, isValue = true) {
  const declaration = resolve("A", parse("a.ts", text));
  if (declaration === undefined) throw new Error("The text does not declare A.");
  const { signature, ...rest } = explain(declaration, isValue);
  return { ...rest, code: signature.map((part) => part.text).join("") };
}

test.each(reported)("$name has a place for each export of its report", (owner) => {
  for (const [entryPoint, file] of owner.entryPoints) {
    const own = placesIn(owner).filter((place) => place.entryPoint === entryPoint);
    const linked = reexportsOf(entryPoint, file).filter(({ link }) => link !== undefined);
    // A namespace is shown through its contents, such as `schema.text`.
    const shown = [...own.map(({ name }) => name.split(".")[0]), ...linked.map(({ text }) => text)];
    expect(shown).not.toEqual([]);
    // Hono has its own reference.
    const exported = exportsInReport(owner.folder, entryPoint).filter((name) => name !== "Hono");
    expect(shown).toEqual(expect.arrayContaining(exported));
  }
});

test.each(apiPackages)("the anchors of $name are unique", (owner) => {
  const places = new Set([...startingPointsOf(owner), ...placesIn(owner)]);
  const anchors = Array.from(places, ({ anchor }) => anchor);
  expect(anchors).toEqual([...new Set(anchors)]);
});

test.each(apiPackages)("$name tags one of its own exports `@category Start here`", (owner) => {
  expect(startingPointsOf(owner)[0]?.owner).toBe(owner);
});

test.each([
  ["@quorate/raft", ["RaftNode", "StateMachine"]],
  ["@quorate/sqlite", ["openDatabase", "Database"]],
  ["@quorate/better-sqlite3", ["Database", "Database"]],
  [
    "quorate",
    ["start", "defineState", "table", "locks", "Locks", "connect", "StateNode", "StateClient"],
  ],
  ["@quorate/locks", ["locks", "Locks"]],
])("the page for %s opens with %j", (name, expected) => {
  const places = apiPackages.filter((each) => each.name === name).flatMap(startingPointsOf);
  expect(places.map((place) => place.name)).toEqual(expected);
});

test("a part of a declaration that's tagged `@hidden` is left out", () => {
  const text = "export const A: B = b;\n/** @hidden */\nexport type A = C;";
  expect(explained(text)).toMatchObject({ code: "const A: B;", doc: "" });
});

test.each([
  ["RaftNode", "class"],
  ["QuorateError", "class"],
  ["AddressBook", "interface"],
  ["EventHistory", "interface"],
])("%s is shown with the %s keyword", (name, keyword) => {
  const places = apiPackages.flatMap(placesIn).filter((place) => place.name === name);
  const signatures = places.map(({ declaration }) => explain(declaration).signature);
  const codes = signatures.map((parts) => parts.map(({ text }) => text).join(""));
  expect(codes).toEqual([expect.stringMatching(`^${keyword} ${name}`)]);
});

test.each([
  ["class A implements B", "interface A extends B"],
  ["class A extends B implements C", "interface A extends B, C"],
])("%s is shown as %s if only its type is exported", (head, expected) => {
  const text = `export ${head} {
  /** Creates one. */
  constructor(id: string) {}
  /** Opens one. */
  static open(): A {}
  /** Closes it. */
  async close(): Promise<void> {}
}`;
  expect(explained(text, false)).toMatchObject({
    code: `${expected} {\n  close(): Promise<void>;\n}`,
    members: [{ name: "close", description: "Closes it." }],
  });
});

test("a class is shown without bodies, and without private and internal members", () => {
  const text = `/**
 * Counts.
 *
 * @category Start here
 */
export class A {
  #count = 0;
  readonly id: string = draw();
  /** @internal */
  reset(): void {}
  /** Works around Vue. */
  get [Symbol.toStringTag](): string {}
  /** Adds {@link by}. */
  add(by = 1): number {
    // It may overflow.
    return (this.#count += by);
  }
}`;
  expect(explained(text)).toEqual({
    code: "class A {\n  readonly id: string;\n  add(by = 1): number;\n}",
    doc: "Counts.",
    members: [{ name: "add", description: "Adds `by`." }],
  });
});

test("a function with overloads is shown without its implementation", () => {
  const text = "function A(a: 1): 1;\nfunction A(a: 2): 2;\nfunction A(a: number) { return a; }";
  expect(explained(text).code).toBe("function A(a: 1): 1;\nfunction A(a: 2): 2;");
});
