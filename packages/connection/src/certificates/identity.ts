// A certificate identifies a node by the URI quorate://<cluster>/<node> among its subject
// alternative names. Host names and the common name are ignored, so a node that moves keeps its
// certificate.

import type { X509Certificate } from "node:crypto";
import { QuorateError } from "@quorate/contracts";
import { checkArgument, schema } from "@quorate/contracts/adapter-kit";

const scheme = "quorate://";

const certificateSchema = schema.port("an X509Certificate", "checkIssued");

/**
 * Returns the URI that identifies a node in its certificate. Letters, digits, "-", "_", "." and
 * "~" are unchanged; every other byte of a name in UTF-8 is percent-encoded.
 *
 * @throws QuorateError `QUORATE_OPTIONS_INVALID` if a name is empty or not well-formed Unicode.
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

/** Returns the `quorate://` URIs in a certificate. */
export function identitiesOf(certificate: X509Certificate): readonly string[] {
  checkArgument(certificateSchema, "certificate", certificate);
  // Node escapes the commas inside a value, so one value cannot be mistaken for two.
  const names = (certificate.subjectAltName ?? "").split(", ");
  return names
    .filter((name) => name.startsWith(`URI:${scheme}`))
    .map((name) => name.slice("URI:".length));
}

function segment(name: string): string {
  if (name === "" || !name.isWellFormed()) {
    throw new QuorateError({
      code: "QUORATE_OPTIONS_INVALID",
      message: `The name ${JSON.stringify(name)} cannot be part of a certificate's identity.`,
      hint: "Give clusters and nodes names that are not empty.",
    });
  }
  return encodeURIComponent(name).replaceAll(
    /[!'()*]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );
}
