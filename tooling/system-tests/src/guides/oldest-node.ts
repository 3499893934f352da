// Detects syntax and APIs that aren't available in Node.js 22. The workspace runs on a newer
// version, so no other test would catch them.
import { globSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { publishedPackages, root } from "@quorate/repo/workspace";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { describeProblem, type Snippet } from "./snippets.ts";
import { typeProblems } from "./types.ts";

const oldestTypes = join(import.meta.dirname, "../../node_modules/@types/node-oldest");
/** The TypeScript libs for the language features that Node.js 22 supports. */
const lib = ["es2024", "esnext.array", "esnext.collection", "esnext.iterator"];
const examples = "examples/{.,recipes}/*.ts";

/** Matches compiler errors about an unknown export, name, property, option or disposable. */
const missingApi = /\bTS(2305|2724|2304|2552|2583|2339|2550|2551|2353|2741|2850|2851)\b/;

/** Patterns for compiler errors that are known to be false positives. */
const exceptions = [
  // These packages already require Node.js 24.
  /^\S*(packages\/(better-sqlite3|sqlite)|templates\/sqlite)\//,
  // The Node.js 22 types don't describe node:sqlite rows or performance entry details.
  /does not exist on type '(\{\}|unknown)/,
  // Node.js 22 supports this option, but it's missing from the type definitions.
  /'cache' does not exist in type 'RequestInit'/,
  // The examples are TypeScript, so they already need Node.js 22.18, which has `import.meta.main`.
  /^\S*examples\/.*'main' does not exist on type 'ImportMeta'/,
];

/** Checked with a regex, because the compiler can downlevel `using` and so never rejects it. */
const usingDeclaration = /\busing \w+ =|\((await )?using \w+ of /;

/** Reports every `using` declaration, since readers run this code without compiling it. */
export function syntaxProblems(snippets: readonly Snippet[]): readonly string[] {
  const problem =
    "`using` is a syntax error in Node.js 22; call `close()` instead, in a `finally` block if " +
    "needed";
  const programs = snippets.filter(({ kind }) => kind === "ts" || kind === "js");
  const lines = programs.flatMap((snippet) =>
    snippet.code.split("\n").map((code, at) => ({ ...snippet, code, line: snippet.line + at })),
  );
  return lines
    .filter(({ code }) => usingDeclaration.test(code))
    .map((line) => describeProblem(line, problem));
}

/** Returns the example programs and the doc comments in the published packages, as snippets. */
export function readUncompiledCode(): readonly Snippet[] {
  const read = (path: string) => readFileSync(join(root, path), "utf8");
  const withoutCode = (path: string) => read(path).replaceAll(/^(?! *\*).*/gm, "");
  const sources = publishedPackages().map(({ folder }) => `${folder}/src/**/*.ts`);
  const files = [
    ...globSync(examples, { cwd: root }).map((path) => ({ path, code: read(path) })),
    ...globSync(sources, { cwd: root }).map((path) => ({ path, code: withoutCode(path) })),
  ];
  return files.map((file) => ({ ...file, line: 1, kind: "ts" }));
}

/** Returns the absolute paths of the examples, templates and published source files. */
export function sourcesForOldestNode(): readonly string[] {
  // Skip the dashboard, because it runs in the browser.
  const packages = publishedPackages().filter(({ folder }) => folder !== "packages/dashboard");
  const patterns = packages.map(({ folder }) => `${folder}/{src,templates}/**/*.ts`);
  return globSync([examples, ...patterns], { cwd: root }).map((path) => join(root, path));
}

/** Type-checks the snippets and files against Node.js 22's types, and reports any missing APIs. */
export function apiProblems(
  snippets: readonly Snippet[],
  files: readonly string[],
): readonly string[] {
  // The directory has to be called "node", because that's the name libraries use for these types.
  using typeRoot = temporaryFolder("types");
  symlinkSync(oldestTypes, join(typeRoot.path, "node"));
  const options = { lib, typeRoots: [typeRoot.path] };
  return typeProblems(snippets, { options, files })
    .filter((problem) => missingApi.test(problem))
    .filter((problem) => !exceptions.some((exception) => exception.test(problem)));
}
