// Works out the message sizes that a node's transport and codec can handle. Any code that sizes a
// message should take its limit from here, or from `maxCommandBytes`, which is derived from it.

import type { StoreIdentity, Transport } from "@quorate/contracts";
import { invalidOption } from "@quorate/contracts/adapter-kit";
import { entryFits, measureCapacity, type MessageCapacity } from "@quorate/contracts/internal";
import type { RaftOptions } from "@quorate/core";
import { defaultLimits } from "@quorate/core/internal";

export type Capacity = MessageCapacity & {
  /**
   * Explains why `maxCommandBytes` had to be lowered from its configured or default value.
   * Undefined if it wasn't.
   */
  readonly commandLimitCause: string | undefined;
};

/** Anything smaller wouldn't fit the announcements and configuration of even a small cluster. */
const MIN_COMMAND_BYTES = 1024;

/**
 * Measures the transport's capacity. Throws `QUORATE_OPTIONS_INVALID` if its message size limit is
 * too small or the codec fails.
 */
export function capacityOf(
  transport: Transport,
  maxCommandBytes: number = defaultLimits.maxCommandBytes,
): Capacity {
  // Ask for at least the default size, so that a low command limit doesn't also shrink snapshot
  // chunks, batches and configurations.
  const wantedBytes = Math.max(maxCommandBytes, defaultLimits.maxCommandBytes);
  const capacity = measureCapacity(transport, wantedBytes);
  const { commandBytes, origin } = capacity;
  if (commandBytes < MIN_COMMAND_BYTES) {
    const message =
      `${origin}. That leaves ${commandBytes} bytes for data, but a node needs at ` +
      `least ${MIN_COMMAND_BYTES}`;
    const hint = "raise the transport's `maxMessageBytes`, or use a more compact codec";
    throw invalidOption(message, hint, "transport");
  }
  return { ...capacity, commandLimitCause: commandBytes < maxCommandBytes ? origin : undefined };
}

/** Builds the core's test for entries that may have been written under a higher limit. */
export function entryTestOf(
  transport: Transport,
  { nodeId: from, clusterName, incarnation }: StoreIdentity,
  { dataBytes }: Capacity,
): RaftOptions["fitsInMessage"] {
  return ({ data }, to) =>
    data.length <= dataBytes || entryFits(transport, data, { clusterName, incarnation, from, to });
}
