// A node's certificate identifies it with a subject alternative name of the form
// quorate://<cluster>/<node>. Hostnames and the common name are ignored, so a node can move to
// another host without needing a new certificate.

import type { X509Certificate } from "node:crypto";
import { checkArgument, invalidOption, schema } from "@quorate/contracts/adapter-kit";

const scheme = "quorate://";

const certificateSchema = schema.port("an X509Certificate", "checkIssued");

/**
 * Returns the URI that identifies a node in its certificate. The cluster name and node ID are
 * percent-encoded as UTF-8, except for letters, digits, "-", "_", "." and "~".
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if either name is empty or isn't well-formed
 *   Unicode.
 */
export function certificateIdentity(server: {
  readonly clusterName: string;
  readonly nodeId: string;
}): string {
  checkArgument(
    schema.object({ clusterName: schema.string, nodeId: schema.string }),
    "server",
    server,
  );
  return `${scheme}${segment(server.clusterName)}/${segment(server.nodeId)}`;
}

/** Returns the `quorate://` URIs among a certificate's subject alternative names. */
export function identitiesOf(certificate: X509Certificate): readonly string[] {
  checkArgument(certificateSchema, "certificate", certificate);
  // Splitting on commas is safe because Node.js escapes any commas within a value, so one name
  // can't masquerade as two.
  const names = (certificate.subjectAltName ?? "").split(", ");
  return names
    .filter((name) => name.startsWith(`URI:${scheme}`))
    .map((name) => name.slice("URI:".length));
}

function segment(name: string): string {
  if (name === "" || !name.isWellFormed()) {
    const message = `The name ${JSON.stringify(name)} can't be used in a certificate identity.`;
    const hint = "Cluster names and node IDs must be non-empty, valid Unicode strings.";
    throw invalidOption(message, hint);
  }
  return encodeURIComponent(name).replaceAll(
    /[!'()*]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}
