// Lets a node ask a peer which migration steps the peer's release includes.

import { schema } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import { aboutOf, ask, callTypes } from "../peer-calls.ts";
import type { NodeParts } from "../state/node-parts.ts";

const TIMEOUT_MS = 1000;
const AS_SUCCESSOR = "successor";
const stepsSchema = schema.listOf(schema.text);
const request = { type: callTypes.migrationSteps, expected: stepsSchema, timeoutMs: TIMEOUT_MS };

/**
 * Returns the names of this node's migration steps, in response to a peer's request. Returns null
 * if the peer is looking for a successor and this node can't serve calls either.
 */
export function ownSteps({ machine }: NodeParts, call: Uint8Array): string[] | null {
  if (machine.refusal !== undefined && aboutOf(call, schema.text) === AS_SUCCESSOR) return null;
  return machine.tables.migrations.steps.map(({ name }) => name);
}

/**
 * Asks a peer for the names of its migration steps. Resolves with undefined if the peer doesn't
 * respond.
 */
export function stepsOf({ peers }: NodeParts, id: NodeId): Promise<string[] | undefined> {
  return ask<string[]>(peers, { to: id, ...request });
}

/** Like `stepsOf`, but also resolves with undefined if the peer can't serve calls. */
export function stepsOfSuccessor({ peers }: NodeParts, id: NodeId): Promise<string[] | undefined> {
  return ask<string[]>(peers, { to: id, about: AS_SUCCESSOR, ...request });
}
