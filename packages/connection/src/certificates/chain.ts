// Builds certificate chains and decides whether to trust the remote end of a connection. The check
// runs during the handshake and is repeated while the connection is open, because certificates can
// expire and CAs can be replaced.

import type { X509Certificate } from "node:crypto";
import type { TLSSocket } from "node:tls";
import { messageOf } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";

/** The longest certificate chain we'll build, which is more than any real deployment needs. */
const maxChainLength = 8;
/** The maximum number of issuer certificates to read from a peer. */
const maxPresented = 16;
/**
 * Limits the search for chains, because certificates that cross-sign each other can form far more
 * chains than a node has time to check.
 */
const maxSearchSteps = 64;

/** A path from a node's or client's certificate up to its highest known issuer. */
export type Chain = {
  readonly links: readonly X509Certificate[];
  /** True if the chain ends at a trusted CA. */
  readonly isTrusted: boolean;
};

/**
 * Returns every chain that leads from `own` through `intermediates` to a trusted CA, or the
 * incomplete chains if there aren't any. There can be several chains if a CA has been renewed with
 * the same key.
 *
 * Each link's signature is verified, since matching on the issuer name alone would let anyone forge
 * a chain.
 */
export function buildChains(
  own: X509Certificate,
  intermediates: readonly X509Certificate[],
  authorities: readonly X509Certificate[],
): readonly Chain[] {
  const trusted: Chain[] = [];
  const untrusted: Chain[] = [];
  // Try the issuers that expire latest first, in case the search is cut short by its step limit.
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
 * Finds the certificate whose expiry will leave no valid chain, and returns its subject and expiry
 * time. A chain that isn't valid yet is taken into account if it becomes valid before the others
 * expire. Times are Unix timestamps in milliseconds.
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
 * Returns the chain that expires last. A chain that isn't valid yet is only considered if it
 * becomes valid before an earlier chain expires, leaving no gap.
 */
function lastingChain(chains: readonly Chain[], nowMs: number): Chain {
  const byStart = chains.map(periodOf).toSorted((a, b) => a.fromMs - b.fromMs);
  const lasting = byStart.reduce((best, next) => {
    const isReached = next.fromMs <= Math.max(nowMs, best.fromMs, best.untilMs);
    return isReached && next.untilMs > best.untilMs ? next : best;
  });
  return lasting.chain;
}

/** Returns the period during which every certificate in the chain is valid. */
function periodOf(chain: Chain): { chain: Chain; fromMs: number; untilMs: number } {
  const fromMs = Math.max(...chain.links.map(({ validFrom }) => Date.parse(validFrom)));
  return { chain, fromMs, untilMs: Math.min(...chain.links.map(endOf)) };
}

function endOf({ validTo }: X509Certificate): number {
  return Date.parse(validTo);
}

/**
 * Formats a certificate's subject or issuer on a single line. Node.js puts each component on its
 * own line, and returns either "" or undefined for an empty name.
 */
export function formatDistinguishedName(name: string | undefined): string {
  checkArgument(schema.optional(schema.string), "name", name);
  return name ? name.replaceAll("\n", ", ") : "without a subject";
}

function isIssuedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  return certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey);
}

type Presented = {
  readonly certificate: X509Certificate;
  readonly intermediates: readonly X509Certificate[];
  /**
   * Caches the verified chains, so that signatures only have to be rechecked when the CAs change.
   */
  checked?: { readonly by: readonly X509Certificate[]; readonly chains: readonly Chain[] };
};

/**
 * Verifies peer certificates against the trusted CAs. Use this for connections opened with
 * `rejectUnauthorized: false`.
 */
export class PeerTrust {
  readonly #wallClock: () => number;
  readonly #presented: WeakMap<TLSSocket, Presented> = new WeakMap();
  #authorities: readonly X509Certificate[] = [];

  /** `wallClock` must return the current Unix time in milliseconds. */
  constructor(wallClock: () => number) {
    checkArgument(schema.callback, "wallClock", wallClock);
    this.#wallClock = wallClock;
  }

  /**
   * Replaces the trusted CAs. The new list also applies the next time an existing connection is
   * checked.
   */
  setAuthorities(authorities: readonly X509Certificate[]): void {
    this.#authorities = authorities;
  }

  /**
   * Verifies the peer's certificate. Returns undefined if it's trusted, or otherwise a sentence
   * (without a full stop) that explains the problem.
   */
  rejectionOf(socket: TLSSocket): string | undefined {
    const presented = this.#presentedBy(socket);
    if (presented === undefined) return "it didn't present a certificate";
    const nowMs = this.#wallClock();
    if (!socket.authorized) {
      const invalid = this.#invalidAuthorityOf(presented, nowMs);
      const cause = invalid === undefined ? "" : ` (${invalid})`;
      return `its certificate was rejected: ${reasonOf(socket)}${cause}`;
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
      return isOwn ? `its certificate ${reason}` : `certificate ${subject} ${reason}`;
    }
    return "its certificate is signed by an untrusted CA";
  }

  /** Returns the peer's certificate, whether or not it's trusted. */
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
   * Explains the problem if the peer's CA has expired or isn't valid yet. We only pass valid CAs to
   * TLS, so its own error would misleadingly say that the issuer is unknown.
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
    return `CA certificate ${formatDistinguishedName(issuers[0]?.subject)} ${reasons[0]}`;
  }
}

function whyInvalid({ validFrom, validTo }: X509Certificate, nowMs: number): string | undefined {
  if (Date.parse(validTo) < nowMs) return `expired on ${validTo}`;
  if (Date.parse(validFrom) > nowMs) return `isn't valid until ${validFrom}; check for clock skew`;
  return undefined;
}

/**
 * Returns the issuer certificates presented by the peer. The loop needs a limit because a root
 * certificate is its own issuer.
 */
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
    "INVALID_PURPOSE (if key usages are set, they must include digitalSignature, serverAuth " +
    "and clientAuth)"
  );
}
