// Tests corruption in a log whose process was killed. Recovery has to discard a torn final write,
// but it must not mistake earlier corruption for one, because it would then silently drop every
// write that followed.

import { messageOf } from "@quorate/contracts";
import { type KillSubject, startChild } from "../child/trials.ts";
import { whenUnlocked } from "../child/recovery.ts";
import { assertThat, failureOf, hasCode, range, SeededRandom, withFlippedBit } from "../harness.ts";
import { corruptionCodes, noFiles, type StoreFiles } from "../stores.ts";
import { initialise, type StorageCall, vote } from "./calls.ts";
import type { LogSuite } from "./model.ts";

const calls: readonly StorageCall[] = [
  initialise,
  ...range(1, 8).map((term) => {
    const data = new SeededRandom(term).bytes(1000);
    return vote(term, "n1", [{ index: term, term, kind: "command", data }]);
  }),
];

export function declareCorruptionAfterKill(
  suite: LogSuite,
  subject: KillSubject<StorageCall>,
): void {
  const { files, cannotKill, flipsPerFile = 100 } = suite.options;
  const reason = subject.isNotDurable ?? cannotKill ?? (files === undefined ? noFiles : undefined);
  const law = suite.lawWith(reason === undefined ? files : undefined, reason ?? "");
  law(
    "after a kill, a flipped bit is either detected or loses at most the last write",
    async (access) => {
      const location = await killedAfterCalls(subject);
      const random = new SeededRandom(1);
      for (const name of await access.list(location)) {
        const bytes = await access.read(location, name);
        for (const _ of range(1, Math.min(flipsPerFile, bytes.length))) {
          const bit = random.integer(0, bytes.length * 8 - 1);
          const copy = await copyWith(access, location, [name, withFlippedBit(bytes, bit)]);
          await assertNoSilentLoss(
            subject,
            copy,
            `flipping bit ${bit} of "${name}" in a killed store`,
          );
        }
      }
    },
  );
}

async function killedAfterCalls(subject: KillSubject<StorageCall>): Promise<unknown> {
  const location = await subject.setup.newLocation();
  const trials = [{ location, fault: { type: "none" } } as const];
  const child = await startChild(subject, { script: calls.map((call) => [call]), trials });
  try {
    await child.until(() => child.trials[0]?.isFinished === true);
  } finally {
    await child.kill();
  }
  return location;
}

async function copyWith(
  files: StoreFiles<unknown>,
  location: unknown,
  [name, bytes]: readonly [string, Uint8Array],
): Promise<unknown> {
  const copy = await files.copy(location);
  await files.write(copy, name, bytes);
  return copy;
}

async function assertNoSilentLoss(
  subject: KillSubject<StorageCall>,
  location: unknown,
  corruption: string,
): Promise<void> {
  const verify = async (): Promise<void> => {
    const store = await whenUnlocked(() => subject.start(location));
    try {
      const isShorter = (await failureOf(store.assertHolds(calls.slice(0, -1)))) === undefined;
      if (!isShorter) await store.assertHolds(calls);
    } finally {
      await store.close();
    }
  };
  const failure = await failureOf(verify());
  if (failure === undefined) return;
  assertThat(
    corruptionCodes("QUORATE_LOG_CORRUPT").some((code) => hasCode(failure.reason, code)),
    "only the last write is treated as torn, and any other corruption is rejected with " +
      `QUORATE_LOG_CORRUPT. Actual, after ${corruption}: ${messageOf(failure.reason)}`,
  );
}
