// The pages of the API have every export that the compiler finds, and nothing private.
import { parseSync } from "oxc-parser";
import { expect, test } from "vitest";
import { apiPackages, explain, placesIn, reexportsOf } from "../../src/reference/api.ts";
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

function explained(text: string) {
  const declaration = resolve("A", parse("a.ts", text));
  if (declaration === undefined) throw new Error("The text does not declare A.");
  const { signature, ...rest } = explain(declaration);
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
  const anchors = placesIn(owner).map(({ anchor }) => anchor);
  expect(anchors).toEqual([...new Set(anchors)]);
});

test("a class is shown without bodies, and without private and internal members", () => {
  const text = `/** Counts. */
export class A {
  #count = 0;
  readonly id: string = draw();
  /** @internal */
  reset(): void {}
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
