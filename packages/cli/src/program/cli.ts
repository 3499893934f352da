// One run of the command line. Every command gets its streams, its shared options and its credentials from here.

import { readFileSync } from "node:fs";
import { type FetchFunction, fetchWith, isUntrusted } from "@quorate/client/internal";
import { codeOf, QuorateError } from "@quorate/contracts";
import { Command } from "commander";
import { exitCodes } from "./exit-codes.ts";
import type { OwnProcess } from "../lock/own-process.ts";
import { escapeControls } from "./terminal.ts";

/** The parts of the process that the command line uses, so that tests can replace them. */
export type CliIo = {
  /** Writes data for scripts. */
  stdout(text: string): void;
  /** Writes errors and hints for people. */
  stderr(text: string): void;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** True if stdout is a terminal that shows colours. */
  readonly isTerminal: boolean;
  /** Aborted when stdout has lost its reader. Commands that print without end stop then. */
  readonly readerLeft?: AbortSignal;
  /** For `quorate lock`. Default: no terminal, and only the standard streams. */
  readonly process?: OwnProcess | undefined;
  /** Default: the global `fetch`. */
  readonly fetch?: FetchFunction;
  /** Runs a node until a signal stops it. Resolves with the exit code. */
  startNode(file: string | undefined, flags: Readonly<Record<string, unknown>>): Promise<number>;
};

/** A mistake in how the command was called. */
export class UsageError extends Error {
  override readonly name = "UsageError";
  readonly hint: string;

  constructor(message: string, hint: string) {
    super(message);
    this.hint = hint;
  }
}

/** One run of the command line: its streams, its shared options and its credentials. */
export class Cli {
  /** The root command. It collects the options of `addClusterOptions`, whether they precede or follow the name of a command. */
  readonly program = new Command("quorate");
  /** Its streams escape control characters, except in data for scripts. */
  readonly io: CliIo;
  /** Writes to stdout with colours and movements of the cursor. The caller escapes all text from outside. */
  readonly draw: (text: string) => void;
  /** The exit code if the command does not throw. */
  exitCode: number = exitCodes.ok;
  /** True once the command has begun to change the cluster. Only then can an outcome be unknown. */
  isWriting = false;
  /** The cluster of the first answer. Later requests of the command require the same cluster. */
  clusterId: string | undefined;
  #send: FetchFunction | undefined;

  constructor(io: CliIo) {
    this.draw = (text) => io.stdout(text);
    this.io = {
      ...io,
      stdout: (text) => io.stdout(io.isTerminal ? escapeControls(text) : text),
      stderr: (text) => io.stderr(escapeControls(text)),
    };
  }

  get isJson(): boolean {
    return this.program.getOptionValue("output") === "json";
  }

  /** Returns the value of `--timeout-ms`, or else the default of the command. */
  timeoutMs(defaultMs = 10_000): number {
    return this.program.getOptionValue("timeoutMs") ?? defaultMs;
  }

  /** Returns the addresses of the nodes. Throws `UsageError` if there are none. */
  endpoints(): readonly string[] {
    const text: string =
      this.program.getOptionValue("endpoints") ?? this.io.env["QUORATE_ENDPOINTS"] ?? "";
    const endpoints = text.split(",").flatMap((part) => part.trim() || []);
    if (endpoints.length > 0)
      return endpoints.map((part) => (part.includes("://") ? part : `http://${part}`));
    const hint =
      "Add the addresses of the nodes: --endpoints http://127.0.0.1:8101,http://127.0.0.1:8102";
    throw new UsageError("no endpoints", hint);
  }

  /** Prints one line of JSON with `-o json`, or else the text. */
  print(json: object, text: string, stream: "stdout" | "stderr" = "stdout"): void {
    this.io[stream](this.isJson ? `${JSON.stringify(json)}\n` : text);
  }

  /** Like `print`, and adds the version of the format to the JSON. */
  report(facts: object, text: string, stream?: "stdout" | "stderr"): void {
    this.print({ schemaVersion: 1, ...facts }, text, stream);
  }

  /** Sends a request with the credentials. The first request reads them. */
  readonly fetch: FetchFunction = async (url, init) => {
    this.#send ??= fetchWithCredentials(this.io, this.program.opts());
    return await this.#send(url, init).catch((cause: unknown) => {
      const code = systemCodeOf(cause) ?? "";
      if (!isUntrusted(code)) throw cause;
      const message = `The certificate of ${new URL(url).origin} is not accepted (${code}).`;
      const hint =
        "Name its authority with --ca-file or QUORATE_CA_FILE, and use a host that the certificate lists.";
      throw new QuorateError({ code: "QUORATE_CERTIFICATE_REFUSED", message, hint, cause });
    });
  };
}

/** The system's code is in the cause of what fetch throws, or in the error itself. */
export function systemCodeOf(error: unknown): string | undefined {
  return codeOf(error) ?? codeOf(error instanceof Error ? error.cause : undefined);
}

/** The token and the certificates come from files or the environment, because `ps` shows flags to all users. */
function fetchWithCredentials(
  { env, fetch }: CliIo,
  flags: Readonly<Record<string, unknown>>,
): FetchFunction {
  const variable = (name: string): string | undefined => env[`QUORATE_${name}`] || undefined;
  const token =
    read(flags["tokenFile"], "token") ?? variable("TOKEN") ?? read(variable("TOKEN_FILE"), "token");
  const tls: Record<string, string> = {};
  for (const name of ["ca", "cert", "key"]) {
    const text = read(flags[`${name}File`] ?? variable(`${name.toUpperCase()}_FILE`), name);
    if (text !== undefined) tls[name] = text;
  }
  if ("cert" in tls !== "key" in tls)
    throw invalid("a certificate needs its key", "Set both --cert-file and --key-file.");
  const insecure = flags["insecure"] === true || /^(?:true|1)$/.test(variable("INSECURE") ?? "");
  return fetchWith({
    token: token?.trim(),
    insecure,
    fetch,
    tls: Object.keys(tls).length === 0 ? undefined : tls,
  });
}

function read(file: unknown, name: string): string | undefined {
  try {
    return typeof file === "string" ? readFileSync(file, "utf8") : undefined;
  } catch (error) {
    // The path is not repeated: it may be the token itself.
    const hint = `Check the path in --${name}-file or QUORATE_${name.toUpperCase()}_FILE.`;
    throw invalid(`the ${name} file cannot be read (${codeOf(error)})`, hint);
  }
}

function invalid(message: string, hint: string): QuorateError {
  return new QuorateError({ code: "QUORATE_OPTIONS_INVALID", message, hint });
}
