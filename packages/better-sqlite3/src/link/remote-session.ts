// Keeps a connection open while its node ends and starts again, perhaps in another process.
//
// Every response has the state of the session, from which the next node continues. A call without a
// response is sent again. Only a node can tell from the SQL whether that is safe, so the call says
// that it may have run.

import type { SavedSession } from "@quorate/sqlite/internal";
import type { Call, Ending, FunctionTraits, LocalTerms, Response, Target } from "../protocol.ts";
import type { Link, OnCallback } from "./link.ts";
import type { NodeHandle } from "./node-handle.ts";

/** Short commands that run side by side pass the node on, so a call may meet many of them. */
const MAX_TAKEOVERS = 50;

type Result = Pick<Response, "value" | "failure">;

let lastId = 0;

export class RemoteSession {
  /** The functions that the node has accepted. */
  readonly functions: Map<string, FunctionTraits> = new Map();
  readonly #node: NodeHandle;
  readonly #target: Target;
  readonly #id: number;
  /** The link on which the session is open. */
  #link: Link | undefined;
  #saved: SavedSession | undefined;
  #local: LocalTerms | undefined;

  constructor(node: NodeHandle, target: Target) {
    lastId += 1;
    this.#id = lastId;
    this.#node = node;
    this.#target = target;
  }

  get isInTransaction(): boolean {
    return this.#saved?.transaction !== undefined;
  }

  /** Undefined while the node must run every statement of this session. */
  get localState(): { saved: SavedSession; terms: LocalTerms } | undefined {
    const saved = this.#saved;
    const terms = this.#local;
    return saved && terms && { saved, terms };
  }

  open(): Result {
    return acrossTakeovers(() => this.#openOn(this.#node.link));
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
      if (reply.type === "response") this.#adopt(reply);
      else mayHaveRun ||= !link.hasHadGoodbye;
      return reply;
    });
    if (hasResponse || !mayHaveRun || result.failure === undefined) return result;
    return { failure: { ...result.failure, outcome: "unknown" } };
  }

  /** Starts no node: one that has ended has also ended the session. */
  close(): void {
    this.#saved = undefined;
    this.#link?.call({ type: "call", id: this.#id, method: "close", args: [], mayHaveRun: false });
  }

  #openOn(link: Link): Response | Ending {
    const saved = this.#saved && { session: this.#saved, functions: this.functions };
    const reply = link.call({ type: "open", id: this.#id, target: this.#target, saved });
    if (reply.type === "response" && reply.failure === undefined) {
      this.#link = link;
      this.#adopt(reply);
    }
    return reply;
  }

  #adopt({ session, local }: Response): void {
    this.#saved = session;
    this.#local = local;
  }
}

function acrossTakeovers(attempt: () => Response | Ending): Result {
  for (let takeovers = 0; ; takeovers += 1) {
    const reply = attempt();
    if (reply.type === "response" || !reply.isTakeover || takeovers === MAX_TAKEOVERS) return reply;
  }
}
