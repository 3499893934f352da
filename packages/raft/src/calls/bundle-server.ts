// The leader's side of forwarded-proposals.ts. Proposes each command in a follower's bundle, and
// responds once they have all committed or failed.

import { fieldsOf } from "@quorate/contracts/internal";
import type { Proposed } from "../api.ts";
import { busy, failureOf, mayHaveRun, outcomeUnknown } from "../errors.ts";
import type { Loop } from "../loop/loop.ts";
import type { PeerCalls } from "../messaging/peer-calls.ts";
import { Waiting } from "../callers/waiting.ts";
import {
  BUNDLE_CALL_TYPE,
  type BundledCommand,
  type CommandOutcome,
  decodeBundle,
} from "./bundle-format.ts";
import { respondWith } from "./leader-response.ts";
import type { Proposal } from "./proposal-queue.ts";

type Host<Result> = {
  readonly peerCalls: PeerCalls;
  readonly propose: (proposal: Proposal<Result>) => void;
  readonly lastLedTerm: () => number | undefined;
};

/**
 * The maximum number of forwarded proposals that a leader will have in flight, across all
 * followers.
 */
const MAX_SERVING = 10_000;

/** Registers the handler for bundles forwarded by followers. */
export function serveBundles<Result>({ raft, clock }: Loop, host: Host<Result>): void {
  const { id } = raft.options;
  let serving = 0;

  async function serve(bytes: Uint8Array): Promise<readonly CommandOutcome[]> {
    const request = decodeBundle(bytes);
    if (request === undefined) {
      throw outcomeUnknown(`node "${id}" couldn't decode a forwarded proposal`);
    }
    const { term, commands } = request;
    if (term !== host.lastLedTerm()) throw mayHaveRun(id, term);
    const nowMs = clock.now();
    return await Promise.all(commands.map((command) => propose(command, term, nowMs)));
  }

  async function propose({ data, timeoutMs }: BundledCommand, term: number, nowMs: number) {
    if (serving >= MAX_SERVING) return fieldsOf(busy("forwarded proposals on the leader"));
    const caller = new Waiting<Proposed<Result>>(nowMs, { timeoutMs }, "unknown");
    host.propose({ type: "proposal", data, caller, term });
    serving += 1;
    try {
      const { index } = await caller.promise;
      return index;
    } catch (error) {
      return fieldsOf(failureOf(error, "QUORATE_INTERNAL"));
    } finally {
      serving -= 1;
    }
  }

  host.peerCalls.handle(BUNDLE_CALL_TYPE, (bytes) => respondWith(() => serve(bytes)));
}
