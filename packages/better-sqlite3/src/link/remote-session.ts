// Keeps a connection open across node restarts, even if the node moves to another process.
//
// Every response includes the session state, so the next node can resume from it. A call that
// didn't get a response is retried with `mayHaveRun` set, and the node then decides from the SQL
// whether it's safe to run again.

import { currentOrigin, setMayMigrate } from "../origin.ts";
import type { SavedSession } from "@quorate/sqlite/internal";
import { waitUntilActive } from "../activation.ts";
import { currentCallbackId } from "../current-callback.ts";
import type {
  Call,
  ConnectionSettings,
  Disconnect,
  FunctionTraits,
  ReadPolicy,
  Response,
} from "../protocol.ts";
import type { Link, OnCallback } from "./link.ts";
import type { NodeHandle } from "./node-handle.ts";

/**
 * The limit is high because short-lived processes can become the host in quick succession, so a
 * single call may see many takeovers.
 */
const MAX_TAKEOVERS = 50;

type Result = Pick<Response, "value" | "failure">;

let lastId = 0;

export class RemoteSession {
  /** The user-defined functions, kept so that they can be registered again after a node restart. */
  readonly functions: Map<string, FunctionTraits> = new Map();
  /** The session state from the latest response. `readPolicy` is updated at the same time. */
  saved: SavedSession | undefined;
  readPolicy: ReadPolicy | undefined;
  readonly #node: NodeHandle;
  readonly #settings: ConnectionSettings;
  readonly #id: number;
  /** The link that the session was last opened on. */
  #link: Link | undefined;

  constructor(node: NodeHandle, settings: ConnectionSettings) {
    lastId += 1;
    this.#id = lastId;
    this.#node = node;
    this.#settings = settings;
  }

  open(): Result {
    const open = () => acrossTakeovers(() => this.#openOn(this.#node.link));
    const result = open();
    if (result.failure?.code !== "QUORATE_LOCK_LOST") return result;
    // The node is in standby mode but this thread hasn't waited for it to become active. This
    // happens when a one-off command is run without its server's `QUORATE_STANDBY` setting.
    waitUntilActive(this.#node);
    return open();
  }

  call(call: Pick<Call, "method" | "args">, onCallback: OnCallback): Result {
    let mayHaveRun = false;
    let hasResponse = false;
    const result = acrossTakeovers(() => {
      const { link } = this.#node;
      const opened = link === this.#link ? undefined : this.#openOn(link);
      if (opened?.failure !== undefined) return opened;
      const callbackId = currentCallbackId();
      const details = { id: this.#id, mayHaveRun, origin: currentOrigin(), callbackId };
      const reply = link.call({ type: "call", ...call, ...details }, onCallback);
      hasResponse = reply.type === "response";
      if (reply.type === "response") this.#saveState(reply);
      else mayHaveRun ||= !link.hasStoppedCleanly;
      return reply;
    });
    if (hasResponse || !mayHaveRun || result.failure === undefined) return result;
    return { failure: { ...result.failure, outcome: "unknown" } };
  }

  /**
   * Closes the session over its existing link, so that we don't restart a node just to close it.
   */
  close(): void {
    this.saved = undefined;
    this.#link?.call({ type: "call", id: this.#id, method: "close", args: [], mayHaveRun: false });
  }

  #openOn(link: Link): Response | Disconnect {
    const saved = this.saved && { session: this.saved, functions: this.functions };
    const reply = link.call({ type: "open", id: this.#id, settings: this.#settings, saved });
    if (reply.type === "response" && reply.failure === undefined) {
      this.#link = link;
      this.#saveState(reply);
    }
    return reply;
  }

  #saveState({ session, readPolicy, mayMigrate }: Response): void {
    setMayMigrate(this.#node, mayMigrate === true);
    this.saved = session;
    this.readPolicy = readPolicy;
  }
}

function acrossTakeovers(attempt: () => Response | Disconnect): Result {
  for (let takeovers = 0; ; takeovers += 1) {
    const reply = attempt();
    if (reply.type === "response" || !reply.isTakeover || takeovers === MAX_TAKEOVERS) return reply;
  }
}
