// Replicated database metadata that isn't stored in the pages. We keep it out of the user's file
// because schema tools offer to drop any table they don't recognize.

import { Decoder, type Encoder } from "@quorate/state/internal";
import { checksumOf, emptyDatabase } from "../pages/page.ts";
import { PageHash } from "../pages/page-hash.ts";
import { checkFormat } from "./effects.ts";

export type Catalog = {
  /** False until a node has created or imported the database. SQL can't run until then. */
  readonly isCreated: boolean;
  /** The `hashOfFile` of the file in the `from` option, if the database was imported from one. */
  readonly importedHash?: string;
  /** A checksum for each `migrate` step that has been applied. */
  readonly steps: readonly number[];
  /** Only set if the cluster has used standby mode. */
  readonly fence?: Fence;
};

/** Says which application instance is allowed to write. See engine/fence.ts. */
export type Fence = {
  readonly token: number;
  /** The active process, or null if it has released the role. */
  readonly holder: NodeProcess | null;
};

/** Identifies one run of a node. `runId` is random, and changes whenever the node restarts. */
export type NodeProcess = { readonly nodeId: string; readonly runId: string };

/** Metadata for one version of the database. */
export type Summary = {
  readonly pageCount: number;
  /** The database's `PageHash`, in hexadecimal. */
  readonly hash: string;
  readonly catalog: Catalog;
};

/** Returns the summary for `emptyDatabase`. */
export function emptySummary(): Summary {
  const hash = new PageHash();
  hash.toggle(1, checksumOf(emptyDatabase()));
  return { pageCount: 1, hash: hash.toString(), catalog: { isCreated: false, steps: [] } };
}

/** Encodes a summary, omitting the catalog if it hasn't changed since `previous`. */
export function writeSummary(writer: Encoder, summary: Summary, previous?: Summary): void {
  const { pageCount, hash, catalog } = summary;
  writer.values(pageCount, hash, catalog === previous?.catalog ? undefined : catalog);
}

export function readSummary(reader: Decoder, previous: Summary): Summary {
  return {
    pageCount: reader.wholeNumber(1),
    hash: reader.string(),
    // The cast is safe because `writeSummary` encoded this value.
    catalog: (reader.value() as Catalog | undefined) ?? previous.catalog,
  };
}

/** Decodes the summary from the first chunk returned by `ReplicatedPages.snapshot`. */
export function summaryOfSnapshot(chunk: Uint8Array): Summary {
  const reader = new Decoder(chunk);
  checkFormat(reader);
  return readSummary(reader, emptySummary());
}
