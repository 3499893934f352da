// Proposes a client's command with `forward`, and records what becomes of it at a follower.

import { isQuorateError } from "@quorate/contracts";
import type { Proposed } from "@quorate/raft";
import type { SimulatedNode } from "../builds/build.ts";
import { recordForwarding } from "../checkers/command-identity.ts";
import type { Machine } from "../cluster/machine.ts";
import type { World } from "../world/world.ts";

/** The microtask rounds in which a leader sends its response, and a follower passes it on. */
export const FORWARDING_HOPS = 8;

type Proposal = {
  readonly target: Machine;
  readonly node: SimulatedNode<unknown, unknown, unknown>;
  readonly data: Uint8Array;
  readonly timeoutMs: number;
};

export function proposeAnywhere(
  { target, node, data, timeoutMs }: Proposal,
  { reached }: World,
): Promise<Proposed<unknown>> {
  const earlierRequest = target.lastRequest;
  const proposed = node.propose(data, { forward: true, timeoutMs });
  const request = target.lastRequest;
  if (request === undefined || request === earlierRequest) return proposed;

  recordForwarding({ proposed: data, request });
  const onResult = (): void => {
    reached.proposalsForwarded += 1;
  };
  const onError = (error: unknown): void => {
    if (!isQuorateError(error) || error.outcome === "none") return;
    reached.forwardedUnknown += 1;
    if (error.message.includes("snapshot")) reached.forwardedInSnapshot += 1;
  };
  proposed.then(onResult, onError);
  return proposed;
}
