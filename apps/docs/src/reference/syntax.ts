// Helpers for parsing the published packages' source code and walking the syntax tree.
import { type Comment, type Node, parseSync, type Program, visitorKeys } from "oxc-parser";
import { filesIn, readText } from "../site/repository.ts";
import { publishedPackages } from "./packages.ts";

export interface Source {
  /** Relative to the repository root. */
  readonly path: string;
  readonly text: string;
  readonly program: Program;
  readonly comments: readonly Comment[];
}

const parsed = new Map<string, Source>();

export function sourceAt(path: string): Source {
  const source = parsed.get(path) ?? parse(path, readText(path));
  parsed.set(path, source);
  return source;
}

export function parse(path: string, text: string): Source {
  const { program, comments, errors } = parseSync(path, text);
  if (errors.length > 0) throw new Error(`failed to parse "${path}": ${errors[0]?.message}`);
  return { path, text, program, comments };
}

/** Parses and returns the published source files that match `pattern`. */
export function sourcesWith(pattern: RegExp): Source[] {
  const paths = publishedPackages().flatMap(({ folder }) => filesIn(`${folder}/src`));
  const matching = paths.filter((path) => path.endsWith(".ts") && pattern.test(readText(path)));
  return matching.map(sourceAt);
}

export function childrenOf(node: Node): Node[] {
  // `visitorKeys` lists the properties that hold child nodes for each node type.
  return (visitorKeys[node.type] ?? []).flatMap((key) => Reflect.get(node, key)).filter(Boolean);
}

/** Returns a node and all of its descendants, in pre-order. */
export function nodesIn(node: Node): Node[] {
  return [node, ...childrenOf(node).flatMap(nodesIn)];
}

/** Returns an identifier's name or a string literal's value. */
export function nameOf(node: Node | null | undefined): string | undefined {
  return node?.type === "Identifier" ? node.name : stringOf(node);
}

/** Returns the value of a string literal, or of several that are joined with `+`. */
export function stringOf(node: Node | null | undefined): string | undefined {
  if (node?.type === "BinaryExpression" && node.operator === "+") {
    const [left, right] = [stringOf(node.left), stringOf(node.right)];
    return left === undefined || right === undefined ? undefined : left + right;
  }
  return node?.type === "Literal" && typeof node.value === "string" ? node.value : undefined;
}
