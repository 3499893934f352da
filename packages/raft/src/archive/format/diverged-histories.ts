// Detects two histories under one cluster id. They arise if a copy of the disks runs beside the
// original, or if all nodes return to older disks. A restore must never join parts of both.
//
// In one history, a term has one leader (Election Safety), and each leader is elected with all
// entries that earlier leaders commit (Leader Completeness). Figure 3.2. The keys show both.

import { type KeyFields, nameOf, type Writer } from "./keys.ts";

export type Divergence = {
  /** The histories may differ after this index. */
  readonly index: number;
  /** The names of two leaders that contradict each other. Their keys end in these names. */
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

/** Returns the range of indexes that each writer has uploaded, ascending by term. */
function rangesByWriter(objects: readonly Written[]): readonly Written[] {
  const groups = Map.groupBy(objects, ({ writer }) => nameOf(writer));
  const ranges = Array.from(groups.values(), (group) => group.reduce(joinRanges));
  return ranges.toSorted((one, other) => one.writer.term - other.writer.term);
}

function joinRanges(one: Written, other: Written): Written {
  const firstIndex = Math.min(one.firstIndex, other.firstIndex);
  return { writer: one.writer, firstIndex, index: Math.max(one.index, other.index) };
}
