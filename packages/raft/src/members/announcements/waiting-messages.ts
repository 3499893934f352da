// Buffers messages that arrive before their sender's announcement has been verified. They can
// overtake the announcement because they travel on different lanes. Dropping them would be safe,
// but could cost an election timeout.

import type { Message } from "@quorate/contracts";

/** A message together with the incarnation from its envelope. */
export type Received = Message & { readonly incarnation: string };

const MAX_MESSAGES = 1024;
const MAX_BYTES = 32 * 1024 * 1024;
const MAX_WAIT_MS = 3000;

type Waiting = { readonly message: Received; readonly sizeBytes: number; readonly sinceMs: number };

/** A bounded queue that drops its oldest messages when it's full. */
export class WaitingMessages {
  #queue: Waiting[] = [];
  #sizeBytes = 0;

  add(message: Received, nowMs: number): void {
    const sizeBytes = sizeOf(message);
    this.#queue.push({ message, sizeBytes, sinceMs: nowMs });
    this.#sizeBytes += sizeBytes;
    while (this.#queue.length > MAX_MESSAGES || this.#sizeBytes > MAX_BYTES) {
      this.#sizeBytes -= this.#queue.shift()?.sizeBytes ?? 0;
    }
  }

  /**
   * Drops expired messages and passes the rest to `mustWait`, keeping only those for which it
   * returns true.
   */
  retry(nowMs: number, mustWait: (message: Received) => boolean): void {
    const recent = this.#queue.filter(({ sinceMs }) => nowMs - sinceMs < MAX_WAIT_MS);
    this.#queue = recent.filter(({ message }) => mustWait(message));
    this.#sizeBytes = this.#queue.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  }
}

function sizeOf(message: Message): number {
  if ("data" in message) return message.data.byteLength;
  if (message.type !== "appendRequest") return 0;
  return message.entries.reduce((sum, { data }) => sum + data.byteLength, 0);
}
