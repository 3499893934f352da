// Validates `advertise` and derives the addresses for nodes that don't have a stable name. These
// nodes get random IDs and discover each other through DNS, a list of addresses or a broker.

import { formatHostPort, type HostPort, parseHostPort } from "@quorate/contracts/adapter-kit";
import { isWildcard } from "@quorate/contracts/internal";
import { listenAddress, type Placement } from "@quorate/raft/internal";
import { normalAddress } from "@quorate/server/internal";
import { splitList } from "quorate/internal";
import type { Adapters } from "../adapters.ts";
import type { Problems } from "./problems.ts";
import type { Settings } from "./schema.ts";
import { directTransportsOf, transportsOf } from "./transports.ts";
import type { Config, Member } from "./types.ts";

/** A syntactically valid host name that stands in for `{host}` while an address is being parsed. */
const HOST_PLACEHOLDER = "own-host.invalid";

/**
 * Returns the peer list and the addresses this node advertises, or undefined if the cluster uses
 * named members.
 */
export function checkPeers(
  settings: Settings,
  { listen, placement }: { listen: Config["listen"]; placement: Placement | undefined },
  problems: Problems,
): Config["peers"] {
  if (placement?.type !== "peers" && placement?.type !== "broker") return undefined;
  const { advertise } = settings;
  const { voters } = placement;
  const names = placement.type === "peers" ? placement.peers : undefined;
  if (Array.isArray(names) && names.length < voters) {
    problems.warn(
      `\`peers\` lists fewer than ${voters} nodes, which isn't enough to bootstrap a cluster`,
    );
  }
  for (const { key, section } of transportsOf(settings)) {
    if (section.type !== "tcp" || section.tls === undefined) continue;
    problems.add({
      path: `${key}.tls`,
      message: "can't be combined with `peers`",
      hint:
        "Certificates are tied to node IDs, which are random when you use `peers`. Set " +
        "`secret` instead.",
    });
  }
  if (settings.listen.http === undefined) {
    const hint =
      'When you use `peers`, you must set an HTTP listen address, such as "0.0.0.0:8101".';
    problems.add({ path: "listen.http", message: "required key is missing", hint });
  }
  // The advertised addresses are derived from `listen`, so checking them would only report the same
  // problems again.
  if (problems.has("listen")) return undefined;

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
 * Returns the default for `listen.peer`, which is the port from `peers` on all interfaces. Without
 * a secret or `transport.insecure`, the node only listens on loopback.
 */
export function defaultPeerListen(
  settings: Settings,
  { placement, adapters }: { placement: Placement; adapters: Adapters },
  problems: Problems,
): HostPort | undefined {
  if (directTransportsOf(settings, adapters).length === 0) return undefined;
  const peers = settings.peers && splitList(settings.peers);
  const address = settings.advertise.peer;
  const onAllInterfaces = problems.collect(() => listenAddress(placement, { address, peers }));
  const port = parseHostPort(onAllInterfaces ?? "")?.port;
  return port === undefined ? undefined : { host: defaultPeerHost(settings, adapters), port };
}

/**
 * Returns the host to bind to when `listen.peer` only gives a port. Unprotected TCP is restricted
 * to loopback.
 */
export function defaultPeerHost(settings: Settings, adapters: Adapters): string {
  const direct = directTransportsOf(settings, adapters);
  const mayLeaveMachine =
    (settings.secret ?? settings.secretFile) !== undefined ||
    (direct.length > 0 &&
      direct.every(({ section }) => section.tls !== undefined || section.insecure === true));
  return mayLeaveMachine ? "::" : "127.0.0.1";
}

function checkHttpsTemplate(template: string, problems: Problems): void {
  if (!template.startsWith("https://")) {
    problems.add({
      path: "advertise.http",
      message: "must start with https:// because `http.tls` is set",
      hint: "Use the format https://HOST:PORT.",
    });
  } else if (template.includes("{host}")) {
    problems.warn(
      "clients are redirected to the host that the leader's peers use to reach it, so its " +
        "certificate must include that host; otherwise set `advertise.http`",
    );
  }
}

/**
 * Returns the address to advertise for a listen address. A wildcard host becomes `{host}`, which
 * the node later replaces with the host that its peers use to reach it.
 */
function templateOf({ host, port }: HostPort): string {
  return isWildcard(host) ? `{host}:${port}` : formatHostPort({ host, port });
}

/**
 * Normalizes an advertised address, and reports a problem if other hosts couldn't connect to it.
 */
function checkAdvertised(purpose: keyof Member, template: string, problems: Problems): string {
  const text = purpose === "peer" ? template : template.replace("{host}", HOST_PLACEHOLDER);
  const address = normalAddress(purpose, text);
  if (address === undefined || isWildcard(address.host) || address.host.includes("{")) {
    problems.add({
      code: "QUORATE_CONFIG_INVALID",
      reason: "advertise",
      path: `advertise.${purpose}`,
      message: `"${template}" isn't an address that other hosts can connect to`,
      hint:
        `Set \`advertise.${purpose}\` to the HOST:PORT that others use to reach this node. It ` +
        `defaults to the port in \`listen.${purpose}\`, which must not be 0.`,
    });
    return template;
  }
  return address.text.replace(HOST_PLACEHOLDER, "{host}");
}
