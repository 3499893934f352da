// The cluster stores one result per idempotency key, but a handler may make several calls for one
// request. So every call after the first gets a key that's derived from its position.
//
// The calls run one at a time, and the position only advances once a call has its own result. A
// retry therefore has to replay all the earlier calls, in order, before it can run a new one.

import { hash } from "node:crypto";
import type { CallResult } from "@quorate/state/protocol";

/** The calls that one request makes with an idempotency key. */
export class KeyedCalls {
  /** The next position for each key. There can be several keys if middleware changes the header. */
  readonly #positions = new Map<string, Promise<number>>();

  /** Waits for the earlier calls with this key, and then passes this call's own key to `send`. */
  async run(key: string, send: (key: string) => Promise<CallResult>): Promise<CallResult> {
    const earlier = this.#positions.get(key);
    const next = Promise.withResolvers<number>();
    this.#positions.set(key, next.promise);
    let position = earlier === undefined ? 0 : await earlier;
    try {
      const result = await send(keyAt(key, position));
      if (result.type !== "rejected" || result.code !== "QUORATE_KEY_REUSED") position += 1;
      return result;
    } finally {
      next.resolve(position);
    }
  }
}

/** The first call keeps the client's key, so that it can also be retried with `@quorate/client`. */
function keyAt(key: string, position: number): string {
  return position === 0 ? key : hash("sha256", JSON.stringify([key, position]), "base64url");
}
