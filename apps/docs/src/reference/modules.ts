// Resolves names to their declarations by following imports and exports.
import { dirname, join } from "node:path/posix";
import type { Node } from "oxc-parser";
import { publishedPackages } from "./packages.ts";
import { nameOf, type Source, sourceAt } from "./syntax.ts";

export interface Declaration {
  readonly name: string;
  readonly source: Source;
  /** Overloaded functions have several parts. `statement` includes the `export` keyword. */
  readonly parts: readonly { readonly statement: Node; readonly node: Node }[];
}

type Names = ReadonlyMap<string, Declaration>;

const entryFiles = new Map(
  publishedPackages().flatMap((each) => [...each.entryPoints, ...each.internalEntryPoints]),
);
const declared = new Map<Source, Names>();
const exported = new Map<Source, Names>();

/** Returns the declarations that a file exports, keyed by exported name. */
export function exportsOf(source: Source): Names {
  const names = exported.get(source) ?? new Map(source.program.body.flatMap(exportsOfStatement));
  exported.set(source, names);
  return names;

  function exportsOfStatement(statement: Node): [string, Declaration][] {
    if (statement.type === "ExportAllDeclaration") {
      const prefix = statement.exported === null ? "" : `${nameOf(statement.exported)}.`;
      const all = exportsAt(statement.source.value, source);
      return Array.from(all, ([name, declaration]) => [prefix + name, declaration]);
    }
    if (statement.type !== "ExportNamedDeclaration") return [];
    const own = namesDeclaredBy(statement.declaration).map((name) => [name, name] as const);
    const listed = statement.specifiers.map(
      ({ local, exported: outside }) => [nameOf(local) ?? "", nameOf(outside) ?? ""] as const,
    );
    const from = statement.source === null ? undefined : exportsAt(statement.source.value, source);
    return [...own, ...listed].flatMap(([local, name]) => {
      const declaration = from === undefined ? resolve(local, source) : from.get(local);
      return declaration === undefined ? [] : [[name, declaration]];
    });
  }
}

/** Returns the declarations that a file exports at run time, rather than only as types. */
export function valuesOf(source: Source): Declaration[] {
  return source.program.body.flatMap((statement) => {
    if (statement.type === "ExportAllDeclaration" && statement.exportKind !== "type") {
      const target = sourceOf(statement.source.value, source);
      return target === undefined ? [] : valuesOf(target);
    }
    if (statement.type !== "ExportNamedDeclaration" || statement.exportKind === "type") return [];
    const listed = statement.specifiers.filter(({ exportKind }) => exportKind !== "type");
    const listedNames = listed.map((specifier) => nameOf(specifier.exported) ?? "");
    const names = [...namesDeclaredBy(statement.declaration), ...listedNames];
    return names.flatMap((name) => exportsOf(source).get(name) ?? []);
  });
}

/**
 * Resolves `name` or `module.name` in a file's top-level scope. Returns undefined if the name is
 * declared outside Quorate.
 */
export function resolve(name: string, source: Source): Declaration | undefined {
  const own = declarationsIn(source).get(name);
  if (own !== undefined) return own;
  const [local, member = ""] = name.split(".");
  for (const statement of source.program.body) {
    if (statement.type !== "ImportDeclaration") continue;
    const specifier = statement.specifiers.find((each) => each.local.name === local);
    if (specifier === undefined) continue;
    const imported = specifier.type === "ImportSpecifier" ? nameOf(specifier.imported) : member;
    return exportsAt(statement.source.value, source).get(imported ?? "");
  }
  return undefined;
}

function exportsAt(specifier: string, importer: Source): Names {
  const source = sourceOf(specifier, importer);
  return source === undefined ? new Map() : exportsOf(source);
}

function sourceOf(specifier: string, importer: Source): Source | undefined {
  const isRelative = specifier.startsWith(".");
  const path = isRelative ? join(dirname(importer.path), specifier) : entryFiles.get(specifier);
  return path === undefined ? undefined : sourceAt(path);
}

function declarationsIn(source: Source): Names {
  const known = declared.get(source);
  if (known !== undefined) return known;
  const names = new Map<string, Declaration>();
  for (const statement of source.program.body) {
    const node = statement.type === "ExportNamedDeclaration" ? statement.declaration : statement;
    if (node === null) continue;
    for (const name of namesDeclaredBy(node)) {
      const parts = [...(names.get(name)?.parts ?? []), { statement, node }];
      names.set(name, { name, source, parts });
    }
  }
  declared.set(source, names);
  return names;
}

function namesDeclaredBy(node: Node | null): string[] {
  const declarators = node?.type === "VariableDeclaration" ? node.declarations : [node];
  return declarators.flatMap((each) => (each && "id" in each ? (nameOf(each.id) ?? []) : []));
}
