// Checks `peers` and `advertise`. They replace `id` and `members` for nodes without stable
// names, which get random ids and find each other through DNS, a list of addresses or a broker.

import { formatHostPort, type HostPort, parseHostPort } from "@quorate/contracts/adapter-kit";
import { DEFAULT_VOTERS } from "@quorate/raft/internal";
import { isWildcard, normalAddress } from "@quorate/server/internal";
import type { Problems } from "./problems.ts";
import type { Settings } from "./schema.ts";
import type { Config, Member } from "./types.ts";

/** A valid host name that replaces `{host}` while an address is parsed. */
const HOST_PLACEHOLDER = "own-host.invalid";
const MAX_PEERS = 64;
const srvNamePattern = /^_[\w-]+\.[\w.-]+$/;

/**
 * Returns the peers and the addresses that this node advertises, or undefined for named members.
 */
export function checkPeers(
  settings: Settings,
  listen: Config["listen"],
  problems: Problems,
): Config["peers"] {
  const { voters = DEFAULT_VOTERS, advertise, id, transport } = settings;
  const usesBroker = transport.type === "nats" && id === undefined;
  const names = usesBroker ? undefined : settings.peers;
  if (names === undefined && !usesBroker) return undefined;
  if (names !== undefined) checkNames([names].flat(), problems);
  if (Array.isArray(names) && names.length < voters) {
    problems.warn(`peers lists fewer than ${voters} nodes, so they bootstrap no cluster`);
  }
  if (settings.storage.onCorruption === "rebuild") {
    problems.add({
      path: "storage.onCorruption",
      message: "cannot be rebuild with peers",
      hint: "Move the directory of a corrupted node aside. The node then joins as a new member.",
    });
  }
  if (settings.listen.http === undefined) {
    const hint = 'With peers, set the address for HTTP, such as "0.0.0.0:8101".';
    problems.add({ path: "listen.http", message: "is missing", hint });
    return { names, address: undefined, advertise: {} };
  }

  const hasTls = settings.http.tls !== undefined;
  const httpTemplate =
    advertise.http ?? `${hasTls ? "https" : "http"}://${templateOf(listen.http)}`;
  const clientTemplate = advertise.client ?? (listen.client && templateOf(listen.client));
  if (hasTls) {
    checkHttpsTemplate(httpTemplate, problems);
  }
  const address = advertise.peer && checkAdvertised("peer", advertise.peer, problems);
  const http = checkAdvertised("http", httpTemplate, problems);
  if (clientTemplate === undefined) {
    return { names, address, advertise: { http } };
  }
  const client = checkAdvertised("client", clientTemplate, problems);
  return { names, address, advertise: { http, client } };
}

/**
 * Returns the default of `listen.peer`: the port of `peers`, on all interfaces. Without a secret or
 * `transport.insecure`, the node listens only on the loopback address.
 */
export function defaultPeerListen(settings: Settings, problems: Problems): HostPort | undefined {
  const { advertise, peers = [], transport } = settings;
  if (transport.type === "nats") return undefined;
  const names = [advertise.peer ?? peers].flat();
  const [port, ...otherPorts] = names.map((name) => parseHostPort(name)?.port);
  if (port === undefined || otherPorts.some((other) => other !== port)) {
    problems.add({
      path: "listen.peer",
      message: "is missing, and peers has no single port",
      hint: 'Set the address of this node, such as "0.0.0.0:7101".',
    });
    return undefined;
  }
  return { host: defaultPeerHost(settings), port };
}

/** Returns the host for a port of `listen.peer`. Unprotected TCP stays on loopback. */
export function defaultPeerHost({ secret, secretFile, transport }: Settings): string {
  const mayLeaveMachine =
    (secret ?? secretFile ?? transport.tls) !== undefined || transport.insecure === true;
  return mayLeaveMachine ? "::" : "127.0.0.1";
}

function checkNames(names: readonly string[], problems: Problems): void {
  const hint =
    'Write a DNS name with a port, "quorate.internal:7101", the name of an SRV record, ' +
    "or a list with HOST:PORT of each node.";
  if (names.length === 0 || names.length > MAX_PEERS) {
    const message = `must list 1 to ${MAX_PEERS} addresses, found ${names.length}`;
    problems.add({ path: "peers", message, hint });
  }
  for (const name of names) {
    const address = parseHostPort(name);
    const isValid = address === undefined ? srvNamePattern.test(name) : !isWildcard(address.host);
    if (!isValid) {
      problems.add({ path: "peers", message: `"${name}" is not the address of a node`, hint });
    }
  }
}

function checkHttpsTemplate(template: string, problems: Problems): void {
  if (!template.startsWith("https://")) {
    problems.add({
      path: "advertise.http",
      message: "must begin with https://, because http.tls is set",
      hint: "Write https://HOST:PORT.",
    });
  } else if (template.includes("{host}")) {
    problems.warn(
      "clients are redirected to the leader's address among peers, which its certificate " +
        "must name; otherwise set advertise.http",
    );
  }
}

/**
 * Returns the address to advertise for a listening address. A wildcard becomes `{host}`, which the
 * node later replaces by the host at which the other nodes reach it.
 */
function templateOf({ host, port }: HostPort): string {
  return isWildcard(host) ? `{host}:${port}` : formatHostPort({ host, port });
}

/** Returns the normal form of an advertised address. Reports an address that is unreachable. */
function checkAdvertised(purpose: keyof Member, template: string, problems: Problems): string {
  const text = purpose === "peer" ? template : template.replace("{host}", HOST_PLACEHOLDER);
  const address = normalAddress(purpose, text);
  if (address === undefined || isWildcard(address.host) || address.host.includes("{")) {
    problems.add({
      code: "QUORATE_CONFIG_INVALID",
      reason: "advertise",
      path: `advertise.${purpose}`,
      message: `"${template}" cannot be reached by others`,
      hint:
        `Set advertise.${purpose} to the HOST:PORT at which others reach this node. ` +
        `By default, it has the port of listen.${purpose}, which must not be 0.`,
    });
    return template;
  }
  return address.text.replace(HOST_PLACEHOLDER, "{host}");
}
