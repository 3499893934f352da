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

/** Why the link to a broker is down. */
export type Obstacle = {
  readonly failure: Failure;
  /** What went wrong, without the broker's address, so that repeats can be recognized. */
  readonly problem: string;
  readonly cause?: unknown;
};

/** Describes why connecting to `broker` failed or why the connection was lost. */
export function describeBrokerError(
  cause: unknown,
  { broker, inbox }: { broker: string; inbox: string },
): Obstacle {
  const problem = `(inbox "${inbox}"): ${describeCause(cause)}`;
  const code = "QUORATE_BROKER_FAILED";
  const failure = isLoginRejection(cause)
    ? { code, reason: "rejected", detail: `${broker} rejected the login ${problem}` }
    : { code, reason: "unavailable", detail: `can't reach ${broker} ${problem}` };
  return { failure, problem, cause };
}

export function isLoginRejection(error: unknown): boolean {
  return (
    error instanceof Error && /^(Authorization|UserAuthenticationExpired)Error$/.test(error.name)
  );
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
      ? `Set \`max_payload\` to at least ${neededBytes} in the broker's configuration, or ` +
        "lower `limits.maxMessageBytes` on every node to match the broker's `max_payload`."
      : "Check the credentials and the user's permissions and limits in the broker's " +
        "configuration. The README lists the required permissions.";
  return new QuorateError({ code, reason, message: `${detail}.`, hint, cause });
}

/** Describes a network or TLS error in a few words. */
export function describeCause(error: unknown): string {
  const code = codeOf(error) ?? (error instanceof Error ? codeOf(error.cause) : undefined);
  if (code === "ECONNREFUSED") {
    return "connection refused; no broker is listening at that address (ECONNREFUSED)";
  }
  if (code === "ENOTFOUND" || code === "EAI_AGAIN") return `hostname not found (${code})`;
  if (code === "ERR_TLS_CERT_ALTNAME_INVALID") {
    return (
      "the broker's certificate is for a different host; connect using a DNS name listed in " +
      `the certificate (${code})`
    );
  }
  if (/SELF_SIGNED|UNABLE_TO_(VERIFY|GET_ISSUER)|CERT_SIGNATURE/.test(code ?? "")) {
    return (
      "the broker's certificate is signed by an unknown CA; set `tls.ca` to that CA's " +
      `certificate (${code})`
    );
  }
  if (code !== undefined && !(error instanceof QuorateError)) return code;
  return error instanceof Error && error.message !== ""
    ? printable(error.message)
    : "the connection was lost";
}
