// Decides how much of a request goes into the audit log. Requests that may have taken effect are
// recorded in full, because otherwise a client could use padding to push the important part past
// the cutoff.

/** Denied requests are truncated to this many characters so that they can't flood the log. */
const SHORT_LENGTH = 1024;
/** The built-in routes reject larger bodies. */
const MAX_BODY_BYTES = 1024 * 1024;
const ORIGIN_HEADERS = ["x-forwarded-for", "forwarded", "x-real-ip"];

/**
 * How far a request got. This can't be inferred from the error, because an application route can
 * throw any error code after it has already written.
 *
 * - `denied`: the role check or the `authorize` option rejected the request, so nothing ran.
 * - `permitted`: the request passed both checks.
 * - `written`: the route also started a write that may have changed the cluster.
 */
export type Stage = "denied" | "permitted" | "written";

/** Prepares an action or input for the audit record, truncating it if the request was denied. */
export function auditedText(text: string, stage: Stage): string {
  const isCut = stage === "denied" && text.length > SHORT_LENGTH;
  return isCut ? `${text.slice(0, SHORT_LENGTH)}…` : text;
}

/**
 * Returns the client addresses from the request's forwarding headers, for the audit log. If a
 * header is too long, we keep its end, because that's where each proxy appends the address it saw.
 * If we kept the start, a client could hide its real address by padding the header.
 */
export function claimedOrigin(headers: Headers): string | undefined {
  const claims = ORIGIN_HEADERS.flatMap((name) => headers.get(name) ?? []).map((text) =>
    text.length > SHORT_LENGTH ? `…${text.slice(-SHORT_LENGTH)}` : text,
  );
  return claims.length === 0 ? undefined : claims.join("; ");
}

/** Captures a request body for the audit log as the route reads it. */
export class AuditedBody {
  readonly #chunks: Uint8Array[] = [];
  #sizeBytes = 0;

  add(chunk: Uint8Array): void {
    if (this.#sizeBytes < MAX_BODY_BYTES) this.#chunks.push(chunk);
    this.#sizeBytes += chunk.length;
  }

  text(): string {
    const keptBytes = Math.min(this.#sizeBytes, MAX_BODY_BYTES);
    const text = Buffer.concat(this.#chunks, keptBytes).toString();
    if (keptBytes < this.#sizeBytes) return `${text}…`;
    return text.length > SHORT_LENGTH ? withoutPadding(text) : text;
  }
}

/** Strips whitespace and overridden duplicate keys, which a JSON parser would ignore anyway. */
function withoutPadding(text: string): string {
  try {
    return JSON.stringify(JSON.parse(text));
  } catch {
    return text;
  }
}
