// Failures of the broker as a code and a message that is the same for each attempt, so that repetitions can be dropped.

import { codeOf, QuorateError } from "@quorate/contracts";
import { printable } from "@quorate/contracts/adapter-kit";

/** One reason, ready for an event. */
export type Failure = { readonly code: string; readonly detail: string };

/** Describes why an attempt to connect to `broker` failed, or a connection was lost. */
export function describeBrokerError(
  error: unknown,
  { broker, inbox }: { broker: string; inbox: string },
): Failure {
  const isRefusal =
    error instanceof Error && /^(Authorization|UserAuthenticationExpired)Error$/.test(error.name);
  const problem = `for ${inbox}: ${reasonOf(error)}`;
  if (isRefusal)
    return { code: "QUORATE_BROKER_REFUSED", detail: `${broker} refused the login ${problem}` };
  return { code: "QUORATE_BROKER_UNAVAILABLE", detail: `cannot reach ${broker} ${problem}` };
}

/** A refusal or a payload limit that ends `start`, with the remedy. */
export function startError({ code, detail }: Failure, neededBytes: number, cause: unknown): Error {
  const hint =
    code === "QUORATE_BROKER_PAYLOAD_LIMIT"
      ? `Set max_payload to at least ${neededBytes} in the broker's configuration, or limits.maxMessageBytes to at most what the broker carries, on every server.`
      : "Check user, password and permissions in the broker's configuration; the README lists what is needed.";
  return new QuorateError({ code, message: `${detail}.`, hint, cause });
}

function reasonOf(error: unknown): string {
  const code = codeOf(error) ?? (error instanceof Error ? codeOf(error.cause) : undefined);
  if (code === "ECONNREFUSED")
    return "the connection was refused, no broker listens there (ECONNREFUSED)";
  if (code === "ENOTFOUND" || code === "EAI_AGAIN") return `the name was not found (${code})`;
  if (code !== undefined) return code;
  return error instanceof Error && error.message !== ""
    ? printable(error.message)
    : "the connection was lost";
}
