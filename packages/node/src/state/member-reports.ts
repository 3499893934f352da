// Lets any node fetch another member's report about itself, so that an operator who can only reach
// one node can still inspect them all. `@quorate/server` defines what the reports contain.

import { schema } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import { encodeJson } from "@quorate/raft/internal";
import { aboutOf, ask, callTypes, type PeerCalls } from "../peer-calls.ts";

/** Returns this node's report on a topic. The report must be serializable as JSON. */
type Reporter = (topic: string) => Promise<object>;

type ReportRequest = { readonly to: NodeId; readonly topic: string; readonly timeoutMs: number };

const reportSchema = schema.object({});

export class MemberReports {
  readonly #peers: PeerCalls;
  /** An application can run several servers for one node, and close them in any order. */
  readonly #reporters = new Set<Reporter>();

  constructor(peers: PeerCalls) {
    this.#peers = peers;
  }

  /**
   * Stops Vue from wrapping this object in a proxy, which would break access to its private fields.
   */
  get [Symbol.toStringTag](): string {
    return "MemberReports";
  }

  /** Answers other members' requests with `reporter`, until the returned function is called. */
  serve(reporter: Reporter): () => void {
    this.#reporters.add(reporter);
    return () => void this.#reporters.delete(reporter);
  }

  /** Resolves with undefined if the member doesn't respond in time or isn't running a server. */
  request({ to, topic, timeoutMs }: ReportRequest): Promise<object | undefined> {
    const request = { type: callTypes.memberReport, about: topic, expected: reportSchema };
    return ask<object>(this.#peers, { to, timeoutMs, ...request });
  }

  /** Answers another node's `request` call. */
  async respond(call: Uint8Array): Promise<Uint8Array> {
    const topic = aboutOf(call, schema.text);
    const [reporter] = this.#reporters;
    if (typeof topic !== "string" || reporter === undefined) return new Uint8Array(0);
    return encodeJson(await reporter(topic));
  }
}
