// A parsed source file: its syntax tree, comments and imports.
import { type Node, type ParseResult, parseSync, visitorKeys } from "oxc-parser";

export interface SourceFile extends Pick<ParseResult, "program" | "module" | "comments"> {
  readonly path: string;
  readonly text: string;
  /** All nodes of the tree, parents first. */
  readonly nodes: readonly Node[];
  /** Imports, re-exports, dynamic imports and import types. */
  readonly imports: readonly { readonly specifier: string; readonly line: number }[];
}

export function isSourcePath(path: string): boolean {
  return /\.[cm]?[jt]sx?$/.test(path);
}

/** Throws if the text is not valid TypeScript, because no rule could be checked in it. */
export function parseSource(path: string, text: string): SourceFile {
  const { program, module, comments, errors } = parseSync(path, text);
  const [error] = errors;
  if (error) {
    throw new Error(
      `${path}:${lineAt(text, error.labels[0]?.start ?? 0)} cannot be parsed: ${error.message}`,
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

function childrenOf(node: Node): readonly Node[] {
  // The parser's list of keys names the fields that hold nodes.
  return (visitorKeys[node.type] ?? []).flatMap((key) => Reflect.get(node, key)).filter(Boolean);
}

/** Lines are counted from 1. */
export function lineAt(text: string, offset: number): number {
  return text.slice(0, Math.max(0, offset)).split("\n").length;
}

/** Returns the package of a specifier: `@quorate/core` of `@quorate/core/internal`. */
export function packageName(specifier: string): string {
  // Astro provides modules such as `astro:content`.
  if (specifier.startsWith("astro:")) return "astro";
  return /^(@[^/]*\/)?[^/]*/.exec(specifier)?.[0] ?? specifier;
}

function withDescendants(node: Node): readonly Node[] {
  return [node, ...childrenOf(node).flatMap(withDescendants)];
}
