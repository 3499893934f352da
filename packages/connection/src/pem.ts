// Splits PEM strings into blocks. Malformed input is always an error, because skipping a corrupt
// block could silently drop a certificate.

import { QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";

const blockPattern =
  /-----BEGIN (?<label>[A-Z0-9 ]+)-----[^-]*(?:-(?!----)[^-]*)*-----END \k<label>-----/g;
/**
 * Matches what looks like part of a broken PEM block. Any other text between blocks is treated as a
 * comment.
 */
const fragmentPattern = /-{4,}|^[A-Za-z0-9+/=]{60,}\s*$/m;
/** Matches a single line that has a directory or a file extension, and no PEM markers. */
const pathPattern = /^(?!.*-----)(?=.*(?:[/\\]|\.\w+$)).{1,1024}$/;
const keyPattern = /PRIVATE KEY$/;
/** Other block types that are allowed to appear in a certificate file. */
const companionPattern = /(?:PRIVATE KEY|PARAMETERS)$/;

type Block = { readonly label: string; readonly pem: string };

/**
 * Splits a PEM string into individual certificates. `source` is the name to use for the input in
 * error messages.
 *
 * @throws QuorateError `QUORATE_TLS_FAILED/unusable` if the input doesn't contain a certificate or
 *   any part of it is malformed.
 */
export function certificatesIn(text: string, source: string): readonly string[] {
  checkArgument(schema.string, "text", text);
  const blocks = blocksIn(text, source);
  const certificates = blocks.filter(({ label }) => label === "CERTIFICATE");
  const unread = blocks.find(
    ({ label }) => label !== "CERTIFICATE" && !companionPattern.test(label),
  );
  if (unread !== undefined) {
    throw unusable(source, `it contains an unsupported "${unread.label}" block`);
  }
  if (certificates.length === 0) throw unusable(source, "it doesn't contain a certificate");
  return certificates.map(({ pem }) => pem);
}

/**
 * Extracts the private key from a PEM string, ignoring any certificates.
 *
 * @throws QuorateError `QUORATE_TLS_FAILED/unusable` if the key is missing or encrypted, or any
 *   part of the input is malformed.
 */
export function privateKeyIn(text: string, source: string): string {
  const key = blocksIn(text, source).find(({ label }) => keyPattern.test(label));
  if (key === undefined) throw unusable(source, "it doesn't contain a private key");
  if (key.pem.includes("ENCRYPTED")) {
    throw unusable(source, "the private key is encrypted; provide an unencrypted key instead");
  }
  return key.pem;
}

/** Creates the error for an unusable PEM file or string. */
export function unusable(source: string, reason: string, cause?: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_TLS_FAILED",
    reason: "unusable",
    message: `${source} can't be used: ${reason}.`,
    details: { source },
    cause,
  });
}

function blocksIn(text: string, source: string): readonly Block[] {
  if (pathPattern.test(text)) {
    throw unusable(source, "it looks like a path, but it must be the contents of a PEM file");
  }
  const blocks: Block[] = [];
  // Strip out each block but keep its newlines, so that errors in the remaining text report the
  // right line number.
  const rest = text.replace(blockPattern, (pem: string, label: string) => {
    blocks.push({ label, pem });
    return pem.replaceAll(/[^\n]/g, "");
  });
  const fragment = fragmentPattern.exec(rest);
  if (fragment === null) return blocks;
  const line = rest.slice(0, fragment.index).split("\n").length;
  throw unusable(source, `incomplete PEM block at line ${line}`);
}
