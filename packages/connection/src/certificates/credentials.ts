// Checks that the certificate, the key and the authorities of a node or client match, and turns
// them into options for `node:tls`.

import { constants, X509Certificate } from "node:crypto";
import { createSecureContext, type SecureContext } from "node:tls";
import { codeOf, type LoadedCertificate } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";
import { CertificateArranger } from "../certificate-arranger.ts";
import { certificatesIn, unusable } from "../pem.ts";
import { buildChains, firstToExpire, formatDistinguishedName } from "./chain.ts";
import { identitiesOf } from "./identity.ts";

/**
 * The paths or the contents of PEM files. Without `ca`, the other side need not present a
 * certificate.
 */
export type CertificateSet = {
  /** The trusted root or intermediate authorities. During a rotation, list both old and new. */
  readonly ca?: string;
  /** The certificate of this node or client and its intermediate certificates, in any order. */
  readonly cert: string;
  /** The private key of that certificate, not encrypted. */
  readonly key: string;
};

/** The paths of the PEM files for mutual TLS. */
export type TlsFiles = Required<CertificateSet>;

/** The extended key usages that TLS checks: accepting connections, and opening them. */
export type CertificateUse = "serverAuth" | "clientAuth";

/** A checked set of certificates, ready for `node:tls`. */
export type Credentials = {
  /** The options for `createServer` and `setSecureContext` of `node:tls`. */
  readonly tlsOptions: {
    readonly ca?: string[];
    readonly cert: string;
    readonly key: string;
    readonly minVersion: "TLSv1.3";
    readonly secureOptions?: number;
  };
  /** The `secureContext` for `connect` of `node:tls`. */
  readonly context: SecureContext;
  readonly authorities: readonly X509Certificate[];
  /** The `quorate://` URIs in the certificate. */
  readonly identities: readonly string[];
  /** The public facts, for logs and status. */
  readonly loaded: LoadedCertificate;
  /**
   * Returns true if a certificate has since expired or become valid. The credentials must then be
   * created again.
   */
  readonly isOutdated: (nowMs: number) => boolean;
  /**
   * The certificate or authority whose expiry leaves no valid chain. The time is in ms since 1970.
   */
  readonly firstToExpire: { readonly subject: string; readonly validUntilMs: number };
};

/** Object identifiers, from RFC 5280, section 4.2.1.12. */
const useIds: Readonly<Record<CertificateUse, string>> = {
  serverAuth: "1.3.6.1.5.5.7.3.1",
  clientAuth: "1.3.6.1.5.5.7.3.2",
};

/**
 * Checks PEM strings against each other. `sources` names them in errors, and `uses` lists what the
 * certificate is needed for. `nowMs` selects among renewed certificates; its default is
 * `Date.now()`.
 *
 * @throws QuorateError `QUORATE_TLS_FAILED/unusable` if a string cannot be read completely, if the
 * key
 *   does not match the certificate, or if the certificate does not allow one of `uses`.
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
  if (own === undefined) throw unusable(sources.cert, "there is no certificate in it");
  checkUses(own, uses, sources.cert);
  // A resumed session presents no chain that could be checked, so mutual TLS issues no tickets.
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

/**
 * Throws if the certificate lacks one of `uses`. A certificate without extended key usages allows
 * every use.
 */
function checkUses(own: X509Certificate, uses: readonly CertificateUse[], source: string): void {
  // The list may be missing, contrary to Node's types.
  const allowed: readonly string[] | undefined = own.keyUsage;
  const missing = allowed === undefined ? [] : uses.filter((use) => !allowed.includes(useIds[use]));
  if (missing.length === 0) return;
  const needed = uses.join(" and ");
  const lacking = missing.join(" and ");
  throw unusable(
    source,
    `its certificate lacks the extended key usage ${lacking}; ${needed} is required`,
  );
}

/**
 * Marks a certificate as trusted for serverAuth and clientAuth, so that OpenSSL accepts it as an
 * authority even if it is not a root. Servers of `node:tls` have no option for that. The mark is an
 * X509_CERT_AUX structure after the certificate.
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
