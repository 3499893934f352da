// The pages in which the change feed travels from a node to a reader. Start reading here.
//
// The node has a built-in query that returns the page after a position, or undefined if there is
// no such page yet (change-pages.ts). The reader watches this query until it gets a page, and
// starts a new watch when it needs the next page (follow.ts).
//
// So a feed has the time budget, the failover and the freshness of a watch, and a node buffers
// nothing for a slow reader.

import type { Change } from "../callers/caller-types.ts";
import type { Data } from "../data/plain-data.ts";
import { Decoder } from "../data/decoder.ts";
import { bytesOf } from "../data/encoder.ts";
import type { StoredChange } from "../engine/change-feed.ts";

/** The built-in query for watches. Input: `PageRequest`. Result: `PageChunk` or undefined. */
export const changesPath = "quorate.changes";

/**
 * The position of a reader. Without `cursor`, a copy of the table begins. With `nextKey`, the copy
 * continues at that key.
 */
export type Position = {
  readonly cursor?: string | undefined;
  readonly nextKey?: string | undefined;
};

export type PageRequest = Position & {
  /** The definition's name in the state, a dot, and the table's name in it: `shop.orders`. */
  readonly table: string;
  /** Continues the page with this fingerprint. The reader already has its bytes before `offset`. */
  readonly page?: string | undefined;
  readonly offset?: number | undefined;
};

/** A page can be larger than a message, so it travels as chunks of its bytes. */
export type PageChunk = {
  readonly page: string;
  /**
   * The offset in the page. It is 0 if the requested page is gone and this chunk begins a new page.
   */
  readonly offset: number;
  readonly bytes: Uint8Array;
  readonly isLast: boolean;
};

/** A page without items only moves the reader past the writes of other tables. */
export type Page = {
  readonly items: readonly Change<Data>[];
  readonly next: Position & { readonly cursor: string };
};

/** A page on the node, with values that are still encoded. */
export type StoredPage = Pick<Page, "next"> & {
  readonly items: readonly {
    readonly cursor: string | undefined;
    readonly writes: readonly StoredChange[];
  }[];
};

/** The new value of a key, or undefined if the key was deleted. */
export type KeyChange = { readonly key: string; readonly value: Data | undefined };

/**
 * Returns the bytes of a page. The page is not encoded as one value, because each value in it may
 * already have the maximum depth and size.
 */
export function encodePage({ items, next }: StoredPage): Uint8Array {
  return bytesOf((writer) => {
    writer.values(next.cursor, next.nextKey);
    for (const { cursor, writes } of items) {
      writer.values(cursor, writes.length);
      for (const { key, value } of writes) {
        writer.value(key);
        if (value === undefined) {
          writer.value(undefined);
        } else {
          writer.raw(value);
        }
      }
    }
  });
}

/** Reads the bytes of `encodePage`. Throws `QUORATE_INPUT_INVALID/malformedBytes`. */
export function decodePage(bytes: Uint8Array): Page {
  const reader = new Decoder(bytes);
  const next = { cursor: reader.string(), nextKey: optionalString(reader) };
  const items: Change<Data>[] = [];
  while (!reader.isAtEnd) {
    const cursor = optionalString(reader);
    const writes: KeyChange[] = [];
    for (let count = reader.wholeNumber(0); count > 0; count -= 1) {
      writes.push({ key: reader.string(), value: reader.value() });
    }
    items.push({ cursor, writes });
  }
  return { items, next };
}

function optionalString(reader: Decoder): string | undefined {
  const value = reader.value();
  if (value === undefined || typeof value === "string") return value;
  return reader.fail(`expected a string, found ${typeof value}`);
}
