// Lists the transports that a node listens on, and validates the keys that move a running cluster
// from `transport` to `newTransport`.

import { isDeepStrictEqual } from "node:util";
import { parseHostPort } from "@quorate/contracts/adapter-kit";
import type { Adapters } from "../adapters.ts";
import type { Problems } from "./problems.ts";
import type { Settings } from "./schema.ts";
import type { Config } from "./types.ts";

export const transportKeys = ["transport", "newTransport"] as const;
export type TransportKey = (typeof transportKeys)[number];

type Sections = Pick<Settings, TransportKey>;

/** A transport's config section, along with the key that it's under. */
export type Listed = { readonly key: TransportKey; readonly section: Settings["transport"] };

/** Returns the node's transports. There are two while the cluster is changing its transport. */
export function transportsOf(sections: Sections): readonly Listed[] {
  return transportKeys.flatMap((key) => {
    const section = sections[key];
    return section === undefined ? [] : [{ key, section }];
  });
}

/** Returns the transports that listen on a port instead of using a broker. */
export function directTransportsOf(sections: Sections, adapters: Adapters): readonly Listed[] {
  return transportsOf(sections).filter(
    ({ section }) => adapters.transports[section.type]?.usesBroker !== true,
  );
}

/** Returns true for TCP without `tls` or `insecure`, which needs a secret to leave loopback. */
export function isPlainTcp({ type, tls, insecure }: Settings["transport"]): boolean {
  return type === "tcp" && !tls && insecure !== true;
}

/** Returns true if the operator has allowed unencrypted TCP between hosts. */
export function hasInsecureTcp(sections: Sections): boolean {
  return transportsOf(sections).some(
    ({ section }) => section.type === "tcp" && section.insecure === true,
  );
}

/** Reports transport change keys that would have no effect, or that the change can't do without. */
export function checkTransportChange(
  settings: Settings,
  { adapters, listen }: { adapters: Adapters; listen: Config["listen"] },
  problems: Problems,
): void {
  if (settings.newTransport === undefined) {
    for (const path of ["sendOn", "newCodec", "newPorts"] as const) {
      if (settings[path] === undefined) continue;
      const hint =
        "Set `newTransport` to change the transport. If you've finished, remove this key.";
      problems.add({ path, message: "has no effect without `newTransport`", hint });
    }
    return;
  }
  const direct = directTransportsOf(settings, adapters);
  if (direct.length > 0 && listen.peer === undefined && settings.members === undefined) {
    problems.add({
      path: "listen.peer",
      message: `required because the "${direct[0]?.section.type}" transport listens on a port`,
      hint: "Set `peers` to the nodes' addresses, and `listen.peer` too if their ports differ.",
    });
  }
  if (direct.length < 2 && settings.newPorts !== undefined) {
    const message = "has no effect unless both transports listen on a port";
    problems.add({ path: "newPorts", message, hint: "Remove this key." });
  }
  if (direct.length === 0 && isDeepStrictEqual(settings.transport, settings.newTransport)) {
    problems.add({
      path: "newTransport",
      message: "is the same as `transport`",
      hint: "To finish the change, remove `newTransport` and `sendOn`.",
    });
  }
}

/** If both transports listen on a port, requires a new port for each one that the old one uses. */
export function requireNewPorts(config: Config, adapters: Adapters, problems: Problems): void {
  if (directTransportsOf(config, adapters).length < 2) return;
  const { listen, members, peers, newPorts = {} } = config;
  const listed = [peers?.names ?? [], peers?.address ?? []]
    .flat()
    .map((name) => parseHostPort(name));
  const addresses = [listen.peer, ...Object.values(members).map(({ peer }) => peer), ...listed];
  const ports = new Set(addresses.flatMap((address) => address?.port ?? []));
  const missing = [...ports].filter((port) => (newPorts[port] ?? port) === port);
  if (missing.length === 0) return;
  problems.add({
    path: "newPorts",
    message: `both transports listen on a port, so the new one needs a replacement for ${missing.join(", ")}`,
    hint: 'Map each peer port to an unused one, as in {"7101": 7201}.',
  });
}
