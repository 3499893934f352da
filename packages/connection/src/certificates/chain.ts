// Builds the chain of a certificate, and decides whether the other end of a connection is trusted. Checks it at the handshake
// and again later, because authorities are replaced and certificates expire.

import type { X509Certificate } from "node:crypto";
import type { TLSSocket } from "node:tls";
import { checkArgument, messageOf, shape } from "@quorate/contracts/adapter-kit";

/** More links than any real chain has. */
const maxChainLength = 8;

/** Certificates from a server's or client's own to the highest one that is known. */
export type Chain = {
  readonly links: readonly X509Certificate[];
  /** Whether the last link is one of the authorities. */
  readonly isTrusted: boolean;
};

/** Follows the signatures from `own` through `intermediates` to the first authority. Names alone prove nothing. */
export function chainOf(
  own: X509Certificate,
  intermediates: readonly X509Certificate[],
  authorities: readonly X509Certificate[],
): Chain {
  checkArgument(shape.port("an X509Certificate", "checkIssued"), "own", own);
  checkArgument(shape.listOf(shape.anyObject), "intermediates", intermediates);
  checkArgument(shape.listOf(shape.anyObject), "authorities", authorities);
  const links = [own];
  while (links.length < maxChainLength) {
    const signed = links.at(-1) ?? own;
    const authority = authorities.find((each) => isIssuedBy(signed, each));
    if (authority !== undefined) return { links: [...links, authority], isTrusted: true };
    const next = intermediates.find(
      (each) => each.ca && !links.includes(each) && isIssuedBy(signed, each),
    );
    if (next === undefined) break;
    links.push(next);
  }
  return { links, isTrusted: false };
}

/** The link whose validity ends first, and the time when it ends, in ms since 1970. */
export function firstToExpire(chain: Chain): {
  readonly subject: string;
  readonly validUntilMs: number;
} {
  checkArgument(shape.object({ links: shape.listOf(shape.anyObject) }), "chain", chain);
  const { links } = chain;
  const ends = links.map(({ subject, validTo }) => ({
    subject: oneLine(subject),
    validUntilMs: Date.parse(validTo),
  }));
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

type Presented = {
  readonly certificate: X509Certificate;
  readonly intermediates: readonly X509Certificate[];
  /** Signatures are checked again only when the authorities have changed. */
  checked?: { readonly by: readonly X509Certificate[]; readonly chain: Chain };
};

/** The trusted authorities, applied to connections that were opened with `rejectUnauthorized: false`. */
export class PeerTrust {
  readonly #wallClock: () => number;
  readonly #presented: WeakMap<TLSSocket, Presented> = new WeakMap();
  #authorities: readonly X509Certificate[] = [];

  /** `wallClock`: milliseconds since 1970. */
  constructor(wallClock: () => number) {
    checkArgument(shape.callback, "wallClock", wallClock);
    this.#wallClock = wallClock;
  }

  /** Replaces the authorities, also for connections that are open. */
  setAuthorities(authorities: readonly X509Certificate[]): void {
    this.#authorities = authorities;
  }

  /** Why the other end is not trusted now, as a sentence without a full stop; undefined if it is. */
  refusalOf(socket: TLSSocket): string | undefined {
    const presented = this.#presentedBy(socket);
    if (presented === undefined) return "it presented no certificate";
    if (!socket.authorized) return `its certificate is not accepted: ${reasonOf(socket)}`;
    const nowMs = this.#wallClock();
    const { links, isTrusted } = this.#chainOf(presented);
    for (const { subject, validFrom, validTo } of links) {
      const which =
        subject === presented.certificate.subject
          ? "its certificate"
          : `the certificate ${oneLine(subject)}`;
      if (Date.parse(validTo) < nowMs) return `${which} expired on ${validTo}`;
      if (Date.parse(validFrom) > nowMs)
        return `${which} is not valid before ${validFrom}: compare the clocks`;
    }
    return isTrusted
      ? undefined
      : "its certificate is signed by an authority that is not trusted here";
  }

  /** Returns the certificate of the other end, whether it is trusted or not. A socket of Node 22 returns it only once. */
  certificateOf(socket: TLSSocket): X509Certificate | undefined {
    return this.#presentedBy(socket)?.certificate;
  }

  #presentedBy(socket: TLSSocket): Presented | undefined {
    const known = this.#presented.get(socket);
    if (known !== undefined) return known;
    const certificate = socket.getPeerX509Certificate();
    if (certificate === undefined) return undefined;
    const presented = { certificate, intermediates: issuersOf(certificate) };
    this.#presented.set(socket, presented);
    return presented;
  }

  #chainOf(presented: Presented): Chain {
    const by = this.#authorities;
    if (presented.checked?.by !== by) {
      presented.checked = {
        by,
        chain: chainOf(presented.certificate, presented.intermediates, by),
      };
    }
    return presented.checked.chain;
  }
}

/** Returns the issuer certificates that the peer presented. A root is its own issuer. */
function issuersOf(certificate: X509Certificate): readonly X509Certificate[] {
  const issuers: X509Certificate[] = [];
  let next: X509Certificate | undefined = certificate.issuerCertificate;
  while (next !== undefined && issuers.length < maxChainLength) {
    issuers.push(next);
    next = next.issuerCertificate;
  }
  return issuers;
}

function reasonOf(socket: TLSSocket): string {
  const reason = messageOf(socket.authorizationError);
  if (reason !== "INVALID_PURPOSE") return reason;
  return "INVALID_PURPOSE, it needs the key usage digitalSignature and the extended key usages serverAuth and clientAuth, or none";
}
