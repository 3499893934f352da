// Opens and closes a client's local copies. Start reading here, and then see `copy-feed.ts`.
//
// Copies use the client's own connections, so a copy pins the client to its cluster like any other
// result. When a restore shuts those connections down, the copies share a new set that nothing else
// can use. That's safe because a copy only reads, and replaces everything from the old cluster.

import { checkArgument } from "@quorate/contracts/adapter-kit";
import type { Change, Changes } from "@quorate/state";
import { ClientCalls } from "../calls.ts";
import { argumentSchemas, type ClientCopyOptions, type ConnectSettings } from "../options.ts";
import { CopyFeed } from "./copy-feed.ts";
import { LocalCopy } from "./local-copy.ts";

/** A state's tables, as functions that resolve with a local copy. */
export type Copies<S> = {
  readonly [Name in keyof S]: {
    readonly [Alias in keyof Changes<S>[Name]]: Changes<S>[Name][Alias] extends () => AsyncIterable<
      Change<infer Value>
    >
      ? (options?: ClientCopyOptions) => Promise<LocalCopy<Value>>
      : never;
  };
};

export class OpenCopies {
  readonly #settings: ConnectSettings;
  readonly #feeds = new Set<CopyFeed>();
  #calls: ClientCalls;
  #isClosed = false;

  constructor(calls: ClientCalls, settings: ConnectSettings) {
    this.#calls = calls;
    this.#settings = settings;
  }

  async open(table: string, options: ClientCopyOptions = {}): Promise<LocalCopy<unknown>> {
    checkArgument(argumentSchemas.copy, "options", options);
    const parts = { settings: this.#settings, calls: () => this.#usableCalls() };
    const feed = new CopyFeed(table, options, parts);
    this.#feeds.add(feed);
    feed.signal.addEventListener("abort", () => this.#feeds.delete(feed));
    if (this.#isClosed) feed.close();
    await feed.start();
    return new LocalCopy(feed);
  }

  close(): void {
    this.#isClosed = true;
    for (const feed of this.#feeds) feed.close();
    this.#calls.close();
  }

  #usableCalls(): ClientCalls {
    if (this.#calls.failure !== undefined) this.#calls = new ClientCalls(this.#settings);
    return this.#calls;
  }
}
