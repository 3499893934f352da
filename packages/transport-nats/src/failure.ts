// Turns broker errors into readable descriptions. A given cause always produces the same text,
// which lets us deduplicate repeated failures.

import { codeOf, QuorateError } from "@quorate/contracts";
import { printable } from "@quorate/contracts/adapter-kit";

/** A failure's error code and description, as reported in events. */
export type Failure = {
  readonly code: string;
  readonly reason?: string | undefined;
  readonly detail: string;
};

/** Describes why connecting to `broker` failed or why the connection was lost. */
export function describeBrokerError(
  error: unknown,
  { broker, inbox }: { broker: string; inbox: string },
): Failure {
  const isRejection =
    error instanceof Error && /^(Authorization|UserAuthenticationExpired)Error$/.test(error.name);
  const problem = `for ${inbox}: ${describeCause(error)}`;
  if (isRejection) {
    return {
      code: "QUORATE_BROKER_FAILED",
      reason: "rejected",
      detail: `${broker} rejected the login ${problem}`,
    };
  }
  return {
    code: "QUORATE_BROKER_FAILED",
    reason: "unavailable",
    detail: `cannot reach ${broker} ${problem}`,
  };
}

/**
 * Builds the error that `start` rejects with when the broker refuses this node or its payload limit
 * is too low.
 */
export function startError(
  { code, reason, detail }: Failure,
  neededBytes: number,
  cause: unknown,
): Error {
  const hint =
    reason === "payloadLimit"
      ? `Set max_payload to at least ${neededBytes} in the broker's configuration, ` +
        "or lower limits.maxMessageBytes to the broker's max_payload on every node."
      : "Check the login and its permissions in the broker's configuration; " +
        "the README lists what is needed.";
  return new QuorateError({ code, reason, message: `${detail}.`, hint, cause });
}

function describeCause(error: unknown): string {
  const code = codeOf(error) ?? (error instanceof Error ? codeOf(error.cause) : undefined);
  if (code === "ECONNREFUSED") {
    return "the connection was refused, no broker listens there (ECONNREFUSED)";
  }
  if (code === "ENOTFOUND" || code === "EAI_AGAIN") return `the name was not found (${code})`;
  if (code === "ERR_TLS_CERT_ALTNAME_INVALID") {
    return `its certificate is for another host, so use a DNS name of that certificate (${code})`;
  }
  if (/SELF_SIGNED|UNABLE_TO_(VERIFY|GET_ISSUER)|CERT_SIGNATURE/.test(code ?? "")) {
    return `its certificate is of an unknown authority, so set tls.ca to that authority (${code})`;
  }
  if (code !== undefined && !(error instanceof QuorateError)) return code;
  return error instanceof Error && error.message !== ""
    ? printable(error.message)
    : "the connection was lost";
}
