// Turns an unchecked configuration into a `Config`. The schema checks each value alone. This file
// and the files that it calls apply the rules that involve several keys.

import { DEFAULT_CLUSTER, type Placement } from "@quorate/raft/internal";
import { checkHttpLimits } from "@quorate/server/internal";
import { defaultAdapters } from "../adapters.ts";
import { checkAccess } from "./access.ts";
import { checkOptionsOfStart, checkOwnCombinations } from "./combinations.ts";
import { isObject } from "./json.ts";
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
import { checkSecret } from "./secret.ts";
import { checkSections, selectRows } from "./sections.ts";
import type { CheckedConfig, Config } from "./types.ts";

/**
 * Checks a configuration, except for the keys that its adapters check. `source` names it in errors,
 * for example by its file. `machine` supplies the addresses that hints suggest.
 *
 * Throws one error for all mistakes: `QUORATE_CONFIG_INVALID` if the first is in a key of the
 * command line's own, and otherwise `QUORATE_OPTIONS_INVALID`.
 */
export function checkConfig(
  unchecked: unknown,
  source: string,
  { adapters = defaultAdapters, machine = { candidateHosts } } = {},
): CheckedConfig {
  const problems = new Problems(source);
  const settings = parseSettings(unchecked, problems);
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
  const placement = checkOptionsOfStart({ unchecked, settings, members, adapters }, problems);
  warnOfRisks(settings, placement, problems);
  const listen = checkListen(settings, { ownMember, placement }, problems);
  const peers = checkPeers(settings, { listen, placement }, problems);
  const isDirect = rows !== undefined && rows.transport.usesBroker !== true;
  if (isDirect) requirePeerAddresses(members, problems);
  const secret = isDirect ? checkSecret(settings, adapters, problems) : undefined;
  const { data } = settings;
  if (rows === undefined || data === undefined) throw problems.toError();
  problems.throwIfAny();

  // `transport` holds the secrets now, and `peers` holds the advertised addresses.
  const { secret: _secret, secretFile: _file, advertise: _advertise, ...unchanged } = settings;
  const config: Config = {
    ...unchanged,
    cluster: settings.cluster ?? DEFAULT_CLUSTER,
    data,
    members,
    listen,
    peers,
    transport: { ...settings.transport, ...(secret !== undefined && { secret }) },
    http: { hosts: hosts.map((host) => host.toLowerCase()), tls: httpTls, limits: httpLimits },
    client: { tls: clientTls, limits: clientLimits },
  };
  const access = checkAccess(config, problems);
  problems.throwIfAny();
  return { config: { ...config, access }, rows, warnings: problems.warnings };
}

function warnOfRisks(
  { members = {}, voters, witness, transport }: Settings,
  placement: Placement | undefined,
  problems: Problems,
): void {
  // The configuration has a mistake, so its warnings are not shown.
  if (placement === undefined) return;
  const size = "voters" in placement ? placement.voters : (voters ?? Object.keys(members).length);
  const isPair = size === 2 && witness === true;
  if (size % 2 === 0 && !isPair) {
    const tolerated = size / 2 - 1;
    const failures = `${tolerated} failure${tolerated === 1 ? "" : "s"}`;
    problems.warn(
      `${size} nodes tolerate ${failures}, no more than ${size - 1} nodes would: ` +
        "prefer an odd number",
    );
  }
  if (transport.type === "tcp" && transport.insecure === true) {
    problems.warn(
      "plain TCP between the nodes: any device in that network can read and change the data",
    );
  }
}
