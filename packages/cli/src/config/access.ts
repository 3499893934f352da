// Validates the `access` section, so that a node isn't accidentally exposed to other hosts.

import { formatHostPort, isLoopback } from "@quorate/contracts/adapter-kit";
import type { Access } from "@quorate/server";
import { accessMistake, isLocalName } from "@quorate/server/internal";
import type { Problems } from "./problems.ts";
import { hasInsecureTcp } from "./transports.ts";
import type { Config } from "./types.ts";

const createToken = "Create a token with `quorate token create NAME --role admin --config FILE`";

/**
 * Returns `access` with defaults applied. Reports invalid settings and any ports that are left
 * unprotected.
 */
export function checkAccess(config: Config, problems: Problems): Access | undefined {
  const { access, http, client } = config;
  if (access === undefined) {
    requireLoopback(config, problems);
    return access;
  }
  if (access === "open") {
    problems.warn(
      '`access` is "open", so any client that can reach this node can read and modify everything',
    );
    return access;
  }
  const mistake = accessMistake(access);
  if (mistake !== undefined) {
    problems.add({ ...mistake, hint: `${createToken}; see the "Control access" guide.` });
    return access;
  }
  const { certificates = [], insecure = hasInsecureTcp(config) } = access;
  const hasAuthority = (http.tls?.ca ?? client.tls?.ca) !== undefined;
  if (certificates.length > 0 && !hasAuthority) {
    const hint = "Set `http.tls.ca` or `client.tls.ca`.";
    problems.add({
      path: "access.certificates",
      message: "requires a certificate authority",
      hint,
    });
  }
  for (const port of remotePortsWithoutTls(config)) {
    if (insecure) {
      problems.warn(
        `the ${port} port doesn't use TLS, so any device on the network can read your tokens`,
      );
      continue;
    }
    problems.add({
      path: `${port}.tls`,
      message: "required because tokens would otherwise be sent over the network unencrypted",
      hint:
        "Create certificates with `quorate tls init`, or set `access.insecure` to true if you " +
        "trust the network.",
    });
  }
  return { ...access, insecure };
}

/**
 * Without `access`, every client has full permissions, so the node must only be reachable from the
 * local host.
 */
function requireLoopback({ id, members, listen, http }: Config, problems: Problems): void {
  // With `peers`, the peer port is exempt. It listens on all interfaces, but the shared secret
  // protects it.
  const addresses =
    id === undefined
      ? [listen.http, listen.client]
      : [...Object.values({ ...members[id] }), ...Object.values(listen)];
  const exposed = addresses.find((address) => address !== undefined && !isLoopback(address.host));
  const name = exposed ? formatHostPort(exposed) : http.hosts.find((host) => !isLocalName(host));
  if (name === undefined) return;
  const subject = exposed ? name : `"${name}" in \`http.hosts\``;
  problems.add({
    path: "access",
    message: `required because ${subject} is reachable from other hosts`,
    hint: `${createToken}, or set \`access\` to "open" if you trust the network.`,
  });
}

function remotePortsWithoutTls(config: Config): readonly ("http" | "client")[] {
  return (["http", "client"] as const).filter((port) => {
    const address = config.listen[port];
    return address !== undefined && !isLoopback(address.host) && config[port].tls === undefined;
  });
}
