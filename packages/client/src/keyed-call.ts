// A command of a client without a session. An idempotency key makes it take effect once.

import { encodeRequest, TABLES } from "@quorate/state/internal";
import type { ClientCalls } from "./calls.ts";
import type { Command, Naming, PendingCall } from "./pending-call.ts";
import { randomKey } from "./random-key.ts";

/** The default of the servers. It applies if a proxy has removed the header with the window. */
const DEFAULT_KEY_WINDOW_MS = 60_000;

export class KeyedCall implements Naming {
  readonly #calls: ClientCalls;
  readonly #pending: PendingCall;
  readonly #command: Command;

  constructor(calls: ClientCalls, pending: PendingCall, command: Command) {
    this.#calls = calls;
    this.#pending = pending;
    this.#command = command;
  }

  /** Another process may repeat the call with the caller's key, so that key must stay. */
  get canRename(): boolean {
    return this.#command.key === undefined;
  }

  /** After the window, a repetition would run again. The other half allows for its delay. */
  get repeatWithinMs(): number {
    return (this.#calls.keyWindowMs ?? DEFAULT_KEY_WINDOW_MS) / 2;
  }

  send(): void {
    const { body, key = randomKey() } = this.#command;
    const request = encodeRequest({ type: "call", engine: TABLES, body, key });
    void this.#pending.send({ type: "write", request });
  }

  /** The servers forget a key by themselves. */
  release(): void {}
}
