// Lists the options of the public functions. A type of options is often composed of several types,
// so this file collects its fields into one list.
import type { Node } from "oxc-parser";
import { apiPackages, partOf, type Place, placeOf, placesIn } from "./api.ts";
import { docOf, isInternal } from "./doc-comments.ts";
import { type Declaration, resolve } from "./modules.ts";
import type { Package } from "./packages.ts";
import { sections } from "./sections.ts";
import { signatureOf } from "./signatures.ts";
import { nameOf, type Source, stringOf } from "./syntax.ts";
import { factsOf, type Part, type Term, unitOf } from "./terms.ts";

export interface OptionType {
  readonly place: Place;
  readonly anchor: string;
  readonly options: readonly Term[];
}

interface Field {
  readonly name: string;
  readonly isOptional: boolean;
  /** The member that declares the field. */
  readonly node: Node;
  readonly source: Source;
}

const { path } = sections.options;

export function optionTypes(): [Package, OptionType[]][] {
  const groups = apiPackages.map((owner): [Package, OptionType[]] => [
    owner,
    placesIn(owner).filter(isListed).map(optionTypeAt),
  ]);
  return groups.filter(([, types]) => types.length > 0);
}

/** Returns the page and anchor that list all fields of a type of options, if it is one. */
export function optionsLinkOf(place: Place): string | undefined {
  return isListed(place) ? `${path}#${anchorOf(place)}` : undefined;
}

/** Returns one field for each name. */
export function optionsOf(declaration: Declaration, anchor: string): Term[] {
  return termsOf(fieldsOfDeclaration(declaration), anchor);
}

/** A type that is not exported is only a part of the exported types. */
function isListed({ name, entryPoint, declaration }: Place): boolean {
  if (entryPoint === undefined || !/(Options|Limits|Tuning)$/.test(name)) return false;
  return fieldsOfDeclaration(declaration).length > 0;
}

function anchorOf({ owner, anchor }: Place): string {
  return `${owner.name.replace("@quorate/", "")}-${anchor}`;
}

function optionTypeAt(place: Place): OptionType {
  const anchor = anchorOf(place);
  return { place, anchor, options: optionsOf(place.declaration, anchor) };
}

/** The variants of a union may declare the same option. Its types and comments are then joined. */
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
        // The default gets a line of its own, so that a reader can scan for it.
        description: [...docs].join("\n\n").replaceAll(/(?<=^|\.\s)(Default\b:?)/g, "\n\n**$1**"),
        facts: factsOf({ Unit: unitOf(name) }),
        children: termsOf(nested, id),
      };
    },
  );
}

function typeOf({ node, source }: Field): Part[] {
  const tokens = signatureOf(valueTypeOf(node) ?? node, source);
  return tokens.map(({ text, target }, index) => {
    // A long union begins with a bar, and the question mark already says `undefined`.
    const start = index === 0 ? text.replace(/^\|\s*/, "") : text;
    const part = partOf({ text: start.replace(/\s*\| undefined$/, ""), target });
    const place = target && placeOf(target);
    const link = place && optionsLinkOf(place);
    return link === undefined ? part : { ...part, link };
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

/** A field is optional if a variant lacks it. A variant excludes a field with `undefined`. */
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

/** Returns the names in a type such as `"a" | keyof B`. */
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
