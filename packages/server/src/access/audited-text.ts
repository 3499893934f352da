// Decides how much of a request the audit keeps. If it kept only the beginning, a client could
// hide the part that matters behind padding. So a request that may have had an effect is whole.

/** A refused request keeps this many characters, so that it cannot flood the log. */
const SHORT_LENGTH = 1024;
/** The built-in routes refuse a larger body. Only a route of the application can read more. */
const MAX_BODY_BYTES = 1024 * 1024;

const refusals = new Set([
  "QUORATE_FORBIDDEN",
  "QUORATE_UNAUTHENTICATED",
  "QUORATE_AUTHORIZATION_FAILED",
  "QUORATE_JSON_INVALID",
  "QUORATE_REQUEST_INVALID",
  "QUORATE_TOO_LARGE",
]);

/** Returns the action or the input for the record of a request with this result. */
export function auditedText(text: string, { result }: { readonly result: string }): string {
  const isCut = refusals.has(result) && text.length > SHORT_LENGTH;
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

/** Drops what a parser of JSON ignores: white space, and all but the last of repeated members. */
function withoutPadding(text: string): string {
  try {
    return JSON.stringify(JSON.parse(text));
  } catch {
    return text;
  }
}
