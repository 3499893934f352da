// Lists the fields of an options type for the API reference. These types are often composed from
// several others, so this module flattens each one into a single list.
import type { Node } from "oxc-parser";
import { partOf, type Place } from "./api.ts";
import { docOf, isInternal } from "./doc-comments.ts";
import { type Declaration, resolve } from "./modules.ts";
import { signatureOf } from "./signatures.ts";
import { nameOf, type Source, stringOf } from "./syntax.ts";
import { factsOf, type Part, type Term, unitOf } from "./terms.ts";

interface Field {
  readonly name: string;
  readonly isOptional: boolean;
  /** The property or method signature that declares the field. */
  readonly node: Node;
  readonly source: Source;
}

/**
 * Returns the fields of an exported options type, or an empty list for any other declaration.
 * Unexported types are skipped, because their fields are listed under the types that use them.
 */
export function optionsAt({ name, entryPoint, declaration, anchor }: Place): Term[] {
  const isListed = entryPoint !== undefined && /(Options|Limits|Tuning)$/.test(name);
  return isListed ? optionsOf(declaration, anchor) : [];
}

/** Returns the fields of an options type, merging any that share a name. */
export function optionsOf(declaration: Declaration, anchor: string): Term[] {
  return termsOf(fieldsOfDeclaration(declaration), anchor);
}

/** If several variants of a union declare the same option, merges their types and doc comments. */
function termsOf(fields: readonly Field[], anchor: string): Term[] {
  return Array.from(
    Map.groupBy(fields, ({ name }) => name),
    ([name, variants]) => {
      const id = `${anchor}.${name}`;
      const docs = new Set(variants.map(({ node, source }) => docOf(node, source)));
      const types = new Map(variants.map(typeOf).map((parts) => [textOf(parts), parts]));
      const isOptional = variants.some((field) => field.isOptional);
      const nested = variants.flatMap(({ node, source }) => {
        const type = valueTypeOf(node);
        return type?.type === "TSTypeLiteral" ? fieldsOf(type, source) : [];
      });
      const type = [...types.values()].flatMap((parts) => [{ text: " | " }, ...parts]).slice(1);
      return {
        name: isOptional ? `${name}?` : name,
        id,
        type: nested.length > 0 ? "object" : type,
        description: highlightDefaults([...docs].join("\n\n")),
        facts: factsOf({ Unit: unitOf(name) }),
        children: termsOf(nested, id),
      };
    },
  );
}

/**
 * Makes default values easy to spot by putting the words that introduce them in bold. A sentence
 * that starts with those words also starts a new paragraph.
 */
function highlightDefaults(doc: string): string {
  return doc
    .replaceAll(/\b(?:defaults\s+to|by\s+default|default\s+is)\b|\bdefault:/gi, "**$&**")
    .replaceAll(/(?<=\.)\s(?=\*\*(?:Default|By\s+default))/g, "\n\n");
}

function typeOf({ node, source }: Field): Part[] {
  const tokens = signatureOf(valueTypeOf(node) ?? node, source);
  return tokens.map(({ text, target }, index) => {
    // Strip the leading `|` from multi-line unions. Also strip `| undefined`, since the `?` after
    // the option's name already implies it.
    const start = index === 0 ? text.replace(/^\|\s*/, "") : text;
    return partOf({ text: start.replace(/\s*\| undefined$/, ""), target });
  });
}

function textOf(parts: readonly Part[]): string {
  return parts.map(({ text }) => text).join("");
}

function valueTypeOf(member: Node): Node | undefined {
  return member.type === "TSPropertySignature" ? member.typeAnnotation?.typeAnnotation : undefined;
}

function fieldsOfDeclaration({ parts, source }: Declaration): Field[] {
  return parts.flatMap(({ node }) => fieldsOf(node, source));
}

function fieldsOf(node: Node, source: Source): Field[] {
  const fieldsIn = (child: Node) => fieldsOf(child, source);
  if (node.type === "TSPropertySignature" || node.type === "TSMethodSignature") {
    const name = nameOf(node.key);
    if (name === undefined || isInternal(node, source)) return [];
    return [{ name, isOptional: node.optional, node, source }];
  }
  if (node.type === "TSTypeLiteral") return node.members.flatMap(fieldsIn);
  if (node.type === "TSInterfaceDeclaration") {
    return [...node.body.body, ...node.extends].flatMap(fieldsIn);
  }
  if (node.type === "TSTypeAliasDeclaration" || node.type === "TSParenthesizedType") {
    return fieldsIn(node.typeAnnotation);
  }
  if (node.type === "TSIntersectionType") return node.types.flatMap(fieldsIn);
  if (node.type === "TSUnionType") return fieldsOfVariants(node.types.map(fieldsIn));
  if (node.type !== "TSTypeReference" && node.type !== "TSInterfaceHeritage") return [];
  const name = node.type === "TSTypeReference" ? node.typeName : node.expression;
  return fieldsOfReference(name, node.typeArguments?.params ?? [], source);
}

/**
 * Merges the fields of a union's variants. A field is optional unless every variant has it, and a
 * variant that types a field as `undefined` or `never` counts as not having it.
 */
function fieldsOfVariants(variants: readonly Field[][]): Field[] {
  const allowed = variants.map((fields) =>
    fields.filter(
      ({ node }) => !/^TS(Undefined|Never)Keyword$/.test(valueTypeOf(node)?.type ?? ""),
    ),
  );
  const isInAll = (name: string) => allowed.every((all) => all.some((each) => each.name === name));
  return allowed
    .flat()
    .map((field) => ({ ...field, isOptional: field.isOptional || !isInAll(field.name) }));
}

function fieldsOfReference(name: Node, [type, keys]: readonly Node[], source: Source): Field[] {
  const declaration = resolve(nameOf(name) ?? "", source);
  if (declaration !== undefined) return fieldsOfDeclaration(declaration);
  const fields = type === undefined ? [] : fieldsOf(type, source);
  const names = keys === undefined ? [] : keysOf(keys, source);
  switch (nameOf(name) ?? "") {
    case "Pick":
      return fields.filter((field) => names.includes(field.name));
    case "Omit":
      return fields.filter((field) => !names.includes(field.name));
    case "Partial":
      return fields.map((field) => ({ ...field, isOptional: true }));
    case "Required":
      return fields.map((field) => ({ ...field, isOptional: false }));
    case "Readonly":
      return fields;
    default:
      return [];
  }
}

/** Returns the keys in a type such as `"a" | keyof B`. */
function keysOf(node: Node, source: Source): string[] {
  if (node.type === "TSLiteralType") return [stringOf(node.literal) ?? ""];
  if (node.type === "TSUnionType") return node.types.flatMap((each) => keysOf(each, source));
  if (node.type === "TSTypeAliasDeclaration") return keysOf(node.typeAnnotation, source);
  if (node.type === "TSTypeOperator") {
    return fieldsOf(node.typeAnnotation, source).map(({ name }) => name);
  }
  const name = node.type === "TSTypeReference" ? nameOf(node.typeName) : undefined;
  const declaration = resolve(name ?? "", source);
  return declaration?.parts.flatMap((part) => keysOf(part.node, declaration.source)) ?? [];
}
