// Splits PEM strings into their blocks. Every part must be readable, because skipping a corrupted
// part could silently omit a certificate.

import { QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";

const blockPattern =
  /-----BEGIN (?<label>[A-Z0-9 ]+)-----[^-]*(?:-(?!----)[^-]*)*-----END \k<label>-----/g;
/** Text between the blocks is a comment, unless it looks like a part of a block. */
const fragmentPattern = /-{4,}|^[A-Za-z0-9+/=]{60,}\s*$/m;
const keyPattern = /PRIVATE KEY$/;
/** Blocks that are permitted in a file with certificates. */
const companionPattern = /(?:PRIVATE KEY|PARAMETERS)$/;

type Block = { readonly label: string; readonly pem: string };

/**
 * Returns each certificate of a PEM string as a string of its own. `source` names the input in
 * errors.
 *
 * @throws QuorateError `QUORATE_TLS_FAILED/unusable` if the input has no certificate, or a part of
 * it
 *   cannot be read.
 */
export function certificatesIn(text: string, source: string): readonly string[] {
  checkArgument(schema.string, "text", text);
  const blocks = blocksIn(text, source);
  const certificates = blocks.filter(({ label }) => label === "CERTIFICATE");
  const unread = blocks.find(
    ({ label }) => label !== "CERTIFICATE" && !companionPattern.test(label),
  );
  if (unread !== undefined) {
    throw unusable(source, `it contains a block "${unread.label}", which is not read`);
  }
  if (certificates.length === 0) throw unusable(source, "there is no certificate in it");
  return certificates.map(({ pem }) => pem);
}

/**
 * Returns the private key of a PEM string, which may also contain certificates.
 *
 * @throws QuorateError `QUORATE_TLS_FAILED/unusable` if there is no key, the key is encrypted, or a
 * part
 *   of the input cannot be read.
 */
export function privateKeyIn(text: string, source: string): string {
  const key = blocksIn(text, source).find(({ label }) => keyPattern.test(label));
  if (key === undefined) throw unusable(source, "there is no private key in it");
  if (key.pem.includes("ENCRYPTED")) {
    throw unusable(source, "its private key is encrypted; store it decrypted");
  }
  return key.pem;
}

/** Returns the error for a PEM file or string that cannot be used. */
export function unusable(source: string, reason: string, cause?: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_TLS_FAILED",
    reason: "unusable",
    message: `${source} cannot be used: ${reason}.`,
    hint: "Give PEM files that belong together; `quorate tls init` makes a set for development.",
    details: { source },
    cause,
  });
}

function blocksIn(text: string, source: string): readonly Block[] {
  const blocks: Block[] = [];
  // Each block is replaced by its line breaks, so that the remaining text keeps its line numbers.
  const rest = text.replace(blockPattern, (pem: string, label: string) => {
    blocks.push({ label, pem });
    return pem.replaceAll(/[^\n]/g, "");
  });
  const fragment = fragmentPattern.exec(rest);
  if (fragment === null) return blocks;
  const line = rest.slice(0, fragment.index).split("\n").length;
  throw unusable(source, `line ${line} belongs to a PEM block that is not complete`);
}
