// The reader's side of the change feed: turns one watch after the other into a stream of items.

import { checkArgument, concatBytes, shape } from "@quorate/contracts/internal";
import type { Call } from "../protocol/call.ts";
import type { Data } from "../data/plain-data.ts";
import type {
  Change,
  Changes,
  ChangesOptions,
  State,
  WatchOptions,
} from "../definition/definition.ts";
import { changesPath, decodePage, type Page, type PageRequest, type Position } from "./page.ts";
import type { Slice } from "./page.ts";

/** Watches a query. The first answer must include every acknowledged write. */
export type StartWatch = (call: Call, options: WatchOptions) => AsyncIterable<unknown>;

const optionsShape = shape.exactObject<ChangesOptions>({
  after: shape.optional(shape.string),
  signal: shape.optional(shape.signal),
  timeoutMs: shape.optional(shape.duration),
});

/** Returns the tables of a state as functions that follow their changes. */
export function changeFollowers<S extends State>(state: S, watch: StartWatch): Changes<S> {
  const definitions = Object.entries(state).map(([name, { tables }]) => {
    const functions = Object.keys(tables).map((alias) => {
      const follow = (options?: ChangesOptions) =>
        followChanges(watch, `${name}.${alias}`, options);
      return [alias, follow] as const;
    });
    return [name, Object.fromEntries(functions)] as const;
  });
  return Object.fromEntries(definitions) as Changes<S>; // of the same names and tables
}

/**
 * Returns the items of a table, such as `shop.orders`. They end when a watch does, and throw its
 * errors. Throws `QUORATE_ARGUMENT_INVALID` at once for bad options.
 */
export function followChanges(
  watch: StartWatch,
  table: string,
  options: ChangesOptions = {},
): AsyncGenerator<Change<Data>, void> {
  checkArgument(optionsShape, "options", options);
  const { after, signal, timeoutMs } = options;
  const bounds = { ...(signal && { signal }), ...(timeoutMs !== undefined && { timeoutMs }) };
  const ask = (request: Omit<PageRequest, "table">) =>
    firstSlice(watch({ path: changesPath, input: { table, ...request } }, bounds));
  return itemsAfter({ cursor: after }, ask, signal);
}

type Ask = (request: Omit<PageRequest, "table">) => Promise<Slice | undefined>;

async function* itemsAfter(first: Position, ask: Ask, signal: AbortSignal | undefined) {
  for (let position = first; ; ) {
    const page = await nextPage(position, ask);
    if (page === undefined) return;
    for (const item of page.items) {
      // The next watch ends at once, in the way that the reason of the signal requires.
      if (signal?.aborted === true) break;
      yield item;
    }
    position = page.next;
  }
}

/** Resolves with undefined if the watch has ended. */
async function nextPage(position: Position, ask: Ask): Promise<Page | undefined> {
  let received: Uint8Array[] = [];
  for (let slice = await ask(position); slice !== undefined; ) {
    const { page, offset, bytes, isLast } = slice;
    received = offset === 0 ? [bytes] : [...received, bytes];
    if (isLast) return decodePage(concatBytes(received));
    slice = await ask({ ...position, page, offset: offset + bytes.length });
  }
  return undefined;
}

async function firstSlice(answers: AsyncIterable<unknown>): Promise<Slice | undefined> {
  for await (const answer of answers) {
    if (answer !== undefined) return answer as Slice; // the answer of `changesPath`
  }
  return undefined;
}
