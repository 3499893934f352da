// Members ask each other which steps of migrations their releases have.

import { shape } from "@quorate/contracts/internal";
import type { NodeId } from "@quorate/core";
import { decodeJson, encodeJson } from "../raft/json.ts";
import { callTypes } from "../raft/peer-calls.ts";
import type { Member } from "../state/member.ts";

const TIMEOUT_MS = 1000;
const stepsShape = shape.listOf(shape.text);

/** Returns the answer of this member to `stepsOf`. */
export function ownSteps({ machine }: Member): Uint8Array {
  return encodeJson(machine.tables.migrations.steps.map(({ name }) => name));
}

/** Resolves with the names of another member's steps, or with undefined if it does not answer. */
export async function stepsOf({ peers }: Member, id: NodeId): Promise<string[] | undefined> {
  const question = Uint8Array.of(callTypes.migrationSteps);
  const answer = await peers.call(id, question, { timeoutMs: TIMEOUT_MS }).catch(() => undefined);
  return answer && (decodeJson(answer, stepsShape) as string[] | undefined); // the shape is checked
}
