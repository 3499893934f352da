// A folder of certificates for a cluster: the authority's, and one per node. Run again, it adds what is missing.

import { existsSync, mkdirSync } from "node:fs";
import { certificateIdentity } from "@quorate/connection/certificates";
import { QuorateError } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/internal";
import { nameHint, namePattern } from "../config/values.ts";
import {
  createAuthority,
  filesOf,
  issueCertificate,
  readAuthority,
  writePair,
} from "./authority.ts";

export type InitOptions = {
  readonly directory: string;
  readonly cluster: string;
  readonly nodes: readonly string[];
  /** The host names and IP addresses at which clients reach a node. Default: none. */
  readonly hostsOf?: (id: string) => readonly string[];
  /** Names of clients that get a certificate. */
  readonly clients?: readonly string[];
  /** How long the nodes' certificates are valid; the authority lives ten times as long. */
  readonly validDays: number;
  /** Makes new certificates also for nodes that have one. */
  readonly renew: boolean;
};

/** The files of one node or client. */
export type NodeFiles = {
  readonly id: string;
  readonly cert: string;
  readonly key: string;
  readonly isNew: boolean;
};

/** The files of a cluster. */
export type InitResult = {
  readonly ca: string;
  readonly caKey: string;
  readonly isNewAuthority: boolean;
  readonly nodes: readonly NodeFiles[];
  readonly clients: readonly NodeFiles[];
};

const optionsShape = shape.object({
  directory: shape.text,
  cluster: shape.string,
  nodes: shape.listOf(shape.string),
  validDays: shape.number,
});

/**
 * Makes what is missing in the folder. Nothing that exists is overwritten but, with `renew`, the nodes' certificates.
 *
 * Rejects with `QUORATE_CONFIG_INVALID` if a name cannot be used, and with `QUORATE_TLS_UNUSABLE` if the folder has an
 * authority without its key.
 */
export async function initTls(options: InitOptions): Promise<InitResult> {
  checkArgument(optionsShape, "options", options);
  const { directory, cluster, validDays, hostsOf } = options;
  const [ids, names] = [[...new Set(options.nodes)], [...new Set(options.clients)]];
  const wrong = [cluster, ...ids, ...names].find((name) => !namePattern.test(name));
  if (wrong !== undefined) {
    const message = `"${wrong}" is not a valid name.`;
    throw new QuorateError<string>({ code: "QUORATE_CONFIG_INVALID", message, hint: nameHint });
  }
  refuseSharedFiles(directory, ["ca", "ca-next", ...ids, ...names.map((name) => `client-${name}`)]);
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  const ca = filesOf(directory, "ca");
  const known = readAuthority(ca);
  const authority = known ?? (await createAuthority(options));
  if (known === undefined) await writePair(ca, authority);
  const issue = async (
    id: string,
    file: string,
    facts: { subject: string; identity?: string; hosts?: string[] },
  ) => {
    const files = filesOf(directory, file);
    const isNew = options.renew || !existsSync(files.cert) || !existsSync(files.key);
    if (isNew) await writePair(files, await issueCertificate({ authority, validDays, ...facts }));
    return { id, ...files, isNew };
  };
  const issueNode = (id: string): Promise<NodeFiles> => {
    const identity = certificateIdentity({ clusterName: cluster, nodeId: id });
    return issue(id, id, {
      subject: `${id} of ${cluster}`,
      identity,
      hosts: [...new Set(hostsOf?.(id))],
    });
  };
  const nodes = await Promise.all(ids.map(issueNode));
  const clients = await Promise.all(
    names.map((name) => issue(name, `client-${name}`, { subject: name })),
  );
  return { ca: ca.cert, caKey: ca.key, isNewAuthority: known === undefined, nodes, clients };
}

/** A node named `ca` or `ca-key` would overwrite the key of the authority. Some file systems ignore the case. */
function refuseSharedFiles(directory: string, names: readonly string[]): void {
  const files = names.flatMap((name) => Object.values(filesOf(directory, name)));
  const shared = files.find((file, at) =>
    files.slice(0, at).some((other) => other.toLowerCase() === file.toLowerCase()),
  );
  if (shared === undefined) return;
  const message = `${shared} would be the file of two certificates or keys.`;
  throw new QuorateError<string>({
    code: "QUORATE_CONFIG_INVALID",
    message,
    hint: "Rename the node or client.",
  });
}
