// Finds the messages that the sources give to each error code.
import type { Node } from "oxc-parser";
import { resolve } from "./modules.ts";
import { nameOf, nodesIn, type Source, stringOf } from "./syntax.ts";

/** One place that creates an error. In its texts, `‹name›` stands for a value. */
export interface Occurrence {
  readonly code: string;
  readonly path: string;
  readonly message: string;
  /** Undefined if the place keeps the remedy of the catalogue. */
  readonly hint: string | undefined;
  /** Undefined if the place keeps the outcome of the catalogue, or computes one. */
  readonly outcome: string | undefined;
}

/** The expressions from which one place makes an error. */
type Facts = Record<"code" | "message" | "hint" | "outcome", Node | undefined>;

export function occurrencesIn(source: Source): Occurrence[] {
  const nodes = nodesIn(source.program);
  const found = nodes.flatMap((node) => [
    ...factsAt(node),
    ...factsThroughHelper(node, source),
    ...factsOfRejections(node),
  ]);
  return found.flatMap((facts) => {
    const code = stringOf(valueOf(facts.code, nodes));
    if (code?.startsWith("QUORATE_") !== true) return [];
    const message = wordsOf(valueOf(facts.message, nodes));
    if (message === undefined) return [];
    const hint = wordsOf(valueOf(facts.hint, nodes));
    return [{ code, path: source.path, message, hint, outcome: stringOf(facts.outcome) }];
  });
}

/** Recognizes `{ code, message, hint }`, and calls such as `requestError(code, message)`. */
function factsAt(node: Node): Facts[] {
  if (node.type === "CallExpression" || node.type === "NewExpression") {
    const [code, message] = node.arguments;
    const mayBeCode = stringOf(code) !== undefined || nameOf(code) === "code";
    return mayBeCode ? [{ code, message, hint: undefined, outcome: undefined }] : [];
  }
  if (node.type !== "ObjectExpression") return [];
  const properties = node.properties.filter((each) => each.type === "Property");
  const valueAt = (name: string) => properties.find(({ key }) => nameOf(key) === name)?.value;
  // A condition has a `detail` instead of a message.
  const message = valueAt("message") ?? valueAt("detail") ?? valueAt("problem");
  return [{ code: valueAt("code"), message, hint: valueAt("hint"), outcome: valueAt("outcome") }];
}

/** Recognizes a call of a function that has a fixed code, and takes the message as an argument. */
function factsThroughHelper(call: Node, source: Source): Facts[] {
  if (call.type !== "CallExpression" || call.callee.type !== "Identifier") return [];
  const helper = resolve(call.callee.name, source)?.parts[0]?.node;
  if (helper?.type !== "FunctionDeclaration") return [];
  const parameters = helper.params.map(nameOf);
  const argumentFor = (node: Node | undefined) =>
    node?.type === "Identifier" ? call.arguments[parameters.indexOf(node.name)] : undefined;
  const returned = helper.body?.body.at(-1);
  const created = returned === undefined ? [] : nodesIn(returned).flatMap(factsAt);
  return created.flatMap(({ code, message, hint, outcome }) => {
    const given = argumentFor(message);
    if (stringOf(code) === undefined || given === undefined) return [];
    const ownHint = hint?.type === "Identifier" ? argumentFor(hint) : hint;
    return [{ code, message: given, hint: ownHint, outcome }];
  });
}

/** Recognizes the cases of a service's `describeRejection`. */
function factsOfRejections(node: Node): Facts[] {
  if (node.type !== "FunctionDeclaration" || node.id?.name !== "describeRejection") return [];
  const cases = nodesIn(node).filter((each) => each.type === "SwitchCase");
  return cases.flatMap(({ test: code, consequent: [first] }) => {
    if (code === null || first?.type !== "ReturnStatement" || first.argument === null) return [];
    return [{ code, message: first.argument, hint: undefined, outcome: undefined }];
  });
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
export function wordsOf(node: Node | undefined): string | undefined {
  const text = node === undefined ? "" : patternOf(node);
  return /[a-z]+ [a-z]+/i.test(text) ? text : undefined;
}

function patternOf(node: Node): string {
  if (node.type === "Literal") return String(node.value);
  if (node.type === "ParenthesizedExpression") return patternOf(node.expression);
  if (node.type === "TemplateLiteral") {
    const values = node.expressions.map(patternOf);
    return node.quasis.map(({ value }, at) => `${value.cooked}${values[at] ?? ""}`).join("");
  }
  const isJoined = node.type === "BinaryExpression" && node.operator === "+";
  return isJoined ? patternOf(node.left) + patternOf(node.right) : `‹${labelOf(node)}›`;
}

/** Names a value after its variable: `peer` for `printable(this.peer)`. */
function labelOf(node: Node | undefined): string {
  if (node?.type === "Identifier" || node?.type === "PrivateIdentifier") return node.name;
  if (node?.type === "MemberExpression") return labelOf(node.property);
  if (node?.type === "ChainExpression") return labelOf(node.expression);
  if (node?.type === "LogicalExpression") return labelOf(node.left);
  if (node?.type !== "CallExpression") return "value";
  const { callee } = node;
  const isJoin = callee.type === "MemberExpression" && nameOf(callee.property) === "join";
  return labelOf(isJoin ? callee.object : node.arguments[0]);
}
