// Creates a directory of certificates for a cluster: a CA, plus a certificate for each node and
// client. Running it again adds any files that are missing.

import { existsSync } from "node:fs";
import { certificateIdentity } from "@quorate/connection/certificates";
import { QuorateError } from "@quorate/contracts";
import { nodeFileSystem } from "@quorate/storage-file/internal";
import { nameHint, namePattern } from "../config/values.ts";
import {
  createAuthority,
  filesOf,
  issueCertificate,
  readAuthority,
  writePair,
} from "./authority.ts";

/** Options for `initTls`. */
export type InitOptions = {
  readonly directory: string;
  readonly cluster: string;
  readonly nodes: readonly string[];
  /** Returns the host names and IP addresses that clients use to reach a node. Defaults to none. */
  readonly hostsOf?: (id: string) => readonly string[];
  /** The names of the clients to issue certificates for. */
  readonly clients?: readonly string[];
  /** How many days the certificates are valid for. The CA is valid for ten times as long. */
  readonly validDays: number;
  /** If true, existing node and client certificates are replaced. */
  readonly renew: boolean;
};

/** The certificate and key paths for a node or client. */
export type NodeFiles = {
  readonly id: string;
  readonly cert: string;
  readonly key: string;
  readonly isNew: boolean;
};

/** The paths of the files in the certificate directory. `ca` is the CA certificate. */
export type InitResult = {
  readonly ca: string;
  readonly caKey: string;
  readonly isNewAuthority: boolean;
  readonly nodes: readonly NodeFiles[];
  readonly clients: readonly NodeFiles[];
};

/**
 * Creates any files that are missing from the certificate directory. The CA is never replaced, and
 * other certificates are only replaced if `renew` is set.
 *
 * Rejects with `QUORATE_CONFIG_INVALID` if a name can't be used, or with
 * `QUORATE_TLS_FAILED/unusable` if the directory contains a CA certificate without its key.
 */
export async function initTls(options: InitOptions): Promise<InitResult> {
  const { directory, cluster, validDays, hostsOf } = options;
  const nodeIds = [...new Set(options.nodes)];
  const clientNames = [...new Set(options.clients)];
  rejectInvalidNames([cluster, ...nodeIds, ...clientNames]);
  rejectSharedFiles(directory, ["ca", "ca-next", ...nodeIds, ...clientNames.map(clientFileName)]);

  await nodeFileSystem.makeDirectory(directory);
  const caFiles = filesOf(directory, "ca");
  const existingAuthority = readAuthority(caFiles);
  const isNewAuthority = existingAuthority === undefined;
  const authority = existingAuthority ?? (await createAuthority(options));
  if (isNewAuthority) {
    await writePair(caFiles, authority);
  }

  const issue = async (fileName: string, names: CertificateNames) => {
    const files = filesOf(directory, fileName);
    const isNew = options.renew || !existsSync(files.cert) || !existsSync(files.key);
    if (isNew) {
      await writePair(files, await issueCertificate({ authority, validDays, ...names }));
    }
    return { ...files, isNew };
  };
  const issueNode = async (id: string): Promise<NodeFiles> => {
    const identity = certificateIdentity({ clusterName: cluster, nodeId: id });
    const hosts = [...new Set(hostsOf?.(id))];
    const files = await issue(id, { subject: `${id} of ${cluster}`, identity, hosts });
    return { id, ...files };
  };
  const issueClient = async (name: string): Promise<NodeFiles> => {
    const files = await issue(clientFileName(name), { subject: name });
    return { id: name, ...files };
  };
  const nodes = await Promise.all(nodeIds.map(issueNode));
  const clients = await Promise.all(clientNames.map(issueClient));
  return { ca: caFiles.cert, caKey: caFiles.key, isNewAuthority, nodes, clients };
}

type CertificateNames = { subject: string; identity?: string; hosts?: string[] };

function clientFileName(name: string): string {
  return `client-${name}`;
}

function rejectInvalidNames(names: readonly string[]): void {
  const invalid = names.find((name) => !namePattern.test(name));
  if (invalid === undefined) return;
  const message = `"${invalid}" is not a valid name.`;
  throw new QuorateError<string>({ code: "QUORATE_CONFIG_INVALID", message, hint: nameHint });
}

/**
 * Throws if two names map to the same file. For example, a node called `ca` or `ca-key` would
 * overwrite the CA's private key. The comparison ignores case because some file systems are
 * case-insensitive.
 */
function rejectSharedFiles(directory: string, names: readonly string[]): void {
  const seen = new Set<string>();
  for (const file of names.flatMap((name) => Object.values(filesOf(directory, name)))) {
    if (seen.has(file.toLowerCase())) {
      throw new QuorateError<string>({
        code: "QUORATE_CONFIG_INVALID",
        message: `"${file}" would be used for two different certificates or keys.`,
        hint: "Rename the node or client.",
      });
    }
    seen.add(file.toLowerCase());
  }
}
