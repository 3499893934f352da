// Checks the certificate files of a configuration for `config check`. It uses the same code that
// loads them when a node starts.

import {
  CertificateFiles,
  certificateIdentity,
  type TlsFiles,
} from "@quorate/connection/certificates";
import { QuorateError } from "@quorate/contracts";
import type { Config } from "./types.ts";

type FileOptions = ConstructorParameters<typeof CertificateFiles>[0];

/**
 * Resolves with warnings, for example about a certificate that expires soon. Rejects with
 * `QUORATE_TLS_FAILED/unusable`.
 */
export async function checkCertificates(config: Config): Promise<readonly string[]> {
  const { cluster, id, transport } = config;
  const warnings: string[] = [];

  /** Loads the files once. `identity` is the node that the certificate must name. */
  const load = async (options: FileOptions, identity?: string): Promise<void> => {
    const loader = new CertificateFiles(options, {
      check: ({ identities }) => {
        if (identity === undefined || identities.includes(identity)) return;
        throw new QuorateError({
          code: "QUORATE_TLS_FAILED",
          reason: "unusable",
          message: `${options.name}.cert (${options.files.cert}) does not name ${identity}`,
          hint: `Use the certificate of ${id}.`,
        });
      },
      onLoaded: () => {},
      onCondition: ({ detail }) => warnings.push(detail),
    });
    await loader.start().finally(() => loader.close());
  };

  if (transport.type === "tcp" && transport.tls !== undefined) {
    const identity = id && certificateIdentity({ clusterName: cluster, nodeId: id });
    // The transport has checked its section.
    const { ca, cert, key } = transport.tls as TlsFiles;
    await load({ name: "transport.tls", files: { ca, cert, key } }, identity);
  }
  for (const port of ["client", "http"] as const) {
    const files = config[port].tls;
    if (files !== undefined) {
      await load({ name: `${port}.tls`, files, uses: ["serverAuth"] });
    }
  }
  return warnings;
}
