// Reduces a declaration to its public signature by stripping function bodies, comments and private
// members. The compiler could do this for us, but we'd have to build every package first.
import type { Class, ClassElement, Node } from "oxc-parser";
import { docOf, isHidden, isInternal } from "./doc-comments.ts";
import { type Declaration, resolve } from "./modules.ts";
import { childrenOf, nameOf, type Source } from "./syntax.ts";

/** A fragment of code. For a type name, `target` is the declaration that it refers to. */
export interface Token {
  readonly text: string;
  readonly target?: Declaration | undefined;
}

/** A declaration's signature, and the name and doc comment of each documented member. */
interface Outline {
  readonly tokens: Token[];
  readonly members: [string, string][];
}

interface Span {
  readonly start: number;
  readonly end: number;
}

/** A replacement for a span of source text. */
type Edit = Span & Token;

/** A constant without a type annotation is shown with its value, up to this many lines. */
const MAX_VALUE_LINES = 30;

/**
 * Returns a declaration's parts, omitting any that are tagged `@hidden`, and the implementation
 * signature if it has overloads.
 */
export function publicParts({ parts, source }: Declaration): Declaration["parts"] {
  const shown = parts.filter(({ statement }) => !isHidden(statement, source));
  const hasOverloads = shown.some(({ node }) => node.type === "TSDeclareFunction");
  return shown.filter(({ node }) => !hasOverloads || node.type !== "FunctionDeclaration");
}

/**
 * Returns what the reference shows of a declaration. If a class isn't exported as a value, users
 * can't construct it or use it with `instanceof`, so it's shown as an interface.
 */
export function outlineOf(declaration: Declaration, isValue: boolean): Outline {
  const { source } = declaration;
  const outlines = publicParts(declaration).map(({ node }) => {
    if (node.type === "ClassDeclaration" && !isValue) return interfaceOf(node, source);
    return { tokens: signatureOf(node, source), members: documentedMembers(node, source) };
  });
  const lines = outlines.flatMap(({ tokens }) => [{ text: "\n" }, ...tokens]);
  return { tokens: lines.slice(1), members: outlines.flatMap(({ members }) => members) };
}

/** Returns the public signature of a declaration, member or type. */
export function signatureOf(node: Node, source: Source, extraEdits: Edit[] = []): Token[] {
  const comments = source.comments
    .filter(({ start }) => node.start <= start && start < node.end)
    .map((comment) => removal(comment, source));
  const edits = [...extraEdits, ...editsOf(node, source), ...comments].toSorted(
    (a, b) => a.start - b.start || b.end - a.end,
  );
  const tokens: Token[] = [];
  let position = node.start;
  for (const { start, end, text, target } of edits) {
    // Skip edits inside a span that's already been removed, such as a comment in a function body.
    if (start < position) continue;
    tokens.push({ text: source.text.slice(position, start) }, { text, target });
    position = end;
  }
  tokens.push({ text: source.text.slice(position, node.end) });
  const compact = tokens.map((token) => ({ ...token, text: token.text.replaceAll("\n\n", "\n") }));
  return compact.filter(({ text }) => text !== "");
}

/** Presents a class as an interface, without its constructor and static members. */
function interfaceOf(node: Class, source: Source): Outline {
  const needsClass = (member: ClassElement) =>
    "key" in member && (member.static || nameOf(member.key) === "constructor");
  const removals = node.body.body.filter(needsClass).map((member) => removal(member, source));
  const tokens = signatureOf(node, source, removals).map(({ text, target }) => ({
    text: text
      .replace(/^class /, "interface ")
      .replace(/\s+implements /, node.superClass ? ", " : " extends ")
      .replaceAll(/(?<=\n +)async \*?/g, ""),
    target,
  }));
  const body = { ...node.body, body: node.body.body.filter((member) => !needsClass(member)) };
  return { tokens, members: documentedMembers(body, source) };
}

/**
 * Returns the members that have doc comments. Nested members get dotted names, such as
 * `timing.heartbeatMs`.
 */
function documentedMembers(node: Node, source: Source, prefix = ""): [string, string][] {
  return visibleChildren(node, source).flatMap((child) => {
    if (!("key" in child)) {
      const doc = node.type === "TSUnionType" ? docOf(child, source) : "";
      const variant: [string, string][] = doc ? [[variantName(child, source), doc]] : [];
      return [...variant, ...documentedMembers(child, source, prefix)];
    }
    const name = prefix + (nameOf(child.key) ?? textOf(child.key, source));
    const doc = docOf(child, source);
    const own: [string, string][] = doc ? [[name, doc]] : [];
    return [...own, ...documentedMembers(child, source, `${name}.`)];
  });
}

/** Names a union variant after its first member, such as `type: "vote"`. */
function variantName(variant: Node, source: Source): string {
  const first = variant.type === "TSTypeLiteral" ? variant.members[0] : undefined;
  return textOf(first ?? variant, source).replaceAll(/^readonly |;$/g, "");
}

function editsOf(node: Node, source: Source): Edit[] {
  const links = linksOf(node, source);
  const cuts = childrenOf(node).flatMap((child) => cutOf(child, node, source) ?? []);
  const inside = visibleChildren(node, source).flatMap((child) => editsOf(child, source));
  return [...links, ...cuts, ...inside];
}

function linksOf(node: Node, source: Source): Edit[] {
  const isHeritage = node.type === "TSInterfaceHeritage" || node.type === "TSClassImplements";
  const inHeritage = isHeritage ? node.expression : undefined;
  const name = node.type === "TSTypeReference" ? node.typeName : inHeritage;
  if (name === undefined) return [];
  const written = textOf(name, source);
  const target = resolve(written, source);
  // Show the type's declared name, since users wouldn't recognize a local import alias.
  return [{ ...spanOf(name), text: target?.name ?? written, target }];
}

function visibleChildren(node: Node, source: Source): Node[] {
  return childrenOf(node).filter((child) => cutOf(child, node, source) === undefined);
}

/** Returns an edit that hides a syntax node, or undefined if the node should stay visible. */
function cutOf(node: Node, parent: Node, source: Source): Edit | undefined {
  if (isHiddenMember(node, source)) return removal(node, source);
  if (node.type === "BlockStatement") {
    const text = parent.type === "ArrowFunctionExpression" ? " { … }" : ";";
    return { ...removal(node, source), text };
  }
  const isVariable = parent.type === "VariableDeclarator" && parent.init === node;
  const isField = parent.type === "PropertyDefinition" && parent.value === node;
  if (!isVariable && !isField) return undefined;
  const type = isVariable ? parent.id.typeAnnotation : isField && parent.typeAnnotation;
  if (type) return { start: type.end, end: node.end, text: "" };
  if (node.type === "TSAsExpression" && textOf(node.typeAnnotation, source) !== "const") {
    return { ...spanOf(node), text: `… as ${textOf(node.typeAnnotation, source)}` };
  }
  const isLong = textOf(node, source).split("\n").length > MAX_VALUE_LINES;
  return isLong && node.type !== "ObjectExpression" ? { ...spanOf(node), text: "…" } : undefined;
}

function isHiddenMember(node: Node, source: Source): boolean {
  if (node.type === "StaticBlock") return true;
  if (!("key" in node)) return false;
  const isPrivate = "accessibility" in node && node.accessibility === "private";
  if (isPrivate || node.key.type === "PrivateIdentifier") return true;
  return isInternal(node, source) || textOf(node.key, source) === "Symbol.toStringTag";
}

/** Deletes a span along with its leading whitespace, so that it doesn't leave a blank line. */
function removal({ start, end }: Span, { text }: Source): Edit {
  let from = start;
  while (/\s/.test(text.charAt(from - 1))) from -= 1;
  return { start: from, end, text: "" };
}

function spanOf({ start, end }: Span): Span {
  return { start, end };
}

function textOf({ start, end }: Span, { text }: Source): string {
  return text.slice(start, end);
}
