// Builds the chains of a certificate, and decides whether the other end of a connection is trusted.
// The check runs at the handshake and is repeated later, because authorities are replaced and
// certificates expire.

import type { X509Certificate } from "node:crypto";
import type { TLSSocket } from "node:tls";
import { messageOf } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";

/** More links than any real chain has. */
const maxChainLength = 8;
/** The most issuer certificates that are read from a peer. */
const maxPresented = 16;
/** Bounds the search. Certificates that sign each other form more chains than a node can check. */
const maxSearchSteps = 64;

/** A path from the certificate of a node or client to its highest known issuer. */
export type Chain = {
  readonly links: readonly X509Certificate[];
  /** Whether the last link is one of the authorities. */
  readonly isTrusted: boolean;
};

/**
 * Returns every chain from `own` through `intermediates` to an authority. If no chain reaches an
 * authority, returns the incomplete chains.
 *
 * Each link is verified by its signature, because anyone can copy an issuer's name. An authority
 * that was renewed with the same key results in several chains.
 */
export function buildChains(
  own: X509Certificate,
  intermediates: readonly X509Certificate[],
  authorities: readonly X509Certificate[],
): readonly Chain[] {
  const trusted: Chain[] = [];
  const untrusted: Chain[] = [];
  // The certificates that expire last are tried first, in case the search reaches its bound.
  const issuers = intermediates.filter(({ ca }) => ca).toSorted((a, b) => endOf(b) - endOf(a));
  let steps = 0;
  const extend = (links: readonly X509Certificate[], last: X509Certificate): void => {
    steps += 1;
    for (const authority of authorities.filter((each) => isIssuedBy(last, each))) {
      trusted.push({ links: [...links, authority], isTrusted: true });
    }
    const isAtBound = links.length >= maxChainLength || steps >= maxSearchSteps;
    const isEnd = isAtBound || isIssuedBy(last, last);
    const unused = isEnd ? [] : issuers.filter((each) => !links.includes(each));
    const next = unused.filter((each) => isIssuedBy(last, each));
    if (next.length === 0) untrusted.push({ links, isTrusted: false });
    for (const issuer of next) extend([...links, issuer], issuer);
  };
  extend([own], own);
  return trusted.length > 0 ? trusted : untrusted;
}

/**
 * Returns the certificate after whose expiry none of the chains is valid, and the time of that
 * expiry. A chain that is not valid yet counts if it begins before the others end.
 * Times are in ms since 1970.
 */
export function firstToExpire(
  chains: readonly Chain[],
  nowMs: number,
): { readonly subject: string; readonly validUntilMs: number } {
  const { links } = lastingChain(chains, nowMs);
  const first = links.reduce((found, next) => (endOf(next) < endOf(found) ? next : found));
  return { subject: formatDistinguishedName(first.subject), validUntilMs: endOf(first) };
}

/**
 * Returns the chain that expires last. A chain that is not valid yet counts only if it begins
 * before an earlier chain expires.
 */
function lastingChain(chains: readonly Chain[], nowMs: number): Chain {
  const byStart = chains.map(periodOf).toSorted((a, b) => a.fromMs - b.fromMs);
  const lasting = byStart.reduce((best, next) => {
    const isReached = next.fromMs <= Math.max(nowMs, best.fromMs, best.untilMs);
    return isReached && next.untilMs > best.untilMs ? next : best;
  });
  return lasting.chain;
}

/** Returns the period in which all links are valid. */
function periodOf(chain: Chain): { chain: Chain; fromMs: number; untilMs: number } {
  const fromMs = Math.max(...chain.links.map(({ validFrom }) => Date.parse(validFrom)));
  return { chain, fromMs, untilMs: Math.min(...chain.links.map(endOf)) };
}

function endOf({ validTo }: X509Certificate): number {
  return Date.parse(validTo);
}

/**
 * Formats the subject or issuer of a certificate as one line. Node returns a line for each part,
 * and, contrary to its types, undefined for an empty name.
 */
export function formatDistinguishedName(name: string | undefined): string {
  checkArgument(schema.optional(schema.string), "name", name);
  return name?.replaceAll("\n", ", ") ?? "without a subject";
}

function isIssuedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
}

type Presented = {
  readonly certificate: X509Certificate;
  readonly intermediates: readonly X509Certificate[];
  /** Signatures are checked again only when the authorities have changed. */
  checked?: { readonly by: readonly X509Certificate[]; readonly chains: readonly Chain[] };
};

/**
 * Checks peers against the trusted authorities. Use it for connections that were opened with
 * `rejectUnauthorized: false`.
 */
export class PeerTrust {
  readonly #wallClock: () => number;
  readonly #presented: WeakMap<TLSSocket, Presented> = new WeakMap();
  #authorities: readonly X509Certificate[] = [];

  /** `wallClock` returns the milliseconds since 1970. */
  constructor(wallClock: () => number) {
    checkArgument(schema.callback, "wallClock", wallClock);
    this.#wallClock = wallClock;
  }

  /** Replaces the authorities. Later checks of open connections use them too. */
  setAuthorities(authorities: readonly X509Certificate[]): void {
    this.#authorities = authorities;
  }

  /**
   * Returns why the other end is not trusted, as a sentence without a full stop. Returns undefined
   * if it is trusted.
   */
  rejectionOf(socket: TLSSocket): string | undefined {
    const presented = this.#presentedBy(socket);
    if (presented === undefined) return "it presented no certificate";
    const nowMs = this.#wallClock();
    if (!socket.authorized) {
      const invalid = this.#invalidAuthorityOf(presented, nowMs);
      const cause = invalid === undefined ? "" : ` (${invalid})`;
      return `its certificate is not accepted: ${reasonOf(socket)}${cause}`;
    }
    const chains = this.#buildChains(presented);
    const isUsable = ({ links, isTrusted }: Chain): boolean =>
      isTrusted && links.every((link) => whyInvalid(link, nowMs) === undefined);
    if (chains.some(isUsable)) return undefined;
    for (const link of lastingChain(chains, nowMs).links) {
      const reason = whyInvalid(link, nowMs);
      if (reason === undefined) continue;
      const isOwn = link.subject === presented.certificate.subject;
      const subject = formatDistinguishedName(link.subject);
      return isOwn ? `its certificate ${reason}` : `the certificate ${subject} ${reason}`;
    }
    return "its certificate is signed by an authority that is not trusted here";
  }

  /**
   * Returns the certificate of the other end, even if it is not trusted. The certificate is cached,
   * because a socket of Node 22 returns it only once.
   */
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

  #buildChains(presented: Presented): readonly Chain[] {
    const by = this.#authorities;
    if (presented.checked?.by !== by) {
      const chains = buildChains(presented.certificate, presented.intermediates, by);
      presented.checked = { by, chains };
    }
    return presented.checked.chains;
  }

  /**
   * Describes the peer's authority if it has expired or is not valid yet. TLS receives only the
   * valid authorities, so its own error calls such an authority unknown.
   */
  #invalidAuthorityOf(
    { certificate, intermediates }: Presented,
    nowMs: number,
  ): string | undefined {
    const issuers = this.#authorities.filter((authority) =>
      [certificate, ...intermediates].some((each) => each.checkIssued(authority)),
    );
    const reasons = issuers.map((authority) => whyInvalid(authority, nowMs));
    if (issuers.length === 0 || reasons.includes(undefined)) return undefined;
    return `the authority ${formatDistinguishedName(issuers[0]?.subject)} ${reasons[0]}`;
  }
}

function whyInvalid({ validFrom, validTo }: X509Certificate, nowMs: number): string | undefined {
  if (Date.parse(validTo) < nowMs) return `expired on ${validTo}`;
  if (Date.parse(validFrom) > nowMs) return `is not valid before ${validFrom}: compare the clocks`;
  return undefined;
}

/** Returns the issuer certificates that the peer presented. A root is its own issuer. */
function issuersOf(certificate: X509Certificate): readonly X509Certificate[] {
  const issuers: X509Certificate[] = [];
  let next: X509Certificate | undefined = certificate.issuerCertificate;
  while (next !== undefined && issuers.length < maxPresented) {
    issuers.push(next);
    next = next.issuerCertificate;
  }
  return issuers;
}

function reasonOf(socket: TLSSocket): string {
  const reason = messageOf(socket.authorizationError);
  if (reason !== "INVALID_PURPOSE") return reason;
  return (
    "INVALID_PURPOSE, it needs the key usage digitalSignature " +
    "and the extended key usages serverAuth and clientAuth, or none"
  );
}
