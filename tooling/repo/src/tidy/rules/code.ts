// The house rules about sources: their comments, their syntax and their error codes.
import { dirname, join } from "node:path/posix";
import type { Node } from "oxc-parser";
import type { Findings, Repository } from "../repository.ts";
import { lineAt, type SourceFile } from "../source.ts";

const catalogues = [
  "packages/contracts/src/error-catalogue.ts",
  "packages/contracts/src/condition-catalogue.ts",
  "packages/server/src/http/responses/problem-catalogue.ts",
  "packages/cli/src/program/exit-codes.ts",
];

/** A source file begins with a comment that explains its purpose. */
export function* openingComment({ sources }: Repository): Findings {
  for (const { path, text } of sources) {
    // After `#!`: a block, line comments, or both.
    const comment =
      /^(?:#!.*\n)?\s*((?:\/\*[^]*?\*\/\n?)?(?:[ \t]*\/\/.*\n?)*)/.exec(text)?.[1] ?? "";
    const hasWords = /[^\s*/]/.test(comment);
    if (!hasWords) {
      yield {
        path,
        message: "the first thing in a file is a comment that says why the file exists: write it",
      };
    }
  }
}

/** The name that a declaration, a property or a method introduces. */
function nameOf(node: Node | undefined): string | undefined {
  const { id, key }: { id?: { name?: string } | null; key?: { name?: string } } = Object(node);
  return (id ?? key)?.name;
}

/** Unwanted syntax for which neither oxlint nor the compiler has a rule. */
export function* syntax({ sources }: Repository): Findings {
  for (const { path, text, nodes } of sources) {
    for (const node of nodes) {
      const found = (subject: string, message: string) => ({
        path,
        line: lineAt(text, node.start),
        message,
        subject,
      });
      if (
        node.type === "MetaProperty" &&
        node.meta.name === "import" &&
        path.startsWith("packages/core/src/")
      ) {
        yield found("import.meta", "the core is a function of its inputs: pass this value in");
      }
      if (node.type === "Decorator") {
        yield found(
          "decorator",
          "call the function instead of decorating: the syntax must be erasable",
        );
      }
      // A private constructor has no `#` form. It makes callers use the factory of the class.
      if (
        "accessibility" in node &&
        node.accessibility === "private" &&
        nameOf(node) !== "constructor"
      ) {
        yield found("private", "write `#name`: it is private at run time too");
      }
      if ("key" in node && "definite" in node && node.definite) {
        yield found("!", "give the field a value, do not promise one with `!`");
      }
    }
  }
}

/**
 * No comment and no second configuration disables a rule of oxlint without a listed reason. It
 * could disable the rules that keep the core pure and the packages portable.
 */
export function* lintExceptions({ files, sources }: Repository): Findings {
  const message =
    "this disables rules of oxlint: follow them, or give the reason in tooling/repo/allow-list.ts";
  for (const path of files.keys()) {
    if (/\/\.oxlintrc|(^|\/)(\.eslintignore|oxlint\.config)/.test(path)) yield { path, message };
  }
  for (const { path, text, comments } of sources) {
    for (const { value, start } of comments) {
      // The subject has all rules that the comment names, so that an exception covers no other one.
      const subject = /^\W*(?:ox|es)lint-disable\S*([^]*?)(?:\s--\s|$)/.exec(value)?.[1]?.trim();
      if (subject !== undefined) yield { path, line: lineAt(text, start), message, subject };
    }
  }
}

/**
 * Every function, class and constant that a published package exports has a doc comment where it is
 * declared. The entry point `./internal` is exempt, because it is not for users.
 */
export function* documented({ published, sources }: Repository): Findings {
  const byPath = new Map(sources.map((source) => [source.path, source]));
  const publicNames = new Map<SourceFile, Set<string>>();
  /**
   * Follows the export `wanted` to its declaration, or all exports if `wanted` is null. An export
   * from another package is checked in that package.
   */
  const follow = (path: string, wanted: string | null): void => {
    const source = byPath.get(path);
    if (source === undefined) return;
    for (const entry of source.module.staticExports.flatMap(({ entries }) => entries)) {
      const { exportName, localName, importName, moduleRequest } = entry;
      // The members of `export * as name` are read together, and their file's comment describes
      // them.
      if (moduleRequest !== null && importName.name === null && exportName.name !== null) continue;
      if (wanted !== null && exportName.name !== null && exportName.name !== wanted) continue;
      if (moduleRequest?.value.startsWith(".")) {
        follow(join(dirname(path), moduleRequest.value), importName.name ?? wanted);
      }
      if (localName.name !== null) {
        publicNames.set(source, new Set(publicNames.get(source)).add(localName.name));
      }
    }
  };
  for (const { folder, manifest } of published) {
    for (const [entry, target] of Object.entries(manifest.exports ?? {})) {
      if (entry === "./internal") continue;
      if (typeof target === "object") follow(join(folder, target["quorate-source"] ?? ""), null);
    }
  }
  for (const [{ path, text, program, comments }, names] of publicNames) {
    const docComments = comments.filter(
      ({ type, value }) => type === "Block" && value.startsWith("*"),
    );
    for (const subject of names) {
      const { start } =
        program.body.find((statement) => declaredBy(statement).includes(subject)) ?? {};
      if (
        start === undefined ||
        docComments.some(({ end }) => end === text.slice(0, start).trimEnd().length)
      ) {
        continue;
      }
      const message = `${subject} is public: document its purpose, units, bounds and errors`;
      yield { path, line: lineAt(text, start), message, subject };
    }
  }
}

/** Leaves out types: they need a comment only if their name and fields leave something open. */
function declaredBy(node: Node | null): readonly (string | undefined)[] {
  if (
    node === null ||
    node.type === "TSInterfaceDeclaration" ||
    node.type === "TSTypeAliasDeclaration"
  ) {
    return [];
  }
  if (node.type === "ExportNamedDeclaration") return declaredBy(node.declaration);
  return node.type === "VariableDeclaration" ? node.declarations.map(nameOf) : [nameOf(node)];
}

/** Each error code is in use, and has a title and a remedy in one of the catalogues. */
export function* errorCodes({ sources }: Repository): Findings {
  const find = (files: readonly SourceFile[], pattern: RegExp) =>
    files.flatMap(({ path, text }) =>
      [...text.matchAll(pattern)].map(({ 1: subject = "", index }) => ({
        path,
        line: lineAt(text, index),
        subject,
      })),
    );
  const inCatalogues = catalogues.flatMap((catalogue) =>
    sources.filter(({ path }) => path === catalogue),
  );
  const products = sources.filter(({ path }) =>
    /^(packages\/[^/]+|apps\/counter)\/src\//.test(path),
  );
  const others = products.filter((source) => !inCatalogues.includes(source));
  // An entry of the service that takes its title from the other catalogue is no declaration.
  const declared = find(
    inCatalogues,
    /^ {2}(QUORATE_[A-Z_]+): (?:\{|(?:permanent|retryable|rejection|rejectionForNow|entry)\()/gm,
  );
  const named = find(
    others,
    /(?<!(?:env|variables)\[|name: )["'](QUORATE_[A-Z]+(?:_[A-Z]+)*)["']/g,
  );
  // The state of an application describes its own rejections.
  const states = others.filter(({ path }) => path.startsWith("apps/counter/src/state/"));
  const known = [...declared, ...find(states, /case "(QUORATE_[A-Z_]+)":/g)];
  for (const one of named) {
    if (!known.some(({ subject }) => subject === one.subject)) {
      yield {
        ...one,
        message: `${one.subject} has no title and remedy: declare it in ${catalogues[0]}`,
      };
    }
  }
  for (const one of declared) {
    if (declared.find(({ subject }) => subject === one.subject) !== one) {
      yield { ...one, message: `${one.subject} is declared twice: remove one declaration` };
    }
    if (!named.some(({ subject }) => subject === one.subject)) {
      yield { ...one, message: `no source names ${one.subject}: remove it` };
    }
  }
}
