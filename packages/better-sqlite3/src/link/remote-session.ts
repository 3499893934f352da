// Keeps a connection open while its node ends and starts again, perhaps in another process.
//
// Every response has the state of the session, from which the next node continues. A call without a
// response is sent again. Only a node can tell from the SQL whether that is safe, so the call says
// that it may have run.

import type { SavedSession } from "@quorate/sqlite/internal";
import { waitUntilActive } from "../activation.ts";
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

/** Short-lived processes become the host one after another, so a call may see many takeovers. */
const MAX_TAKEOVERS = 50;

type Result = Pick<Response, "value" | "failure">;

let lastId = 0;

export class RemoteSession {
  /** The user-defined functions, which the next node must register again. */
  readonly functions: Map<string, FunctionTraits> = new Map();
  /** This and `readPolicy` are those of the last response. */
  saved: SavedSession | undefined;
  readPolicy: ReadPolicy | undefined;
  readonly #node: NodeHandle;
  readonly #settings: ConnectionSettings;
  readonly #id: number;
  /** The link on which the session is open. */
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
    // This thread has not waited yet, as in a command that lacks its server's `QUORATE_STANDBY`.
    waitUntilActive(() => this.#node.link);
    return open();
  }

  call(call: Pick<Call, "method" | "args">, onCallback: OnCallback): Result {
    let mayHaveRun = false;
    let hasResponse = false;
    const result = acrossTakeovers(() => {
      const { link } = this.#node;
      const opened = link === this.#link ? undefined : this.#openOn(link);
      if (opened?.failure !== undefined) return opened;
      const reply = link.call({ type: "call", id: this.#id, ...call, mayHaveRun }, onCallback);
      hasResponse = reply.type === "response";
      if (reply.type === "response") this.#saveState(reply);
      else mayHaveRun ||= !link.hasStoppedCleanly;
      return reply;
    });
    if (hasResponse || !mayHaveRun || result.failure === undefined) return result;
    return { failure: { ...result.failure, outcome: "unknown" } };
  }

  /** Uses the old link, so that no node restarts only to close a session. */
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

  #saveState({ session, readPolicy }: Response): void {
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
