// Checks how a node finds its cluster and where it keeps its data: named `members` or `peers`, and
// a directory or `ephemeral`.

import {
  formatHostPort,
  type HostPort,
  isWildcard,
  normalAddress,
  parseHostPort,
} from "@quorate/server/internal";
import type { Given } from "./options.ts";
import { type Problems, seeExample } from "./problems.ts";
import type { Config } from "./types.ts";

/** Stands for `{host}` while an address is parsed. */
const PLACEHOLDER = "own-host.invalid";
const srvName = /^_[\w-]+\.[\w.-]+$/;
const MAX_PEERS = 64;

/** Reports keys that are missing, or that contradict `members`, `peers` or `ephemeral`. */
export function checkForm(raw: Given, problems: Problems): void {
  const need = (key: keyof Given, expected: string, hint: string): void => {
    if (raw[key] === undefined) problems.add(key, `is missing, must be ${expected}`, hint);
  };
  const refuse = (keys: readonly (keyof Given)[], other: string, hint: string): void => {
    for (const key of keys.filter((each) => raw[each] !== undefined)) {
      problems.add(key, `cannot be combined with ${other}`, hint);
    }
  };
  if (raw.peers === undefined) {
    need("id", "a string", "Select one of the members with --id ID or QUORATE_ID.");
  }
  if (raw.ephemeral === true) {
    const hint = "An ephemeral node has no files, and may always form a cluster. Remove the key.";
    refuse(["data", "storage", "formUntil"], "ephemeral", hint);
  } else {
    need("data", "a string", seeExample);
  }
  if (raw.peers === undefined) {
    need("members", "an object", `Set "members", or "peers" instead of "id". ${seeExample}`);
    refuse(["advertise"], "members", "A node advertises its own entry in members.");
    return;
  }
  refuse(["id", "members"], "peers", "With peers, each node draws its id. Remove id and members.");
  need("voters", "a number", "Set it to the number of instances that vote, usually 3.");
}

/** Returns undefined without `peers`. `listen` has the addresses that the configuration gives. */
export function checkPeers(
  raw: Given,
  listen: Config["listen"],
  problems: Problems,
): Config["peers"] {
  const { peers: names, voters = 1, advertise = {} } = raw;
  if (names === undefined) return undefined;
  checkNames([names].flat(), problems);
  if (typeof names !== "string" && names.length < voters) {
    problems.warnings.push(`peers lists fewer than ${voters} instances, so they form no cluster`);
  }
  if (raw.storage?.onCorruption === "rebuild") {
    const hint = "Start a damaged node with an empty directory. It joins as a new member.";
    problems.add("storage.onCorruption", "cannot be rebuild with peers", hint);
  }
  if (raw.listen?.http === undefined) {
    const hint = 'With peers, set the address for HTTP, such as "0.0.0.0:8101".';
    problems.add("listen.http", "is missing", hint);
    return { names, address: undefined, advertise: {} };
  }
  const scheme = raw.http?.tls === undefined ? "http" : "https";
  const http = advertise.http ?? `${scheme}://${templateOf(listen.http)}`;
  const client = advertise.client ?? (listen.client && templateOf(listen.client));
  if (raw.http?.tls !== undefined && !http.startsWith("https://")) {
    const hint = "Write https://HOST:PORT.";
    problems.add("advertise.http", "must begin with https://, because http.tls is set", hint);
  } else if (raw.http?.tls !== undefined && http.includes("{host}")) {
    problems.warnings.push(
      "clients are redirected to the leader's address among peers, which its certificate " +
        "must name; otherwise set advertise.http",
    );
  }
  return {
    names,
    address: advertise.peer && checkAdvertised("peer", advertise.peer, problems),
    advertise: {
      http: checkAdvertised("http", http, problems),
      ...(client !== undefined && { client: checkAdvertised("client", client, problems) }),
    },
  };
}

/** Returns the port of `peers` on all interfaces, or on loopback if plain TCP is not allowed. */
export function defaultPeerListen(raw: Given, problems: Problems): HostPort | undefined {
  const names = [raw.advertise?.peer ?? raw.peers ?? []].flat();
  const [port, ...others] = names.map((name) => parseHostPort(name, 1)?.port);
  if (port === undefined || others.some((other) => other !== port)) {
    const hint = 'Set the address of this instance, such as "0.0.0.0:7101".';
    problems.add("listen.peer", "is missing, and peers has no single port", hint);
    return undefined;
  }
  const mayLeaveMachine = (raw.secret ?? raw.secretFile ?? raw.transport?.insecure) !== undefined;
  return { host: mayLeaveMachine ? "::" : "127.0.0.1", port };
}

function checkNames(names: readonly string[], problems: Problems): void {
  const hint =
    'Write a DNS name with a port, "quorate.internal:7101", the name of an SRV record, ' +
    "or a list with HOST:PORT of each instance.";
  if (names.length === 0 || names.length > MAX_PEERS) {
    problems.add("peers", `must list 1 to ${MAX_PEERS} addresses, found ${names.length}`, hint);
  }
  for (const name of names) {
    const address = parseHostPort(name, 1);
    const isValid = address === undefined ? srvName.test(name) : !isWildcard(address.host);
    if (!isValid) problems.add("peers", `"${name}" is not the address of an instance`, hint);
  }
}

/** A port on all interfaces is reached at the host at which the other nodes reach this node. */
function templateOf({ host, port }: HostPort): string {
  return isWildcard(host) ? `{host}:${port}` : formatHostPort({ host, port });
}

/** Returns the normal form of an address. */
function checkAdvertised(
  purpose: "peer" | "http" | "client",
  template: string,
  problems: Problems,
): string {
  const text = purpose === "peer" ? template : template.replace("{host}", PLACEHOLDER);
  const address = normalAddress(purpose, text);
  if (address === undefined || isWildcard(address.host) || address.host.includes("{")) {
    const hint =
      `Set advertise.${purpose} to the HOST:PORT at which others reach this node. ` +
      `By default, it has the port of listen.${purpose}, which must not be 0.`;
    const message = `"${template}" cannot be reached by others`;
    problems.add(`advertise.${purpose}`, message, hint, "QUORATE_ADVERTISE_INVALID");
    return template;
  }
  return address.text.replace(PLACEHOLDER, "{host}");
}
