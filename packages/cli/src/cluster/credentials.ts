// Loads the token and certificates that commands use to authenticate, from files or environment
// variables. Flags never take a secret directly, because any user can see them with `ps`.

import { readFileSync } from "node:fs";
import type { FetchFunction } from "@quorate/client";
import { fetchWith, isUntrusted } from "@quorate/client/internal";
import { codeOf, QuorateError } from "@quorate/contracts";
import { invalidOption } from "@quorate/contracts/adapter-kit";
import { checkPath, decodeFile } from "@quorate/contracts/internal";
import type { Environment } from "../config/flags.ts";

type Sources = {
  readonly flags: Readonly<Record<string, unknown>>;
  readonly variables: Environment;
};

/**
 * Returns a `fetch` that sends the credentials with each request, and rejects with
 * `QUORATE_TLS_FAILED/certificateRejected` if the node's certificate isn't trusted. Throws
 * `QUORATE_OPTIONS_INVALID` if the credentials can't be loaded.
 */
export function fetchWithCredentials(
  sources: Sources,
  fetch: FetchFunction | undefined,
): FetchFunction {
  const { flags, variables } = sources;
  const insecure =
    flags["insecure"] === true || /^(?:true|1)$/.test(variables["QUORATE_INSECURE"] ?? "");
  const send = fetchWith({ token: readToken(sources), tls: readTls(sources), insecure, fetch });
  return async (url, init) => {
    try {
      return await send(url, init);
    } catch (error) {
      throw isUntrusted(systemCodeOf(error) ?? "") ? untrusted(url, error) : error;
    }
  };
}

/**
 * Returns the system error code, such as `ECONNREFUSED`. Also checks `error.cause`, which is where
 * `fetch` puts it.
 */
export function systemCodeOf(error: unknown): string | undefined {
  return codeOf(error) ?? codeOf(error instanceof Error ? error.cause : undefined);
}

function readToken({ flags, variables }: Sources): string | undefined {
  const token =
    readFile(flags["tokenFile"], "token") ??
    (variables["QUORATE_TOKEN"] || readFile(variables["QUORATE_TOKEN_FILE"] || undefined, "token"));
  return token?.trim();
}

function readTls({ flags, variables }: Sources): Record<string, string> | undefined {
  const tls: Record<string, string> = {};
  for (const name of ["ca", "cert", "key"]) {
    const fileInVariable = variables[`QUORATE_${name.toUpperCase()}_FILE`] || undefined;
    const pem = readFile(flags[`${name}File`] ?? fileInVariable, name);
    if (pem !== undefined) tls[name] = pem;
  }
  if (Object.hasOwn(tls, "cert") !== Object.hasOwn(tls, "key")) {
    throw invalidOption(
      "a client certificate and its private key must be given together",
      "Set both `--cert-file` and `--key-file`.",
    );
  }
  return Object.keys(tls).length === 0 ? undefined : tls;
}

function readFile(path: unknown, name: string): string | undefined {
  if (typeof path !== "string") return undefined;
  return decodeFile(readBytes(path, name), { subject: `the ${name} file` });
}

function readBytes(path: string, name: string): Uint8Array {
  // Paths in flags have already been checked, so a mistake must be in the variable.
  checkPath(`QUORATE_${name.toUpperCase()}_FILE`, path);
  try {
    return readFileSync(path);
  } catch (error) {
    // Leave the path out of the message, in case the user passed the token itself by mistake.
    const hint = `Check the path in \`--${name}-file\` or QUORATE_${name.toUpperCase()}_FILE.`;
    throw invalidOption(`can't read the ${name} file (${codeOf(error)})`, hint);
  }
}

function untrusted(url: string, cause: unknown): QuorateError {
  return new QuorateError({
    code: "QUORATE_TLS_FAILED",
    reason: "certificateRejected",
    message:
      `The certificate presented by ${new URL(url).origin} isn't ` +
      `trusted (${systemCodeOf(cause)}).`,
    hint:
      "Specify its certificate authority with `--ca-file` or QUORATE_CA_FILE, and connect to a " +
      "host that's listed in the certificate.",
    cause,
  });
}
