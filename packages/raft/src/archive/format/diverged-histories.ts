// Detects two different histories with the same cluster ID. This happens if a copy of the disks
// runs alongside the original, or if every node is reverted to an older disk. A restore must never
// mix entries from the two.
//
// Within a single history, each term has at most one leader (Election Safety), and every leader is
// elected with all of the entries that earlier leaders commit (Leader Completeness). See thesis
// figure 3.2. Both properties can be checked from the object keys alone.

import { type KeyFields, nameOf, type Writer } from "./keys.ts";

export type Divergence = {
  /** The histories may differ after this index. */
  readonly index: number;
  /** The names of the two conflicting leaders, as they appear at the end of their object keys. */
  readonly writers: readonly [string, string];
};

type Written = Pick<KeyFields, "writer" | "firstIndex" | "index">;

export function findDivergence(objects: readonly Written[]): Divergence | undefined {
  let previous: Written | undefined;
  let furthest: Written | undefined;
  for (const range of rangesByWriter(objects)) {
    if (previous?.writer.term === range.writer.term) return divergenceOf(previous.writer, range);
    if (furthest !== undefined && furthest.index > range.writer.inheritedIndex) {
      return divergenceOf(furthest.writer, range);
    }
    previous = range;
    if (range.index > (furthest?.index ?? 0)) furthest = range;
  }
  return undefined;
}

function divergenceOf(earlier: Writer, { writer, firstIndex }: Written): Divergence {
  const limits = [writer.inheritedIndex, firstIndex - 1];
  if (earlier.term === writer.term) limits.push(earlier.inheritedIndex);
  return { index: Math.min(...limits), writers: [nameOf(earlier), nameOf(writer)] };
}

/** Returns the index range uploaded by each writer, sorted by ascending term. */
function rangesByWriter(objects: readonly Written[]): readonly Written[] {
  const groups = Map.groupBy(objects, ({ writer }) => nameOf(writer));
  const ranges = Array.from(groups.values(), (group) => group.reduce(joinRanges));
  return ranges.toSorted((one, other) => one.writer.term - other.writer.term);
}

function joinRanges(one: Written, other: Written): Written {
  const firstIndex = Math.min(one.firstIndex, other.firstIndex);
  return { writer: one.writer, firstIndex, index: Math.max(one.index, other.index) };
}
