// Change feeds as server-sent events. Each event is one item of the feed, and its id is the cursor
// of that item.

import {
  type Clock,
  codeOf,
  isQuorateError,
  messageOf,
  QuorateError,
  reasonOf,
} from "@quorate/contracts";
import type { Call, Change, Data } from "@quorate/state";
import { followChanges } from "@quorate/state/internal";
import type { OpenWatches } from "../../node/watches.ts";
import { type ServerSentEvent, ServerSentEvents } from "./server-sent-events.ts";

type Parts = {
  readonly node: { readonly id: string };
  readonly watches: OpenWatches;
  readonly clock: Clock;
  readonly maxStreams: number;
};

/** Selects the writes of a feed, and converts them to JSON. */
export type ChangesView = {
  /** The cursor after which the stream begins. Without it, the stream begins with a copy. */
  readonly after?: string | undefined;
  /** Only keys that begin with this string. */
  readonly prefix?: string | undefined;
  /** Returns the JSON fields of a write besides `key`. It is not called for a deletion. */
  readonly membersOf: (value: unknown) => object;
};

type Items = AsyncGenerator<Change<Data>, void>;

/** How long a stream waits for a leader before each page, in ms. */
const PATIENCE = { startMs: 4000 };

/** The change feeds of one node that are sent as server-sent events. */
export class ChangeStreams {
  readonly #parts: Parts;
  readonly #streams: ServerSentEvents;
  /**
   * The open feeds. The limit of watches is not sufficient, because the feed of a slow reader has
   * no watch.
   */
  #count = 0;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#streams = new ServerSentEvents(parts.clock);
  }

  /**
   * Opens the feed of a table, such as `shop.orders`, and resolves when its cursor is accepted.
   * Rejects with `QUORATE_BUSY` and the errors of a feed. A later error is the last event.
   */
  async open(table: string, view: ChangesView): Promise<ReadableStream<Uint8Array>> {
    const { node, watches, maxStreams } = this.#parts;
    if (this.#count >= maxStreams) throw tooManyStreams(node.id, maxStreams);
    const ending = new AbortController();
    const { signal } = ending;
    this.#count += 1;
    signal.addEventListener("abort", () => {
      this.#count -= 1;
    });

    const accepted = Promise.withResolvers<void>();
    const watch = async function* (call: Call) {
      yield await firstPage(watches, call, { signal, onResult: accepted.resolve });
    };
    const items = followChanges(watch, table, { after: view.after, signal });
    const first = items.next();
    await Promise.race([accepted.promise, first]).catch((error: unknown) => {
      ending.abort();
      throw error;
    });

    const events = eventsOf(first, items, view);
    return this.#streams.open(({ isReady, send, close }) => {
      let isSending = false;
      const sendEvents = async (): Promise<void> => {
        isSending = true;
        while (isReady()) {
          const { done, value } = await events.next();
          if (signal.aborted) return;
          if (done === true) {
            ending.abort();
            close();
            return;
          }
          try {
            send([value]);
          } catch (error) {
            // The application's `membersOf` has returned a value that JSON cannot represent.
            send([problemEvent(error)]);
            await events.return();
          }
        }
        isSending = false;
      };
      const resume = (): void => {
        if (!isSending) void sendEvents();
      };
      return { resume, end: () => ending.abort() };
    });
  }
}

/** Returns the event that reports the end of a feed. */
export function problemEvent(error: unknown): ServerSentEvent {
  const code = codeOf(error) ?? "QUORATE_INTERNAL";
  const hint = isQuorateError(error) ? error.hint : undefined;
  return {
    type: "problem",
    data: { code, reason: reasonOf(error), detail: messageOf(error), hint },
  };
}

/** Watches a query until it responds with a page. Resolves with undefined if the signal aborts. */
function firstPage(
  watches: OpenWatches,
  call: Call,
  { signal, onResult }: { readonly signal: AbortSignal; readonly onResult: () => void },
): Promise<unknown> {
  if (signal.aborted) return Promise.resolve(undefined);
  const { promise, resolve, reject } = Promise.withResolvers<unknown>();
  const onAbort = (): void => resolve(undefined);
  const callbacks = {
    isReady: () => true,
    onResult(result: unknown): void {
      onResult();
      if (result !== undefined) resolve(result);
    },
    onError: reject,
  };
  const watch = watches.follow(call, callbacks, PATIENCE);
  signal.addEventListener("abort", onAbort);
  return promise.finally(() => {
    watch.end();
    signal.removeEventListener("abort", onAbort);
  });
}

async function* eventsOf(first: ReturnType<Items["next"]>, items: Items, view: ChangesView) {
  const { after, prefix = "", membersOf } = view;
  // A browser that reconnects during a copy gets a new one, and must discard the parts that it has.
  let beginsCopy = after === undefined;
  let isCopying = beginsCopy;
  try {
    for (let next = await first; next.done !== true; next = await items.next()) {
      const { cursor } = next.value;
      const writes = next.value.writes
        .filter(({ key }) => key.startsWith(prefix))
        .map(({ key, value }) => (value === undefined ? { key } : { key, ...membersOf(value) }));
      const data = beginsCopy ? { beginsCopy, cursor, writes } : { cursor, writes };
      // If the prefix selects no write, only the id is sent. It triggers no event in the reader,
      // but it keeps the reader's cursor from expiring.
      yield writes.length === 0 && !isCopying ? { id: cursor } : { id: cursor, data };
      beginsCopy = false;
      isCopying = cursor === undefined;
    }
  } catch (error) {
    yield problemEvent(error);
  }
}

function tooManyStreams(id: string, maxStreams: number): QuorateError {
  return new QuorateError({
    code: "QUORATE_BUSY",
    message: `${id} already serves ${maxStreams} change feeds.`,
    hint: "Use another node, or raise http.maxWatches.",
  });
}
