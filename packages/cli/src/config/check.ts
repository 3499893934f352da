// Turns a raw configuration into a validated `Config`. The schema checks each value in isolation,
// while this file and its helpers apply the rules that span several keys.

import { DEFAULT_CLUSTER, type Placement } from "@quorate/raft/internal";
import { checkHttpLimits } from "@quorate/server/internal";
import { defaultAdapters } from "../adapters.ts";
import { selectArchive } from "../archives.ts";
import { checkAccess } from "./access.ts";
import { checkOptionsOfStart, checkOwnCombinations } from "./combinations.ts";
import { isObject, valueAt } from "./json.ts";
import {
  candidateHosts,
  checkListen,
  checkListenForms,
  checkMembers,
  checkOwnMember,
  requirePeerAddresses,
} from "./members.ts";
import { parseSettings } from "./parse.ts";
import { checkPeers } from "./peers.ts";
import { Problems } from "./problems.ts";
import type { Settings } from "./schema.ts";
import { checkSecret, withSecret } from "./secret.ts";
import { checkSections, selectRows } from "./sections.ts";
import {
  checkTransportChange,
  directTransportsOf,
  hasInsecureTcp,
  requireNewPorts,
} from "./transports.ts";
import type { CheckedConfig, Config } from "./types.ts";

/**
 * Validates a configuration, apart from the keys that adapters validate themselves. `source`
 * identifies the configuration in errors, for example by file name. `machine` supplies the host
 * addresses to suggest in hints.
 *
 * All problems are reported in a single error. Its code is `QUORATE_CONFIG_INVALID` if the first
 * problem is in a CLI-specific key, and `QUORATE_OPTIONS_INVALID` otherwise.
 */
export function checkConfig(
  unchecked: unknown,
  source: string,
  { adapters = defaultAdapters, machine = { candidateHosts } } = {},
): CheckedConfig {
  const problems = new Problems(source);
  const archive = valueAt(unchecked, ["archive"]);
  const customArchive = problems.collect(() => selectArchive(archive, adapters));
  const isArchiveChecked = customArchive !== undefined || problems.has("archive");
  const settings = parseSettings(unchecked, problems, { isArchiveChecked });
  if (!isObject(unchecked)) throw problems.toError();
  checkOwnCombinations(unchecked, adapters, problems);
  if (settings === undefined) throw problems.toError();

  const rows = selectRows(settings, adapters, problems);
  checkSections(settings, problems);
  const { hosts, tls: httpTls, ...httpLimits } = settings.http;
  const { tls: clientTls, ...clientLimits } = settings.client;
  if (!problems.has("http")) problems.collect(() => checkHttpLimits("http.", httpLimits));
  const members = checkMembers(settings, machine.candidateHosts, problems);
  const ownMember = checkOwnMember(settings, members, problems);
  checkListenForms(settings, problems);
  const parsed = { unchecked, settings, members, adapters, customArchive };
  const placement = checkOptionsOfStart(parsed, problems);
  warnOfRisks(settings, placement, problems);
  const listen = checkListen(settings, { ownMember, placement, adapters }, problems);
  const peers = checkPeers(settings, { listen, placement }, problems);
  if (rows !== undefined && placement !== undefined) {
    checkTransportChange(settings, { adapters, listen }, problems);
  }
  const isDirect = rows !== undefined && directTransportsOf(settings, adapters).length > 0;
  if (isDirect) requirePeerAddresses(members, problems);
  const secret = isDirect ? checkSecret(settings, adapters, problems) : undefined;
  const { data } = settings;
  if (rows === undefined || data === undefined) throw problems.toError();
  problems.throwIfAny();

  // Drop these keys, because the secrets move into `transport` and the advertised addresses into
  // `peers`.
  const { secret: _secret, secretFile: _file, advertise: _advertise, ...unchanged } = settings;
  const config: Config = {
    ...unchanged,
    cluster: settings.cluster ?? DEFAULT_CLUSTER,
    data,
    members,
    listen,
    peers,
    ...withSecret(settings, secret, adapters),
    http: { hosts: hosts.map((host) => host.toLowerCase()), tls: httpTls, limits: httpLimits },
    client: { tls: clientTls, limits: clientLimits },
  };
  requireNewPorts(config, adapters, problems);
  const access = checkAccess(config, problems);
  problems.throwIfAny();
  return { config: { ...config, access }, rows, customArchive, warnings: problems.warnings };
}

function warnOfRisks(
  settings: Settings,
  placement: Placement | undefined,
  problems: Problems,
): void {
  // A missing placement means the configuration is invalid, so warnings wouldn't be shown anyway.
  if (placement === undefined) return;
  const { members = {}, voters, witness } = settings;
  const size = "voters" in placement ? placement.voters : (voters ?? Object.keys(members).length);
  const isPair = size === 2 && witness === true;
  if (size % 2 === 0 && !isPair) {
    const tolerated = size / 2 - 1;
    const failures = `${tolerated} failure${tolerated === 1 ? "" : "s"}`;
    problems.warn(
      `a cluster of ${size} nodes tolerates ${failures}, the same as a cluster of ${size - 1}; ` +
        "consider using an odd number of nodes",
    );
  }
  if (hasInsecureTcp(settings)) {
    problems.warn(
      "TCP traffic between nodes is unencrypted, so any device on the network can read and " +
        "modify your data",
    );
  }
}
