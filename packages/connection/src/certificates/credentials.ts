// Certificate, key and authorities of one server or client, checked together before anything uses them.

import { constants, X509Certificate } from "node:crypto";
import { createSecureContext, type SecureContext } from "node:tls";
import { codeOf, type LoadedCertificate } from "@quorate/contracts";
import { CertificateBundles } from "../bundles.ts";
import { certificatesIn, unusable } from "../pem.ts";
import { buildChains, firstToExpire, formatDistinguishedName } from "./chain.ts";
import { identitiesOf } from "./identity.ts";

/** Three files or their texts, all PEM. Without `ca`, the other side need not present a certificate. */
export type CertificateSet = {
  /** The certificates of the authorities that are trusted, intermediate ones included: one, or old and new while they are exchanged. */
  readonly ca?: string;
  /** The own certificate and the intermediate certificates, in any order. */
  readonly cert: string;
  /** The private key of that certificate, not encrypted. */
  readonly key: string;
};

/** Where the files are, if both sides present certificates. */
export type TlsFiles = Required<CertificateSet>;

/** The extended key usages that TLS checks: accepting connections, and opening them. */
export type CertificateUse = "serverAuth" | "clientAuth";

/** Texts that fit together. */
export type Credentials = {
  /** For `createServer` and `setSecureContext` of `node:tls`; `context` is made of them, for `connect`. */
  readonly tlsOptions: {
    readonly ca?: string[];
    readonly cert: string;
    readonly key: string;
    readonly minVersion: "TLSv1.3";
    readonly secureOptions?: number;
  };
  readonly context: SecureContext;
  readonly authorities: readonly X509Certificate[];
  /** The servers that the own certificate names. */
  readonly identities: readonly string[];
  /** The public facts, for logs and status. */
  readonly loaded: LoadedCertificate;
  /** Returns true if a certificate of a bundle has expired or become valid: make these again. */
  readonly isOutdated: (nowMs: number) => boolean;
  /** The certificate, authorities included, whose expiry leaves no valid chain; ms since 1970. */
  readonly firstToExpire: { readonly subject: string; readonly validUntilMs: number };
};

/** Object identifiers, from RFC 5280, section 4.2.1.12. */
const useIds: Readonly<Record<CertificateUse, string>> = {
  serverAuth: "1.3.6.1.5.5.7.3.1",
  clientAuth: "1.3.6.1.5.5.7.3.2",
};

/**
 * Checks PEM strings against each other. `sources` are their names in errors, and `uses` what the
 * certificate is needed for. `nowMs` selects among renewed certificates; default: `Date.now()`.
 *
 * @throws QuorateError `QUORATE_TLS_UNUSABLE` if a text cannot be read completely, if key and certificate do not fit
 * together, or if the certificate does not allow one of `uses`.
 */
export function createCredentials(
  texts: CertificateSet,
  facts: {
    readonly sources: CertificateSet;
    readonly uses: readonly CertificateUse[];
    readonly nowMs?: number;
  },
): Credentials {
  const { sources, uses, nowMs = Date.now() } = facts;
  const authorities = texts.ca === undefined ? [] : readAll(texts.ca, sources.ca ?? "ca");
  const chain = readAll(texts.cert, sources.cert);
  const bundles = new CertificateBundles(texts, sources);
  const arranged = bundles.at(nowMs);
  const { ca, cert = "", key = "" } = arranged;
  const [own, ...intermediates] = readAll(cert, sources.cert);
  if (own === undefined) throw unusable(sources.cert, "there is no certificate in it");
  checkUses(own, uses, sources.cert);
  const tlsOptions = {
    // A resumed session presents no chain: where certificates are required, every connection begins with all of it.
    ...(ca !== undefined && {
      ca: ca.map(trustAnchor),
      secureOptions: constants.SSL_OP_NO_TICKET,
    }),
    cert,
    key,
    minVersion: "TLSv1.3",
  } as const;
  const renewals = chain.filter(({ publicKey }) => publicKey.equals(own.publicKey));
  const chains = renewals.flatMap((each) => buildChains(each, intermediates, authorities));
  const first = firstToExpire(chains, nowMs);
  return {
    tlsOptions,
    context: contextOf(tlsOptions, sources),
    authorities,
    identities: identitiesOf(own),
    loaded: {
      fingerprint: own.fingerprint256,
      validUntilMs: first.validUntilMs,
      issuer: formatDistinguishedName(own.issuer),
      authorities: [...new Set(authorities.map(({ subject }) => formatDistinguishedName(subject)))],
    },
    isOutdated: (laterMs) => bundles.at(laterMs) !== arranged,
    firstToExpire: first,
  };
}

function contextOf(options: Credentials["tlsOptions"], sources: CertificateSet): SecureContext {
  try {
    return createSecureContext(options);
  } catch (error) {
    const isMismatch = codeOf(error) === "ERR_OSSL_X509_KEY_VALUES_MISMATCH";
    const reason = isMismatch
      ? `it is not the key of the certificate in ${sources.cert}`
      : "it cannot be read";
    throw unusable(sources.key, reason, error);
  }
}

function readAll(text: string, source: string): readonly X509Certificate[] {
  return certificatesIn(text, source).map((pem, index) => {
    try {
      return new X509Certificate(pem);
    } catch (error) {
      throw unusable(source, `certificate ${index + 1} in it cannot be read`, error);
    }
  });
}

/** A certificate without extended key usages allows all of them. */
function checkUses(own: X509Certificate, uses: readonly CertificateUse[], source: string): void {
  // The list may be missing, contrary to Node's types.
  const allowed: readonly string[] | undefined = own.keyUsage;
  const missing = allowed === undefined ? [] : uses.filter((use) => !allowed.includes(useIds[use]));
  if (missing.length === 0) return;
  const needed = uses.join(" and ");
  throw unusable(
    source,
    `its certificate lacks the extended key usage ${missing.join(" and ")}; ${needed} is required`,
  );
}

/**
 * The certificate with the mark that OpenSSL reads as "trusted for serverAuth and clientAuth", also if it is no root: an
 * X509_CERT_AUX after the certificate. Servers of `node:tls` have no option for that.
 */
function trustAnchor(pem: string): string {
  const base64 = Buffer.concat([new X509Certificate(pem).raw, trustMark]).toString("base64");
  const lines = base64.match(/.{1,64}/g) ?? [];
  return [
    "-----BEGIN TRUSTED CERTIFICATE-----",
    ...lines,
    "-----END TRUSTED CERTIFICATE-----",
    "",
  ].join("\n");
}

/** In ASN.1: a sequence with the sequence of the two object identifiers. */
const trustMark = Buffer.from("3016301406082b0601050507030106082b06010505070302", "hex");
