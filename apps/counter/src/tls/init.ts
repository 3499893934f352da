// A folder of certificates for a cluster: the authority's, and one per node. Run again, it adds what is missing.

import { existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { certificateIdentity } from "@quorate/connection/certificates";
import { QuorateError } from "@quorate/contracts";
import { checkArgument, shape } from "@quorate/contracts/adapter-kit";
import { writeOutputFile } from "../output-file.ts";
import { createAuthority, isPair, issueCertificate, type Pair } from "./authority.ts";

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

/** An authority is valid this many times as long as the certificates that it signs. */
export const authorityLifetimes = 10;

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

/** Returns undefined if both files are missing. Throws `QUORATE_TLS_UNUSABLE` if they are no pair. */
export function readAuthority(cert: string, key: string): Pair | undefined {
  if (!existsSync(cert) && !existsSync(key)) return undefined;
  if (existsSync(cert) && existsSync(key)) {
    const pair = { cert: readFileSync(cert, "utf8"), key: readFileSync(key, "utf8") };
    if (isPair(pair)) return pair;
  }
  throw new QuorateError({
    code: "QUORATE_TLS_UNUSABLE",
    message: `${cert} and ${key} do not belong together, or one of them is missing.`,
    hint: "Restore the missing file, or choose another folder: with a new authority, all nodes need new certificates.",
  });
}

/** The key first, so that a running node never sees a new certificate without it for long; each file appears whole. */
export async function writePair(paths: Pair, pair: Pair): Promise<void> {
  await writeOutputFile(paths.key, [pair.key], 0o600);
  await writeOutputFile(paths.cert, [pair.cert], 0o644);
}

function checkName(name: string): void {
  if (namePattern.test(name)) return;
  throw new QuorateError({
    code: "QUORATE_CONFIG_INVALID",
    message: `"${name}" is not a valid name.`,
    hint: "Use 1 to 64 letters, digits, '.', '_' or '-', beginning with a letter or digit.",
  });
}
