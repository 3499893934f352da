// Parses the sources of the published packages.
import { type Comment, type Node, parseSync, type Program, visitorKeys } from "oxc-parser";
import { filesIn, readText } from "../site/repository.ts";
import { publishedPackages } from "./packages.ts";

export interface Source {
  /** Relative to the root of the repository. */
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
  if (errors.length > 0) throw new Error(`${path} cannot be parsed: ${errors[0]?.message}`);
  return { path, text, program, comments };
}

/** Returns the published sources whose text matches. */
export function sourcesWith(pattern: RegExp): Source[] {
  const paths = publishedPackages().flatMap(({ folder }) => filesIn(`${folder}/src`));
  const matching = paths.filter((path) => path.endsWith(".ts") && pattern.test(readText(path)));
  return matching.map(sourceAt);
}

export function childrenOf(node: Node): Node[] {
  // The parser's list of keys names the fields that hold nodes.
  return (visitorKeys[node.type] ?? []).flatMap((key) => Reflect.get(node, key)).filter(Boolean);
}

/** Returns a node and all nodes below it, parents first. */
export function nodesIn(node: Node): Node[] {
  return [node, ...childrenOf(node).flatMap(nodesIn)];
}

/** Returns the name of an identifier, or the value of a string. */
export function nameOf(node: Node | null | undefined): string | undefined {
  return node?.type === "Identifier" ? node.name : stringOf(node);
}

export function stringOf(node: Node | null | undefined): string | undefined {
  return node?.type === "Literal" && typeof node.value === "string" ? node.value : undefined;
}
