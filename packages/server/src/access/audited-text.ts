// Decides how much of a request the audit keeps. If it kept only the beginning, a client could
// hide the part that matters behind padding. So a request that may have had an effect is whole.

/** A denied request keeps this many characters, so that it cannot flood the log. */
const SHORT_LENGTH = 1024;
/** The built-in routes reject a larger body. Only a route of the application can read more. */
const MAX_BODY_BYTES = 1024 * 1024;

/**
 * How far a request has come. Its error cannot tell that, because a route of the application may
 * throw any code after an effect.
 *
 * - `denied`: its role or the option `authorize` has rejected it, so nothing has run.
 * - `permitted`: it has passed these checks.
 * - `written`: its route has also begun a write that may have changed the cluster.
 */
export type Stage = "denied" | "permitted" | "written";

/** Returns the action or the input for the record of a request. */
export function auditedText(text: string, stage: Stage): string {
  const isCut = stage === "denied" && text.length > SHORT_LENGTH;
  return isCut ? `${text.slice(0, SHORT_LENGTH)}…` : text;
}

/** Collects the body of a request while its route reads it. */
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

/** Drops what a parser of JSON ignores: white space, and all but the last of repeated fields. */
function withoutPadding(text: string): string {
  try {
    return JSON.stringify(JSON.parse(text));
  } catch {
    return text;
  }
}
