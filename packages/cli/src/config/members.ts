// Parses and validates the addresses in `members` and `listen`.

import { networkInterfaces } from "node:os";
import { formatHostPort, type HostPort, parseHostPort } from "@quorate/contracts/adapter-kit";
import { checkOptionValues, formatHost, isWildcard } from "@quorate/contracts/internal";
import type { Placement } from "@quorate/raft/internal";
import { type HttpAddress, parseHttpAddress } from "@quorate/server/internal";
import { startOptions } from "quorate/internal";
import { defaultPeerHost, defaultPeerListen } from "./peers.ts";
import { didYouMean, type Problem, type Problems, seeExample } from "./problems.ts";
import type { Settings } from "./schema.ts";
import type { Config, Member } from "./types.ts";
import { nameHint, namePattern } from "./values.ts";

const addressHint = "Write addresses as HOST:PORT, IPv6 as [ADDRESS]:PORT.";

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
      const hint = isHttp ? `${addressHint} For HTTPS, write https://HOST:PORT.` : addressHint;
      problems.add({ path, message: `"${text}" is not an address`, hint });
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
      const hint = "Use a different address for every node and purpose.";
      problems.add({ path, message: `"${text}" is also the address of ${otherKey}`, hint });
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
        `The members are ${ids.join(", ")}. ` +
        "To add this node to their running cluster, list it with its addresses too.",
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

/** Returns the addresses to listen on, which default to this node's addresses in `members`. */
export function checkListen(
  settings: Settings,
  { ownMember, placement }: { ownMember: Member | undefined; placement: Placement | undefined },
  problems: Problems,
): Config["listen"] {
  if (ownMember !== undefined) {
    checkOwnHttpAddress(settings, ownMember.http, problems);
  }
  const addressFor = (purpose: keyof Member): HostPort | undefined => {
    const text = settings.listen[purpose];
    if (text === undefined) {
      const isDerived = purpose === "peer" && placement?.type === "peers";
      return isDerived ? defaultPeerListen(settings, placement, problems) : ownMember?.[purpose];
    }
    const host = purpose === "peer" ? defaultPeerHost(settings) : "127.0.0.1";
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
      message: "is missing, but the address of this member has a path",
      hint: "Set the address to which the proxy forwards, such as 127.0.0.1:8101.",
    });
  } else if (listensOnAddress && address.isTls === true && !hasCertificate) {
    problems.add({
      path: "http.tls",
      message: "is missing, but the address of this member begins with https://",
      hint:
        "Set the certificate. " +
        "Behind a proxy that terminates TLS, set listen.http instead, such as 127.0.0.1:8101.",
    });
  }
  if (hasCertificate && address.isTls !== true) {
    problems.add({
      path: `members.${settings.id}.http`,
      message: "must begin with https://, because http.tls is set",
      hint: `Write https://${formatHostPort(address)}.`,
    });
  }
}

/** Builds the problem to report when a member's address uses a wildcard host such as 0.0.0.0. */
function unreachable(
  { path, text, port }: { path: string; text: string; port: number },
  hosts: readonly string[],
): Problem {
  const candidates = hosts.map((host) => formatHostPort({ host, port })).join(", ");
  const suggestion = candidates === "" ? "" : ` This machine's addresses: ${candidates}.`;
  return {
    code: "QUORATE_CONFIG_INVALID",
    reason: "advertise",
    path,
    message: `"${text}" cannot be reached by the other nodes`,
    hint:
      "Advertise an address of the node itself; " +
      `to listen on all interfaces, set "listen" instead.${suggestion}`,
  };
}

/**
 * Requires a `peer` address for every member, since nodes connect to each other directly when
 * there's no broker.
 */
export function requirePeerAddresses(members: Config["members"], problems: Problems): void {
  for (const [id, { peer }] of Object.entries(members)) {
    if (peer !== undefined) continue;
    const message = "is missing, must be a string";
    problems.add({ path: `members.${id}.peer`, message, hint: seeExample });
  }
}
