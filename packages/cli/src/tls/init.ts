// Creates a directory of certificates for a cluster: a CA, plus a certificate for each node and
// client. Running it again adds any files that are missing.

import { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import { certificateIdentity, identitiesOf } from "@quorate/connection/certificates";
import { QuorateError } from "@quorate/contracts";
import { nodeFileSystem, pathExists } from "@quorate/storage-file/internal";
import { nameHint, namePattern } from "../config/values.ts";
import { readTextFile } from "../files/system-errors.ts";
import {
  certificateOfKey,
  createAuthority,
  filesOf,
  hostsIn,
  issueCertificate,
  type Pair,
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
  /** If true, existing node and client certificates are replaced, but keep their host names. */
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
 * Rejects with `QUORATE_CONFIG_INVALID` if a name can't be used or is missing from a certificate
 * that would be kept, or if a key doesn't have a certificate. Rejects with
 * `QUORATE_TLS_FAILED/unusable` if the directory contains a CA
 * certificate without its key.
 */
export async function initTls(options: InitOptions): Promise<InitResult> {
  const { directory, cluster, validDays } = options;
  const nodeIds = [...new Set(options.nodes)];
  const clientNames = [...new Set(options.clients)];
  rejectInvalidNames([cluster, ...nodeIds, ...clientNames]);
  rejectSharedFiles(directory, ["ca", "ca-next", ...nodeIds, ...clientNames.map(clientFileName)]);
  // Check every node before we write anything.
  for (const name of [...nodeIds, ...clientNames.map(clientFileName)]) {
    rejectOtherKey(filesOf(directory, name), options);
  }
  const plans = nodeIds.map((id) => ({ id, names: namesOfNode(id, options) }));

  const caFiles = filesOf(directory, "ca");
  const existingAuthority = readAuthority(caFiles);
  const isNewAuthority = existingAuthority === undefined;
  // A cluster that already has certificates can't change its name, and still has to renew them.
  if (isNewAuthority) rejectEmptyLabel(cluster);

  await nodeFileSystem.makeDirectory(directory);
  const authority = existingAuthority ?? (await createAuthority(options));
  if (isNewAuthority) {
    await writePair(caFiles, authority);
  }

  const issue = async (fileName: string, names: CertificateNames) => {
    const files = filesOf(directory, fileName);
    const isNew = needsIssuing(files, options);
    if (isNew) {
      await writePair(files, await issueCertificate({ authority, validDays, ...names }));
    }
    return { ...files, isNew };
  };
  const issueNode = async ({ id, names }: (typeof plans)[number]): Promise<NodeFiles> => {
    const files = await issue(id, names);
    return { id, ...files };
  };
  const issueClient = async (name: string): Promise<NodeFiles> => {
    const files = await issue(clientFileName(name), { subject: name });
    return { id: name, ...files };
  };
  const nodes = await Promise.all(plans.map(issueNode));
  const clients = await Promise.all(clientNames.map(issueClient));
  return { ca: caFiles.cert, caKey: caFiles.key, isNewAuthority, nodes, clients };
}

type CertificateNames = { subject: string; identity?: string; hosts?: string[] };

const hostPattern = /^(\*\.)?[\w-]+(\.[\w-]+)*$/;

function needsIssuing(files: Pair, { renew }: InitOptions): boolean {
  return renew || !pathExists(files.cert) || !pathExists(files.key);
}

/**
 * Throws if issuing a certificate would destroy a key that isn't half of a pair being renewed, such
 * as one that's waiting for another CA to sign it.
 */
function rejectOtherKey(files: Pair, options: InitOptions): void {
  if (!needsIssuing(files, options)) return;
  const hint = "Move it aside to get a new key and certificate, or use a different `--directory`.";
  if (pathExists(files.cert)) {
    if (!readTextFile(files.cert).includes("PRIVATE KEY-")) return;
    throw invalidName(`"${files.cert}" contains a private key, which would be lost.`, hint);
  }
  if (!pathExists(files.key)) return;
  throw invalidName(`"${files.key}" already exists, but "${files.cert}" doesn't.`, hint);
}

/**
 * Returns the host names to put in a node's certificate, including all the names in its current
 * one. Nodes reload their certificates automatically, so dropping a name would immediately lock out
 * any clients that use it.
 */
function namesOfNode(id: string, options: InitOptions): CertificateNames {
  const { directory, cluster, hostsOf } = options;
  const identity = certificateIdentity({ clusterName: cluster, nodeId: id });
  const wanted = [...new Set(hostsOf?.(id).map((host) => host.replace(/\.$/, "")))];
  const invalid = wanted.find((host) => isIP(host) === 0 && !hostPattern.test(host));
  if (invalid !== undefined) {
    const hint = "Separate the names with commas, and leave out spaces, schemes and ports.";
    throw invalidName(`"${invalid}" is not a host name or IP address.`, hint);
  }
  const names = { subject: `${id} of ${cluster}`, identity, hosts: wanted };
  const files = filesOf(directory, id);
  const current = currentCertificate(files);
  if (current === undefined) {
    return { ...names, hosts: [...new Set([...wanted, ...sharedHosts(options)])] };
  }

  const added = wanted.filter((host) => !lists(current, host));
  const missing = identitiesOf(current).includes(identity) ? added : [identity, ...added];
  if (missing.length > 0 && !needsIssuing(files, options)) {
    const message = `"${files.cert}" already exists, but doesn't include ${missing.join(", ")}.`;
    throw invalidName(message, "Add `--renew` to replace it. Its current host names are kept.");
  }
  return { ...names, hosts: [...hostsIn(current), ...added] };
}

/** Returns the extra host names that every existing certificate has, such as a load balancer's. */
function sharedHosts({ directory, nodes, hostsOf }: InitOptions): readonly string[] {
  const certificates = nodes.flatMap((id) => currentCertificate(filesOf(directory, id)) ?? []);
  const configured = nodes.flatMap((id) => hostsOf?.(id) ?? []);
  return certificates
    .flatMap(hostsIn)
    .filter(
      (host) => !configured.includes(host) && certificates.every((each) => lists(each, host)),
    );
}

function currentCertificate(files: Pair): X509Certificate | undefined {
  if (!pathExists(files.cert)) return undefined;
  const cert = readTextFile(files.cert);
  const key = pathExists(files.key) ? readTextFile(files.key) : "";
  try {
    return certificateOfKey({ cert, key }) ?? new X509Certificate(cert);
  } catch {
    const message = `"${files.cert}" isn't a valid certificate, so it can't be renewed.`;
    throw invalidName(message, "Delete the file, and pass all of its names in `--hosts`.");
  }
}

function lists(certificate: X509Certificate, host: string): boolean {
  if (isIP(host) !== 0) return certificate.checkIP(host) !== undefined;
  return hostsIn(certificate).some((each) => each.toLowerCase() === host.toLowerCase());
}

function invalidName(message: string, hint: string): QuorateError {
  return new QuorateError<string>({ code: "QUORATE_CONFIG_INVALID", message, hint });
}

function clientFileName(name: string): string {
  return `client-${name}`;
}

function rejectInvalidNames(names: readonly string[]): void {
  const invalid = names.find((name) => !namePattern.test(name));
  if (invalid === undefined) return;
  throw invalidName(`"${invalid}" is not a valid name.`, nameHint);
}

/** The cluster name is the host in a node's URI, and Go can't parse a host with an empty label. */
function rejectEmptyLabel(cluster: string): void {
  if (!cluster.split(".").includes("")) return;
  throw invalidName(
    `The cluster name "${cluster}" would make certificates that Go programs can't parse.`,
    "Choose a name that doesn't end with a dot or contain two dots in a row.",
  );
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
      const message = `"${file}" would be used for two different certificates or keys.`;
      throw invalidName(message, "Rename the node or client.");
    }
    seen.add(file.toLowerCase());
  }
}
