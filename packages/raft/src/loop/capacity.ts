// The sizes that a node's transport and codec permit. Every part that chooses the size of a message
// takes its limit from here, or from `maxCommandBytes`, which follows from here.

import { QuorateError, type Transport } from "@quorate/contracts";
import { measureCapacity, type MessageCapacity } from "@quorate/contracts/internal";
import { defaultLimits } from "@quorate/core/internal";

export type Capacity = MessageCapacity & {
  /** Why `maxCommandBytes` is below its option or default. Undefined if it is not. */
  readonly commandLimitCause: string | undefined;
};

/** With less room, the announcements and the configuration of a small cluster would not fit. */
const MIN_COMMAND_BYTES = 1024;

/** Throws `QUORATE_OPTIONS_INVALID` if the messages are too small, or the codec fails. */
export function capacityOf(
  transport: Transport,
  maxCommandBytes: number = defaultLimits.maxCommandBytes,
): Capacity {
  // A low limit for commands must not shrink snapshot chunks, batches and configurations.
  const wantedBytes = Math.max(maxCommandBytes, defaultLimits.maxCommandBytes);
  const capacity = measureCapacity(transport, wantedBytes);
  const { commandBytes, origin } = capacity;
  if (commandBytes < MIN_COMMAND_BYTES) {
    throw new QuorateError({
      code: "QUORATE_OPTIONS_INVALID",
      message:
        `${origin}. That leaves ${commandBytes} bytes for data, ` +
        `and a node needs ${MIN_COMMAND_BYTES}`,
      hint: "raise maxMessageBytes of the transport, or use a more compact codec",
      details: { option: "transport" },
    });
  }
  return { ...capacity, commandLimitCause: commandBytes < maxCommandBytes ? origin : undefined };
}
