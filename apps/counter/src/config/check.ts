// Checks the values of a configuration: addresses, and options that depend on each other. options.ts declares the bounds of each.

import { networkInterfaces } from "node:os";
import {
  formatHostPort,
  type HostPort,
  type HttpAddress,
  isWildcard,
  parseHostPort,
  parseHttpAddress,
} from "@quorate/server/http";
import { checkAccess } from "./access.ts";
import { nearest } from "./nearest.ts";
import { defaultsOf, nameHint, namePattern } from "./option.ts";
import { type Given, options } from "./options.ts";
import { Problems } from "./problems.ts";
import { checkBounds, readGiven } from "./read.ts";
import { checkTransport, transportWarnings } from "./transport.ts";
import type { CheckedConfig, Config, Member } from "./types.ts";

const addressHint = "Write addresses as HOST:PORT, IPv6 as [ADDRESS]:PORT.";

/** The addresses of this machine; by default those of its network interfaces. */
export type Surroundings = { readonly candidateHosts: () => readonly string[] };

/**
 * Checks a configuration completely. `source` names it in messages, for example the file.
 *
 * Throws one error for all mistakes: `QUORATE_CONFIG_INVALID`, `QUORATE_ADVERTISE_INVALID` or `QUORATE_TIMEOUTS_UNSAFE`.
 */
export function checkConfig(
  raw: unknown,
  source: string,
  surroundings: Surroundings = { candidateHosts },
): CheckedConfig {
  const problems = new Problems();
  const given = readGiven(raw, problems);
  problems.throwIfAny(source);
  return checkMeaning({ raw: given, problems, source, surroundings });
}

type Check = {
  readonly raw: Given;
  readonly problems: Problems;
  readonly source: string;
  readonly surroundings: Surroundings;
};

function checkMeaning(check: Check): CheckedConfig {
  const { raw, problems, source } = check;
  checkName("cluster", raw.cluster, problems);
  if (raw.data === "") problems.add("data", "is empty", "Set it to the directory for this node's files.");
  const members = checkMembers(check);
  const own = Object.hasOwn(members, raw.id) ? members[raw.id] : undefined;
  if (own === undefined && Object.keys(members).length > 0) reportForeignId(check);
  if (raw.join === true && own !== undefined && Object.keys(members).length === 1) {
    problems.add("join", "there is no other member to join", 'Add members of the running cluster to "members".');
  }
  checkBounds(raw, problems);
  const listen = checkListen(check, own);
  const transport = checkTransport(raw, members, problems);
  const adaptive = raw.raft?.electionTimeoutMs === undefined && raw.raft?.heartbeatMs === undefined;
  const raft = { ...defaultsOf(options.raft), adaptive, ...raw.raft };
  checkRaft(raft, problems);
  const { tls, ...clientLimits } = raw.client ?? {};
  const { hosts = options.http.hosts.default, tls: httpTls, ...httpLimits } = raw.http ?? {};
  checkHttp({ ...defaultsOf(options.http), ...httpLimits }, problems);
  problems.throwIfAny(source);
  const config: Config = {
    ...defaultsOf(options),
    snapshots: {},
    limits: {},
    ...raw,
    members,
    listen,
    transport,
    client: { tls, limits: clientLimits },
    http: { hosts: hosts.map((host) => host.toLowerCase()), tls: httpTls, limits: httpLimits },
    storage: { ...defaultsOf(options.storage), ...raw.storage },
    log: { ...defaultsOf(options.log), ...raw.log },
    raft,
  };
  const { access, warnings } = checkAccess(config, problems);
  problems.throwIfAny(source);
  return { config: { ...config, access }, warnings: [...warningsOf(raw, members), ...warnings] };
}

function checkName(path: string, name: string, problems: Problems): void {
  if (!namePattern.test(name)) problems.add(path, `"${name}" is not a valid name`, nameHint);
}

function checkMembers(check: Check): Record<string, Member> {
  const { raw, problems } = check;
  const members: Record<string, Member> = {};
  const owners = new Map<string, string>();
  if (Object.keys(raw.members).length === 0) {
    problems.add("members", "is empty", "List every node of the cluster, including this one.");
  }
  for (const [id, { peer, http, client }] of Object.entries(raw.members)) {
    checkName(`members.${id}`, id, problems);
    const checked = (purpose: "peer" | "http" | "client", text: string): HttpAddress | undefined =>
      checkAdvertised(check, `members.${id}.${purpose}`, text, owners);
    const checkedPeer = peer === undefined ? undefined : checked("peer", peer);
    const checkedHttp = checked("http", http);
    const checkedClient = client === undefined ? undefined : checked("client", client);
    const isPeerFine = peer === undefined || checkedPeer !== undefined;
    if (isPeerFine && checkedHttp !== undefined) {
      members[id] = { peer: checkedPeer, http: checkedHttp, client: checkedClient };
    }
  }
  return members;
}

/** An address that others dial. */
function checkAdvertised(
  { problems, surroundings }: Check,
  path: string,
  text: string,
  owners: Map<string, string>,
): HttpAddress | undefined {
  const isHttp = path.endsWith(".http");
  const address = isHttp ? parseHttpAddress(text) : parseHostPort(text, 1);
  if (address === undefined) {
    const hint = isHttp ? `${addressHint} For HTTPS, write https://HOST:PORT.` : addressHint;
    problems.add(path, `"${text}" is not an address`, hint);
    return undefined;
  }
  if (isWildcard(address.host)) {
    const candidates = surroundings.candidateHosts().map((host) => formatHostPort({ host, port: address.port }));
    const known = candidates.length === 0 ? "" : ` This machine's addresses: ${candidates.join(", ")}.`;
    problems.add(
      path,
      `"${text}" cannot be reached by the other nodes`,
      `Advertise an address of the node itself; to listen on all interfaces, set "listen" instead.${known}`,
      "QUORATE_ADVERTISE_INVALID",
    );
    return address;
  }
  const owner = owners.get(formatHostPort(address));
  if (owner === undefined) owners.set(formatHostPort(address), path);
  else
    problems.add(
      path,
      `"${text}" is also the address of ${owner}`,
      "Use a different address for every node and purpose.",
    );
  return address;
}

/** Returns the addresses of this machine that other nodes could connect to, IPv4 first. */
function candidateHosts(): readonly string[] {
  const all = Object.values(networkInterfaces()).flatMap((list) => list ?? []);
  const own = all.filter((entry) => !entry.internal && !entry.address.startsWith("fe80:"));
  return own.toSorted((a, b) => a.family.localeCompare(b.family)).map((entry) => entry.address);
}

function reportForeignId({ raw, problems }: Check): void {
  const ids = Object.keys(raw.members);
  const meant = nearest(raw.id, ids);
  const suggestion = meant === undefined ? "" : `; did you mean "${meant}"?`;
  problems.add(
    "id",
    `"${raw.id}" is not a member${suggestion}`,
    `The members are ${ids.join(", ")}. To add this node to their running cluster, list it with its addresses too, and set "join": true.`,
  );
}

function checkListen({ raw, problems }: Check, own: Member | undefined): Config["listen"] {
  const nowhere: HostPort = { host: "127.0.0.1", port: 0 }; // only with a problem, so nobody listens there
  const { peer, http, client } = raw.listen ?? {};
  const checked = (path: string, text: string): HostPort => {
    const address = parseHostPort(text, 0);
    if (address === undefined) problems.add(path, `"${text}" is not an address`, addressHint);
    return address ?? nowhere;
  };
  if (raw.http?.tls === undefined && http === undefined && own?.http.isTls === true) {
    const hint =
      "Set the certificate. Behind a proxy that terminates TLS, set listen.http instead, such as 127.0.0.1:8101.";
    problems.add("http.tls", "is missing, but the address of this member begins with https://", hint);
  }
  if (raw.http?.tls !== undefined && own !== undefined && own.http.isTls !== true) {
    problems.add(
      `members.${raw.id}.http`,
      "must begin with https://, because http.tls is set",
      `Write https://${formatHostPort(own.http)}.`,
    );
  }
  return {
    peer: peer === undefined ? own?.peer : checked("listen.peer", peer),
    http: http === undefined ? (own?.http ?? nowhere) : checked("listen.http", http),
    client: client === undefined ? own?.client : checked("listen.client", client),
  };
}

function checkHttp(limits: Required<Config["http"]["limits"]>, problems: Problems): void {
  const { headersTimeoutMs, requestTimeoutMs, probeConnections, maxConnections } = limits;
  if (headersTimeoutMs > requestTimeoutMs) {
    const message = `is ${headersTimeoutMs}, more than http.requestTimeoutMs, which is ${requestTimeoutMs}`;
    problems.add("http.headersTimeoutMs", message, "The time limit of a request includes its headers.");
  }
  if (probeConnections >= maxConnections) {
    const message = `is ${probeConnections}, not less than http.maxConnections, which is ${maxConnections}`;
    problems.add("http.probeConnections", message, "Leave connections for other requests than health checks.");
  }
}

function checkRaft(raft: Config["raft"], problems: Problems): void {
  const { heartbeatMs, leaseReads, leaderLease } = raft;
  const [min] = raft.electionTimeoutMs;
  const areFine = !problems.has("raft.electionTimeoutMs") && !problems.has("raft.heartbeatMs");
  if (areFine && min < 3 * heartbeatMs) {
    const fasterHeartbeat = Math.floor(min / 3);
    const orFaster = fasterHeartbeat >= 1 ? `heartbeatMs ${fasterHeartbeat} or less, or ` : "";
    problems.add(
      "raft",
      `electionTimeoutMs begins at ${min} ms, less than 3 heartbeats of ${heartbeatMs} ms: one lost heartbeat could cause an election`,
      `Use ${orFaster}electionTimeoutMs [${3 * heartbeatMs}, ${6 * heartbeatMs}] or more.`,
      "QUORATE_TIMEOUTS_UNSAFE",
    );
  }
  // Thesis 6.4.1.
  if (leaseReads && !leaderLease) {
    problems.add(
      "raft.leaseReads",
      "needs raft.leaderLease, which is false: the others could elect a new leader while this one still answers reads",
      "Set raft.leaderLease to true on every node, or raft.leaseReads to false.",
    );
  }
}

function warningsOf(raw: Given, members: Readonly<Record<string, Member>>): readonly string[] {
  const warnings: string[] = [];
  const size = Object.keys(members).length;
  // Who joins does not know the size of the cluster.
  if (size % 2 === 0 && raw.join !== true) {
    const tolerated = size / 2 - 1;
    warnings.push(
      `${size} nodes tolerate ${tolerated} failure${tolerated === 1 ? "" : "s"}, no more than ${size - 1} nodes would: prefer an odd number`,
    );
  }
  warnings.push(...transportWarnings(raw));
  return warnings;
}
