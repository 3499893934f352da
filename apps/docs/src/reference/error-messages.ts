// Finds the messages that the sources give to each error code.
import type { Node } from "oxc-parser";
import { nameOf, nodesIn, type Source, stringOf } from "./syntax.ts";

/** One place that creates an error. In its texts, `…` stands for a value. */
export interface Occurrence {
  readonly code: string;
  readonly path: string;
  readonly message: string;
  /** Undefined if the place keeps the remedy of the catalogue. */
  readonly hint: string | undefined;
  /** Undefined if the place keeps the outcome of the catalogue, or computes one. */
  readonly outcome: string | undefined;
}

type Texts = Record<"code" | "message" | "hint" | "outcome", Node | undefined>;

export function occurrencesIn({ path, program }: Source): Occurrence[] {
  const nodes = nodesIn(program);
  return nodes.flatMap((node) => {
    const texts = textsOf(node);
    const code = stringOf(texts?.code);
    if (texts === undefined || code?.startsWith("QUORATE_") !== true) return [];
    const message = wordsOf(valueOf(texts.message, nodes));
    if (message === undefined) return [];
    const hint = wordsOf(valueOf(texts.hint, nodes));
    return [{ code, path, message, hint, outcome: stringOf(texts.outcome) }];
  });
}

/** Recognizes `{ code, message, hint }`, and calls such as `requestError(code, message)`. */
function textsOf(node: Node): Texts | undefined {
  if (node.type === "CallExpression" || node.type === "NewExpression") {
    const [code, message] = node.arguments;
    return { code, message, hint: undefined, outcome: undefined };
  }
  if (node.type !== "ObjectExpression") return undefined;
  const properties = node.properties.filter((each) => each.type === "Property");
  const valueAt = (name: string) => properties.find(({ key }) => nameOf(key) === name)?.value;
  return {
    code: valueAt("code"),
    message: valueAt("message"),
    hint: valueAt("hint"),
    outcome: valueAt("outcome"),
  };
}

/** Replaces a variable with the value of its latest declaration in a block around it. */
function valueOf(node: Node | undefined, nodes: readonly Node[]): Node | undefined {
  if (node?.type !== "Identifier") return node;
  const around = nodes.filter(({ start, end }) => start <= node.start && node.end <= end);
  const blocks = around.filter((each) => each.type === "BlockStatement" || each.type === "Program");
  const variables = blocks
    .flatMap(({ body }) => body)
    .flatMap((each) => (each.type === "VariableDeclaration" ? each.declarations : []));
  return variables.findLast(({ id }) => nameOf(id) === node.name)?.init ?? undefined;
}

/** Returns undefined if a text consists of values, because it would tell the reader nothing. */
function wordsOf(node: Node | undefined): string | undefined {
  const text = node === undefined ? "" : patternOf(node).replaceAll(/…+/g, "…");
  return /[a-z]+ [a-z]+/i.test(text) ? text : undefined;
}

function patternOf(node: Node): string {
  if (node.type === "Literal") return String(node.value);
  if (node.type === "TemplateLiteral")
    return node.quasis.map(({ value }) => value.cooked).join("…");
  const isJoined = node.type === "BinaryExpression" && node.operator === "+";
  return isJoined ? patternOf(node.left) + patternOf(node.right) : "…";
}
