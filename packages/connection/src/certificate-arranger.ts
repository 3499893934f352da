// Orders the certificates of `ca` and `cert` for TLS, so that their order in the files does not
// matter. A renewal often leaves the old certificate in the file, before or after the new one.
//
// OpenSSL depends on the order. It presents the first certificate of `cert`. It also prefers an
// expired authority in `ca` to a valid certificate of the same name that the peer presents.

import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { certificatesIn, privateKeyIn, unusable } from "./pem.ts";

/** PEM strings, or their names in errors. */
type PemStrings = { readonly ca?: string; readonly cert?: string; readonly key?: string };

/** The options `ca`, `cert` and `key` of `node:tls`. Each is present if its string was given. */
export type ArrangedCertificates = {
  /** The valid authorities. If none is valid, all authorities, so that TLS reports their expiry. */
  readonly ca?: string[];
  /** The best certificate of the key, followed by the intermediate certificates. */
  readonly cert?: string;
  readonly key?: string;
};

type Certificate = {
  readonly pem: string;
  readonly fromMs: number;
  readonly untilMs: number;
  /** True if it certifies the private key. */
  readonly isOwn: boolean;
};

const defaultSources = { ca: "tls.ca", cert: "tls.cert", key: "tls.key" };

/** The certificates and the key of one node or client. */
export class CertificateArranger {
  readonly #authorities: readonly Certificate[] | undefined;
  readonly #chain: readonly Certificate[] | undefined;
  readonly #key: string | undefined;
  #latest: { readonly validity: string; readonly arranged: ArrangedCertificates } | undefined;

  /**
   * `sources` names the strings in errors. Throws `QUORATE_TLS_FAILED/unusable` if a string is
   * unreadable.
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
   * Returns the TLS options for a time, in ms since 1970. The result is the same object until a
   * certificate expires or becomes valid. The result for a single certificate never changes.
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
  // If no certificate matches the key, `own` is empty, and TLS reports the mismatch.
  const own = bestFirst(all, nowMs).filter(({ isOwn }) => isOwn);
  const others = all.filter(({ isOwn }) => !isOwn);
  // Valid issuers come first, because some peers use the first issuer that they find.
  const valid = others.filter((each) => isValid(each, nowMs));
  const invalid = others.filter((each) => !isValid(each, nowMs));
  return [...own.slice(0, 1), ...valid, ...invalid].map(({ pem }) => `${pem}\n`).join("");
}

/** Sorts valid certificates first, and then by expiry, the latest first. */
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

/** Parses the certificates of a PEM string, and removes duplicates. */
function parseCertificates(
  text: string,
  { source, key }: { readonly source: string; readonly key?: string | undefined },
): readonly Certificate[] {
  const pems = certificatesIn(text, source);
  const crypto = globalThis.process?.getBuiltinModule?.("node:crypto");
  // A single certificate leaves no choice, and browsers have no TLS options.
  if (pems.length === 1 || crypto === undefined) {
    return pems.map((pem) => ({ pem, fromMs: -Infinity, untilMs: Infinity, isOwn: false }));
  }
  const parsed = pems.map((pem, position) => {
    try {
      return { pem, certificate: new crypto.X509Certificate(pem) };
    } catch (error) {
      throw unusable(source, `certificate ${position + 1} in it cannot be read`, error);
    }
  });
  const distinct = new Map(parsed.map((each) => [each.certificate.fingerprint256, each]));
  return Array.from(distinct.values(), ({ pem, certificate }) => {
    let isOwn = false;
    try {
      isOwn = key !== undefined && certificate.checkPrivateKey(crypto.createPrivateKey(key));
    } catch {
      // TLS reports a key that cannot be read.
    }
    const { validFrom, validTo } = certificate;
    return { pem, fromMs: Date.parse(validFrom), untilMs: Date.parse(validTo), isOwn };
  });
}
