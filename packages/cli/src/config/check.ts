// Checks the values of a configuration: addresses, and options that depend on each other. options.ts declares the bounds of each.

import { networkInterfaces } from "node:os";
import {
  formatHostPort,
  isWildcard,
  parseHostPort,
  parseHttpAddress,
} from "@quorate/server/internal";
import type { HostPort, HttpAddress } from "@quorate/server/internal";
import { checkAccess } from "./access.ts";
import { checkFormUntil } from "./forming.ts";
import { defaultsOf, isObject, nameHint, namePattern } from "./option.ts";
import { type Given, options } from "./options.ts";
import { checkForm, checkPeers, defaultPeerListen } from "./peers.ts";
import { didYouMean, Problems } from "./problems.ts";
import { checkBounds, readGiven } from "./read.ts";
import { checkTransport } from "./transport.ts";
import type { CheckedConfig, Config, Member } from "./types.ts";

const addressHint = "Write addresses as HOST:PORT, IPv6 as [ADDRESS]:PORT.";

/**
 * Checks a configuration completely. `source` names it in messages, for example the file. `machine` supplies addresses for hints.
 *
 * Throws one error for all mistakes: `QUORATE_CONFIG_INVALID`, `QUORATE_ADVERTISE_INVALID` or `QUORATE_TIMEOUTS_UNSAFE`.
 */
export function checkConfig(
  unchecked: unknown,
  source: string,
  machine = { candidateHosts },
): CheckedConfig {
  const problems = new Problems();
  const raw = readGiven(unchecked, problems);
  if (isObject(unchecked)) checkForm({ ...unchecked, ...raw }, problems);
  problems.throwIfAny(source);
  checkName("cluster", raw.cluster, problems);
  if (raw.data === "")
    problems.add("data", "is empty", "Set it to the directory for this node's files.");
  const members = checkMembers(raw, machine.candidateHosts, problems);
  const own = checkOwnMember(raw, members, problems);
  checkBounds(raw, problems);
  checkFormUntil(raw.formUntil, problems);
  const { tls, ...limits } = raw.client ?? {};
  const listen = checkListen(raw, own, problems);
  const { secret: _secret, secretFile: _file, advertise: _advertise, ...unchanged } = raw;
  const config: Config = {
    ...defaultsOf(options),
    snapshots: {},
    limits: {},
    ...unchanged,
    members,
    peers: checkPeers(raw, listen, problems),
    listen,
    transport: checkTransport(raw, members, problems),
    raft: checkRaft(raw.raft ?? {}, problems),
    http: checkHttp(raw.http ?? {}, problems),
    client: { tls, limits },
    storage: { ...defaultsOf(options.storage), ...raw.storage },
    log: { ...defaultsOf(options.log), ...raw.log },
  };
  checkEphemeral(config, problems);
  checkSize(raw, problems);
  problems.throwIfAny(source);
  const access = checkAccess(config, problems);
  problems.throwIfAny(source);
  return { config: { ...config, access }, warnings: problems.warnings };
}

function checkSize({ members, voters }: Given, problems: Problems): void {
  const listed = Object.keys(members ?? {}).length;
  if (members !== undefined && listed === 0) {
    problems.add("members", "is empty", "List every node of the cluster, including this one.");
  }
  const size = voters ?? listed;
  if (size % 2 !== 0) return;
  const tolerated = size / 2 - 1;
  const failures = `${tolerated} failure${tolerated === 1 ? "" : "s"}`;
  problems.warnings.unshift(
    `${size} nodes tolerate ${failures}, no more than ${size - 1} nodes would: prefer an odd number`,
  );
}

function checkEphemeral({ ephemeral, raft }: Config, problems: Problems): void {
  if (ephemeral !== true) return;
  problems.warnings.push(
    "ephemeral: a lock can have two holders if the nodes cannot find each other, " +
      "and all data is lost with a majority of the nodes",
  );
  if (raft.checkQuorum) return;
  const hint = "A leader without a majority must step down. Remove the key.";
  problems.add("raft.checkQuorum", "cannot be false with ephemeral", hint);
}

function checkName(path: string, name: string, problems: Problems): void {
  if (!namePattern.test(name)) problems.add(path, `"${name}" is not a valid name`, nameHint);
}

/** Returns the members whose addresses can be parsed. */
function checkMembers(
  raw: Given,
  hostsOfMachine: () => readonly string[],
  problems: Problems,
): Config["members"] {
  const owners = new Map<string, string>();
  const checkAdvertised = (path: string, text: string): HttpAddress | undefined => {
    const isHttp = path.endsWith(".http");
    const address: HttpAddress | undefined = isHttp
      ? parseHttpAddress(text)
      : parseHostPort(text, 1);
    // Behind a proxy, members may differ only in their paths.
    const place = address && formatHostPort(address) + (address.path ?? "");
    const owner = place && owners.get(place);
    if (address === undefined) {
      const hint = isHttp ? `${addressHint} For HTTPS, write https://HOST:PORT.` : addressHint;
      problems.add(path, `"${text}" is not an address`, hint);
    } else if (isWildcard(address.host)) {
      const candidates = hostsOfMachine().map((host) =>
        formatHostPort({ host, port: address.port }),
      );
      const known =
        candidates.length === 0 ? "" : ` This machine's addresses: ${candidates.join(", ")}.`;
      const hint = `Advertise an address of the node itself; to listen on all interfaces, set "listen" instead.${known}`;
      problems.add(
        path,
        `"${text}" cannot be reached by the other nodes`,
        hint,
        "QUORATE_ADVERTISE_INVALID",
      );
    } else if (owner !== undefined) {
      const hint = "Use a different address for every node and purpose.";
      problems.add(path, `"${text}" is also the address of ${owner}`, hint);
    } else owners.set(place ?? "", path);
    return address;
  };
  const members: Record<string, Member> = {};
  for (const [id, given] of Object.entries(raw.members ?? {})) {
    checkName(`members.${id}`, id, problems);
    const [peer, http, client] = (["peer", "http", "client"] as const).map((purpose) =>
      given[purpose] === undefined
        ? undefined
        : checkAdvertised(`members.${id}.${purpose}`, given[purpose]),
    );
    if (http !== undefined && (peer !== undefined || given.peer === undefined))
      members[id] = { peer, http, client };
  }
  return members;
}

/** Returns the addresses of this machine that other nodes could connect to, IPv4 first. */
function candidateHosts(): readonly string[] {
  const all = Object.values(networkInterfaces()).flatMap((list) => list ?? []);
  const own = all.filter((entry) => !entry.internal && !entry.address.startsWith("fe80:"));
  return own.toSorted((a, b) => a.family.localeCompare(b.family)).map((entry) => entry.address);
}

function checkOwnMember(
  raw: Given,
  members: Config["members"],
  problems: Problems,
): Member | undefined {
  if (raw.id === undefined) return undefined;
  const own = Object.hasOwn(members, raw.id) ? members[raw.id] : undefined;
  const size = Object.keys(members).length;
  if (own === undefined && size > 0) {
    const ids = Object.keys(raw.members ?? {});
    const hint =
      `The members are ${ids.join(", ")}. ` +
      "To add this node to their running cluster, list it with its addresses too.";
    problems.add("id", `"${raw.id}" is not a member${didYouMean(raw.id, ids)}`, hint);
  }
  return own;
}

function checkListen(raw: Given, own: Member | undefined, problems: Problems): Config["listen"] {
  if (raw.listen?.http === undefined && own?.http.path !== undefined) {
    const hint = "Set the address to which the proxy forwards, such as 127.0.0.1:8101.";
    problems.add("listen.http", "is missing, but the address of this member has a path", hint);
  } else if (
    raw.http?.tls === undefined &&
    raw.listen?.http === undefined &&
    own?.http.isTls === true
  ) {
    const hint =
      "Set the certificate. Behind a proxy that terminates TLS, set listen.http instead, such as 127.0.0.1:8101.";
    problems.add(
      "http.tls",
      "is missing, but the address of this member begins with https://",
      hint,
    );
  }
  if (raw.http?.tls !== undefined && own !== undefined && own.http.isTls !== true) {
    const hint = `Write https://${formatHostPort(own.http)}.`;
    problems.add(
      `members.${raw.id}.http`,
      "must begin with https://, because http.tls is set",
      hint,
    );
  }
  const [peer, http, client] = (["peer", "http", "client"] as const).map(
    (purpose): HostPort | undefined => {
      const text = raw.listen?.[purpose];
      if (text === undefined) {
        const isDerived = purpose === "peer" && raw.peers !== undefined;
        return isDerived ? defaultPeerListen(raw, problems) : own?.[purpose];
      }
      const address = parseHostPort(text, 0);
      if (address === undefined)
        problems.add(`listen.${purpose}`, `"${text}" is not an address`, addressHint);
      return address;
    },
  );
  // The address for HTTP is missing only after a mistake, which prevents the start.
  return { peer, http: http ?? { host: "127.0.0.1", port: 0 }, client };
}

function checkHttp(given: NonNullable<Given["http"]>, problems: Problems): Config["http"] {
  const { hosts = options.http.hosts.default, tls, ...limits } = given;
  const all = { ...defaultsOf(options.http), ...limits };
  if (all.headersTimeoutMs > all.requestTimeoutMs) {
    const message = `is ${all.headersTimeoutMs}, more than http.requestTimeoutMs, which is ${all.requestTimeoutMs}`;
    problems.add(
      "http.headersTimeoutMs",
      message,
      "The time limit of a request includes its headers.",
    );
  }
  if (all.probeConnections >= all.maxConnections) {
    const message = `is ${all.probeConnections}, not less than http.maxConnections, which is ${all.maxConnections}`;
    problems.add(
      "http.probeConnections",
      message,
      "Leave connections for other requests than health checks.",
    );
  }
  return { hosts: hosts.map((host) => host.toLowerCase()), tls, limits };
}

function checkRaft(given: NonNullable<Given["raft"]>, problems: Problems): Config["raft"] {
  const adaptive = given.electionTimeoutMs === undefined && given.heartbeatMs === undefined;
  const raft = { ...defaultsOf(options.raft), adaptive, ...given };
  const { heartbeatMs } = raft;
  const [min] = raft.electionTimeoutMs;
  if (
    min < 3 * heartbeatMs &&
    !problems.has("raft.electionTimeoutMs") &&
    !problems.has("raft.heartbeatMs")
  ) {
    const message = `electionTimeoutMs begins at ${min} ms, less than 3 heartbeats of ${heartbeatMs} ms: one lost heartbeat could cause an election`;
    const orFaster = min >= 3 ? `heartbeatMs ${Math.floor(min / 3)} or less, or ` : "";
    const hint = `Use ${orFaster}electionTimeoutMs [${3 * heartbeatMs}, ${6 * heartbeatMs}] or more.`;
    problems.add("raft", message, hint, "QUORATE_TIMEOUTS_UNSAFE");
  }
  // Thesis 6.4.1.
  if (raft.leaseReads && !raft.leaderLease) {
    problems.add(
      "raft.leaseReads",
      "needs raft.leaderLease, which is false: the others could elect a new leader while this one still answers reads",
      "Set raft.leaderLease to true on every node, or raft.leaseReads to false.",
    );
  }
  return raft;
}
