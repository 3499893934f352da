// Turns an unchecked configuration into a `Config`. The schema checks each value alone. This file
// and the files that it calls apply the rules that involve several keys.

import { DEFAULT_VOTERS } from "@quorate/raft/internal";
import { checkAccess } from "./access.ts";
import { checkCombinations } from "./combinations.ts";
import { checkBootstrapUntil } from "./bootstrap.ts";
import { isObject, valueAt } from "./json.ts";
import { candidateHosts, checkListen, checkMembers, checkOwnMember } from "./members.ts";
import { parseSettings } from "./parse.ts";
import { checkPeers } from "./peers.ts";
import { Problems } from "./problems.ts";
import type { Settings } from "./schema.ts";
import { checkTransport } from "./transport.ts";
import type { CheckedConfig, Config } from "./types.ts";

/**
 * Checks a configuration completely. `source` names it in errors, for example by its file.
 * `machine` supplies the addresses that hints suggest.
 *
 * Throws one error for all mistakes: `QUORATE_CONFIG_INVALID`, `QUORATE_CONFIG_INVALID/advertise`
 * or `QUORATE_OPTIONS_INVALID/timeouts`.
 */
export function checkConfig(
  unchecked: unknown,
  source: string,
  machine = { candidateHosts },
): CheckedConfig {
  const problems = new Problems(source);
  const settings = parseSettings(unchecked, problems);
  if (isObject(unchecked)) {
    checkCombinations(unchecked, problems);
  }
  if (settings === undefined) {
    throw problems.toError();
  }

  warnOfEvenSize(settings, problems);
  checkBootstrapUntil(settings.bootstrapUntil, problems);
  checkRaft(settings.raft, problems);
  checkHttpLimits(settings.http, problems);
  const members = checkMembers(settings, machine.candidateHosts, problems);
  const ownMember = checkOwnMember(settings, members, problems);
  const listen = checkListen(settings, ownMember, problems);
  const peers = checkPeers(settings, listen, problems);
  const transport = checkTransport(settings, members, problems);
  checkEphemeral(settings, problems);
  problems.throwIfAny();

  // `transport` holds the secrets now, and `peers` holds the advertised addresses.
  const { secret: _secret, secretFile: _file, advertise: _advertise, ...unchanged } = settings;
  const { hosts, tls: httpTls, ...httpLimits } = settings.http;
  const { tls: clientTls, ...clientLimits } = settings.client;
  const config: Config = {
    ...unchanged,
    members,
    listen,
    peers,
    transport,
    http: { hosts: hosts.map((host) => host.toLowerCase()), tls: httpTls, limits: httpLimits },
    client: { tls: clientTls, limits: clientLimits },
    raft: { ...settings.raft, adaptive: settings.raft.adaptive ?? !setsTiming(unchecked) },
  };
  const access = checkAccess(config, problems);
  problems.throwIfAny();
  return { config: { ...config, access }, warnings: problems.warnings };
}

/**
 * Reads the unchecked configuration, because the settings do not show which values are defaults.
 */
function setsTiming(unchecked: unknown): boolean {
  const keys = ["electionTimeoutMs", "heartbeatMs"];
  return keys.some((key) => valueAt(unchecked, ["raft", key]) !== undefined);
}

function warnOfEvenSize({ members, voters }: Settings, problems: Problems): void {
  const size = voters ?? (members === undefined ? DEFAULT_VOTERS : Object.keys(members).length);
  if (size % 2 !== 0) return;
  const tolerated = size / 2 - 1;
  const failures = `${tolerated} failure${tolerated === 1 ? "" : "s"}`;
  problems.warn(
    `${size} nodes tolerate ${failures}, no more than ${size - 1} nodes would: ` +
      "prefer an odd number",
  );
}

function checkRaft(raft: Settings["raft"], problems: Problems): void {
  const { heartbeatMs } = raft;
  const [minTimeoutMs] = raft.electionTimeoutMs;
  const areInBounds = !problems.has("raft.electionTimeoutMs") && !problems.has("raft.heartbeatMs");
  if (areInBounds && minTimeoutMs < 3 * heartbeatMs) {
    const maxHeartbeatMs = Math.floor(minTimeoutMs / 3);
    const shorterHeartbeat = maxHeartbeatMs > 0 ? `heartbeatMs ${maxHeartbeatMs} or less, or ` : "";
    const longerTimeout = `electionTimeoutMs [${3 * heartbeatMs}, ${6 * heartbeatMs}] or more`;
    problems.add({
      code: "QUORATE_OPTIONS_INVALID",
      reason: "timeouts",
      path: "raft",
      message:
        `electionTimeoutMs begins at ${minTimeoutMs} ms, ` +
        `less than 3 heartbeats of ${heartbeatMs} ms: one lost heartbeat could cause an election`,
      hint: `Use ${shorterHeartbeat}${longerTimeout}.`,
    });
  }
  // Thesis 6.4.1.
  if (raft.leaseReads && !raft.leaderLease) {
    problems.add({
      path: "raft.leaseReads",
      message:
        "needs raft.leaderLease, which is false: " +
        "the others could elect a new leader while this one still serves reads",
      hint: "Set raft.leaderLease to true on every node, or raft.leaseReads to false.",
    });
  }
}

function checkHttpLimits(http: Settings["http"], problems: Problems): void {
  const { headersTimeoutMs, requestTimeoutMs, probeConnections, maxConnections } = http;
  if (headersTimeoutMs > requestTimeoutMs) {
    problems.add({
      path: "http.headersTimeoutMs",
      message:
        `is ${headersTimeoutMs}, ` +
        `more than http.requestTimeoutMs, which is ${requestTimeoutMs}`,
      hint: "The time limit of a request includes its headers.",
    });
  }
  if (probeConnections >= maxConnections) {
    problems.add({
      path: "http.probeConnections",
      message:
        `is ${probeConnections}, ` +
        `not less than http.maxConnections, which is ${maxConnections}`,
      hint: "Leave connections for requests other than health checks.",
    });
  }
}

function checkEphemeral({ ephemeral, raft }: Settings, problems: Problems): void {
  if (ephemeral !== true) return;
  problems.warn(
    "ephemeral: a lock can have two holders if the nodes cannot find each other, " +
      "and all data is lost with a majority of the nodes",
  );
  if (!raft.checkQuorum) {
    problems.add({
      path: "raft.checkQuorum",
      message: "cannot be false with ephemeral",
      hint: "A leader without a majority must step down. Remove the key.",
    });
  }
}
