// Scans the source code to find the messages that are used with each error code.
import type { Node } from "oxc-parser";
import { resolve } from "./modules.ts";
import { nameOf, nodesIn, type Source, stringOf } from "./syntax.ts";

/** A call site that creates an error. Interpolated values appear as `‹name›` placeholders. */
export interface Occurrence {
  readonly code: string;
  readonly path: string;
  readonly message: string;
  /** Undefined if the call site uses the default hint from the catalogue. */
  readonly hint: string | undefined;
  /** Undefined if the call site uses the default outcome or computes one at run time. */
  readonly outcome: string | undefined;
}

/** The expressions that a call site passes when it creates an error. */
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

/** Matches `{ code, message, hint }` literals and calls such as `requestError(code, message)`. */
function factsAt(node: Node): Facts[] {
  if (node.type === "CallExpression" || node.type === "NewExpression") {
    const [code, message] = node.arguments;
    const mayBeCode = stringOf(code) !== undefined || nameOf(code) === "code";
    return mayBeCode ? [{ code, message, hint: undefined, outcome: undefined }] : [];
  }
  if (node.type !== "ObjectExpression") return [];
  const properties = node.properties.filter((each) => each.type === "Property");
  const valueAt = (name: string) => properties.find(({ key }) => nameOf(key) === name)?.value;
  // Conditions have a `detail` field instead of `message`.
  const message = valueAt("message") ?? valueAt("detail") ?? valueAt("problem");
  return [{ code: valueAt("code"), message, hint: valueAt("hint"), outcome: valueAt("outcome") }];
}

/**
 * Finds errors that are created by calling a helper function. The error's message is an argument at
 * the call site, while its code is set inside the helper, or inside a second helper that the first
 * one calls.
 */
function factsThroughHelper(call: Node, source: Source, depth = 2): Facts[] {
  if (depth === 0 || call.type !== "CallExpression" || call.callee.type !== "Identifier") return [];
  const declaration = resolve(call.callee.name, source);
  const helper = declaration?.parts[0]?.node;
  if (declaration === undefined || helper?.type !== "FunctionDeclaration") return [];
  const parameters = helper.params.map(nameOf);
  const argumentFor = (node: Node | undefined) =>
    node?.type === "Identifier" ? call.arguments[parameters.indexOf(node.name)] : undefined;
  const created = nodesIn(helper.body?.body.at(-1) ?? helper).flatMap((node) => [
    ...factsAt(node),
    ...factsThroughHelper(node, declaration.source, depth - 1),
  ]);
  return created.flatMap(({ code, message, hint, outcome }) => {
    const given = argumentFor(message ?? helper.params[parameters.indexOf("message")]);
    if (stringOf(code) === undefined || given === undefined) return [];
    const ownHint = hint?.type === "Identifier" ? argumentFor(hint) : hint;
    return [{ code, message: given, hint: ownHint, outcome }];
  });
}

/** Matches the switch cases in a service's `describeRejection` function. */
function factsOfRejections(node: Node): Facts[] {
  if (node.type !== "FunctionDeclaration" || node.id?.name !== "describeRejection") return [];
  const cases = nodesIn(node).filter((each) => each.type === "SwitchCase");
  return cases.flatMap(({ test: code, consequent: [first] }) => {
    if (code === null || first?.type !== "ReturnStatement" || first.argument === null) return [];
    return [{ code, message: first.argument, hint: undefined, outcome: undefined }];
  });
}

/** Resolves a variable to the initializer of its innermost declaration. */
function valueOf(node: Node | undefined, nodes: readonly Node[]): Node | undefined {
  if (node?.type !== "Identifier") return node;
  const around = nodes.filter(({ start, end }) => start <= node.start && node.end <= end);
  const blocks = around.filter((each) => each.type === "BlockStatement" || each.type === "Program");
  const variables = blocks
    .flatMap(({ body }) => body)
    .flatMap((each) => (each.type === "VariableDeclaration" ? each.declarations : []));
  return variables.findLast(({ id }) => nameOf(id) === node.name)?.init ?? undefined;
}

/**
 * Renders a message expression as text with placeholders. Returns undefined if the result would be
 * little more than placeholders, which wouldn't help the reader.
 */
export function wordsOf(node: Node | undefined): string | undefined {
  const text = node === undefined ? "" : patternOf(node);
  const withoutPlaceholders = text.replaceAll(/ ["`]?‹\w+›["`]?/g, "");
  return /[a-z]+ [a-z]+/i.test(withoutPlaceholders) ? text : undefined;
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

/** Picks a placeholder name for an expression, such as `peer` for `printable(this.peer)`. */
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
