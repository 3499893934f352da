// Finds the code in documents. Every Markdown file of the repository is read, so a new guide is
// checked without being listed anywhere.
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { fromMarkdown } from "mdast-util-from-markdown";
import { visit } from "unist-util-visit";

export interface Snippet {
  /** The document, relative to the root. */
  readonly path: string;
  /** The line of the document on which the code begins. */
  readonly line: number;
  /** The text after the opening fence, such as `ts`. It is `inline` for code in a sentence. */
  readonly kind: string;
  readonly code: string;
}

/** Tools write these documents. A changelog may also describe an earlier release. */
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

/** A block that the reader saves as a file begins with its name, as in `// shop.ts`. */
export function fileNameOf({ code }: Snippet): string | undefined {
  return /^\/\/ (\w+\.ts)\n/.exec(code)?.[1];
}

/** Returns a line that editors and terminals link to the snippet. */
export function describeProblem({ path, line }: Snippet, problem: string): string {
  return `${path}:${line} ${problem}`;
}
