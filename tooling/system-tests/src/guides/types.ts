// Type-checks the TypeScript and JavaScript in the documentation against the packages' source code.
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { root } from "@quorate/repo/workspace";
import { contextFolder, type Module, modulesOf } from "./modules.ts";
import { describeProblem, type Snippet } from "./snippets.ts";

/** Generated modules have to live inside this package so that they can resolve its dependencies. */
const reports = join(import.meta.dirname, "../../reports");

/** These match the packages' own strictness settings, because their source is compiled too. */
const compilerOptions = {
  target: "es2026",
  lib: ["esnext"],
  module: "nodenext",
  types: ["node"],
  strict: true,
  exactOptionalPropertyTypes: true,
  noUncheckedIndexedAccess: true,
  checkJs: true,
  noEmit: true,
  skipLibCheck: true,
  experimentalDecorators: true,
  allowImportingTsExtensions: true,
  customConditions: ["quorate-source"],
};

/** This error is ignored because a block may show part of a function, including a `return`. */
const returnOutsideFunction = "TS1108";

/** Ignored in JavaScript, which can't annotate parameters, caught errors or global variables. */
const missingAnnotation = /^TS(7006|7017|7031|18046)$/;

/** Returns the compiler errors, each prefixed with its location in the document. */
export function typeProblems(snippets: readonly Snippet[]): readonly string[] {
  mkdirSync(reports, { recursive: true });
  const folder = mkdtempSync(join(reports, "snippets-"));
  try {
    const programs = snippets.filter(({ kind }) => kind === "ts" || kind === "js");
    const modules = modulesOf(programs, folder);
    for (const { file, text } of modules) writeFileSync(file, text);
    return compile(folder).flatMap((error) => problemsOf(error, modules, folder));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function compile(folder: string): readonly string[] {
  // `rootDirs` lets a block import files from guide-context by relative path, like "./routes.ts".
  const options = { ...compilerOptions, rootDirs: [folder, contextFolder] };
  const project = { compilerOptions: options, include: [folder, contextFolder] };
  writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(project));
  const tsc = join(root, "node_modules/.bin/tsc");
  const ended = spawnSync(tsc, ["--pretty", "false"], { cwd: folder, encoding: "utf8" });
  const errors = ended.stdout?.split(/\n(?! )/).filter((text) => text !== "") ?? [];
  if (ended.status !== 0 && errors.length === 0) {
    throw new Error(`failed to run the TypeScript compiler: ${ended.stderr}`, {
      cause: ended.error,
    });
  }
  return errors;
}

function problemsOf(error: string, modules: readonly Module[], folder: string): readonly string[] {
  const [, file = "", line, code = "", message] =
    /^(.+?)\((\d+),\d+\): error (\w+): (.*)/s.exec(error) ?? [];
  const snippet = modules.find((each) => each.file === resolve(folder, file))?.snippet;
  if (snippet === undefined) return [error];
  if (code === returnOutsideFunction) return [];
  if (snippet.kind === "js" && missingAnnotation.test(code)) return [];
  const hint =
    code === "TS2304" ? " Import it, or declare it in tooling/system-tests/guide-context." : "";
  return [describeProblem({ ...snippet, line: Number(line) }, `${code}: ${message}${hint}`)];
}
