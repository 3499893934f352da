// A node that finds its store unsafe to use saves a *stop marker* in the metadata. Otherwise a
// supervisor could restart it while the peer that exposed the problem is down, and it would vote
// with a log that's missing acknowledged entries.

import type { Clock, QuorateError } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import { copyOfMember, lostEntries, storeOutdated, writesLost } from "../../errors.ts";
import type { StopMarker } from "./metadata.ts";

/** A node reports its failure after this long even if its disk hangs, so that it isn't left idle. */
const MAX_SAVE_MS = 10_000;

/** Returns the error that a store's marker stands for, or undefined if it doesn't have a marker. */
export function failureOfMarker(marker: StopMarker): QuorateError | undefined {
  const { rejection, originalAt, lostWrites } = marker;
  if (rejection?.lastIndex !== undefined) {
    const { nodeId, peer, lastIndex } = rejection;
    return lostEntries({ nodeId, leaderId: peer, lastIndex });
  }
  if (rejection !== undefined) return storeOutdated(rejection);
  if (originalAt !== undefined) return copyOfMember(originalAt);
  return lostWrites && writesLost(lostWrites);
}

/**
 * Waits for a marker to be saved, and then resolves with the failure to report. If the write fails
 * or hangs, the failure also says that the store isn't protected.
 */
export async function failureOnceSaved(
  failure: QuorateError,
  { markerWrite, clock }: { readonly markerWrite: Promise<void>; readonly clock: Clock },
): Promise<QuorateError> {
  const outcome = Promise.withResolvers<boolean>();
  const cancel = clock.schedule(clock.now() + MAX_SAVE_MS, () => outcome.resolve(false));
  markerWrite.then(
    () => outcome.resolve(true),
    () => outcome.resolve(false),
  );
  const isSaved = await outcome.promise;
  cancel();
  if (isSaved) return failure;
  const message =
    `${failure.message}. The data directory couldn't be marked as unusable, so move it aside ` +
    "before you restart the node";
  return copyError(failure, { message });
}
