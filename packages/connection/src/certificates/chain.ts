// Builds the chain of a certificate. Verifies each signature, because names alone prove nothing.

import type { X509Certificate } from "node:crypto";
import { checkArgument, shape } from "@quorate/contracts/adapter-kit";

/** More links than any real chain has. */
export const maxChainLength = 8;

/** Certificates from a server's or client's own to the highest one that is known. */
export type Chain = {
  readonly links: readonly X509Certificate[];
  /** Whether the last link is one of the authorities. */
  readonly isTrusted: boolean;
};

/** Follows the signatures from `own` through `intermediates` to the first authority. */
export function chainOf(
  own: X509Certificate,
  intermediates: readonly X509Certificate[],
  authorities: readonly X509Certificate[],
): Chain {
  checkArgument(shape.port("an X509Certificate", "checkIssued"), "own", own);
  checkArgument(shape.listOf(shape.anyObject), "intermediates", intermediates);
  checkArgument(shape.listOf(shape.anyObject), "authorities", authorities);
  const links = [own];
  for (let current = own; links.length < maxChainLength; ) {
    const signed = current;
    const authority = authorities.find((each) => isIssuedBy(signed, each));
    if (authority !== undefined) return { links: [...links, authority], isTrusted: true };
    const next = intermediates.find((each) => each.ca && !links.includes(each) && isIssuedBy(signed, each));
    if (next === undefined) break;
    links.push(next);
    current = next;
  }
  return { links, isTrusted: false };
}

/** The link whose validity ends first, and the time when it ends, in ms since 1970. */
export function firstToExpire(chain: Chain): { readonly subject: string; readonly validUntilMs: number } {
  checkArgument(shape.object({ links: shape.listOf(shape.anyObject) }), "chain", chain);
  const { links } = chain;
  const ends = links.map(({ subject, validTo }) => ({ subject: oneLine(subject), validUntilMs: Date.parse(validTo) }));
  return ends.reduce((first, next) => (next.validUntilMs < first.validUntilMs ? next : first));
}

/** Returns a subject or issuer as one line. Node gives a line for each part, and undefined for an empty name, contrary to its types. */
export function oneLine(name: string | undefined): string {
  checkArgument(shape.optional(shape.string), "name", name);
  return name?.replaceAll("\n", ", ") ?? "without a subject";
}

function isIssuedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
}
