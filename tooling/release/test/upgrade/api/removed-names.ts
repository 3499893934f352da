// Finds the public names that have left the API reports, and checks them against the release notes.

import { ARGUMENTS, membersOf, RESULT } from "./members.ts";
import { type Node, Reports, type Syntax } from "./reports.ts";

export type Documents = {
  /** The contents of every `api-report.md`. */
  readonly reports: readonly string[];
  /** The contents of every changeset and changelog. */
  readonly notes: readonly string[];
};

type Removal = { readonly name: string; readonly path: string };

/** The same place in both releases' APIs. */
type Pair = {
  readonly path: string;
  readonly before: readonly Syntax[];
  readonly after: readonly Syntax[];
};

/** Describes each name that was removed without a mention in the notes written since `before`. */
export function unannouncedRemovals(before: Documents, after: Documents): readonly string[] {
  const oldNotes = new Set(before.notes.flatMap(paragraphsOf));
  const notes = after.notes.flatMap(paragraphsOf).filter((each) => !oldNotes.has(each));
  return removals(new Reports(before.reports), new Reports(after.reports))
    .filter(({ name }) => !notes.some((paragraph) => mentions(paragraph, name)))
    .map(({ name, path }) => `\`${name}\` was removed from ${path}`);
}

function removals(before: Reports, after: Reports): readonly Removal[] {
  const removed: Removal[] = [];
  const pairs: Pair[] = [];
  for (const entry of before.publicEntries) {
    if (!after.publicEntries.includes(entry)) {
      removed.push({ name: entry, path: "the entry points" });
      continue;
    }
    const exports = after.exportsOf(entry);
    for (const [name, declarations] of before.exportsOf(entry)) {
      const kept = exports.get(name);
      if (kept === undefined) removed.push({ name, path: entry });
      else pairs.push({ path: `${entry}: ${name}`, before: declarations(), after: kept() });
    }
  }
  return [...removed, ...removedMembers(pairs, { before, after })];
}

/** Searches breadth first, so that each member is reported once, under its shortest path. */
function removedMembers(
  exports: readonly Pair[],
  reports: Readonly<Record<"before" | "after", Reports>>,
): readonly Removal[] {
  const removed = new Map<Node, Removal>();
  const compared = new Set<string>();
  const queue = [...exports];
  for (const { path, before, after } of queue) {
    // Recursive types would otherwise be compared forever.
    const key = [...before, ...after].map(positionOf).join();
    if (compared.has(key)) continue;
    compared.add(key);

    const kept = Map.groupBy(membersOf(after, reports.after), ({ name }) => name);
    const old = Map.groupBy(membersOf(before, reports.before), ({ name }) => name);
    for (const [name, members] of old) {
      const isUnnamed = name === ARGUMENTS || name === RESULT;
      if (kept.has(name) || isUnnamed) {
        queue.push({
          path: isUnnamed ? `${path}${name}` : `${path}.${name}`,
          before: members.flatMap(({ types }) => types),
          after: (kept.get(name) ?? []).flatMap(({ types }) => types),
        });
        continue;
      }
      const node = members[0]?.node;
      if (node !== undefined && !removed.has(node)) removed.set(node, { name, path });
    }
  }
  return [...removed.values()];
}

function positionOf({ node, report }: Syntax): string {
  return `${report.title}:${node.type}:${node.start}`;
}

/** Ignores the bullet, commit hash and indentation that a changeset gains in a changelog. */
function paragraphsOf(notes: string): readonly string[] {
  const paragraphs = notes.split(/\n\s*\n|^\s*- (?:[\da-f]{7,}: )?|^---$/m);
  return paragraphs.map((paragraph) => paragraph.trim().replaceAll(/\s+/g, " "));
}

/** An ordinary word such as "version" only counts as a mention if it's formatted as code. */
function mentions(paragraph: string, name: string): boolean {
  const isOrdinaryWord = /^[A-Z]?[a-z]+$/.test(name);
  const texts = isOrdinaryWord ? (paragraph.match(/`+[^`]+`+/g) ?? []) : [paragraph];
  const escaped = name.replaceAll(/\W/g, "\\$&");
  const wholeName = new RegExp(`(?<![\\w$])${escaped}(?![\\w$])`);
  return texts.some((text) => wholeName.test(text));
}
