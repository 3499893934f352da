// Validates a configuration's certificate files for `config check`, using the same code that loads
// them when a node starts.

import {
  CertificateFiles,
  certificateIdentity,
  type TlsFiles,
} from "@quorate/connection/certificates";
import { QuorateError } from "@quorate/contracts";
import { transportsOf } from "./transports.ts";
import type { Config } from "./types.ts";

type FileOptions = ConstructorParameters<typeof CertificateFiles>[0];

/**
 * Loads the configured certificates and returns any warnings, such as an upcoming expiry. Rejects
 * with `QUORATE_TLS_FAILED/unusable` if they can't be used.
 */
export async function checkCertificates(config: Config): Promise<readonly string[]> {
  const { cluster, id } = config;
  const warnings: string[] = [];

  /**
   * Loads one set of files. If `identity` is given, the certificate must have been issued for that
   * node.
   */
  const load = async (options: FileOptions, identity?: string): Promise<void> => {
    const loader = new CertificateFiles(options, {
      check: ({ identities }) => {
        if (identity === undefined || identities.includes(identity)) return;
        throw new QuorateError({
          code: "QUORATE_TLS_FAILED",
          reason: "unusable",
          message:
            `\`${options.name}.cert\` ("${options.files.cert}") ` +
            `wasn't issued for "${identity}"`,
          hint: `Use the certificate for node "${id}".`,
        });
      },
      onLoaded: () => {},
      onCondition: ({ detail }) => warnings.push(detail),
    });
    await loader.start().finally(() => loader.close());
  };

  for (const { key: name, section } of transportsOf(config)) {
    if (section.type !== "tcp" || section.tls === undefined) continue;
    const identity = id && certificateIdentity({ clusterName: cluster, nodeId: id });
    // The cast is safe because the transport has already validated its config section.
    const { ca, cert, key } = section.tls as TlsFiles;
    await load({ name: `${name}.tls`, files: { ca, cert, key } }, identity);
  }
  for (const port of ["client", "http"] as const) {
    const files = config[port].tls;
    if (files !== undefined) {
      await load({ name: `${port}.tls`, files, uses: ["serverAuth"] });
    }
  }
  return warnings;
}
