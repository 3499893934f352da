// The token and certificates of the command line. They come from files or the environment, because `ps` shows flags to all users.

import { readFileSync } from "node:fs";
import { type FetchFunction, fetchWith, isUntrusted } from "@quorate/client/protocol";
import { codeOf, QuorateError } from "@quorate/contracts";
import type { Command } from "commander";
import type { CliIo } from "./io.ts";

const files = {
  token: "file with the token (default: QUORATE_TOKEN, or QUORATE_TOKEN_FILE)",
  ca: "authorities of the nodes' certificates (default: QUORATE_CA_FILE)",
  cert: "client certificate, instead of a token (default: QUORATE_CERT_FILE)",
  key: "its private key (default: QUORATE_KEY_FILE)",
};

export function addCredentialOptions(command: Command): Command {
  for (const [name, help] of Object.entries(files)) command.option(`--${name}-file <file>`, help);
  return command.option(
    "--insecure",
    "send the token without TLS beyond loopback addresses (or QUORATE_INSECURE=true)",
  );
}

/** Returns `io` with a `fetch` that sends the credentials. The first request reads them, when the flags have been parsed. */
export function withCredentials(io: CliIo, program: Command): CliIo {
  let send: FetchFunction | undefined;
  const fetch: FetchFunction = async (url, init) => {
    send ??= credentialFetch(io, program.opts());
    return await send(url, init).catch((cause: unknown) => {
      const code = codeOf(cause) ?? codeOf(cause instanceof Error ? cause.cause : undefined) ?? "";
      if (!isUntrusted(code)) throw cause;
      const message = `The certificate of ${new URL(url).origin} is not accepted (${code}).`;
      const hint = "Name its authority with --ca-file or QUORATE_CA_FILE, and use a host that the certificate lists.";
      throw new QuorateError({ code: "QUORATE_CERTIFICATE_REFUSED", message, hint, cause });
    });
  };
  return { ...io, fetch };
}

function credentialFetch({ env, fetch }: CliIo, flags: Readonly<Record<string, unknown>>): FetchFunction {
  const variable = (name: string): string | undefined =>
    env[`QUORATE_${name}`] === "" ? undefined : env[`QUORATE_${name}`];
  const token = read(flags["tokenFile"], "token") ?? variable("TOKEN") ?? read(variable("TOKEN_FILE"), "token");
  const tls: Record<string, string> = {};
  for (const name of ["ca", "cert", "key"]) {
    const text = read(flags[`${name}File`] ?? variable(`${name.toUpperCase()}_FILE`), name);
    if (text !== undefined) tls[name] = text;
  }
  if ("cert" in tls !== "key" in tls)
    throw invalid("a certificate needs its key", "Set both --cert-file and --key-file.");
  const insecure = flags["insecure"] === true || /^(?:true|1)$/.test(variable("INSECURE") ?? "");
  return fetchWith({ token: token?.trim(), insecure, fetch, tls: Object.keys(tls).length === 0 ? undefined : tls });
}

function read(file: unknown, name: string): string | undefined {
  try {
    return typeof file === "string" ? readFileSync(file, "utf8") : undefined;
  } catch (error) {
    // The path is not repeated: it may be the token itself.
    throw invalid(
      `the ${name} file cannot be read (${codeOf(error)})`,
      `Check the path in --${name}-file or QUORATE_${name.toUpperCase()}_FILE.`,
    );
  }
}

function invalid(message: string, hint: string): QuorateError {
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint });
}
