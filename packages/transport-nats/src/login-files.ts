// Loads the credentials file and certificates used to connect to the broker. They're reread for
// each connection, so they can be renewed without a restart. Errors never include the path, in case
// an operator has supplied the secret itself instead of a path.

import { readFileSync } from "node:fs";
import { type Authenticator, credsAuthenticator, type TlsOptions } from "@nats-io/transport-node";
import { codeOf, type QuorateError } from "@quorate/contracts";
import { invalidOption } from "@quorate/contracts/adapter-kit";

const PEM_OPTIONS = ["ca", "cert", "key"] as const;
const PEM_START = "-----BEGIN";

export function authenticatorOf(credentialsFile: string): Authenticator {
  return (nonce) => {
    const credentials = read("credentialsFile", credentialsFile);
    try {
      return credsAuthenticator(Buffer.from(credentials))(nonce);
    } catch {
      throw unusable("credentialsFile", "doesn't contain a user JWT and seed");
    }
  };
}

/**
 * Moves any file paths in `ca`, `cert` and `key` to the corresponding `*File` options. Otherwise
 * the NATS client would treat a path in `ca` as the certificate itself and wouldn't trust any
 * broker.
 */
export function withPathsAsFiles(tls: TlsOptions): TlsOptions {
  const result = { ...tls };
  for (const name of PEM_OPTIONS) {
    const value = tls[name];
    if (typeof value !== "string" || value.includes(PEM_START)) continue;
    result[`${name}File`] = value;
    delete result[name];
  }
  return result;
}

/**
 * Throws `QUORATE_OPTIONS_INVALID` if a credentials or certificate file is unusable. Without this
 * check, a bad file would look like an unreachable broker.
 */
export function checkLoginFiles(options: {
  readonly credentialsFile?: string;
  readonly tls?: TlsOptions | null;
}): void {
  const { credentialsFile, tls } = options;
  if (credentialsFile !== undefined) void authenticatorOf(credentialsFile)("a trial nonce");
  if (tls) withFilesLoaded(tls);
}

/**
 * Replaces the `*File` options with the files' contents. The NATS client would read them while its
 * socket has no error listener, so a connection reset at that moment would crash the process.
 */
export function withFilesLoaded(tls: TlsOptions): TlsOptions {
  const result = { ...tls };
  for (const name of PEM_OPTIONS) {
    const file = tls[`${name}File`];
    if (file === undefined) continue;
    const content = read(`tls.${name}`, file);
    if (!content.includes(PEM_START)) throw unusable(`tls.${name}`, "isn't in PEM format");
    result[name] = content;
    delete result[`${name}File`];
  }
  return result;
}

function read(option: string, file: string): string {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(readFileSync(file));
  } catch (error) {
    if (codeOf(error) === "ERR_ENCODING_INVALID_ENCODED_DATA") {
      throw unusable(option, "isn't UTF-8 text");
    }
    throw unusable(option, `can't be read (${codeOf(error)})`);
  }
}

function unusable(option: string, problem: string): QuorateError {
  const message = `The NATS \`${option}\` file ${problem}.`;
  const hint =
    "Check the path and the file's contents. Relative paths are resolved from the working " +
    "directory.";
  return invalidOption(message, hint, option);
}
