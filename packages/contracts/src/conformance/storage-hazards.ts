// Tests of a log storage against external faults: crashes, damaged files, full and read-only disks, a second process.

import type { LogStorage } from "../log-storage.ts";
import { assertCode, assertEqual, assertRejects, assertThat, type TestFramework, withDeadline } from "./harness.ts";
import { assertRemedy, declareFileLaws, declareIf, declareReadOnlyLaw } from "./hazards.ts";
import { callStorage, describeCall, LogModel, scriptedCalls, type StorageCall } from "./storage-model.ts";
import { assertContent, entry, type StorageConformance } from "./storage-session.ts";
import { storeLaws, withStore } from "./store-session.ts";

const damageCodes = ["QUORATE_LOG_CORRUPT", "QUORATE_FORMAT_UNSUPPORTED"];
/** An upper bound: a small disk is full long before. */
const mostWrites = 1000;
/** More than the free space of a small disk, including reserved space. */
const largeBytes = 16 * 1024 * 1024;

export function declareHazardLaws<Location>(framework: TestFramework, options: StorageConformance<Location>): void {
  declareCrashLaw(framework, options);
  declareFileLaws(framework, {
    files: options.files,
    codes: damageCodes,
    flips: { seed: options.seed ?? 1, perFile: options.flipsPerFile ?? 100 },
    newLocation: () => options.newLocation(),
    fill: (location) => fill(options, location),
    look: (location) => look(options, location, modelOf(scriptedCalls)),
  });
  declareDiskLaws(framework, options);
  declareReadOnlyLaw(framework, options);
  declareOpenerLaw(framework, options);
}

function declareCrashLaw<Location>(framework: TestFramework, options: StorageConformance<Location>): void {
  const need = {
    title: "after a crash at any time, the store has everything acknowledged, and no call in part",
    needed: options.crashes?.bind(options),
    missing: "the test setup cannot simulate crashes (crashes)",
  };
  declareIf(framework, need, async (crashes) => {
    const moments = new Set<number>();
    for await (const { location, acknowledged, begun, moment } of crashes(scriptedCalls)) {
      await assertStateAfter(options, location, { calls: scriptedCalls, acknowledged, begun, moment });
      moments.add(acknowledged);
    }
    assertThat(moments.size > scriptedCalls.length / 2, "there are crashes all along the calls");
  });
}

/** Fails unless the store equals the model after some number of calls, between those acknowledged and those begun. */
async function assertStateAfter<Location>(
  options: StorageConformance<Location>,
  location: Location,
  crash: {
    readonly calls: readonly StorageCall[];
    readonly acknowledged: number;
    readonly begun: number;
    readonly moment: string;
  },
): Promise<void> {
  const { calls, acknowledged, begun, moment } = crash;
  const model = modelOf(calls.slice(0, acknowledged));
  const reasons: string[] = [];
  for (let count = acknowledged; count <= begun; count += 1) {
    const next = calls[count - 1];
    if (count > acknowledged && next !== undefined) model.take(next);
    const failure = await failureOfLook(options, location, model);
    if (failure === undefined) return;
    reasons.push(`\n  compared with the log after ${count} calls: ${failure.message}`);
  }
  const last = calls[acknowledged - 1];
  const after = last === undefined ? "before any call" : `after "${describeCall(last)}" was acknowledged`;
  throw new Error(`A crash ${after} (${moment}) left an unexpected state.${reasons.join("")}`);
}

function declareDiskLaws<Location>(framework: TestFramework, options: StorageConformance<Location>): void {
  const needed = options.openOnSmallDisk?.bind(options);
  const missing = "the test setup has no small disk (openOnSmallDisk)";
  if (options.supports.reservesSpace === true) declareSpaceLaw(framework, options, { needed, missing });
  else declareFullDiskLaw(framework, options, { needed, missing });
}

type SmallDisk<Location> = {
  readonly needed: ((location: Location) => LogStorage | Promise<LogStorage>) | undefined;
  readonly missing: string;
};

function declareFullDiskLaw<Location>(
  framework: TestFramework,
  options: StorageConformance<Location>,
  smallDisk: SmallDisk<Location>,
): void {
  const title = "on a full disk a write fails, later writes are rejected, and everything acknowledged is kept";
  declareIf(framework, { title, ...smallDisk }, async (openOnSmallDisk) => {
    const location = await options.newLocation();
    const store = await openOnSmallDisk(location);
    await store.load();
    const model = new LogModel();
    const { call, error } = await fillUp(store, model);
    assertCode(error, "QUORATE_STORAGE_FAILED", "a write on a full disk");
    assertRemedy(error);
    await assertRejects(store.write({ entries: [] }), "QUORATE_STORAGE_FAILED", "a write after a failed one");
    const range = { firstIndex: 1, lastIndex: 1, maxBytes: 1 };
    await assertRejects(store.read(range), "QUORATE_STORAGE_FAILED", "a read after a failed write");
    await store.close();
    // The write that failed was not acknowledged, so it need not be there.
    const failure = await failureOfLook(options, location, model);
    if (failure === undefined) return;
    model.take(call);
    if ((await failureOfLook(options, location, model)) !== undefined) throw failure;
  });
}

function declareSpaceLaw<Location>(
  framework: TestFramework,
  options: StorageConformance<Location>,
  smallDisk: SmallDisk<Location>,
): void {
  const title =
    "a disk that fills up is reported early: a vote still fits, larger writes wait, and opening needs no space";
  declareIf(framework, { title, ...smallDisk }, async (openOnSmallDisk) => {
    const location = await options.newLocation();
    const store = await openOnSmallDisk(location);
    await store.load();
    assertEqual(store.isShortOfSpace, false, "isShortOfSpace of a store that has space");
    const model = new LogModel();
    await writeUntilShort(store, model);
    const vote: StorageCall = { type: "write", write: { hardState: { term: 2, votedFor: "n2" }, entries: [] } };
    await callStorage(store, vote);
    model.take(vote);
    const index = model.lastIndex + 1;
    const large = { index, term: 2, kind: "command", data: new Uint8Array(largeBytes).fill(7) } as const;
    let isSettled = false;
    const waiting = store.write({ entries: [large] }).finally(() => {
      isSettled = true;
    });
    waiting.catch(() => undefined);
    const range = { firstIndex: index - 1, lastIndex: index - 1, maxBytes: 1 };
    assertEqual((await store.read(range)).length, 1, "entries that are read while a write waits for space");
    assertThat(!isSettled, "a write that does not fit waits for space");
    await store.close();
    const end = "a write that waited for space when the store was closed";
    assertRemedy(await withDeadline(assertRejects(waiting, "QUORATE_STORAGE_FAILED", end), end));
    await look({ ...options, open: openOnSmallDisk }, location, model);
  });
}

async function writeUntilShort(store: LogStorage, model: LogModel): Promise<void> {
  for (let count = 0; count < mostWrites; count += 1) {
    if (store.isShortOfSpace === true) return;
    const call = nextWrite(model, count);
    await withDeadline(callStorage(store, call), "a write to a store that does not report that space runs short");
    model.take(call);
  }
  throw new Error(`Expected: a small disk is short of space after ${mostWrites} writes of 60,000 bytes`);
}

function nextWrite(model: LogModel, count: number): StorageCall {
  const data = new Uint8Array(60_000).fill(count % 251);
  return { type: "write", write: { entries: [{ index: model.lastIndex + 1, term: 1, kind: "command", data }] } };
}

/** Writes until a write fails. The model does not include the failed write. */
async function fillUp(
  store: LogStorage,
  model: LogModel,
): Promise<{ readonly call: StorageCall; readonly error: unknown }> {
  for (let count = 0; count < mostWrites; count += 1) {
    const call = nextWrite(model, count);
    try {
      await callStorage(store, call);
    } catch (error) {
      return { call, error };
    }
    model.take(call);
  }
  throw new Error(`Expected: a small disk is full after ${mostWrites} writes of 60,000 bytes`);
}

function declareOpenerLaw<Location>(framework: TestFramework, options: StorageConformance<Location>): void {
  const { law } = storeLaws(framework, options);
  const noNeed = options.supports.durable ? undefined : "a store in memory needs no lock";
  const missing = options.cannotLock ?? options.cannotReopen ?? noNeed;
  const title = "a second process cannot open the store until the first has closed it";
  if (missing !== undefined) {
    declareIf(framework, { title, needed: undefined, missing }, async () => undefined);
    return;
  }
  law(title, async (session) => {
    await session.store.write({ entries: [entry(1, 1, "first")] });
    for (let attempt = 0; attempt < 2; attempt += 1) {
      const second = await options.open(session.location);
      assertRemedy(await assertRejects(second.load(), "QUORATE_DATA_LOCKED", "load by a second process"));
      await second.close();
    }
    await session.store.write({ entries: [entry(2, 1, "second")] });
    const content = { base: { index: 0, term: 0 }, entries: [entry(1, 1, "first"), entry(2, 1, "second")] };
    const loaded = await session.reopen();
    await assertContent(session.store, content, loaded);
  });
}

function modelOf(calls: readonly StorageCall[]): LogModel {
  const model = new LogModel();
  for (const call of calls) model.take(call);
  return model;
}

async function fill<Location>(options: StorageConformance<Location>, location: Location): Promise<void> {
  await withStore(options, location, async ({ store }) => {
    for (const call of scriptedCalls) await callStorage(store, call);
  });
}

/** Returns how the location differs from the model, or undefined if it does not. */
async function failureOfLook<Location>(
  options: StorageConformance<Location>,
  location: Location,
  model: LogModel,
): Promise<Error | undefined> {
  try {
    await look(options, location, model);
    return undefined;
  } catch (error) {
    return error instanceof Error ? error : new Error(String(error));
  }
}

/** Opens the location and compares everything. Rejects with the store's error or with the difference. */
async function look<Location>(
  options: StorageConformance<Location>,
  location: Location,
  model: LogModel,
): Promise<void> {
  await withStore(options, location, async ({ store, loaded }) => {
    assertEqual(loaded.identity, model.identity, "identity");
    assertEqual(loaded.hardState, model.hardState, "hard state");
    await assertContent(store, model.content, loaded);
  });
}
