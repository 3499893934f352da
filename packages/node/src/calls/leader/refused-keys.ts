// Keeps Quorate's own refusals, such as a full state or disk, from sticking to an idempotency key.
//
// A refusal tells the caller that its call had no effect, so a delayed duplicate of that call must
// never run. A sequence number takes care of that. For a call that only has a key, the refusal is
// cached under the key, but it only applies to calls that began before it.

import { type CallRequest, decodeCompletion, refusalIn, TABLES } from "@quorate/state/protocol";
import { isBatchBody, isRejectedCompletion } from "@quorate/state/internal";

/** Until a refusal is this old, a caller can't reliably work out whether its call began later. */
const UNCERTAIN_MS = 1000;

export function isRefused(request: CallRequest, completion: Uint8Array): boolean {
  // That node's routes carry on after a refusal, perhaps to undo an earlier call, so a retry that ran
  // the refused call would complete only half of the request.
  if (request.isFromOlderNode === true) return false;
  const isBatch = request.engine === TABLES && !request.isBundle && isBatchBody(request.body);
  if (!isBatch && !isRejectedCompletion(completion)) return false;
  return refusalIn(decodeCompletion(completion), isBatch) !== undefined;
}

/**
 * Decides what a refusal that was cached at `refusedAtMs` means for a call with the same key:
 *
 * - `ignore`: it's a different call, so it may run.
 * - `replay`: it may be a duplicate of the refused call.
 * - `ask`: the caller has to say more precisely when its call began (see call-start.ts).
 */
export function verdictAfterRefusal(
  { origin, isRetry, beganMs = 0 }: CallRequest,
  { refusedAtMs, elapsedMs }: { readonly refusedAtMs: number; readonly elapsedMs: number },
): "ignore" | "replay" | "ask" {
  // A route only resends a call with a sequence number.
  if (origin !== undefined || beganMs > refusedAtMs) return "ignore";
  return isRetry === true || elapsedMs - refusedAtMs < UNCERTAIN_MS ? "replay" : "ask";
}
