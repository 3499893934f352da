// Separates the messages for the core from the messages that the node handles itself.

import type { Message as RaftMessage } from "@quorate/core";
import { raftMessageFields } from "@quorate/core/internal";
import type { Message } from "../message.ts";

/** Returns true for every message except calls and hellos. */
export function isRaftMessage(message: Message): message is RaftMessage {
  return Object.hasOwn(raftMessageFields, message.type);
}
