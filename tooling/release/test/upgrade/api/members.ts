// Lists the names that a program can use on a type: its properties, methods and string values.
// References are followed, so it makes no difference which helper type declares a member.

import { childrenOf } from "@quorate/repo/source";
import { type Node, nameOf, type Reports, type Syntax } from "./reports.ts";

export type Member = {
  readonly name: string;
  /** The syntax that declares the member. */
  readonly node: Node;
  readonly types: readonly Syntax[];
};

/** These unnamed members keep a function's options apart from the fields of its result. */
export const ARGUMENTS = "(arguments)";
export const RESULT = "(result)";

export function membersOf(
  types: readonly Syntax[],
  reports: Reports,
  enclosing: readonly Node[] = [],
): readonly Member[] {
  return types
    .filter(({ node }) => !enclosing.includes(node))
    .flatMap((type) => ownMembers(type, reports, [...enclosing, type.node]));
}

function ownMembers(type: Syntax, reports: Reports, enclosing: readonly Node[]): readonly Member[] {
  const { node, report } = type;
  const here = (nodes: readonly (Node | null | undefined)[]): readonly Syntax[] =>
    nodes.flatMap((each) => (each ? [{ node: each, report }] : []));
  const within = (types: readonly Syntax[]) => membersOf(types, reports, enclosing);
  const named = (name: Node) =>
    isTypeParameter(name, type) ? [] : reports.resolve(nameOf(name), report);

  if (node.type === "TSTypeParameterDeclaration" || isHidden(type)) return [];
  if (node.type === "Literal") {
    return typeof node.value === "string" ? [{ name: node.value, node, types: [] }] : [];
  }
  if (node.type === "ExportSpecifier") {
    return [{ name: nameOf(node.exported), node, types: named(node.local) }];
  }
  if ("key" in node && node.type !== "TSMappedType" && !type.isSignature) {
    const name = "computed" in node && node.computed ? textOf(node.key, type) : nameOf(node.key);
    // A method signature is both a member and a function, so it's visited once as each.
    const types =
      node.type === "TSMethodSignature"
        ? [{ node, report, isSignature: true }]
        : here(childrenOf(node).filter((child) => child !== node.key));
    return [{ name, node, types }];
  }
  if ("params" in node && "returnType" in node) {
    return [
      { name: ARGUMENTS, node, types: here(node.params.map(annotationOf)) },
      { name: RESULT, node, types: here([node.returnType]) },
    ];
  }
  if (node.type === "TSIndexedAccessType" && node.indexType.type === "TSLiteralType") {
    const key = nameOf(node.indexType.literal);
    const selected = within(here([node.objectType])).filter(({ name }) => name === key);
    return within(selected.flatMap(({ types }) => types));
  }
  if (node.type === "TSTypeReference" && /^(Pick|Omit|Exclude)$/.test(nameOf(node.typeName))) {
    const [whole, selection] = node.typeArguments?.params ?? [];
    const keys = new Set(within(here([selection])).map(({ name }) => name));
    const isKept = nameOf(node.typeName) === "Pick";
    return within(here([whole])).filter(({ name }) => keys.has(name) === isKept);
  }
  return within([...referencesIn(node).flatMap(named), ...here(childrenOf(node))]);
}

/** Returns the names of the types and values that a node itself refers to. */
function referencesIn(node: Node): readonly Node[] {
  if (node.type === "TSTypeReference") return [node.typeName];
  if (node.type === "TSTypeQuery") return [node.exprName];
  if (node.type === "TSInterfaceHeritage") return [node.expression];
  return node.type === "ClassDeclaration" && node.superClass ? [node.superClass] : [];
}

function annotationOf(parameter: Node): Node | null | undefined {
  return "typeAnnotation" in parameter ? parameter.typeAnnotation : undefined;
}

function isTypeParameter(name: Node, { report }: Syntax): boolean {
  return report.generics.some(
    ({ start, end, names }) => start <= name.start && name.end <= end && names.has(nameOf(name)),
  );
}

/** Returns true for members that are private or tagged `@internal`. */
function isHidden({ node, report }: Syntax): boolean {
  if (!("key" in node)) return false;
  if (node.key.type === "PrivateIdentifier") return true;
  if ("accessibility" in node && node.accessibility === "private") return true;
  return report.source.text.slice(0, node.start).trimEnd().endsWith("/** @internal */");
}

function textOf({ start, end }: Node, { report }: Syntax): string {
  return report.source.text.slice(start, end);
}
