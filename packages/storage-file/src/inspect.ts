// Reports on the contents and integrity of a stopped node's log and snapshots, for `quorate log
// verify` and `quorate log show`. This runs the same checks as `load`, but never modifies the
// directory.

import { existsSync } from "node:fs";
import { resolve } from "node:path";
import {
  type ChecksummedSnapshot,
  type Entry,
  type EntryId,
  fullCodeOf,
  type HardState,
  isQuorateError,
  type StoreIdentity,
} from "@quorate/contracts";
import {
  asStorageFailure,
  checkArgument,
  checkRuntime,
  dataLocked,
  schema,
} from "@quorate/contracts/adapter-kit";
import type { EntryIndex } from "./log/entry-index.ts";
import { type FileSystem, nodeFileSystem, numbersIn, type Place } from "./disk/file-system.ts";
import { batchKinds } from "./log/format.ts";
import { readHardStateSlots, checkLogAgainstSlot } from "./log/hard-state-slots.ts";
import { readIdentity, checkLogAgainstIdentity } from "./log/identity-file.ts";
import type { LockName } from "./disk/lock.ts";
import { readEntries } from "./log/log-reader.ts";
import { readMetadata } from "./log/metadata-file.ts";
import { Recovery } from "./log/recovery.ts";
import { segmentPath } from "./log/segment-files.ts";
import {
  openSnapshotFile,
  snapshotName,
  snapshotPath,
  unfinishedSnapshotName,
  verifySnapshotFile,
} from "./snapshots/snapshot-file.ts";

/** Describes corrupt data found in a data directory. */
export type Corruption = {
  /** `QUORATE_LOG_CORRUPT`, `QUORATE_SNAPSHOT_CORRUPT` or `QUORATE_VERSION_MISMATCH`. */
  readonly code: string;
  readonly file: string;
  /** The byte offset within `file`. */
  readonly offset: number;
  readonly expected: string;
  readonly found: string;
  /** An explanation, for operators, of what the corruption means. */
  readonly means: string;
  readonly remedy: string;
};

export type SegmentReport = {
  readonly file: string;
  readonly sizeBytes: number;
  /** The length of the valid prefix of the file. */
  readonly usedBytes: number;
  /**
   * A `spare` segment is preallocated but unused. An `unread` one was skipped due to earlier
   * corruption.
   */
  readonly state: "used" | "spare" | "unread";
  /** The range of entries in this segment, or undefined if it doesn't contain any. */
  readonly entries: IndexRange | undefined;
};

/** Summarizes a log. If the log is corrupt, this only covers the part before the corruption. */
export type LogReport = {
  readonly directory: string;
  readonly identity: StoreIdentity | undefined;
  /** The value saved by `LogStorage.writeMetadata`, or undefined if it's missing or corrupt. */
  readonly metadata: string | undefined;
  readonly hardState: HardState;
  /**
   * The entry just before the start of the log. If the log is corrupt, this is the entry just
   * before the first readable one.
   */
  readonly base: EntryId;
  /**
   * The last entry before the end of the log or any corruption. Equals `base` if the log is empty.
   */
  readonly last: EntryId;
  readonly configurations: readonly Entry[];
  readonly segments: readonly SegmentReport[];
  /**
   * Leftover bytes from a write that was interrupted by a crash. The write was never acknowledged,
   * so the node will discard them the next time it starts.
   */
  readonly torn:
    | { readonly file: string; readonly offset: number; readonly bytes: number }
    | undefined;
  /**
   * True if the log ends with a seal, which prevents corruption in the last write from being
   * mistaken for a torn write.
   */
  readonly isSealed: boolean;
  /** Undefined if the log is intact. */
  readonly corruption: Corruption | undefined;
};

/** A log entry, along with where it's stored on disk. */
export type ReportedEntry = Entry & { readonly file: string; readonly offset: number };

/** The result of `inspectFileLog`. */
export type LogInspection = {
  readonly report: LogReport;
  /** Yields the log's entries within `range` in order, skipping indexes that aren't in the log. */
  entries(range: IndexRange): AsyncIterable<ReportedEntry>;
};

export type SnapshotReport = {
  readonly file: string;
  readonly index: number;
  /** The snapshot metadata from the file header, or undefined if the header is unreadable. */
  readonly stored: ChecksummedSnapshot | undefined;
  /** Undefined if the file is intact. */
  readonly corruption: Corruption | undefined;
};

/** The result of `inspectFileSnapshots`. */
export type SnapshotsReport = {
  readonly directory: string;
  /** Sorted by ascending index. On startup, the node restores the last one. */
  readonly snapshots: readonly SnapshotReport[];
  /** Partially written snapshot files, which the node will delete the next time it starts. */
  readonly unfinished: readonly string[];
};

/** Both ends are inclusive. */
type IndexRange = { readonly firstIndex: number; readonly lastIndex: number };

const existingPath = schema.is(
  "an existing path",
  (path) => typeof path === "string" && existsSync(path),
);
const readAtOnceBytes = 1024 * 1024;

const meanings: Readonly<Record<string, string>> = {
  QUORATE_LOG_CORRUPT:
    "The corrupt data either was acknowledged or is needed to verify acknowledged data. Unlike " +
    "a torn write, it can't be safely discarded.",
  QUORATE_SNAPSHOT_CORRUPT:
    "The log entries covered by this snapshot have been deleted, so the state can't be rebuilt " +
    "from this directory.",
  "QUORATE_VERSION_MISMATCH/files":
    "Either the file was written by a newer version of Quorate, or its version number is corrupt.",
};

/**
 * Reads and verifies a stopped node's entire log. Corruption is reported in the result rather than
 * thrown.
 *
 * @throws QuorateError `QUORATE_DATA_LOCKED` if a running node is using the directory, or
 *   `QUORATE_STORAGE_FAILED` if a file can't be read.
 */
export async function inspectFileLog(directory: string): Promise<LogInspection> {
  checkRuntime();
  checkArgument(existingPath, "directory", directory);
  return inspectLogIn(resolve(directory), nodeFileSystem);
}

/**
 * Reads and verifies all of a stopped node's snapshots. Corruption is reported in the result rather
 * than thrown.
 *
 * @throws QuorateError `QUORATE_DATA_LOCKED` if a running node is using the directory, or
 *   `QUORATE_STORAGE_FAILED` if a file can't be read.
 */
export async function inspectFileSnapshots(directory: string): Promise<SnapshotsReport> {
  checkRuntime();
  checkArgument(existingPath, "directory", directory);
  return inspectSnapshotsIn(resolve(directory), nodeFileSystem);
}

export function inspectLogIn(directory: string, fileSystem: FileSystem): Promise<LogInspection> {
  return whileUnlocked({ fileSystem, directory }, "lock", inspectLog);
}

export function inspectSnapshotsIn(
  directory: string,
  fileSystem: FileSystem,
): Promise<SnapshotsReport> {
  return whileUnlocked({ fileSystem, directory }, "snapshot-lock", inspectSnapshots);
}

async function inspectSnapshots(place: Place, names: readonly string[]): Promise<SnapshotsReport> {
  const snapshots: SnapshotReport[] = [];
  for (const index of numbersIn(names, snapshotName)) {
    const [snapshot, ofHeader] = await orCorruption(() => openSnapshotFile(place, index));
    const [, ofContent] = await orCorruption(async () => {
      if (snapshot !== undefined) await verifySnapshotFile(place.fileSystem, snapshot);
    });
    const file = snapshotPath(place, index);
    snapshots.push({ file, index, stored: snapshot?.stored, corruption: ofHeader ?? ofContent });
  }
  const unfinished = names.filter((name) => unfinishedSnapshotName.test(name));
  return { directory: place.directory, snapshots, unfinished };
}

/**
 * Calls `look` with the directory listing. Throws `QUORATE_DATA_LOCKED` if the directory is locked
 * either before or after the call, because a running node's writes could look like corruption.
 */
async function whileUnlocked<Result>(
  { fileSystem, directory }: Place,
  lockName: LockName,
  look: (place: Place, names: readonly string[]) => Promise<Result>,
): Promise<Result> {
  const reject = async (): Promise<void> => {
    const holder = await fileSystem.holder(directory, lockName);
    if (holder !== undefined) throw dataLocked({ directory, holder });
  };
  try {
    await reject();
    const result = await look({ fileSystem, directory }, await fileSystem.list(directory));
    await reject();
    return result;
  } catch (cause) {
    throw asStorageFailure(cause, { action: "inspect", path: directory });
  }
}

async function inspectLog(place: Place, names: readonly string[]): Promise<LogInspection> {
  const recovery = new Recovery(place, names);
  const [identity, ofIdentity] = await orCorruption(() => readIdentity(place, names));
  const [metadata, ofMetadata] = await orCorruption(() => readMetadata(place, names));
  const [slot, ofSlots] = await orCorruption(() => readHardStateSlots(place, names));
  const [log, ofLog] = await orCorruption(() => recovery.run(slot?.base.index));
  const [, betweenFiles] = await orCorruption(async () => {
    checkLogAgainstIdentity(place, identity, log);
    checkLogAgainstSlot(place, slot, log);
  });
  const { index, hardState, configurations } = recovery.replay;
  // An early compaction may be recorded only in the hard state slots, so apply it here.
  if (slot !== undefined && betweenFiles === undefined && index.has(slot.base)) {
    index.compactTo(slot.base);
  }
  const unread = { sizeBytes: 0, usedBytes: 0, state: "unread" } as const;
  const isTorn = log !== undefined && log.tornBytes > 0;
  const report: LogReport = {
    directory: place.directory,
    identity: identity?.identity,
    metadata,
    hardState,
    base: index.readableBase,
    last: { index: index.lastIndex, term: index.lastTerm },
    configurations: configurations.filter((entry) => index.has(entry)),
    segments: recovery.segmentIds.map((id) => ({
      file: segmentPath(place, id),
      ...(recovery.segments.get(id) ?? unread),
      entries: index.entriesIn(id),
    })),
    torn: isTorn
      ? { file: log.end.segment.path, offset: log.end.offset, bytes: log.tornBytes }
      : undefined,
    isSealed: log?.end.lastKind === batchKinds.seal,
    corruption: ofSlots ?? ofLog ?? ofIdentity ?? ofMetadata ?? betweenFiles,
  };
  return { report, entries: (range) => entriesOf(place, index, range) };
}

async function* entriesOf(
  place: Place,
  index: EntryIndex,
  range: IndexRange,
): AsyncIterable<ReportedEntry> {
  const lastIndex = Math.min(range.lastIndex, index.lastIndex);
  for (let next = Math.max(range.firstIndex, index.readableBase.index + 1); next <= lastIndex;) {
    const entries = await readEntries(
      { place, index },
      { firstIndex: next, lastIndex, maxBytes: readAtOnceBytes },
    );
    for (const entry of entries) {
      const { segmentId, offset } = index.locationOf(entry.index);
      yield { ...entry, file: segmentPath(place, segmentId), offset };
      next = entry.index + 1;
    }
  }
}

/** Calls `read`, and converts a corruption error into a `Corruption`. Other errors are rethrown. */
async function orCorruption<Value>(
  read: () => Promise<Value>,
): Promise<[value?: Value | undefined, corruption?: Corruption]> {
  try {
    return [await read()];
  } catch (error) {
    if (!isQuorateError(error)) throw error;
    const means = meanings[fullCodeOf(error)];
    if (means === undefined) throw error;
    const { file, offset, expected, found, version } = error.details;
    const corruption = {
      code: error.code,
      file: String(file),
      offset: typeof offset === "number" ? offset : 0,
      expected: typeof expected === "string" ? expected : "a known format",
      found: typeof found === "string" ? found : `format version ${String(version)}`,
      means,
      remedy: error.hint,
    };
    return [undefined, corruption];
  }
}
