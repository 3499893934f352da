// The option `access`, and the checks that keep a node from being exposed by accident.

import {
  type Access,
  accessMistake,
  formatHostPort,
  isLoopback,
  roles,
} from "@quorate/server/internal";
import { InvalidArgumentError } from "commander";
import {
  choice,
  enabled,
  isObject,
  type Kind,
  optional,
  required,
  schemaOf,
  text,
  whole,
} from "./option.ts";
import type { Problems } from "./problems.ts";
import type { Config } from "./types.ts";

const limits = {
  requestsPerSecond: optional(whole(1), "requests of one client to one node"),
  bytesPerSecond: optional(whole(1), "bytes of its requests and responses"),
  maxWatches: optional(whole(1), "its open watches and event streams"),
};
const grant = {
  name: required(text("name"), "name of the client; for a certificate, its common name"),
  role: required(choice(...roles), "each role includes the ones before it"),
  limits,
};
const properties = {
  tokens: {
    type: "array",
    items: schemaOf({ ...grant, hash: required(text("hash"), "see quorate token create") }),
  },
  certificates: { type: "array", items: schemaOf(grant) },
  limits: schemaOf(limits),
  insecure: schemaOf(optional(enabled, "allow tokens without TLS beyond loopback addresses")),
};

export const accessKind: Kind<Access> = {
  expected: '"open" or an object',
  schema: {
    anyOf: [{ const: "open" }, { type: "object", properties, additionalProperties: false }],
  },
  // `fault` and `checkAccess` report mistakes without quoting the value, which may be a token in the wrong place.
  accepts: (value): value is Access => value !== undefined,
  fault: (value) =>
    value === "open" || isObject(value) ? undefined : 'must be "open" or an object',
  hint: "See ACCESS.md.",
  argument: "open",
  parse: (value) => {
    if (value === "open") return value;
    throw new InvalidArgumentError(
      "It must be open. List tokens in the file, or as JSON in QUORATE_ACCESS.",
    );
  },
};

/** Returns `access` with its defaults. Reports mistakes in it, and addresses that it does not protect. */
export function checkAccess(config: Config, problems: Problems): Access | undefined {
  const { access, listen, members, id, transport } = config;
  const create = "Create a token with quorate token create NAME --role admin --config FILE";
  if (access === "open") {
    problems.warnings.push(
      "access is open: every client that reaches this node can read and change everything",
    );
    return access;
  }
  if (access === undefined) {
    // With a random id, the port for other nodes is on all interfaces, and has its own protection.
    const ports = id === undefined ? [listen.http, listen.client] : Object.values(listen);
    const addresses = [...Object.values({ ...members[id ?? ""] }), ...ports];
    const exposed = addresses.find((address) => address !== undefined && !isLoopback(address.host));
    const hint = `${create}, or set "access": "open" in a trusted network.`;
    if (exposed)
      problems.add(
        "access",
        `is missing, and other machines can reach ${formatHostPort(exposed)}`,
        hint,
      );
    return access;
  }
  const mistake = accessMistake(access);
  if (mistake !== undefined) {
    problems.add(mistake.path, mistake.message, `${create}; see ACCESS.md.`);
    return access;
  }
  if (
    (access.certificates ?? []).length > 0 &&
    (config.http.tls?.ca ?? config.client.tls?.ca) === undefined
  ) {
    problems.add("access.certificates", "needs an authority", "Set http.tls.ca or client.tls.ca.");
  }
  const { insecure = transport.type === "tcp" && transport.insecure } = access;
  for (const port of ["http", "client"] as const) {
    if (config[port].tls !== undefined || isLoopback(listen[port]?.host ?? "localhost")) continue;
    const hint =
      'Create certificates with quorate tls init, or add "insecure": true to "access" in a trusted network.';
    if (insecure)
      problems.warnings.push(
        `the ${port} port has no TLS: any device in its network can read tokens`,
      );
    else
      problems.add(
        `${port}.tls`,
        "is missing: tokens would travel between machines unencrypted",
        hint,
      );
  }
  return { ...access, insecure };
}
