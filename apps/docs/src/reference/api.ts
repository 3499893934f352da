// Lists the public interface of each package, and gives every declaration one place on the site.
import { basename } from "node:path/posix";
import { docOf } from "./doc-comments.ts";
import { type Declaration, exportsOf } from "./modules.ts";
import { type Package, publishedPackages } from "./packages.ts";
import { documentedMembers, publicParts, signatureOf, type Token } from "./signatures.ts";
import { sourceAt } from "./syntax.ts";
import type { Part, Term } from "./terms.ts";

/** The place that explains a declaration. */
export interface Place {
  readonly declaration: Declaration;
  readonly name: string;
  readonly owner: Package;
  /** Undefined for a type that no entry point of its package exports. */
  readonly entryPoint: string | undefined;
  readonly anchor: string;
}

export interface Explanation {
  readonly signature: readonly Part[];
  /** Markdown. */
  readonly doc: string;
  readonly members: readonly Term[];
}

const packages = publishedPackages();

/** The packages that programs can import. The package that applications begin with is first. */
export const apiPackages = packages
  .filter(({ entryPoints }) => entryPoints.size > 0)
  .toSorted((a, b) => Number(b.name === "quorate") - Number(a.name === "quorate"));

const places = placeDeclarations();

export function apiPath({ folder }: Package): string {
  return `reference/api/${basename(folder)}`;
}

export function placeOf(declaration: Declaration): Place | undefined {
  return places.get(declaration);
}

/** Returns the declarations that the page of a package explains, sorted by name. */
export function placesIn({ name }: Package): Place[] {
  const own = [...places.values()].filter(({ owner }) => owner.name === name);
  return own.toSorted((a, b) => a.name.localeCompare(b.name, "en"));
}

/** Returns the exports of an entry point that another entry point explains. */
export function reexportsOf(entryPoint: string, file: string): Part[] {
  const others = [...exportsOf(sourceAt(file))].filter(([name, declaration]) => {
    const place = places.get(declaration);
    return place?.entryPoint !== entryPoint || place.name !== name;
  });
  const parts = others.map(([text, target]) => partOf({ text, target }));
  return parts.toSorted((a, b) => a.text.localeCompare(b.text, "en"));
}

export function explain(declaration: Declaration): Explanation {
  const { source } = declaration;
  const parts = publicParts(declaration);
  const docs = parts.map(({ statement }) => docOf(statement, source));
  const members = parts.flatMap(({ node }) => documentedMembers(node, source));
  return {
    signature: tokensOf(declaration).map(partOf),
    doc: docs.join("\n\n"),
    members: members.map(([name, description]) => ({ name, description })),
  };
}

export function partOf({ text, target }: Token): Part {
  const place = target && places.get(target);
  return { text, link: place && `${apiPath(place.owner)}#${place.anchor}` };
}

function tokensOf(declaration: Declaration): Token[] {
  const signatures = publicParts(declaration).map(({ node }) => [
    { text: "\n" },
    ...signatureOf(node, declaration.source),
  ]);
  return signatures.flat().slice(1);
}

function placeDeclarations(): Map<Declaration, Place> {
  const found = new Map<Declaration, Place>();
  const anchors = new Set<string>();
  const add = (declaration: Declaration, name: string, owner: Package, entryPoint?: string) => {
    if (found.has(declaration)) return;
    // Two files of a package may declare the same name.
    const isTaken = anchors.has(`${owner.name}#${name}`);
    const anchor = isTaken ? `${name}-${basename(declaration.source.path, ".ts")}` : name;
    anchors.add(`${owner.name}#${anchor}`);
    found.set(declaration, { declaration, name, owner, entryPoint, anchor });
  };

  const exported = apiPackages.flatMap((owner) =>
    [...owner.entryPoints].flatMap(([entryPoint, file]) =>
      Array.from(exportsOf(sourceAt(file)), ([name, declaration]) => {
        return { declaration, name, owner, entryPoint };
      }),
    ),
  );
  // A declaration belongs to the package that declares it, if that package exports it.
  const own = exported.filter(({ declaration, owner }) => ownerOf(declaration) === owner);
  for (const { declaration, name, owner, entryPoint } of [...own, ...exported]) {
    add(declaration, name, owner, entryPoint);
  }
  // The loop also visits the types that it adds.
  for (const [declaration, { owner }] of found) {
    for (const { target } of tokensOf(declaration)) {
      if (target !== undefined) add(target, target.name, ownerOf(target) ?? owner);
    }
  }
  return found;
}

function ownerOf({ source }: Declaration): Package | undefined {
  return apiPackages.find(({ folder }) => source.path.startsWith(`${folder}/`));
}
