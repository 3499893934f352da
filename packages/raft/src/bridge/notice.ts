// For each announcement, a bridge sends a notice on the transport that it isn't sending on. Other
// bridges discard it, so only a node that has dropped the sender's transport too early acts on it.
// It's an announcement with fixed contents, so that every codec and transport can carry it.

import type { Message } from "@quorate/contracts";

const NOTICE: readonly number[] = Array.from("bridge", (letter) => letter.charCodeAt(0));

/** Returns the notice that goes with an announcement. */
export function noticeFor(announcement: Message & { readonly type: "announcement" }): Message {
  return { ...announcement, data: Uint8Array.from(NOTICE) };
}

export function isBridgeNotice(message: Message): boolean {
  if (message.type !== "announcement" || message.data.length !== NOTICE.length) return false;
  return NOTICE.every((byte, at) => byte === message.data[at]);
}
