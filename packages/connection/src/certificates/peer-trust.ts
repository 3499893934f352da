// Decides whether the certificate at the other end of a connection is trusted. Checks it at the handshake and again later,
// because authorities are replaced and certificates expire.

import type { X509Certificate } from "node:crypto";
import type { TLSSocket } from "node:tls";
import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
import { type Chain, chainOf, maxChainLength, oneLine } from "./chain.ts";

type Presented = {
  readonly certificate: X509Certificate;
  readonly intermediates: readonly X509Certificate[];
  /** Signatures are checked again only when the authorities have changed. */
  checked: { readonly by: readonly X509Certificate[]; readonly chain: Chain };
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
        subject === presented.certificate.subject ? "its certificate" : `the certificate ${oneLine(subject)}`;
      if (Date.parse(validTo) < nowMs) return `${which} expired on ${validTo}`;
      if (Date.parse(validFrom) > nowMs) return `${which} is not valid before ${validFrom}: compare the clocks`;
    }
    return isTrusted ? undefined : "its certificate is signed by an authority that is not trusted here";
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
    const intermediates = issuersOf(certificate);
    const chain = chainOf(certificate, intermediates, this.#authorities);
    const presented = { certificate, intermediates, checked: { by: this.#authorities, chain } };
    this.#presented.set(socket, presented);
    return presented;
  }

  #chainOf(presented: Presented): Chain {
    const by = this.#authorities;
    if (presented.checked.by !== by) {
      presented.checked = { by, chain: chainOf(presented.certificate, presented.intermediates, by) };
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
  const error: unknown = socket.authorizationError;
  const reason = error instanceof Error ? error.message : String(error);
  if (reason !== "INVALID_PURPOSE") return reason;
  return "INVALID_PURPOSE, it needs the key usage digitalSignature and the extended key usages serverAuth and clientAuth, or none";
}
