// A folder of certificates for a cluster: the authority's, and one per node. Run again, it adds what is missing.

import { existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { certificateIdentity } from "@quorate/connection/certificates";
import { QuorateError } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
import { authorityLifetimes, createAuthority, issueCertificate } from "./authority.ts";
import { readAuthority, writePair } from "./pair-files.ts";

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
export type NodeFiles = { readonly id: string; readonly cert: string; readonly key: string; readonly isNew: boolean };

/** The files of a cluster. */
export type InitResult = {
  readonly ca: string;
  readonly caKey: string;
  readonly isNewAuthority: boolean;
  readonly nodes: readonly NodeFiles[];
  readonly clients: readonly NodeFiles[];
};

const namePattern = /^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/;

/**
 * Makes what is missing in the folder. Nothing that exists is overwritten but, with `renew`, the nodes' certificates.
 *
 * Rejects with `QUORATE_CONFIG_INVALID` if a name cannot be used, and with `QUORATE_TLS_UNUSABLE` if the folder has an
 * authority without its key.
 */
export async function initTls(options: InitOptions): Promise<InitResult> {
  checkArgument(
    shape.object({
      directory: shape.text,
      cluster: shape.string,
      nodes: shape.listOf(shape.string),
      validDays: shape.number,
    }),
    "options",
    options,
  );
  const { cluster, validDays, clients = [], hostsOf } = options;
  for (const name of [cluster, ...options.nodes, ...clients]) checkName(name);
  const path = (name: string): string => join(options.directory, name);
  const [ca, caKey] = [path("ca.pem"), path("ca-key.pem")];
  mkdirSync(options.directory, { recursive: true, mode: 0o700 });
  const known = readAuthority(ca, caKey);
  const authority = known ?? (await createAuthority({ ...options, validDays: options.validDays * authorityLifetimes }));
  if (known === undefined) await writePair({ cert: ca, key: caKey }, authority);
  const issue = async (
    id: string,
    file: string,
    facts: { subject: string; identity?: string; hosts?: readonly string[] },
  ): Promise<NodeFiles> => {
    const files = { cert: path(`${file}.pem`), key: path(`${file}-key.pem`) };
    const isNew = options.renew || !existsSync(files.cert) || !existsSync(files.key);
    if (isNew) await writePair(files, await issueCertificate({ authority, validDays, ...facts }));
    return { id, ...files, isNew };
  };
  const nodes = await Promise.all(
    [...new Set(options.nodes)].map((id) => {
      const identity = certificateIdentity({ clusterId: cluster, nodeId: id });
      return issue(id, id, { subject: `${id} of ${cluster}`, identity, hosts: [...new Set(hostsOf?.(id))] });
    }),
  );
  return {
    ca,
    caKey,
    isNewAuthority: known === undefined,
    nodes,
    clients: await Promise.all([...new Set(clients)].map((name) => issue(name, `client-${name}`, { subject: name }))),
  };
}

function checkName(name: string): void {
  if (namePattern.test(name)) return;
  throw new QuorateError({
    code: "QUORATE_CONFIG_INVALID",
    message: `"${name}" is not a valid name.`,
    hint: "Use 1 to 64 letters, digits, '.', '_' or '-', beginning with a letter or digit.",
  });
}
