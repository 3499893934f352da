// Parses a source file into its syntax tree, comments and imports.
import { type Node, type ParseResult, parseSync, visitorKeys } from "oxc-parser";

export interface SourceFile extends Pick<ParseResult, "program" | "module" | "comments"> {
  readonly path: string;
  readonly text: string;
  /** Every node in the syntax tree, with parents before their children. */
  readonly nodes: readonly Node[];
  /** Includes static imports, re-exports, dynamic imports and `import()` types. */
  readonly imports: readonly { readonly specifier: string; readonly line: number }[];
}

export function isSourcePath(path: string): boolean {
  return /\.[cm]?[jt]sx?$/.test(path);
}

/** Throws if the text isn't valid TypeScript, since the rules wouldn't be able to check it. */
export function parseSource(path: string, text: string): SourceFile {
  const { program, module, comments, errors } = parseSync(path, text);
  const [error] = errors;
  if (error) {
    throw new Error(
      `${path}:${lineAt(text, error.labels[0]?.start ?? 0)} syntax error: ${error.message}`,
    );
  }
  const nodes = withDescendants(program);
  const imports = nodes.flatMap((node) => {
    const specifier =
      "source" in node && node.source?.type === "Literal" ? node.source.value : undefined;
    return typeof specifier === "string" ? [{ specifier, line: lineAt(text, node.start) }] : [];
  });
  return { path, text, program, module, comments, nodes, imports };
}

export function childrenOf(node: Node): readonly Node[] {
  // `visitorKeys` lists the fields of each node type that contain child nodes.
  return (visitorKeys[node.type] ?? []).flatMap((key) => Reflect.get(node, key)).filter(Boolean);
}

/** Returns the 1-based line number at `offset`. */
export function lineAt(text: string, offset: number): number {
  return text.slice(0, Math.max(0, offset)).split("\n").length;
}

/**
 * Returns the package name from an import specifier. For example, `@quorate/core/internal` becomes
 * `@quorate/core`.
 */
export function packageName(specifier: string): string {
  // Virtual modules such as `astro:content` come from the `astro` package.
  if (specifier.startsWith("astro:")) return "astro";
  return /^(@[^/]*\/)?[^/]*/.exec(specifier)?.[0] ?? specifier;
}

function withDescendants(node: Node): readonly Node[] {
  return [node, ...childrenOf(node).flatMap(withDescendants)];
}
