// Test titles begin with ids such as S07 and P17. Two documents define these ids, and link each id
// to the files of its tests. `vitest run test-ids -u` updates the links.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { describe, expect, test } from "vitest";
import { root } from "../../src/workspace.ts";

const filesById = findTestFiles();

describe.each([
  { letter: "S", document: "packages/core/test/scenarios/README.md" },
  { letter: "P", document: "packages/core/test/pitfalls/README.md" },
])("$document", ({ letter, document }) => {
  const path = join(root, document);
  const sections = readFileSync(path, "utf8").split(/^(?=#)/m);

  test("defines exactly the ids that begin test titles, each once", () => {
    const defined = sections.flatMap((section) => idOf(section) ?? []);
    const used = [...filesById.keys()].filter((id) => id.startsWith(letter));
    expect(defined.toSorted()).toEqual(used.toSorted());
  });

  test("links each id to the files of its tests (update with -u)", async () => {
    const linked = sections.map((section) => `${withLinks(section, { document }).trimEnd()}\n`);
    await expect(linked.join("\n")).toMatchFileSnapshot(path);
  });
});

/** Returns the test files in which a string begins with an id, for each id. */
function findTestFiles(): ReadonlyMap<string, ReadonlySet<string>> {
  const search = ["grep", "--untracked", "--only-matching", "-E", '["`][SP][0-9]{2}[ :]'];
  const files = ["*.test.ts", ":!tooling/repo"];
  const output = execFileSync("git", [...search, "--", ...files], { cwd: root, encoding: "utf8" });
  const found = new Map<string, Set<string>>();
  for (const [, file = "", id = ""] of output.matchAll(/^(.+?):["`]([SP]\d\d)/gm)) {
    const known = found.get(id) ?? new Set();
    found.set(id, known.add(file));
  }
  return found;
}

function idOf(section: string): string | undefined {
  return /^### ([SP]\d\d) /.exec(section)?.[1];
}

/** Replaces the list of links at the end of an id's section. */
function withLinks(section: string, { document }: { document: string }): string {
  const id = idOf(section);
  if (id === undefined) return section;
  const description = section.replaceAll(/^- \[.*\n/gm, "").trimEnd();
  const files = [...(filesById.get(id) ?? [])].toSorted();
  const links = files.map((file) => {
    const target = posix.relative(posix.dirname(document), file);
    return `- [${file.replace("packages/", "")}](${target})`;
  });
  return `${description}\n\n${links.join("\n")}`;
}
