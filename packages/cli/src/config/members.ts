// Parses and validates the addresses in `members` and `listen`.

import { networkInterfaces } from "node:os";
import { formatHostPort, type HostPort, parseHostPort } from "@quorate/contracts/adapter-kit";
import { checkOptionValues, formatHost, isWildcard } from "@quorate/contracts/internal";
import type { Placement } from "@quorate/raft/internal";
import { type HttpAddress, parseHttpAddress } from "@quorate/server/internal";
import { startOptions } from "quorate/internal";
import type { Adapters } from "../adapters.ts";
import { defaultPeerHost, defaultPeerListen } from "./peers.ts";
import { didYouMean, type Problem, type Problems, seeExample } from "./problems.ts";
import type { Settings } from "./schema.ts";
import type { Config, Member } from "./types.ts";
import { nameHint, namePattern } from "./values.ts";

const addressHint = "Use the format HOST:PORT, or [ADDRESS]:PORT for IPv6.";

/** Returns the members whose addresses can be parsed, and reports problems with the rest. */
export function checkMembers(
  settings: Settings,
  hostsOfMachine: () => readonly string[],
  problems: Problems,
): Config["members"] {
  const keyByAddress = new Map<string, string>();

  const checkAddress = (path: string, text: string | undefined): HttpAddress | undefined => {
    if (text === undefined) return undefined;
    const isHttp = path.endsWith(".http");
    const address: HttpAddress | undefined = isHttp ? parseHttpAddress(text) : parseHostPort(text);
    if (address === undefined) {
      const hint = isHttp ? `${addressHint} For HTTPS, use https://HOST:PORT.` : addressHint;
      problems.add({ path, message: `"${text}" is not a valid address`, hint });
      return undefined;
    }
    // Include the path when checking for duplicates, because members behind a proxy may share a
    // host and port.
    const normalized = formatHostPort(address) + (address.path ?? "");
    const otherKey = keyByAddress.get(normalized);
    if (isWildcard(address.host)) {
      problems.add(unreachable({ path, text, port: address.port }, hostsOfMachine()));
    } else if (otherKey === undefined) {
      keyByAddress.set(normalized, path);
    } else {
      const hint = "Use a different address for each node and for each of its ports.";
      problems.add({ path, message: `"${text}" is already used by \`${otherKey}\``, hint });
    }
    return address;
  };

  const members: Record<string, Member> = {};
  for (const [id, given] of Object.entries(settings.members ?? {})) {
    const path = `members.${id}`;
    if (!namePattern.test(id)) {
      problems.add({ path, message: `"${id}" is not a valid name`, hint: nameHint });
    }
    const peer = checkAddress(`${path}.peer`, given.peer);
    const http = checkAddress(`${path}.http`, given.http);
    const client = checkAddress(`${path}.client`, given.client);
    const isPeerInvalid = given.peer !== undefined && peer === undefined;
    if (http !== undefined && !isPeerInvalid) {
      members[id] = { peer, http, client };
    }
  }
  return members;
}

/** Returns this node's entry in `members`, and reports a problem if its ID isn't listed. */
export function checkOwnMember(
  settings: Settings,
  members: Config["members"],
  problems: Problems,
): Member | undefined {
  const { id } = settings;
  if (id === undefined) return undefined;
  const ids = Object.keys(settings.members ?? {});
  if (ids.length > 0 && !ids.includes(id)) {
    problems.add({
      path: "id",
      message: `"${id}" is not a member${didYouMean(id, ids)}`,
      hint:
        `The members are ${ids.join(", ")}. To add this node to their running cluster, list it ` +
        "in `members` too, along with its addresses.",
    });
  }
  return Object.hasOwn(members, id) ? members[id] : undefined;
}

/**
 * Validates each address in `listen`, accepting the same formats as the `listen` option of `start`.
 */
export function checkListenForms({ listen }: Settings, problems: Problems): void {
  for (const purpose of Object.keys(listen)) {
    const table = { [purpose]: startOptions.listen };
    problems.collect(() => checkOptionValues(table, listen, { prefix: "listen." }));
  }
}

type ListenContext = {
  readonly ownMember: Member | undefined;
  readonly placement: Placement | undefined;
  readonly adapters: Adapters;
};

/** Returns the addresses to listen on, which default to this node's addresses in `members`. */
export function checkListen(
  settings: Settings,
  { ownMember, placement, adapters }: ListenContext,
  problems: Problems,
): Config["listen"] {
  if (ownMember !== undefined) {
    checkOwnHttpAddress(settings, ownMember.http, problems);
  }
  const addressFor = (purpose: keyof Member): HostPort | undefined => {
    const text = settings.listen[purpose];
    if (text === undefined) {
      const isDerived = purpose === "peer" && placement !== undefined && "voters" in placement;
      if (isDerived) return defaultPeerListen(settings, { placement, adapters }, problems);
      return ownMember?.[purpose];
    }
    const host = purpose === "peer" ? defaultPeerHost(settings, adapters) : "127.0.0.1";
    return parseHostPort(/^\d+$/.test(text) ? `${formatHost(host)}:${text}` : text, 0);
  };
  return {
    peer: addressFor("peer"),
    // The fallback is never actually used, because the HTTP address can only be missing if a
    // problem has already been reported.
    http: addressFor("http") ?? { host: "127.0.0.1", port: 0 },
    client: addressFor("client"),
  };
}

/** Returns this host's IP addresses that other nodes might be able to connect to, IPv4 first. */
export function candidateHosts(): readonly string[] {
  return Object.values(networkInterfaces())
    .flatMap((entries) => entries ?? [])
    .filter(({ internal, address }) => !internal && !address.startsWith("fe80:"))
    .toSorted((a, b) => a.family.localeCompare(b.family))
    .map(({ address }) => address);
}

/**
 * Reports a problem if this node can't serve its advertised HTTP address with the given `listen`
 * and `http.tls` settings.
 */
function checkOwnHttpAddress(settings: Settings, address: HttpAddress, problems: Problems): void {
  const hasCertificate = settings.http.tls !== undefined;
  const listensOnAddress = settings.listen.http === undefined;
  if (listensOnAddress && address.path !== undefined) {
    problems.add({
      path: "listen.http",
      message: "required because this member's HTTP address includes a path",
      hint: "Set it to the address that your proxy forwards to, such as 127.0.0.1:8101.",
    });
  } else if (listensOnAddress && address.isTls === true && !hasCertificate) {
    problems.add({
      path: "http.tls",
      message: "required because this member's HTTP address starts with https://",
      hint:
        "Configure a certificate. If the node is behind a proxy that terminates TLS, set " +
        "`listen.http` instead, for example to 127.0.0.1:8101.",
    });
  }
  if (hasCertificate && address.isTls !== true) {
    problems.add({
      path: `members.${settings.id}.http`,
      message: "must start with https:// because `http.tls` is set",
      hint: `Use https://${formatHostPort(address)}.`,
    });
  }
}

/** Builds the problem to report when a member's address uses a wildcard host such as 0.0.0.0. */
function unreachable(
  { path, text, port }: { path: string; text: string; port: number },
  hosts: readonly string[],
): Problem {
  const candidates = hosts.map((host) => formatHostPort({ host, port })).join(", ");
  const suggestion = candidates === "" ? "" : ` This host's addresses are ${candidates}.`;
  return {
    code: "QUORATE_CONFIG_INVALID",
    reason: "advertise",
    path,
    message: `"${text}" is a wildcard address, which other nodes can't connect to`,
    hint:
      "Advertise one of the node's own addresses. To listen on all interfaces, set `listen` " +
      `instead.${suggestion}`,
  };
}

/**
 * Requires a `peer` address for every member, since nodes connect to each other directly when
 * there's no broker.
 */
export function requirePeerAddresses(members: Config["members"], problems: Problems): void {
  for (const [id, { peer }] of Object.entries(members)) {
    if (peer !== undefined) continue;
    const message = "required key is missing (expected a string)";
    problems.add({ path: `members.${id}.peer`, message, hint: seeExample });
  }
}
