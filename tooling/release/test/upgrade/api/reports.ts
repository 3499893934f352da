// Parses a release's API reports, so that a name can be traced to its declaration in any package.

import { parseSource, type SourceFile } from "@quorate/repo/source";

export type Node = SourceFile["nodes"][number];

/** A piece of syntax, along with the report in which to look up the names that it mentions. */
export type Syntax = {
  readonly node: Node;
  readonly report: Report;
  /** Set if `node` is a method that stands for its own function type. */
  readonly isSignature?: boolean;
};

type Report = {
  readonly title: string;
  readonly source: SourceFile;
  readonly declarations: ReadonlyMap<string, readonly Node[]>;
  readonly imports: ReadonlyMap<string, { readonly entry: string; readonly name: string }>;
  /** Where type parameters are in scope, and so hide any declarations with the same names. */
  readonly generics: readonly {
    readonly start: number;
    readonly end: number;
    readonly names: ReadonlySet<string>;
  }[];
};

type Entry = { readonly report: Report; readonly statements: readonly Node[] };

const SECTION = /^## (?:`(.+)`|Declarations)\n\n```ts\n([^]*?)\n```$/gm;

export class Reports {
  readonly #entries = new Map<string, Entry>();

  /** Takes the contents of every `api-report.md` in the release. */
  constructor(texts: readonly string[]) {
    for (const text of texts) {
      const [title = ""] = text.split("\n");
      const sections = [...text.matchAll(SECTION)];
      if (sections.length === 0) {
        throw new Error(`couldn't find any entry points in the report "${title}"`);
      }
      const report = parseReport(title, sections.map(([, , code]) => code).join("\n"));
      for (const [, entry, code = ""] of sections) {
        if (entry === undefined) continue;
        const statements = parseSource("api.d.ts", code).program.body;
        this.#entries.set(entry, { report, statements });
      }
    }
  }

  get publicEntries(): readonly string[] {
    return [...this.#entries.keys()].filter((entry) => !/\/internal(\/|$)/.test(entry));
  }

  /** Returns the declarations of each name that an entry point exports. */
  exportsOf(entry: string): ReadonlyMap<string, () => readonly Syntax[]> {
    const exports = new Map<string, () => readonly Syntax[]>();
    const found = this.#entries.get(entry);
    if (found === undefined) return exports;
    for (const statement of found.statements) {
      if (statement.type === "ExportAllDeclaration") {
        for (const each of this.exportsOf(statement.source.value)) exports.set(...each);
      }
      if (statement.type !== "ExportNamedDeclaration") continue;
      for (const { local, exported } of statement.specifiers) {
        const name = declaredName(nameOf(local), found.report);
        exports.set(nameOf(exported), () => this.resolve(name, found.report));
      }
      for (const { name } of declaredBy(statement)) {
        exports.set(name, () => this.resolve(name, found.report));
      }
    }
    return exports;
  }

  /** Returns nothing for a name that's declared outside Quorate, such as `Promise`. */
  resolve(name: string, report: Report): readonly Syntax[] {
    const imported = report.imports.get(name);
    if (imported !== undefined) return this.exportsOf(imported.entry).get(imported.name)?.() ?? [];
    return (report.declarations.get(name) ?? []).map((node) => ({ node, report }));
  }
}

/** Returns the text of an identifier or a literal, or an empty string for any other syntax. */
export function nameOf(node: Node): string {
  if (node.type === "Identifier") return node.name;
  return node.type === "Literal" ? String(node.value) : "";
}

/** The bundler may add a suffix to a package's own type if an imported one has the same name. */
function declaredName(exported: string, { imports, declarations }: Report): string {
  const renamed = `${exported}$1`;
  return imports.has(exported) && declarations.has(renamed) ? renamed : exported;
}

function parseReport(title: string, code: string): Report {
  const source = parseSource("api.d.ts", code);
  const declarations = new Map<string, readonly Node[]>();
  const imports = new Map<string, { entry: string; name: string }>();
  for (const statement of source.program.body) {
    for (const { name, node } of declaredBy(statement)) {
      declarations.set(name, [...(declarations.get(name) ?? []), node]);
    }
    if (statement.type !== "ImportDeclaration") continue;
    for (const specifier of statement.specifiers) {
      if (specifier.type !== "ImportSpecifier") continue;
      const name = nameOf(specifier.imported);
      imports.set(specifier.local.name, { entry: statement.source.value, name });
    }
  }
  const generics = source.nodes.flatMap((node) => {
    if (!("typeParameters" in node) || !node.typeParameters) return [];
    const names = new Set(node.typeParameters.params.map(({ name }) => name.name));
    return [{ start: node.start, end: node.end, names }];
  });
  return { title, source, declarations, imports, generics };
}

function declaredBy(node: Node): readonly { readonly name: string; readonly node: Node }[] {
  if (node.type === "ExportNamedDeclaration") {
    return node.declaration === null ? [] : declaredBy(node.declaration);
  }
  if (node.type === "VariableDeclaration") return node.declarations.flatMap(declaredBy);
  return "id" in node && node.id ? [{ name: nameOf(node.id), node }] : [];
}
