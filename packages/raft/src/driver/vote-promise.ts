// Keeps a promise not to vote across a restart with other settings. Thesis 6.4.1.
//
// A leader serves lease reads for as long as its followers have promised not to vote. After a
// restart, the core rejects votes for the promise of its present settings. If the previous run
// promised more, the node could help to elect a second leader while the first still serves reads.

import { type StoreIdentity, systemClock } from "@quorate/contracts";
import { Raft } from "@quorate/core";
import type { AnyNodeOptions } from "./options.ts";
import { coreOptions } from "./core-options.ts";

/**
 * Waits for the part of the previous run's promise that the present settings do not cover. Resolves
 * with the promise of this run in milliseconds, which must be durable before the node responds.
 */
export async function outlastEarlierPromise(
  options: AnyNodeOptions,
  identity: StoreIdentity,
  earlierPromiseMs = 0,
): Promise<number> {
  const { clock = systemClock } = options;
  const promiseMs = Raft.promiseMs(coreOptions(options, identity));
  if (earlierPromiseMs > promiseMs) {
    const endMs = clock.now() + earlierPromiseMs - promiseMs;
    await new Promise<void>((resolve) => void clock.schedule(endMs, resolve));
  }
  return promiseMs;
}
