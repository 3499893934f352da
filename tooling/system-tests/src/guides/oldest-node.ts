// Finds syntax and APIs that Node 22 lacks. The workspace runs a later Node, so no other test would
// notice them.
import { globSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { publishedPackages, root } from "@quorate/repo/workspace";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { describeProblem, type Snippet } from "./snippets.ts";
import { typeProblems } from "./types.ts";

const oldestTypes = join(import.meta.dirname, "../../node_modules/@types/node-oldest");
/** The parts of the language that Node 22 has. */
const lib = ["es2024", "esnext.array", "esnext.collection", "esnext.iterator"];
const examples = "examples/{.,recipes}/*.ts";

/** The compiler's errors for an unknown export, name, property, option or disposable. */
const missingApi = /\bTS(2305|2724|2304|2552|2583|2339|2550|2551|2353|2741|2850|2851)\b/;

/** Each matches errors about code that is right. */
const exceptions = [
  // This code requires Node 24.
  /^\S*(packages\/(better-sqlite3|sqlite)|templates\/sqlite|apps\/demo\/src\/sqlite)\//,
  // The old types do not describe the rows of node:sqlite, or the details of a performance entry.
  /does not exist on type '(\{\}|unknown)/,
  // Node 22 has this option, but its types do not.
  /'cache' does not exist in type 'RequestInit'/,
  // An example is a TypeScript file, so it needs Node 22.18, which has `import.meta.main`.
  /^\S*examples\/.*'main' does not exist on type 'ImportMeta'/,
];

/** The compiler accepts `using` for every target, because it can translate it. */
const usingDeclaration = /\busing \w+ =|\((await )?using \w+ of /;

/** Reports each `using` declaration. Readers run this code without a compiler. */
export function syntaxProblems(snippets: readonly Snippet[]): readonly string[] {
  const problem = "`using` is a syntax error in Node 22: call close(), if necessary in `finally`";
  const programs = snippets.filter(({ kind }) => kind === "ts" || kind === "js");
  const lines = programs.flatMap((snippet) =>
    snippet.code.split("\n").map((code, at) => ({ ...snippet, code, line: snippet.line + at })),
  );
  return lines
    .filter(({ code }) => usingDeclaration.test(code))
    .map((line) => describeProblem(line, problem));
}

/** Returns the examples, and the doc comments of the published sources. */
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

/** Returns the absolute paths of the examples, the templates and the published sources. */
export function sourcesForOldestNode(): readonly string[] {
  // The dashboard's code runs in browsers.
  const packages = publishedPackages().filter(({ folder }) => folder !== "packages/dashboard");
  const patterns = packages.map(({ folder }) => `${folder}/{src,templates}/**/*.ts`);
  return globSync([examples, ...patterns], { cwd: root }).map((path) => join(root, path));
}

/** Compiles the snippets and the files with the types of Node 22, and reports what these lack. */
export function apiProblems(
  snippets: readonly Snippet[],
  files: readonly string[],
): readonly string[] {
  // Libraries refer to the types by the name "node", so the folder must have that name.
  using typeRoot = temporaryFolder("types");
  symlinkSync(oldestTypes, join(typeRoot.path, "node"));
  const options = { lib, typeRoots: [typeRoot.path] };
  return typeProblems(snippets, { options, files })
    .filter((problem) => missingApi.test(problem))
    .filter((problem) => !exceptions.some((exception) => exception.test(problem)));
}
