// Tests the snapshot suite itself: a correct store passes, and each defect fails the test that
// forbids it. The store is defined here, because this package depends on no adapter.

import { describe, expect, test } from "vitest";
import {
  QuorateError,
  type SnapshotPosition,
  type SnapshotReader,
  type SnapshotStore,
  type SnapshotWriter,
  type StoredSnapshot,
} from "@quorate/contracts";
import { crc32 } from "@quorate/contracts/adapter-kit";
import { snapshotStoreConformance } from "../src/index.ts";
import { brokenLaws, collectLaws } from "./suite-runner.ts";

type Stored = { readonly stored: StoredSnapshot; readonly content: readonly number[] };
type Disk = { latest: Stored | undefined };

/** The defects that a test can select. */
type Mistake =
  | "none"
  | "shows what is not committed"
  | "forgets the latest on restart"
  | "forgets the outgoing voters"
  | "forgets the ticket"
  | "loses the last byte"
  | "computes another checksum"
  | "takes whatever was expected"
  | "drops the old one when it rejects the new one"
  | "takes stale snapshots"
  | "lets the slower one win"
  | "writes on after commit"
  | "mixes two writers"
  | "counts no bytes"
  | "overwrites chunks"
  | "reports a replaced snapshot as lost"
  | "reads over the end"
  | "reads the newer one"
  | "goes on after close"
  | "fails the second close";

const reject = (code: string): QuorateError =>
  new QuorateError({ code, message: code, hint: code });

class ArraySnapshotStore implements SnapshotStore {
  readonly #disk: Disk;
  readonly #mistake: Mistake;
  readonly #mixed: number[] = [];
  #isClosed = false;

  constructor(disk: Disk, mistake: Mistake) {
    this.#disk = disk;
    this.#mistake = mistake;
  }

  async load(): Promise<StoredSnapshot | undefined> {
    this.#check();
    return this.#disk.latest?.stored;
  }

  async create(position: SnapshotPosition): Promise<SnapshotWriter> {
    this.#check();
    this.#rejectStale(position, "takes stale snapshots");
    const content: number[] = this.#mistake === "mixes two writers" ? this.#mixed : [];
    let isOver = false;
    const check = (): void => {
      this.#check();
      if (isOver && this.#mistake !== "writes on after commit") throw reject("QUORATE_CLOSED");
    };
    const describeContent = (): StoredSnapshot => this.#describe(position, content);
    const mistake = this.#mistake;
    return {
      get sizeBytes() {
        return mistake === "counts no bytes" ? 0 : content.length;
      },
      write: async (chunk) => {
        check();
        for (const byte of chunk) content.push(byte);
        if (mistake === "overwrites chunks") chunk.fill(0);
        if (mistake === "shows what is not committed") {
          this.#disk.latest = { stored: describeContent(), content };
        }
      },
      commit: async (expected) => {
        check();
        isOver = true;
        const stored = describeContent();
        const fits =
          stored.sizeBytes === expected?.sizeBytes && stored.checksum === expected.checksum;
        if (expected !== undefined && !fits && mistake !== "takes whatever was expected") {
          if (mistake === "drops the old one when it rejects the new one") {
            this.#disk.latest = undefined;
          }
          throw reject("QUORATE_SNAPSHOT_CORRUPT");
        }
        this.#rejectStale(position, "lets the slower one win");
        this.#disk.latest = { stored, content };
        return stored;
      },
      abort: async () => void (isOver = true),
    };
  }

  async openLatest(): Promise<SnapshotReader | undefined> {
    this.#check();
    const opened = this.#disk.latest;
    if (opened === undefined) return undefined;
    let isClosed = false;
    return {
      snapshot: opened.stored,
      read: async (offsetBytes, lengthBytes) => {
        this.#check();
        if (isClosed) throw reject("QUORATE_CLOSED");
        const { content } =
          this.#mistake === "reads the newer one" ? (this.#disk.latest ?? opened) : opened;
        const found = Uint8Array.from(content.slice(offsetBytes, offsetBytes + lengthBytes));
        if (this.#mistake !== "reads over the end" || found.length === 0) return found;
        const padded = new Uint8Array(lengthBytes);
        padded.set(found);
        return padded;
      },
      close: async () => void (isClosed = true),
    };
  }

  findLostFile(): string | undefined {
    const wasReplaced = (this.#disk.latest?.stored.index ?? 0) > 1;
    return wasReplaced && this.#mistake === "reports a replaced snapshot as lost" ? "a" : undefined;
  }

  async close(): Promise<void> {
    if (this.#isClosed && this.#mistake === "fails the second close") {
      throw reject("QUORATE_CLOSED");
    }
    this.#isClosed = true;
    if (this.#mistake === "forgets the latest on restart") this.#disk.latest = undefined;
  }

  #check(): void {
    if (this.#isClosed && this.#mistake !== "goes on after close") throw reject("QUORATE_CLOSED");
  }

  #rejectStale({ index }: SnapshotPosition, mistake: Mistake): void {
    if (this.#mistake === mistake || index > (this.#disk.latest?.stored.index ?? 0)) return;
    throw reject("QUORATE_SNAPSHOT_STALE");
  }

  #describe(position: SnapshotPosition, content: number[]): StoredSnapshot {
    if (this.#mistake === "loses the last byte") content.pop();
    const configuration = { ...position.configuration };
    if (this.#mistake === "forgets the outgoing voters") delete configuration.outgoing;
    if (this.#mistake === "forgets the ticket") delete configuration.ticket;
    const checksum =
      this.#mistake === "computes another checksum"
        ? content.length
        : crc32(Uint8Array.from(content));
    return { ...position, configuration, sizeBytes: content.length, checksum };
  }
}

const lawsOf = (mistake: Mistake) =>
  collectLaws((framework) =>
    snapshotStoreConformance(framework, {
      name: "array",
      newLocation: (): Disk => ({ latest: undefined }),
      open: (disk) => new ArraySnapshotStore(disk, mistake),
      isDurable: false,
    }),
  );

describe("the snapshot suite", () => {
  test("passes a correct store", async () => {
    expect(await brokenLaws(lawsOf("none"))).toEqual([]);
  });

  test.each<{ mistake: Mistake; law: string }>([
    {
      mistake: "shows what is not committed",
      law: "a snapshot doesn't become the latest until it's committed",
    },
    { mistake: "forgets the latest on restart", law: "replaces the previous snapshot" },
    {
      mistake: "forgets the outgoing voters",
      law: "persists a snapshot written in 1000-byte chunks",
    },
    {
      mistake: "forgets the ticket",
      law: "persists a snapshot written in 1000-byte chunks",
    },
    { mistake: "overwrites chunks", law: "doesn't modify the chunks that it's given" },
    {
      mistake: "reports a replaced snapshot as lost",
      law: "findLostFile() ignores files that the store itself replaced",
    },
    { mistake: "loses the last byte", law: "persists a 1-byte snapshot" },
    { mistake: "computes another checksum", law: "persists a 65536-byte snapshot" },
    {
      mistake: "takes whatever was expected",
      law: "rejects a checksum mismatch and keeps the previous snapshot",
    },
    {
      mistake: "drops the old one when it rejects the new one",
      law: "rejects an expected size that's too small and keeps the previous snapshot",
    },
    {
      mistake: "takes stale snapshots",
      law: "rejects a snapshot that isn't newer than the latest one",
    },
    {
      mistake: "lets the slower one win",
      law: "keeps the newer of two snapshots that are written concurrently",
    },
    { mistake: "writes on after commit", law: "closes the writer" },
    {
      mistake: "mixes two writers",
      law: "concurrent writers for the same index don't interfere with each other",
    },
    {
      mistake: "counts no bytes",
      law: "appends at the writer's sizeBytes, even when chunks are views into a larger buffer",
    },
    {
      mistake: "reads over the end",
      law: "can read any range, and return a short or empty result at the end of the snapshot",
    },
    {
      mistake: "reads the newer one",
      law: "can keep reading a snapshot after it has been replaced",
    },
    {
      mistake: "goes on after close",
      law: "rejects all calls after close(), including calls to writers and readers",
    },
    {
      mistake: "fails the second close",
      law: "close() is idempotent, even when called concurrently",
    },
  ])("catches a store that $mistake", async ({ mistake, law }) => {
    expect(await brokenLaws(lawsOf(mistake), law)).toEqual([law]);
  });

  test("lists the cases that do not apply to an adapter, with the reason", () => {
    const { inapplicable } = collectLaws((framework) =>
      snapshotStoreConformance(framework, {
        name: "array",
        newLocation: () => ({}),
        open: () => Promise.reject(new Error("not opened here")),
        cannotLock: "it has no files",
      }),
    );
    expect(inapplicable).toContain(
      "a second process can't open the store until the first " +
        "has closed it (reason: it has no files)",
    );
  });
});

test.each([
  { text: "", checksum: 0 },
  { text: "123456789", checksum: 0xcbf43926 },
  { text: "The quick brown fox jumps over the lazy dog", checksum: 0x414fa339 },
])("crc32 of '$text' is the same as in zlib", ({ text, checksum }) => {
  const bytes = new TextEncoder().encode(text);
  expect(crc32(bytes)).toBe(checksum);
  expect(crc32(bytes.subarray(4), crc32(bytes.subarray(0, 4)))).toBe(checksum);
});
