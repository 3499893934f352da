// Collects each package's public API and assigns every declaration a single canonical location in
// the reference.
import { basename } from "node:path/posix";
import { docOf, isStartingPoint } from "./doc-comments.ts";
import { type Declaration, exportsOf, valuesOf } from "./modules.ts";
import { type Package, publishedPackages } from "./packages.ts";
import { outlineOf, publicParts, type Token } from "./signatures.ts";
import { sourceAt } from "./syntax.ts";
import type { Part, Term } from "./terms.ts";

/** Where a declaration is documented in the API reference. */
export interface Place {
  readonly declaration: Declaration;
  readonly name: string;
  readonly owner: Package;
  /** Undefined for a type that isn't exported from any of its package's entry points. */
  readonly entryPoint: string | undefined;
  readonly anchor: string;
}

export interface Explanation {
  readonly signature: readonly Part[];
  /** The doc comment, as Markdown. */
  readonly doc: string;
  readonly members: readonly Term[];
}

const packages = publishedPackages();

/** The importable packages. `quorate` is listed first, because applications start with it. */
export const apiPackages = packages
  .filter(({ entryPoints }) => entryPoints.size > 0)
  .toSorted((a, b) => Number(b.name === "quorate") - Number(a.name === "quorate"));

const entryFiles = apiPackages.flatMap(({ entryPoints }) => [...entryPoints.values()]);
const values = new Set(entryFiles.map(sourceAt).flatMap(valuesOf));
const places = placeDeclarations();

export function apiPath({ folder }: Package): string {
  return `reference/api/${basename(folder)}`;
}

/**
 * Returns the exports that a package's page opens with, even if another package defines them.
 * Values come before types, and the package's own declarations before the ones it re-exports.
 */
export function startingPointsOf({ name, entryPoints }: Package): Place[] {
  const exported = exportsOf(sourceAt(entryPoints.get(name) ?? "")).values();
  const marked = [...new Set(exported)].filter(({ parts, source }) =>
    parts.some(({ statement }) => isStartingPoint(statement, source)),
  );
  const isType = (place: Place) => Number(!values.has(place.declaration));
  const isForeign = (place: Place) => Number(place.owner.name !== name);
  const found = marked.flatMap((declaration) => places.get(declaration) ?? []);
  return found.toSorted((a, b) => isType(a) - isType(b) || isForeign(a) - isForeign(b));
}

/** Returns the declarations that are documented on a package's page, sorted by name. */
export function placesIn({ name }: Package): Place[] {
  const own = [...places.values()].filter(({ owner }) => owner.name === name);
  return own.toSorted((a, b) => a.name.localeCompare(b.name, "en"));
}

/** Returns the exports of an entry point that are documented elsewhere in the reference. */
export function reexportsOf(entryPoint: string, file: string): Part[] {
  const others = [...exportsOf(sourceAt(file))].filter(([name, declaration]) => {
    const place = places.get(declaration);
    return place?.entryPoint !== entryPoint || place.name !== name;
  });
  const parts = others.map(([text, target]) => partOf({ text, target }));
  return parts.toSorted((a, b) => a.text.localeCompare(b.text, "en"));
}

export function explain(declaration: Declaration, isValue = values.has(declaration)): Explanation {
  const { source } = declaration;
  const docs = publicParts(declaration).map(({ statement }) => docOf(statement, source));
  const { tokens, members } = outlineOf(declaration, isValue);
  return {
    signature: tokens.map(partOf),
    doc: docs.join("\n\n"),
    members: members.map(([name, description]) => ({ name, description })),
  };
}

export function partOf({ text, target }: Token): Part {
  const place = target && places.get(target);
  return { text, link: place && `${apiPath(place.owner)}#${place.anchor}` };
}

function placeDeclarations(): Map<Declaration, Place> {
  const found = new Map<Declaration, Place>();
  const anchors = new Set<string>();
  const add = (declaration: Declaration, name: string, owner: Package, entryPoint?: string) => {
    if (found.has(declaration)) return;
    // Two files in a package can declare the same name, so add the file name to keep anchors
    // unique.
    const isTaken = anchors.has(`${owner.name}#${name}`);
    const anchor = isTaken ? `${name}-${basename(declaration.source.path, ".ts")}` : name;
    anchors.add(`${owner.name}#${anchor}`);
    found.set(declaration, { declaration, name, owner, entryPoint, anchor });
  };

  const exported = apiPackages.flatMap((owner) =>
    [...owner.entryPoints].flatMap(([entryPoint, file]) =>
      Array.from(exportsOf(sourceAt(file)), ([exportedName, declaration]) => {
        const name = exportedName === "default" ? declaration.name : exportedName;
        return { declaration, name, owner, entryPoint };
      }),
    ),
  );
  // Prefer to document a declaration under the package that defines it, rather than under one that
  // re-exports it.
  const own = exported.filter(({ declaration, owner }) => ownerOf(declaration) === owner);
  for (const { declaration, name, owner, entryPoint } of [...own, ...exported]) {
    add(declaration, name, owner, entryPoint);
  }
  // Add the unexported types that signatures refer to. Iterating over a Map also visits entries
  // that are added along the way, so this finds indirect references too.
  for (const [declaration, { owner }] of found) {
    for (const { target } of outlineOf(declaration, values.has(declaration)).tokens) {
      if (target !== undefined) add(target, target.name, ownerOf(target) ?? owner);
    }
  }
  return found;
}

function ownerOf({ source }: Declaration): Package | undefined {
  return apiPackages.find(({ folder }) => source.path.startsWith(`${folder}/`));
}
