// Checks the certificate files that a configuration names, with the same code that loads them at the start.

import { CertificateFiles, certificateIdentity } from "@quorate/connection/certificates";
import { QuorateError } from "@quorate/contracts";
import type { Config } from "./types.ts";

/** Resolves with warnings, such as of a certificate that expires soon. Rejects with `QUORATE_TLS_UNUSABLE`. */
export async function checkCertificates({
  cluster,
  id,
  transport,
  client,
  http,
}: Config): Promise<readonly string[]> {
  const warnings: string[] = [];
  const identity = id && certificateIdentity({ clusterName: cluster, nodeId: id });
  const sets = {
    "transport.tls": transport.type === "tcp" ? transport.tls : undefined,
    "client.tls": client.tls,
    "http.tls": http.tls,
  };
  for (const [name, files] of Object.entries(sets)) {
    if (files === undefined) continue;
    const isForPeers = name === "transport.tls";
    const loader = new CertificateFiles(
      { name, files, ...(!isForPeers && { uses: ["serverAuth"] }) },
      {
        check: ({ identities }) => {
          if (!isForPeers || identity === undefined || identities.includes(identity)) return;
          const message = `${name}.cert (${files.cert}) does not name ${identity}`;
          throw new QuorateError({
            code: "QUORATE_TLS_UNUSABLE",
            message,
            hint: `Use the certificate of ${id}.`,
          });
        },
        onLoaded: () => {},
        onWarning: ({ detail }) => warnings.push(detail),
      },
    );
    await loader.start().finally(() => loader.close());
  }
  return warnings;
}
