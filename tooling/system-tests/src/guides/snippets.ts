// Extracts code snippets from the documentation. It scans every Markdown file in the repository, so
// new guides are checked automatically.
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { fromMarkdown } from "mdast-util-from-markdown";
import { visit } from "unist-util-visit";

export interface Snippet {
  /** The document's path, relative to the repository root. */
  readonly path: string;
  /** The line number in the document where the code starts. */
  readonly line: number;
  /** The text after the opening fence, such as `ts`, or `inline` for inline code. */
  readonly kind: string;
  readonly code: string;
}

/** Generated documents, which aren't checked. Changelogs may also describe older releases. */
const generated = /(^|\/)(api-report|CHANGELOG)\.md$|^\.changeset\//;

export function readAllSnippets(): readonly Snippet[] {
  const args = ["ls-files", "--cached", "--others", "--exclude-standard", "*.md"];
  const listing = execFileSync("git", args, { cwd: root, encoding: "utf8" });
  const paths = listing.trim().split("\n");
  return paths
    .filter((path) => !generated.test(path) && existsSync(join(root, path)))
    .flatMap(readSnippets);
}

export function readSnippets(path: string): readonly Snippet[] {
  return snippetsOf(path, readFileSync(join(root, path), "utf8"));
}

export function snippetsOf(path: string, markdown: string): readonly Snippet[] {
  const snippets: Snippet[] = [];
  visit(fromMarkdown(markdown), (node) => {
    const line = node.position?.start.line ?? 1;
    if (node.type === "inlineCode") {
      snippets.push({ path, line, kind: "inline", code: node.value.replaceAll("\n", " ") });
    } else if (node.type === "code") {
      const kind = `${node.lang ?? ""} ${node.meta ?? ""}`.trim();
      snippets.push({ path, line: line + 1, kind, code: node.value });
    }
  });
  return snippets;
}

/**
 * Returns the file name that the reader should save a block as, which is given by a first-line
 * comment such as `// shop.ts`.
 */
export function fileNameOf({ code }: Snippet): string | undefined {
  return /^\/\/ (\w+\.ts)\n/.exec(code)?.[1];
}

/** Prefixes `problem` with `path:line`, which editors and terminals turn into a link. */
export function describeProblem({ path, line }: Snippet, problem: string): string {
  return `${path}:${line} ${problem}`;
}
