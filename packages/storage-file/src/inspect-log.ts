// Reports the contents of a log and its damage, for people and tools. Never changes anything.

import { join, resolve } from "node:path";
import { type Entry, type EntryId, type HardState, isQuorateError, type StoreIdentity } from "@quorate/contracts";
import { dataLocked, storageFailed } from "@quorate/contracts/adapter-kit";
import { type Damage, damageOf } from "./damage.ts";
import type { EntryIndex } from "./entry-index.ts";
import { type FileSystem, nodeFileSystem, type Place } from "./file-system.ts";
import { readHardStateSlots, refuseForgottenVote } from "./hard-state-slots.ts";
import { readIdentity, refuseOtherLog } from "./identity-file.ts";
import type { LockName } from "./lock.ts";
import { readEntries } from "./log-reader.ts";
import { type ReadSegment, recoverLog } from "./recovery.ts";
import { segmentFileName, sortNames } from "./segment-files.ts";
import { directoryOf } from "./options.ts";

/** One segment file. */
export type SegmentReport = {
  readonly file: string;
  readonly sizeBytes: number;
  /** Number of valid bytes from the beginning of the file. */
  readonly usedBytes: number;
  /** `spare`: created ahead of time and not used yet. `unread`: after damage, not read. */
  readonly state: "used" | "spare" | "unread";
  /** The entries in this segment; undefined if it has none. */
  readonly entries: { readonly firstIndex: number; readonly lastIndex: number } | undefined;
};

/** The contents of a log. If the log is damaged, the contents before the damage. */
export type LogReport = {
  readonly directory: string;
  readonly identity: StoreIdentity | undefined;
  readonly hardState: HardState;
  /** The entry before the first one of the log, or before the first readable one if the log is damaged. */
  readonly base: EntryId;
  /** The last entry, or the last one before the damage. Equals `base` if the log is empty. */
  readonly last: EntryId;
  readonly configurations: readonly Entry[];
  readonly segments: readonly SegmentReport[];
  /** The remains of a write that was torn by a crash and never acknowledged. The next start removes them. */
  readonly torn: { readonly file: string; readonly offset: number; readonly bytes: number } | undefined;
  /** Whether the log ends with a seal. Damage to the last write is then not mistaken for a torn write. */
  readonly isSealed: boolean;
  /** Undefined if the log is intact. */
  readonly damage: Damage | undefined;
};

/** An entry and its location. */
export type ReportedEntry = Entry & { readonly file: string; readonly offset: number };

/** The result of `inspectFileLog`: the report, and access to the entries. */
export type LogInspection = {
  readonly report: LogReport;
  /** Yields the entries in this range that the log contains, in order. */
  entries(range: { readonly firstIndex: number; readonly lastIndex: number }): AsyncIterable<ReportedEntry>;
};

const readAtOnceBytes = 1024 * 1024;

/**
 * Reads and verifies the whole log of a stopped server, without changing anything. Damage is part of the result and is not
 * thrown.
 *
 * @throws QuorateError `QUORATE_DATA_LOCKED` if a running server uses the directory, since it changes the log;
 * `QUORATE_STORAGE_FAILED` if a file cannot be read.
 */
export async function inspectFileLog(options: { readonly directory: string }): Promise<LogInspection> {
  return inspectLogOn(directoryOf(options), nodeFileSystem);
}

/** Like `inspectFileLog`, with any file system. */
export async function inspectLogOn(path: string, fileSystem: FileSystem): Promise<LogInspection> {
  const place = { fileSystem, directory: resolve(path) };
  return whileNobodyWrites(place, "lock", async () => inspect(place));
}

/** Runs a function that reads a directory. Throws if a store had the directory open before or afterwards. */
export async function whileNobodyWrites<Result>(
  { fileSystem, directory }: Place,
  lockName: LockName,
  look: () => Promise<Result>,
): Promise<Result> {
  const refuse = async (): Promise<void> => {
    const holder = await fileSystem.holder(directory, lockName);
    if (holder !== undefined) throw dataLocked({ directory, holder });
  };
  try {
    await refuse();
    const result = await look();
    await refuse();
    return result;
  } catch (cause) {
    if (isQuorateError(cause)) throw cause;
    throw storageFailed({ action: "inspect", path: directory, cause });
  }
}

async function inspect(place: Place): Promise<LogInspection> {
  const names = await place.fileSystem.list(place.directory);
  const { segmentIds } = sortNames(names);
  const read: (Omit<ReadSegment, "replay"> & { readonly file: string })[] = [];
  let last: ReadSegment | undefined;
  const take = (found: ReadSegment): void => {
    const { segment, logId, offset, sequence, isSpare } = found;
    const file = join(place.directory, segmentFileName(segment.segmentId));
    read.push({ segment, logId, offset, sequence, isSpare, file });
    last = found;
  };
  const identity = await orDamage(readIdentity(place, names));
  const log = await orDamage(recoverLog(place, segmentIds, take));
  const slot = await orDamage(readHardStateSlots(place, names));
  const replay = last?.replay;
  const index = log.value?.index ?? replay?.index;
  const segments = segmentIds.map((id): SegmentReport => {
    const found = read.find(({ segment }) => segment.segmentId === id);
    const file = join(place.directory, segmentFileName(id));
    if (found === undefined) return { file, sizeBytes: 0, usedBytes: 0, state: "unread", entries: undefined };
    const { sizeBytes } = found.segment;
    const state = found.isSpare ? "spare" : "used";
    return { file, sizeBytes, usedBytes: found.offset, state, entries: index?.entriesIn(id) };
  });
  const { tornBytes = 0, offset = 0, segment } = log.value ?? {};
  const tornFile = join(place.directory, segmentFileName(segment?.segmentId ?? 1));
  const report: LogReport = {
    directory: place.directory,
    identity: identity.value?.identity,
    hardState: replay?.hardState ?? { term: 0, votedFor: undefined },
    base: index?.baseOfPlaces ?? { index: 0, term: 0 },
    last: { index: index?.lastIndex ?? 0, term: index?.lastTerm ?? 0 },
    configurations: replay?.configurations ?? [],
    segments,
    torn: tornBytes > 0 ? { file: tornFile, offset, bytes: tornBytes } : undefined,
    isSealed: log.value?.isSealed ?? false,
    damage:
      log.damage ??
      identity.damage ??
      slot.damage ??
      damageFoundBy(() => {
        if (identity.value !== undefined) refuseOtherLog(place, identity.value, log.value);
        refuseForgottenVote(place, slot.value, log.value);
      }),
  };
  return { report, entries: (range) => entriesOf(place, index, range) };
}

async function orDamage<Value>(
  reading: Promise<Value>,
): Promise<{ readonly value: Value | undefined; readonly damage: Damage | undefined }> {
  try {
    return { value: await reading, damage: undefined };
  } catch (error) {
    const damage = damageOf(error);
    if (damage === undefined) throw error;
    return { value: undefined, damage };
  }
}

function damageFoundBy(check: () => void): Damage | undefined {
  try {
    check();
    return undefined;
  } catch (error) {
    return damageOf(error);
  }
}

async function* entriesOf(
  place: Place,
  index: EntryIndex | undefined,
  range: { readonly firstIndex: number; readonly lastIndex: number },
): AsyncIterable<ReportedEntry> {
  if (index === undefined) return;
  const lastIndex = Math.min(range.lastIndex, index.lastIndex);
  for (let next = Math.max(range.firstIndex, index.baseOfPlaces.index + 1); next <= lastIndex; ) {
    const source = { place, index, findGroup: () => undefined };
    for (const entry of await readEntries(source, { firstIndex: next, lastIndex, maxBytes: readAtOnceBytes })) {
      const { segmentId, offset } = index.placeAt(entry.index);
      yield { ...entry, file: join(place.directory, segmentFileName(segmentId)), offset };
      next = entry.index + 1;
    }
  }
}
