// The request with which a node asks another which migration steps its release has.

import { schema } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import { ask, callTypes } from "../peer-calls.ts";
import type { NodeParts } from "../state/node-parts.ts";

const TIMEOUT_MS = 1000;
const stepsSchema = schema.listOf(schema.text);

/** Returns this node's response to `stepsOf`. */
export function ownSteps({ machine }: NodeParts): string[] {
  return machine.tables.migrations.steps.map(({ name }) => name);
}

/** Resolves with the names of another node's steps, or with undefined if it does not respond. */
export function stepsOf({ peers }: NodeParts, id: NodeId): Promise<string[] | undefined> {
  const request = { type: callTypes.migrationSteps, expected: stepsSchema, timeoutMs: TIMEOUT_MS };
  return ask<string[]>(peers, { to: id, ...request });
}
