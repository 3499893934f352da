// The replicated facts about a database that are not in its pages. They stay out of the user's
// file, because schema tools offer to drop a table that they do not know.

import { Decoder, type Encoder } from "@quorate/state/internal";
import { checksumOf, emptyDatabase } from "../pages/page.ts";
import { PageHash } from "../pages/page-hash.ts";
import { checkFormat } from "./effects.ts";

export type Catalog = {
  /** False until a node has created or imported the database. No SQL runs before that. */
  readonly isCreated: boolean;
  /** The `hashOfFile` of the option `from`, if the database began with that file. */
  readonly importedHash?: string;
  /** The checksum of each step of `migrate` that has run. */
  readonly steps: readonly number[];
  /** The lowest fencing token that may write: see engine/fence.ts. */
  readonly fence?: number;
};

/** Describes one state of the database. */
export type Summary = {
  readonly pageCount: number;
  /** The digits of a `PageHash`. */
  readonly hash: string;
  readonly catalog: Catalog;
};

/** Returns the summary of `emptyDatabase`. */
export function emptySummary(): Summary {
  const hash = new PageHash();
  hash.toggle(1, checksumOf(emptyDatabase()));
  return { pageCount: 1, hash: hash.toString(), catalog: { isCreated: false, steps: [] } };
}

/** Omits the catalog if it is that of `previous`. */
export function writeSummary(writer: Encoder, summary: Summary, previous?: Summary): void {
  const { pageCount, hash, catalog } = summary;
  writer.values(pageCount, hash, catalog === previous?.catalog ? undefined : catalog);
}

export function readSummary(reader: Decoder, previous: Summary): Summary {
  return {
    pageCount: reader.wholeNumber(1),
    hash: reader.string(),
    // `writeSummary` has written this value.
    catalog: (reader.value() as Catalog | undefined) ?? previous.catalog,
  };
}

/** Reads the first chunk of `ReplicatedPages.snapshot`. */
export function summaryOfSnapshot(chunk: Uint8Array): Summary {
  const reader = new Decoder(chunk);
  checkFormat(reader);
  return readSummary(reader, emptySummary());
}
