// Tests the log storage suite itself: a correct store passes, and each defect fails the test that
// forbids it. The store is defined here, because this package depends on no adapter.

import { describe as nodeDescribe, test as nodeTest } from "node:test";
import { describe, expect, test } from "vitest";
import {
  type Entry,
  type EntryId,
  type HardState,
  type LogRange,
  type LogStorage,
  QuorateError,
  type StoreIdentity,
} from "@quorate/contracts";
import { logStorageConformance, type TestFramework } from "../src/index.ts";
import { collectLaws } from "./suite-runner.ts";

type Disk = {
  identity: StoreIdentity | undefined;
  hardState: HardState;
  base: EntryId;
  entries: readonly Entry[];
  metadata: string | undefined;
};

/** The defects that a test can select. */
type Mistake =
  | "none"
  | "claims that it is durable"
  | "initialises twice"
  | "never replaces its identity"
  | "forgets the metadata"
  | "drops metadata in flight when it closes"
  | "forgets the identity"
  | "forgets the vote"
  | "keeps what a truncation removes"
  | "truncates one entry too many"
  | "takes entries that leave a gap"
  | "takes a hard state although it rejects the entries"
  | "loses the last write"
  | "resolves writes in reverse"
  | "applies a write late"
  | "reads one byte too many"
  | "returns nothing over maxBytes"
  | "reads outside of the log"
  | "reads what is there later"
  | "hands out bytes that it goes on using"
  | "goes on after close"
  | "keeps configurations that were truncated"
  | "begins a term run at every write"
  | "keeps the base among the entries"
  | "keeps the log of another term"
  | "ignores a base after the end"
  | "moves the base back"
  | "forgets the base"
  | "forgets the vote when it compacts"
  | "compacts late"
  | "resolves a compaction late"
  | "takes a compaction's base for an entry of term 0";

const reject = (code: string, reason?: string): QuorateError =>
  new QuorateError({ code, reason, message: code, hint: code });

class ArrayStorage implements LogStorage {
  readonly supports: { readonly durable: boolean };
  readonly #disk: Disk;
  readonly #mistake: Mistake;
  readonly #configurations: Entry[] = [];
  readonly #shared = new Uint8Array(8);
  #isClosed = false;
  #waiting: (() => void)[] = [];

  constructor(disk: Disk, mistake: Mistake) {
    this.#disk = disk;
    this.#mistake = mistake;
    this.supports = { durable: mistake === "claims that it is durable" };
  }

  async load(): ReturnType<LogStorage["load"]> {
    this.#checkOpen();
    const { identity, hardState, base, entries } = this.#disk;
    const isRunStart = (entry: Entry, position: number): boolean =>
      this.#mistake === "begins a term run at every write" ||
      entry.term !== entries[position - 1]?.term;
    const configurations = entries.filter(({ kind }) => kind === "configuration");
    return {
      identity: this.#mistake === "forgets the identity" ? undefined : identity,
      hardState,
      log: {
        base,
        lastIndex: base.index + entries.length,
        termRuns: entries
          .filter(isRunStart)
          .map(({ index, term }) => ({ firstIndex: index, term })),
      },
      configurations:
        this.#mistake === "keeps configurations that were truncated"
          ? this.#configurations
          : configurations,
      metadata: this.#mistake === "forgets the metadata" ? undefined : this.#disk.metadata,
    };
  }

  async initialise(identity: StoreIdentity): Promise<void> {
    this.#checkOpen();
    const { hardState, base, entries } = this.#disk;
    const hasData = hardState.term > 0 || base.index + entries.length > 0;
    const isFixed = hasData || this.#mistake === "never replaces its identity";
    const isAllowed =
      this.#disk.identity === undefined || !isFixed || this.#mistake === "initialises twice";
    if (!isAllowed) throw reject("QUORATE_STORAGE_REJECTED", "alreadyInitialised");
    this.#disk.identity = identity;
  }

  async writeMetadata(metadata: string): Promise<void> {
    this.#checkOpen();
    if (this.#mistake === "drops metadata in flight when it closes") await Promise.resolve();
    if (!this.#isClosed) this.#disk.metadata = metadata;
  }

  async write(write: Parameters<LogStorage["write"]>[0]): Promise<void> {
    this.#checkOpen();
    if (this.#mistake === "applies a write late") await Promise.resolve();
    const disk = this.#disk;
    const kept =
      (write.truncateFrom ?? disk.base.index + disk.entries.length + 1) - disk.base.index - 1;
    const keptEntries = disk.entries.slice(
      0,
      Math.max(0, this.#mistake === "truncates one entry too many" ? kept - 1 : kept),
    );
    const log = [
      ...(this.#mistake === "keeps what a truncation removes" ? disk.entries : keptEntries),
      ...write.entries,
    ];
    if (this.#mistake === "takes a hard state although it rejects the entries") {
      this.#takeHardState(write.hardState);
    }
    if (kept < 0 || kept > disk.entries.length) {
      throw reject("QUORATE_STORAGE_REJECTED", "invalidWrite");
    }
    const isGap = log.some(
      (entry, position) =>
        entry.index !== disk.base.index + position + 1 ||
        entry.term < (log[position - 1] ?? disk.base).term,
    );
    if (isGap && this.#mistake !== "takes entries that leave a gap") {
      throw reject("QUORATE_STORAGE_REJECTED", "invalidWrite");
    }
    this.#takeHardState(write.hardState);
    disk.entries = log;
    this.#configurations.push(...write.entries.filter(({ kind }) => kind === "configuration"));
    if (this.#mistake === "resolves writes in reverse") await this.#inReverse();
  }

  async read({ firstIndex, lastIndex, maxBytes }: LogRange): Promise<readonly Entry[]> {
    this.#checkOpen();
    const { base, entries } = this.#disk;
    const isOutside =
      firstIndex <= base.index || lastIndex < firstIndex || lastIndex > base.index + entries.length;
    if (isOutside && this.#mistake !== "reads outside of the log") {
      throw reject("QUORATE_OUT_OF_RANGE");
    }
    if (this.#mistake === "reads what is there later") {
      for (let turn = 0; turn < 5; turn += 1) await Promise.resolve();
    }
    const found: Entry[] = [];
    let bytes = this.#mistake === "reads one byte too many" ? -1 : 0;
    for (const entry of this.#disk.entries.slice(
      Math.max(0, firstIndex - base.index - 1),
      lastIndex - base.index,
    )) {
      bytes += entry.data.length;
      const isFirst = found.length === 0 && this.#mistake !== "returns nothing over maxBytes";
      if (bytes > maxBytes && !isFirst) break;
      found.push(
        this.#mistake === "hands out bytes that it goes on using" ? this.#reusing(entry) : entry,
      );
    }
    return found;
  }

  async compact(base: EntryId): Promise<void> {
    this.#checkOpen();
    if (this.#mistake === "compacts late") {
      for (let turn = 0; turn < 5; turn += 1) await Promise.resolve();
    }
    const disk = this.#disk;
    const position = base.index - disk.base.index - 1;
    if (position < 0) {
      if (this.#mistake === "moves the base back") disk.base = base;
      return;
    }
    if (position >= disk.entries.length && this.#mistake === "ignores a base after the end") {
      return;
    }
    const hasTerm =
      disk.entries[position]?.term === base.term ||
      this.#mistake === "keeps the log of another term";
    const dropped = this.#mistake === "keeps the base among the entries" ? position : position + 1;
    disk.entries = hasTerm ? disk.entries.slice(dropped) : [];
    disk.base =
      this.#mistake === "takes a compaction's base for an entry of term 0"
        ? { ...base, term: 0 }
        : base;
    if (this.#mistake === "forgets the vote when it compacts") {
      disk.hardState = { term: 0, votedFor: undefined };
    }
    if (this.#mistake === "resolves a compaction late") {
      for (let turn = 0; turn < 5; turn += 1) await Promise.resolve();
    }
  }

  async close(): Promise<void> {
    if (!this.#isClosed && this.#mistake === "loses the last write") {
      this.#disk.entries = this.#disk.entries.slice(0, -1);
    }
    if (this.#mistake === "forgets the base") this.#disk.base = { index: 0, term: 0 };
    this.#isClosed = true;
  }

  #checkOpen(): void {
    if (this.#isClosed && this.#mistake !== "goes on after close") throw reject("QUORATE_CLOSED");
  }

  #takeHardState(hardState: HardState | undefined): void {
    if (hardState === undefined) return;
    this.#disk.hardState =
      this.#mistake === "forgets the vote" ? { ...hardState, votedFor: undefined } : hardState;
  }

  #reusing(entry: Entry): Entry {
    if (entry.data.length > this.#shared.length) return entry;
    this.#shared.set(entry.data);
    return { ...entry, data: this.#shared.subarray(0, entry.data.length) };
  }

  #inReverse(): Promise<void> {
    return new Promise((resolve) => {
      this.#waiting.unshift(resolve);
      setImmediate(() => {
        for (const one of this.#waiting.splice(0)) one();
      });
    });
  }
}

/**
 * Runs the suite on a store that makes this mistake; returns the titles of the laws that it broke.
 */
async function brokenLaws(mistake: Mistake): Promise<readonly string[]> {
  const bodies = new Map<string, () => Promise<void> | void>();
  const framework: TestFramework = {
    describe: (_title, body) => body(),
    test: (title, body) => bodies.set(title, body),
    log: () => {},
  };
  logStorageConformance(framework, {
    name: "array",
    newLocation: (): Disk => ({
      identity: undefined,
      hardState: { term: 0, votedFor: undefined },
      base: { index: 0, term: 0 },
      entries: [],
      metadata: undefined,
    }),
    open: (disk) => new ArrayStorage(disk, mistake),
    supports: { durable: false },
    runs: 5,
  });
  const broken: string[] = [];
  for (const [title, body] of bodies) {
    try {
      await body();
    } catch {
      broken.push(title);
    }
  }
  return broken;
}

/** The law that each mistake breaks. */
const caught: readonly { readonly mistake: Mistake; readonly law: string }[] = [
  { mistake: "claims that it is durable", law: "reports the expected guarantees" },
  { mistake: "initialises twice", law: "rejects a second call to initialise() after a vote" },
  {
    mistake: "never replaces its identity",
    law: "initialise() replaces the identity until there is a term or an entry",
  },
  {
    mistake: "forgets the metadata",
    law: "writeMetadata() replaces earlier metadata without affecting the log, term or vote",
  },
  {
    mistake: "drops metadata in flight when it closes",
    law: "close() waits for a pending metadata write",
  },
  {
    mistake: "forgets the identity",
    law: "initialise() persists the identity and leaves everything else empty",
  },
  { mistake: "forgets the vote", law: "persists the latest term and vote" },
  {
    mistake: "keeps what a truncation removes",
    law: "truncation deletes the entry at truncateFrom and all later entries",
  },
  {
    mistake: "truncates one entry too many",
    law: "truncation deletes the entry at truncateFrom and all later entries",
  },
  {
    mistake: "takes entries that leave a gap",
    law: "a rejected write doesn't affect other writes in flight",
  },
  {
    mistake: "takes a hard state although it rejects the entries",
    law: "rejects the whole write and remains usable: entries that overlap the log",
  },
  { mistake: "loses the last write", law: "combines entries from many writes into a single log" },
  {
    mistake: "resolves writes in reverse",
    law: "concurrent writes resolve in call order",
  },
  {
    mistake: "applies a write late",
    law: "a read sees earlier writes that are still in flight",
  },
  { mistake: "reads one byte too many", law: "stops reading before the data exceeds maxBytes" },
  {
    mistake: "returns nothing over maxBytes",
    law: "returns at least one entry, even if it exceeds maxBytes",
  },
  { mistake: "reads outside of the log", law: "rejects a read from an empty log" },
  {
    mistake: "reads what is there later",
    law: "a read isn't affected by a truncation that starts after it",
  },
  {
    mistake: "hands out bytes that it goes on using",
    law: "later operations don't modify data that has already been read",
  },
  { mistake: "goes on after close", law: "rejects all calls after close()" },
  {
    mistake: "keeps configurations that were truncated",
    law: "a single write can replace entries, updating term runs and configurations",
  },
  {
    mistake: "begins a term run at every write",
    law: "combines entries from many writes into a single log",
  },
  {
    mistake: "keeps the base among the entries",
    law: "compacting to any entry keeps exactly the entries after it",
  },
  {
    mistake: "keeps the log of another term",
    law:
      "compacting to a base with a lower term than the entry at that index " +
      "discards the whole log and continues from that base",
  },
  {
    mistake: "ignores a base after the end",
    law:
      "compacting to a base just past the end of the log discards " +
      "the whole log and continues from that base",
  },
  {
    mistake: "moves the base back",
    law: "compacting to the current base or an earlier one has no effect",
  },
  {
    mistake: "forgets the base",
    law: "an empty log can be compacted, and continues from the new base",
  },
  {
    mistake: "forgets the vote when it compacts",
    law: "compaction doesn't affect the identity, term or vote",
  },
  { mistake: "compacts late", law: "concurrent compactions and writes are applied in call order" },
  {
    mistake: "resolves a compaction late",
    law: "concurrent compactions and writes resolve in call order",
  },
  {
    mistake: "takes a compaction's base for an entry of term 0",
    law: "rejects the whole write and remains usable: an entry with a lower term than the base",
  },
];

describe("the storage suite", () => {
  test("passes a correct store", async () => {
    expect(await brokenLaws("none")).toEqual([]);
  });

  test.each(caught)("catches a store that $mistake", async ({ mistake, law }) => {
    expect(await brokenLaws(mistake)).toContain(law);
  });

  test("lists the laws that an adapter cannot keep, with the reason", () => {
    const { bodies, inapplicable } = collectLaws((framework) =>
      logStorageConformance(framework, {
        name: "array",
        newLocation: () => ({}),
        open: () => Promise.reject(new Error("not opened here")),
        supports: { durable: false },
        cannotLock: "it has no files",
      }),
    );
    expect([...bodies.keys()].join()).not.toContain("a second process");
    expect(inapplicable).toHaveLength(15);
    expect(inapplicable).toContain(
      "a second process can't open the store until the first " +
        "has closed it (reason: it has no files)",
    );
  });

  test("fits the functions of node:test and of vitest", () => {
    const frameworks: readonly TestFramework[] = [
      { describe: nodeDescribe, test: nodeTest },
      { describe, test },
    ];
    expect(frameworks).toHaveLength(2);
  });
});
