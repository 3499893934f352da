// Lets a node ask a peer which migration steps the peer's release includes.

import { schema } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import { ask, callTypes } from "../peer-calls.ts";
import type { NodeParts } from "../state/node-parts.ts";

const TIMEOUT_MS = 1000;
const stepsSchema = schema.listOf(schema.text);

/** Returns the names of this node's migration steps, in response to a peer's `stepsOf` request. */
export function ownSteps({ machine }: NodeParts): string[] {
  return machine.tables.migrations.steps.map(({ name }) => name);
}

/**
 * Asks a peer for the names of its migration steps. Resolves with undefined if the peer doesn't
 * respond.
 */
export function stepsOf({ peers }: NodeParts, id: NodeId): Promise<string[] | undefined> {
  const request = { type: callTypes.migrationSteps, expected: stepsSchema, timeoutMs: TIMEOUT_MS };
  return ask<string[]>(peers, { to: id, ...request });
}
