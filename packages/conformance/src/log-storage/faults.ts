// Tests how log storage handles external faults: crashes, corrupted files, full or read-only disks,
// and access from a second process.

import { type LogStorage, messageOf } from "@quorate/contracts";
import type { Entry } from "@quorate/core";
import { CHILD_GROUP, declareKillLaws } from "../child/laws.ts";
import type { KillSubject } from "../child/trials.ts";
import {
  assertCode,
  assertEqual,
  assertRejects,
  assertThat,
  failureOf,
  inFlight,
  range,
  withDeadline,
} from "../harness.ts";
import {
  assertHasHint,
  declareAccessLaws,
  declareFileLaws,
  declareLockLaw,
  noCrashes,
  noSmallDisk,
  type StorageCrash,
} from "../stores.ts";
import {
  append,
  callStorage,
  compact,
  describeCall,
  entries,
  entry,
  initialise,
  scriptedWrites,
  type StorageCall,
  vote,
} from "./calls.ts";
import { declareCorruptionAfterKill } from "./corruption-after-kill.ts";
import { logScripts, openLog } from "./kills.ts";
import {
  compareLoaded,
  LogModel,
  type LogSuite,
  type Opener,
  read,
  restart,
  run,
  withLog,
} from "./model.ts";

/**
 * Covers initialization, every kind of write, a large entry, and compaction both within the log and
 * past its end.
 */
const script: readonly StorageCall[] = [
  initialise,
  ...scriptedWrites,
  append(entries([2, 12], 6)),
  compact(5, 6),
  append([filled(13, 7, 40_000)]),
  compact(20, 8),
  vote(9, "n2", [entry(21, 9, "n1", "configuration")]),
  append(entries([22, 24], 9)),
];

/**
 * An upper bound on the number of writes used to fill a small disk. The disk should fill up long
 * before this.
 */
const mostWrites = 1000;
/** Too large to fit on a small disk, even counting any space that the store has reserved. */
const largeBytes = 16 * 1024 * 1024;

export function declareFaultLaws(suite: LogSuite): void {
  const { options } = suite;
  const subject: KillSubject<StorageCall> = {
    port: "log storage",
    setup: options,
    isNotDurable: options.supports.durable ? undefined : "the store isn't durable",
    simulatesPowerLoss: options.crashes !== undefined,
    start: async (location) => openLog(await options.open(location)),
    scripts: logScripts,
    describe: describeCall,
    failureCodes: ["QUORATE_STORAGE_FAILED"],
  };
  suite.group(CHILD_GROUP, () => {
    declareKillLaws(suite, subject);
    declareLockLaw(suite, subject);
    declareCorruptionAfterKill(suite, subject);
  });
  declareCrashLaw(suite);
  declareFileLaws(suite, {
    corrupt: "QUORATE_LOG_CORRUPT",
    seed: options.seed ?? 1,
    fill: (location) => withLog(options, location, (session) => run(session, ...script)),
    verify: (location) => verify(options, location, script),
  });
  if (options.supports.reservesSpace === true) declareSpaceLaw(suite);
  else declareFullDiskLaw(suite);
  declareAccessLaws(suite, {
    needsNoLock: subject.isNotDurable,
    before: (session) => run(session, append([entry(1, 1, "first")])),
    after: (session) => run(session, append([entry(2, 1, "second")]), restart),
  });
}

function declareCrashLaw({ lawWith, options }: LogSuite): void {
  const law = lawWith(options.crashes?.bind(options), noCrashes);
  law("calls are durable and atomic when power is lost at any point", async (crashes) => {
    const moments = new Set<number>();
    for await (const crash of crashes(script)) {
      await assertRecovered(options, script, crash);
      moments.add(crash.acknowledged);
    }
    assertThat(
      moments.size > script.length / 2,
      "`crashes` yields crash points throughout the sequence of calls",
    );
  });
}

function declareFullDiskLaw({ lawWith, options }: LogSuite): void {
  const law = lawWith(options.openOnSmallDisk?.bind(options), noSmallDisk);
  law(
    "when the disk is full, rejects the write and all later ones but keeps acknowledged data",
    async (open) => {
      const location = await options.newLocation();
      const calls: StorageCall[] = [];
      await withLog({ open }, location, async ({ store }) => {
        const failure = await failureOf(fillUp(store, calls));
        assertThat(
          failure !== undefined,
          `the small disk fills up within ${mostWrites} writes of 60,000 bytes`,
        );
        assertCode(failure.reason, "QUORATE_STORAGE_FAILED", "a write to a full disk");
        assertHasHint(failure.reason);
        await assertRejects(
          store.write({ entries: [] }),
          "QUORATE_STORAGE_FAILED",
          "a write following a failed write",
        );
        await assertRejects(
          read(store, [1, 1], 1),
          "QUORATE_STORAGE_FAILED",
          "a read following a failed write",
        );
      });
      // The failed write was never acknowledged, so the store is free to either keep or discard it.
      const progress = { acknowledged: calls.length - 1, begun: calls.length };
      await assertRecovered(options, calls, { location, ...progress, moment: "the disk was full" });
    },
  );
}

function declareSpaceLaw({ lawWith, options }: LogSuite): void {
  const law = lawWith(options.openOnSmallDisk?.bind(options), noSmallDisk);
  const title =
    "on a nearly full disk, warns early, holds back large writes, and can still vote and reopen";
  law(title, async (open) => {
    const location = await options.newLocation();
    const calls: StorageCall[] = [];
    await withLog({ open }, location, async ({ store }) => {
      assertEqual(store.isDiskLow, false, "`isDiskLow` when there's plenty of space");
      await fillUp(store, calls);
      assertThat(
        store.isDiskLow === true,
        `\`isDiskLow\` becomes true within ${mostWrites} writes to the small disk`,
      );
      await callStorage(store, vote(2, "n2"));
      const lastIndex = calls.length;
      let isSettled = false;
      const large = store.write({ entries: [filled(lastIndex + 1, 2, largeBytes)] });
      const waiting = inFlight(
        large.finally(() => {
          isSettled = true;
        }),
      );
      const found = await read(store, [lastIndex, lastIndex], 1);
      assertEqual(found.length, 1, "the number of entries read while a write is waiting for space");
      assertThat(!isSettled, "a write that doesn't fit waits for disk space");
      await store.close();
      const end = "a write that was waiting for space when the store closed";
      const rejection = assertRejects(waiting, "QUORATE_STORAGE_FAILED", end);
      assertHasHint(await withDeadline(rejection, `${end} rejects`));
    });
    await verify({ open }, location, [...calls, vote(2, "n2")]);
  });
}

/** Creates a large entry filled with a byte derived from its index. */
function filled(index: number, term: number, sizeBytes: number): Entry {
  return { index, term, kind: "command", data: new Uint8Array(sizeBytes).fill(index % 251) };
}

/**
 * Keeps writing until a write fails or, if the store reserves space, until it reports that the disk
 * is low. Each write is added to `calls` before it starts.
 */
async function fillUp(store: LogStorage, calls: StorageCall[]): Promise<void> {
  const reserves = store.supports.reservesSpace === true;
  for (const index of range(1, mostWrites)) {
    if (reserves && store.isDiskLow === true) return;
    const call = append([filled(index, 1, 60_000)]);
    calls.push(call);
    const write = callStorage(store, call);
    if (reserves) await withDeadline(write, "writes don't block while `isDiskLow` is false");
    else await write;
  }
}

/**
 * Asserts that the store matches the model after some prefix of the calls. The prefix must include
 * every acknowledged call, and can't include any call that hadn't started.
 */
async function assertRecovered(
  setup: Opener,
  calls: readonly StorageCall[],
  crash: StorageCrash<unknown>,
) {
  const { location, acknowledged, begun, moment } = crash;
  let reasons = "";
  for (const count of range(acknowledged, begun)) {
    const failure = await failureOf(verify(setup, location, calls.slice(0, count)));
    if (failure === undefined) return;
    reasons += `\n  compared with the log after ${count} calls: ${messageOf(failure.reason)}`;
  }
  const last = calls[acknowledged - 1];
  const after =
    last === undefined
      ? "before any call was acknowledged"
      : `after "${describeCall(last)}" was acknowledged`;
  throw new Error(`A crash ${after} (${moment}) left the store in an unexpected state.${reasons}`);
}

/**
 * Opens the store and checks that it contains the result of applying `calls`. Rejects with either
 * the store's own error or a description of the mismatch.
 */
function verify(setup: Opener, location: unknown, calls: readonly StorageCall[]): Promise<void> {
  return withLog(setup, location, (session) =>
    compareLoaded({ ...session, model: new LogModel(calls) }),
  );
}
