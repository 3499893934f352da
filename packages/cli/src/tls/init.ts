// Creates a folder with the certificates of a cluster: an authority, and a certificate for each
// node and client. A repeated run adds the missing files.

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

/** The options of `initTls`. */
export type InitOptions = {
  readonly directory: string;
  readonly cluster: string;
  readonly nodes: readonly string[];
  /** The host names and IP addresses at which clients reach a node. Default: none. */
  readonly hostsOf?: (id: string) => readonly string[];
  /** Names of clients that get a certificate. */
  readonly clients?: readonly string[];
  /** How long the certificates are valid. The authority is valid ten times as long. */
  readonly validDays: number;
  /** If true, replaces the existing certificates of nodes and clients. */
  readonly renew: boolean;
};

/** The paths of the certificate and the key of one node or client. */
export type NodeFiles = {
  readonly id: string;
  readonly cert: string;
  readonly key: string;
  readonly isNew: boolean;
};

/** The paths of the files in the folder. `ca` is the certificate of the authority. */
export type InitResult = {
  readonly ca: string;
  readonly caKey: string;
  readonly isNewAuthority: boolean;
  readonly nodes: readonly NodeFiles[];
  readonly clients: readonly NodeFiles[];
};

/**
 * Creates the missing files in the folder. It never replaces the authority, and replaces other
 * certificates only with `renew`.
 *
 * Rejects with `QUORATE_CONFIG_INVALID` if a name cannot be used, and with
 * `QUORATE_TLS_FAILED/unusable` if the folder has an authority without its key.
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
 * Throws if two names lead to the same file. For example, a node named `ca` or `ca-key` would
 * overwrite the key of the authority. The comparison ignores the case, as some file systems do.
 */
function rejectSharedFiles(directory: string, names: readonly string[]): void {
  const seen = new Set<string>();
  for (const file of names.flatMap((name) => Object.values(filesOf(directory, name)))) {
    if (seen.has(file.toLowerCase())) {
      throw new QuorateError<string>({
        code: "QUORATE_CONFIG_INVALID",
        message: `${file} would be the file of two certificates or keys.`,
        hint: "Rename the node or client.",
      });
    }
    seen.add(file.toLowerCase());
  }
}
