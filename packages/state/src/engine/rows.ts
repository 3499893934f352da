// Implements the built-in `quorate.rows` query, which the dashboard uses to browse tables. Its
// running time and result size are bounded, because an open dashboard repeats it every second.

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
  /** The table, qualified by its definition's name in the state, such as `shop.orders`. */
  readonly table: string;
  readonly prefix?: string | undefined;
  /** The previous page's `next` value. */
  readonly after?: string | undefined;
  /** Selects a single row, which has much higher limits. */
  readonly key?: string | undefined;
};

type Row = {
  readonly key: string;
  /** Undefined if the value is too large to decode. */
  readonly preview: string | undefined;
  /** The size of the encoded value. */
  readonly sizeBytes: number;
  /** The time until the record expires, or undefined if it doesn't have a TTL. */
  readonly remainingMs: number | undefined;
};

type RowsPage = {
  /** The number of keys in the whole table. */
  readonly keys: number;
  readonly rows: readonly Row[];
  /** Omitted on the last page. */
  readonly next?: string;
};

const MAX_ROWS = 50;
/**
 * Values over `maxBytes` aren't shown, because decoding many megabytes would delay the node's
 * heartbeats.
 */
const LIMITS = {
  page: { maxBytes: 64 * 1024, maxLength: 2000 },
  singleRow: { maxBytes: 2 * 1024 * 1024, maxLength: 1024 * 1024 },
};
/** A page is cut off once its keys and decoded values reach this size. */
const MAX_PAGE_BYTES = 256 * 1024;

const { exactObject, optional, string, text } = schema;
const requestSchema = exactObject<RowsRequest>({
  table: text,
  prefix: optional(string),
  after: optional(string),
  key: optional(string),
});

/**
 * Returns a page of rows from a table. `tables` only contains the stored names of declared tables,
 * so Quorate's internal records can't be read this way. Throws `QUORATE_INPUT_INVALID` or
 * `QUORATE_NOT_DEFINED/query`.
 */
export function readRows(
  tables: ReadonlyMap<string, string>,
  input: unknown,
  { store, context, observer }: Reading,
): RowsPage {
  const hint =
    "pass `{ table, prefix, after }` or `{ table, key }`; all are strings, and only `table` is required";
  check(requestSchema, { name: "input", value: input, hint, code: "QUORATE_INPUT_INVALID" });
  const { table, prefix = "", after, key: onlyKey } = input as RowsRequest; // checked above
  const name = tables.get(table);
  if (name === undefined) throw unknownTable(table);
  // Report a scan of the whole table regardless of the prefix, because the result includes the
  // total key count.
  observer?.onScan(name, "");

  const view = store.table(name);
  const firstKey = after === undefined || after < prefix ? prefix : keyAfter(after);
  const { maxBytes, maxLength } = onlyKey === undefined ? LIMITS.page : LIMITS.singleRow;
  const rows: Row[] = [];
  let pageBytes = 0;
  for (const { key, value, deadlineMs } of view.from(onlyKey ?? firstKey)) {
    if (onlyKey === undefined ? !key.startsWith(prefix) : key !== onlyKey) break;
    const last = rows.at(-1);
    const isFull = rows.length >= MAX_ROWS || pageBytes >= MAX_PAGE_BYTES;
    if (isFull && last !== undefined) return { keys: view.size, rows, next: last.key };
    if (deadlineMs !== undefined) observer?.onTime();
    const isDecoded = value.length <= maxBytes;
    rows.push({
      key,
      preview: isDecoded ? previewOf(decodeValue(value), maxLength) : undefined,
      sizeBytes: value.length,
      remainingMs:
        deadlineMs === undefined ? undefined : Math.max(0, deadlineMs - context.elapsedMs),
    });
    pageBytes += key.length + (isDecoded ? value.length : 0);
  }
  return { keys: view.size, rows };
}

/**
 * If this is one of the built-in queries that expose a table's records (rows or the change feed),
 * returns that table's name.
 */
export function tableRevealedBy({ path, input }: Call): string | undefined {
  if (path !== changesPath && path !== rowsPath) return undefined;
  const { table }: Record<string, unknown> = Object(input);
  return typeof table === "string" ? table : "";
}

/**
 * Returns the key prefix that such a query is confined to, which is empty if it can reveal anything
 * about the rest of the table. The rows query always can, because it counts every key.
 */
export function prefixRevealedBy({ path, input }: Call): string {
  const { prefix }: Record<string, unknown> = Object(input);
  return path === changesPath && typeof prefix === "string" ? prefix : "";
}
