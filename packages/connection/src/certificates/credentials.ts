// Checks that a node's or client's certificate, private key and CAs are consistent with each other,
// and converts them into `node:tls` options.

import { constants, X509Certificate } from "node:crypto";
import type { SecureContext } from "node:tls";
import { codeOf, type LoadedCertificate } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { CertificateArranger } from "../certificate-arranger.ts";
import { certificatesIn, unusable } from "../pem.ts";
import { buildChains, firstToExpire, formatDistinguishedName } from "./chain.ts";
import { identitiesOf } from "./identity.ts";
import { nodeTls } from "./node-tls.ts";

/**
 * A set of PEM files, given as either paths or contents. If `ca` is omitted, the other side doesn't
 * have to present a certificate.
 */
export type CertificateSet = {
  /**
   * The root or intermediate CAs to trust. While rotating a CA, include both the old and new
   * certificates.
   */
  readonly ca?: string;
  /** This node's or client's certificate and any intermediate certificates, in any order. */
  readonly cert: string;
  /** The certificate's private key, which must not be encrypted. */
  readonly key: string;
};

/** Paths to the PEM files used for mutual TLS. */
export type TlsFiles = Required<CertificateSet>;

/**
 * The extended key usages that TLS checks. A certificate needs `serverAuth` to accept connections
 * and `clientAuth` to open them.
 */
export type CertificateUse = "serverAuth" | "clientAuth";

/** A validated set of certificates that's ready to use with `node:tls`. */
export type Credentials = {
  /** Options to pass to `tls.createServer` and `server.setSecureContext`. */
  readonly tlsOptions: {
    readonly ca?: string[];
    readonly cert: string;
    readonly key: string;
    readonly minVersion: "TLSv1.3";
    readonly secureOptions?: number;
  };
  /** The `secureContext` to pass to `tls.connect`. */
  readonly context: SecureContext;
  readonly authorities: readonly X509Certificate[];
  /** The `quorate://` URIs listed in the certificate. */
  readonly identities: readonly string[];
  /** Non-secret details of the certificate, for logs and status reports. */
  readonly loaded: LoadedCertificate;
  /**
   * Returns true if any certificate has expired or become valid since these credentials were
   * created, which means they need to be recreated.
   */
  readonly isOutdated: (nowMs: number) => boolean;
  /**
   * The certificate or CA whose expiry will leave no valid chain. `validUntilMs` is a Unix
   * timestamp in milliseconds.
   */
  readonly firstToExpire: { readonly subject: string; readonly validUntilMs: number };
};

/** The object identifier for each extended key usage (RFC 5280, section 4.2.1.12). */
const useIds: Readonly<Record<CertificateUse, string>> = {
  serverAuth: "1.3.6.1.5.5.7.3.1",
  clientAuth: "1.3.6.1.5.5.7.3.2",
};

/**
 * Validates a set of PEM strings and creates TLS credentials from them. `sources` gives the name to
 * use for each string in error messages, and `uses` lists the extended key usages that the
 * certificate must allow. `nowMs` is used to choose between old and renewed certificates, and
 * defaults to `Date.now()`.
 *
 * @throws QuorateError `QUORATE_TLS_FAILED/unusable` if any part of a string can't be parsed, the
 *   key doesn't match the certificate, or the certificate doesn't allow all of `uses`.
 */
export function createCredentials(
  texts: CertificateSet,
  details: {
    readonly sources: CertificateSet;
    readonly uses: readonly CertificateUse[];
    readonly nowMs?: number;
  },
): Credentials {
  checkArgument(schema.anyObject, "texts", texts);
  checkArgument(
    schema.object({ sources: schema.anyObject, uses: schema.anyObject }),
    "details",
    details,
  );
  const { sources, uses, nowMs = Date.now() } = details;
  const authorities = texts.ca === undefined ? [] : readAll(texts.ca, sources.ca ?? "ca");
  const chain = readAll(texts.cert, sources.cert);
  const arranger = new CertificateArranger(texts, sources);
  const arranged = arranger.at(nowMs);
  const { ca, cert = "", key = "" } = arranged;
  const [own, ...intermediates] = readAll(cert, sources.cert);
  if (own === undefined) throw unusable(sources.cert, "it doesn't contain a certificate");
  checkUses(own, uses, sources.cert);
  // Disable session tickets for mutual TLS, because a peer that resumes a session doesn't present a
  // certificate chain for us to verify.
  const mutualTls =
    ca === undefined ? {} : { ca: ca.map(trustAnchor), secureOptions: constants.SSL_OP_NO_TICKET };
  const tlsOptions = { ...mutualTls, cert, key, minVersion: "TLSv1.3" } as const;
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
    isOutdated: (laterMs) => arranger.at(laterMs) !== arranged,
    firstToExpire: first,
  };
}

function contextOf(options: Credentials["tlsOptions"], sources: CertificateSet): SecureContext {
  try {
    return nodeTls().createSecureContext(options);
  } catch (error) {
    const isMismatch = codeOf(error) === "ERR_OSSL_X509_KEY_VALUES_MISMATCH";
    const reason = isMismatch
      ? `the key doesn't match the certificate in ${sources.cert}`
      : "it can't be parsed";
    throw unusable(sources.key, reason, error);
  }
}

function readAll(text: string, source: string): readonly X509Certificate[] {
  return certificatesIn(text, source).map((pem, index) => {
    try {
      return new X509Certificate(pem);
    } catch (error) {
      throw unusable(source, `certificate ${index + 1} can't be parsed`, error);
    }
  });
}

/**
 * Throws unless the certificate allows all of `uses`. A certificate that doesn't list any extended
 * key usages can be used for anything.
 */
function checkUses(own: X509Certificate, uses: readonly CertificateUse[], source: string): void {
  // `keyUsage` can be undefined, despite what the Node.js type definitions say.
  const allowed: readonly string[] | undefined = own.keyUsage;
  const missing = allowed === undefined ? [] : uses.filter((use) => !allowed.includes(useIds[use]));
  if (missing.length === 0) return;
  const needed = uses.join(" and ");
  const lacking = missing.join(" and ");
  throw unusable(
    source,
    `the certificate's extended key usage must include ${needed}, but is missing ${lacking}`,
  );
}

/**
 * Marks a certificate as trusted for serverAuth and clientAuth by appending an X509_CERT_AUX
 * structure. This makes OpenSSL accept an intermediate CA as a trust anchor, which `node:tls`
 * servers don't have an option for.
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

/**
 * A DER-encoded X509_CERT_AUX structure: a sequence containing a sequence of the serverAuth and
 * clientAuth object identifiers.
 */
const trustMark = Buffer.from("3016301406082b0601050507030106082b06010505070302", "hex");
