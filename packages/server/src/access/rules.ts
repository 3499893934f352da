// Declares which clients may use a node, and creates their tokens.

import { hash, randomBytes } from "node:crypto";
import { QuorateError } from "@quorate/contracts";
import { checkArgument, isLoopback, schema } from "@quorate/contracts/adapter-kit";

/** All roles, the weakest first. */
export const roles = ["read", "write", "admin"] as const;

/**
 * `read` may query and watch. `write` may also call commands. `admin` may also change the cluster.
 */
export type Role = (typeof roles)[number];

/**
 * The limits of one client at one node, for both ports together. Requests beyond a limit fail with
 * `QUORATE_RATE_LIMITED`. Default: no limits.
 */
export type AccessLimits = {
  /** All requests of one second may arrive at once. */
  readonly requestsPerSecond?: number;
  /**
   * Bytes of requests and responses. A response that exceeds the limit is still sent completely,
   * and the following requests are then rejected for longer.
   */
  readonly bytesPerSecond?: number;
  /** Open watches and event streams. */
  readonly maxWatches?: number;
};

/** A client and its role. Entries with the same name share their limits. */
export type Grant = { readonly name: string; readonly role: Role; readonly limits?: AccessLimits };

/** The clients that may use a node. All others are rejected. */
export type AccessRules = {
  /** `hash` is the result of `hashToken`. */
  readonly tokens?: readonly (Grant & { readonly hash: string })[];
  /**
   * `name` is the common name in a certificate that an authority in `tls.ca` of the port has
   * signed.
   */
  readonly certificates?: readonly Grant[];
  /** Defaults for the limits of each client. */
  readonly limits?: AccessLimits;
  /**
   * Allows ports without TLS beyond loopback addresses, where tokens can be read on the network.
   * Default false.
   */
  readonly insecure?: boolean;
};

/** `"open"`: every client has the role `admin`. */
export type Access = "open" | AccessRules;

/** Returns a new token with 256 random bits for a client, and its hash for the nodes. */
export function createToken(): { readonly token: string; readonly hash: string } {
  const token = `quorate_${randomBytes(32).toString("base64url")}`;
  return { token, hash: hashToken(token) };
}

/**
 * Returns `sha256:` and 64 hexadecimal digits. This fast hash is sufficient for random tokens, but
 * not for passwords.
 */
export function hashToken(token: string): string {
  checkArgument(schema.string, "token", token);
  return `sha256:${hash("sha256", token)}`;
}

const { flag, listOf, object, oneOf, optional, text, wholeNumber } = schema;
const count = optional(wholeNumber({ from: 1 }));
const limits = optional(
  only<AccessLimits>({ requestsPerSecond: count, bytesPerSecond: count, maxWatches: count }),
);
const grant = { name: text, role: oneOf(...roles), limits };
const tokenHash = schema.is(
  "sha256: and 64 hexadecimal digits",
  (value) => typeof value === "string" && /^sha256:[0-9a-f]{64}$/.test(value),
);
const rules = only<AccessRules>({
  tokens: optional(listOf(only({ ...grant, hash: tokenHash }))),
  certificates: optional(listOf(only<Grant>(grant))),
  limits,
  insecure: optional(flag),
});

/**
 * Returns the first mistake in a value for `access`. The message never quotes the value, which may
 * be a token in the wrong place.
 */
export function accessMistake(
  value: unknown,
): { readonly path: string; readonly message: string } | undefined {
  if (value === "open") return undefined;
  const mismatch =
    typeof value === "object" && !Array.isArray(value)
      ? rules(value, "access")
      : { path: "access", expected: '"open" or an object' };
  if (mismatch !== undefined) {
    return { path: mismatch.path, message: `must be ${mismatch.expected}` };
  }
  const { tokens = [], certificates = [] } = value as AccessRules; // checked above
  const keys = [...tokens.map((token) => token.hash), ...certificates.map(({ name }) => name)];
  if (keys.length === 0) return { path: "access", message: "must list a token or a certificate" };
  if (new Set(keys).size < keys.length) {
    return { path: "access", message: "lists a token or a certificate twice" };
  }
  return undefined;
}

/** A port on which a node listens. */
export type ExposedPort = { readonly host: string; readonly tls?: object | undefined };

/**
 * Throws `QUORATE_OPTIONS_INVALID` if `access` is malformed, or does not protect a port that other
 * machines can reach.
 */
export function checkAccess(access: Access | undefined, ports: readonly ExposedPort[]): void {
  const mistake = access === undefined ? undefined : accessMistake(access);
  if (mistake !== undefined) {
    throw invalidAccess(`${mistake.path} ${mistake.message}`, "correct this option");
  }
  for (const { host, tls } of ports.filter((port) => !isLoopback(port.host))) {
    if (access === undefined) {
      const hint = 'list tokens, or set access to "open" in a trusted network';
      throw invalidAccess(`access is missing, and other machines can reach ${host}`, hint);
    }
    if (access !== "open" && access.insecure !== true && tls === undefined) {
      const hint = "set tls for each port, or access.insecure in a trusted network";
      throw invalidAccess(`tokens would travel to ${host} unencrypted`, hint);
    }
  }
}

export function invalidAccess(message: string, hint: string): QuorateError {
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint });
}

/** Rejects unknown properties, so that a misspelled limit is not ignored. */
function only<T>(properties: Parameters<typeof object<T>>[0]): schema.Schema {
  const known = Object.keys(properties);
  return (value, path) => {
    const given = typeof value === "object" && value !== null ? Object.keys(value) : [];
    const key = given.find((name) => !known.includes(name));
    if (key === undefined) return object<T>(properties)(value, path);
    return { path: `${path}.${key}`, expected: `one of the keys ${known.join(", ")}`, value: key };
  };
}
