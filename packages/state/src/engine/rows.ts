// The built-in query `quorate.rows`, with which the cluster page shows any table. Its time and its
// result are bounded, because an open page repeats it every second.

import { check, schema } from "@quorate/contracts/adapter-kit";
import { changesPath } from "../changes/page.ts";
import { previewOf } from "../data/preview.ts";
import { decodeValue } from "../data/decoder.ts";
import type { Call } from "../protocol/call.ts";
import { unknownTable } from "./failures.ts";
import { keyAfter } from "./sorted-keys.ts";
import type { Reading } from "./queries.ts";

export const rowsPath = "quorate.rows";

type RowsRequest = {
  /** The definition's name in the state, a dot, and the table's name in that definition. */
  readonly table: string;
  readonly prefix?: string | undefined;
  /** The `next` of the previous page. */
  readonly after?: string | undefined;
};

type Row = {
  readonly key: string;
  /** Absent if the value is larger than `MAX_DECODED_BYTES`. */
  readonly preview: string | undefined;
  /** The size of the encoded value. */
  readonly sizeBytes: number;
  /** The time until the record expires. Absent without a time to live. */
  readonly remainingMs: number | undefined;
};

type RowsPage = {
  /** The number of keys in the whole table. */
  readonly keys: number;
  readonly rows: readonly Row[];
  /** Absent on the last page. */
  readonly next?: string;
};

const MAX_ROWS = 50;
/** Decoding a value of many megabytes would delay the heartbeats of the node. */
const MAX_DECODED_BYTES = 64 * 1024;
/** A page ends with the row at which its keys and decoded values reach this size. */
const MAX_PAGE_BYTES = 256 * 1024;

const { exactObject, optional, string, text } = schema;
const requestSchema = exactObject<RowsRequest>({
  table: text,
  prefix: optional(string),
  after: optional(string),
});

/**
 * Returns a page of a table. `tables` has the stored names of the declared tables, so Quorate's own
 * records cannot be read. Throws `QUORATE_INPUT_INVALID` or `QUORATE_NOT_DEFINED/query`.
 */
export function readRows(
  tables: ReadonlyMap<string, string>,
  input: unknown,
  { store, context, observer }: Reading,
): RowsPage {
  const hint = "pass { table, prefix, after }: three strings, of which only table is required";
  check(requestSchema, { name: "input", value: input, hint, code: "QUORATE_INPUT_INVALID" });
  const { table, prefix = "", after } = input as RowsRequest; // checked above
  const name = tables.get(table);
  if (name === undefined) throw unknownTable(table);
  // The number of keys depends on the whole table.
  observer?.onScan(name, "");

  const view = store.table(name);
  const firstKey = after === undefined || after < prefix ? prefix : keyAfter(after);
  const rows: Row[] = [];
  let pageBytes = 0;
  for (const { key, value, deadlineMs } of view.from(firstKey)) {
    if (!key.startsWith(prefix)) break;
    const last = rows.at(-1);
    const isFull = rows.length >= MAX_ROWS || pageBytes >= MAX_PAGE_BYTES;
    if (isFull && last !== undefined) return { keys: view.size, rows, next: last.key };
    if (deadlineMs !== undefined) observer?.onTime();
    const isDecoded = value.length <= MAX_DECODED_BYTES;
    rows.push({
      key,
      preview: isDecoded ? previewOf(decodeValue(value)) : undefined,
      sizeBytes: value.length,
      remainingMs:
        deadlineMs === undefined ? undefined : Math.max(0, deadlineMs - context.elapsedMs),
    });
    pageBytes += key.length + (isDecoded ? value.length : 0);
  }
  return { keys: view.size, rows };
}

/** Returns the table that a built-in query for rows or for a change feed reveals as a whole. */
export function tableRevealedBy({ path, input }: Call): string | undefined {
  if (path !== changesPath && path !== rowsPath) return undefined;
  const { table }: Record<string, unknown> = Object(input);
  return typeof table === "string" ? table : "";
}
