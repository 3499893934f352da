// Sorts the certificates in `ca` and `cert` before they're passed to TLS, so that their order in
// the files doesn't matter. Renewing a certificate often leaves the old one in the file, either
// before or after the new one.
//
// This is necessary because OpenSSL is sensitive to the order. It always presents the first
// certificate in `cert`, and it prefers an expired CA in `ca` over a valid certificate with the
// same name presented by the peer.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { certificatesIn, privateKeyIn, unusable } from "./pem.ts";

/** Holds either the PEM strings themselves or the names used for them in error messages. */
type PemStrings = { readonly ca?: string; readonly cert?: string; readonly key?: string };

/**
 * The `ca`, `cert` and `key` options for `node:tls`. Each one is only present if the corresponding
 * PEM string was provided.
 */
export type ArrangedCertificates = {
  /**
   * The CAs that are currently valid. If there aren't any, all of them are included so that TLS
   * reports that they've expired.
   */
  readonly ca?: string[];
  /**
   * The best certificate that matches the private key, followed by the intermediate certificates.
   */
  readonly cert?: string;
  readonly key?: string;
};

type Certificate = {
  readonly pem: string;
  readonly fromMs: number;
  readonly untilMs: number;
  /** True if this certificate matches our private key. */
  readonly isOwn: boolean;
};

const defaultSources = { ca: "tls.ca", cert: "tls.cert", key: "tls.key" };

/**
 * Holds a node's or client's certificates and private key, and selects which certificates to use at
 * a given time.
 */
export class CertificateArranger {
  readonly #authorities: readonly Certificate[] | undefined;
  readonly #chain: readonly Certificate[] | undefined;
  readonly #key: string | undefined;
  #latest: { readonly validity: string; readonly arranged: ArrangedCertificates } | undefined;

  /**
   * Parses the PEM strings, throwing `QUORATE_TLS_FAILED/unusable` if any of them is invalid.
   * `sources` gives the name to use for each string in error messages.
   */
  constructor(texts: PemStrings, sources: PemStrings = {}) {
    checkArgument(schema.anyObject, "texts", texts);
    const { ca, cert, key } = texts;
    const names = { ...defaultSources, ...sources };
    this.#key = key === undefined ? undefined : privateKeyIn(key, names.key);
    this.#authorities = ca === undefined ? undefined : parseCertificates(ca, { source: names.ca });
    this.#chain =
      cert === undefined
        ? undefined
        : parseCertificates(cert, { source: names.cert, key: this.#key });
  }

  /**
   * Returns the TLS options to use at the given Unix time in milliseconds. The same object is
   * returned until one of the certificates expires or becomes valid. If there's only one
   * certificate to choose from, the result never changes.
   */
  at(nowMs: number): ArrangedCertificates {
    const all = [...(this.#authorities ?? []), ...(this.#chain ?? [])];
    const validity = all.map((each) => isValid(each, nowMs)).join();
    if (this.#latest?.validity !== validity) {
      const arranged: { ca?: string[]; cert?: string; key?: string } = {};
      if (this.#authorities) arranged.ca = arrangeAuthorities(this.#authorities, nowMs);
      if (this.#chain) arranged.cert = arrangeChain(this.#chain, nowMs);
      if (this.#key !== undefined) arranged.key = this.#key;
      this.#latest = { validity, arranged };
    }
    return this.#latest.arranged;
  }
}

function arrangeAuthorities(all: readonly Certificate[], nowMs: number): string[] {
  const valid = all.filter((each) => isValid(each, nowMs));
  return bestFirst(valid.length > 0 ? valid : all, nowMs).map(({ pem }) => pem);
}

function arrangeChain(all: readonly Certificate[], nowMs: number): string {
  // `own` is empty if no certificate matches the key, in which case we let TLS report the mismatch.
  const own = bestFirst(all, nowMs).filter(({ isOwn }) => isOwn);
  const others = all.filter(({ isOwn }) => !isOwn);
  // Put valid issuers first, because some peers just use the first matching issuer they find.
  const valid = others.filter((each) => isValid(each, nowMs));
  const invalid = others.filter((each) => !isValid(each, nowMs));
  return [...own.slice(0, 1), ...valid, ...invalid].map(({ pem }) => `${pem}\n`).join("");
}

/** Sorts certificates by preference: valid ones first, and then those that expire latest. */
function bestFirst(all: readonly Certificate[], nowMs: number): readonly Certificate[] {
  return all.toSorted(
    (a, b) =>
      Number(isValid(b, nowMs)) - Number(isValid(a, nowMs)) ||
      b.untilMs - a.untilMs ||
      (a.pem < b.pem ? -1 : 1),
  );
}

function isValid({ fromMs, untilMs }: Certificate, nowMs: number): boolean {
  return fromMs <= nowMs && nowMs <= untilMs;
}

/** Parses the certificates in a PEM string and removes any duplicates. */
function parseCertificates(
  text: string,
  { source, key }: { readonly source: string; readonly key?: string | undefined },
): readonly Certificate[] {
  const pems = certificatesIn(text, source);
  const crypto = globalThis.process?.getBuiltinModule?.("node:crypto");
  // Skip parsing if there's only one certificate to choose from, or if we're running in a browser,
  // where TLS options don't apply.
  if (pems.length === 1 || crypto === undefined) {
    return pems.map((pem) => ({ pem, fromMs: -Infinity, untilMs: Infinity, isOwn: false }));
  }
  const parsed = pems.map((pem, position) => {
    try {
      return { pem, certificate: new crypto.X509Certificate(pem) };
    } catch (error) {
      throw unusable(source, `certificate ${position + 1} can't be parsed`, error);
    }
  });
  const distinct = new Map(parsed.map((each) => [each.certificate.fingerprint256, each]));
  return Array.from(distinct.values(), ({ pem, certificate }) => {
    let isOwn = false;
    try {
      isOwn = key !== undefined && certificate.checkPrivateKey(crypto.createPrivateKey(key));
    } catch {
      // Ignore an invalid key here, since TLS will report it later.
    }
    const { validFrom, validTo } = certificate;
    return { pem, fromMs: Date.parse(validFrom), untilMs: Date.parse(validTo), isOwn };
  });
}
