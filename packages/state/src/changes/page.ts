// The pages of the change feed, and their way from a member to a reader. Start reading here.
//
// A reader watches a built-in query, whose answer is the page after its position, or undefined as
// long as there is none (pages.ts). At the first page it ends that watch, and starts the next one
// when it needs more (follow.ts). So feeds need no protocol of their own, and a member keeps
// nothing for a slow reader. They have the budget, the failover and the freshness of watches.

import type { Data } from "../data/plain-data.ts";
import type { Change } from "../definition/definition.ts";
import { bytesOf, DataReader } from "../data/encoding.ts";
import type { StoredChange } from "../engine/change-feed.ts";

/** The built-in query for watches. Input: `PageRequest`. Answer: `Slice` or undefined. */
export const changesPath = "quorate.changes";

/** Without a cursor, a copy begins. With `nextKey`, a copy continues at that key. */
export type Position = {
  readonly cursor?: string | undefined;
  readonly nextKey?: string | undefined;
};

export type PageRequest = Position & {
  /** The definition's name in the state, a dot, and the table's name in it: `shop.orders`. */
  readonly table: string;
  /** The fingerprint of a page of which the reader has the bytes before `offset`. */
  readonly page?: string | undefined;
  readonly offset?: number | undefined;
};

/** A page can be larger than a message, so it travels as slices of its bytes. */
export type Slice = {
  readonly page: string;
  /** 0 in place of the requested offset if that page is gone. The slice then begins a new one. */
  readonly offset: number;
  readonly bytes: Uint8Array;
  readonly isLast: boolean;
};

/** A page without items only moves the reader past the writes of other tables. */
export type Page = {
  readonly items: readonly Change<Data>[];
  readonly next: Position & { readonly cursor: string };
};

/** A page as the member has it. */
export type StoredPage = Pick<Page, "next"> & {
  readonly items: readonly {
    readonly cursor: string | undefined;
    readonly writes: readonly StoredChange[];
  }[];
};

/** The new value of a key, or undefined if the key was deleted. */
export type KeyChange = { readonly key: string; readonly value: Data | undefined };

/** Each value is written on its own, because it may already have the greatest depth and size. */
export function encodePage({ items, next }: StoredPage): Uint8Array {
  return bytesOf((writer) => {
    writer.values(next.cursor, next.nextKey);
    for (const { cursor, writes } of items) {
      writer.values(cursor, writes.length);
      for (const { key, value } of writes) {
        writer.value(key);
        if (value === undefined) writer.value(undefined);
        else writer.raw(value);
      }
    }
  });
}

/** Throws `QUORATE_BYTES_MALFORMED`. */
export function decodePage(bytes: Uint8Array): Page {
  const reader = new DataReader(bytes);
  const next = { cursor: reader.text(), nextKey: optionalText(reader) };
  const items: Change<Data>[] = [];
  while (!reader.isAtEnd) {
    const cursor = optionalText(reader);
    const writes: KeyChange[] = [];
    for (let count = reader.wholeNumber(0); count > 0; count -= 1) {
      writes.push({ key: reader.text(), value: reader.value() });
    }
    items.push({ cursor, writes });
  }
  return { items, next };
}

function optionalText(reader: DataReader): string | undefined {
  const value = reader.value();
  return value === undefined || typeof value === "string" ? value : reader.fail("not a string");
}
