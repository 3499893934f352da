// The request with which a node asks another which migration steps its release has.

import { schema } from "@quorate/contracts/adapter-kit";
import type { NodeId } from "@quorate/core";
import { decodeJson, encodeJson } from "@quorate/raft/internal";
import { callTypes } from "../peer-calls.ts";
import type { NodeParts } from "../state/node-parts.ts";

const TIMEOUT_MS = 1000;
const stepsSchema = schema.listOf(schema.text);

/** Returns this node's response to `stepsOf`. */
export function ownSteps({ machine }: NodeParts): Uint8Array {
  return encodeJson(machine.tables.migrations.steps.map(({ name }) => name));
}

/** Resolves with the names of another node's steps, or with undefined if it does not respond. */
export async function stepsOf({ peers }: NodeParts, id: NodeId): Promise<string[] | undefined> {
  const request = Uint8Array.of(callTypes.migrationSteps);
  const response = await peers.call(id, request, { timeoutMs: TIMEOUT_MS }).catch(() => undefined);
  if (response === undefined) return undefined;
  // `decodeJson` checks the value against the schema.
  return decodeJson(response, stepsSchema) as string[] | undefined;
}
