// One run of the command line. Every built-in command gets its streams, the shared options and the
// credentials from here.

import type { FetchFunction } from "@quorate/client";
import { QuorateError } from "@quorate/contracts";
import { replaceIds } from "@quorate/contracts/internal";
import { Command } from "commander";
import { fetchWithCredentials } from "../cluster/credentials.ts";
import { wrongPortHintOf } from "../cluster/http.ts";
import type { Environment } from "../config/flags.ts";
import type { OwnProcess } from "../lock/own-process.ts";
import { exitCodes } from "./exit-codes.ts";
import { escapeControls } from "./terminal.ts";

/** The parts of the process that the command line uses. Tests replace them. */
export type CliIo = {
  /** Writes data for scripts. */
  stdout(text: string): void;
  /** Writes errors and hints for people. */
  stderr(text: string): void;
  readonly env: Environment;
  /** True if stdout is a terminal. */
  readonly isTerminal: boolean;
  /** Aborted when stdout has lost its reader. Commands that print without end then stop. */
  readonly readerLeft?: AbortSignal;
  /** After this call, Ctrl-C aborts the returned signal, so that the command can clean up. */
  readonly catchInterrupt?: () => AbortSignal;
  /** The process for the command `lock`. Default: no terminal, and only the standard streams. */
  readonly process?: OwnProcess | undefined;
  /** Default: the global `fetch`. */
  readonly fetch?: FetchFunction;
  /** Registers a function that replaces the exit code if an uncaught exception ends the process. */
  readonly onCrash?: (replaceExitCode: (exitCode: number) => number) => void;
  /** Runs a node until it stops. Resolves with the exit code. */
  startNode(file: string | undefined, flags: Readonly<Record<string, unknown>>): Promise<number>;
};

type Stream = "stdout" | "stderr";

/** A mistake in the arguments of a command. The program prints it and ends with exit code 2. */
export class UsageError extends Error {
  override readonly name = "UsageError";
  /** Tells the user what to do. */
  readonly hint: string;

  constructor(message: string, hint: string) {
    super(message);
    this.hint = hint;
  }
}

/** The state of one command while it runs. */
export class Cli {
  /** The root command. It collects the shared options, before or after the name of a command. */
  readonly program: Command;
  /** The streams escape control characters, unless stdout is a pipe or a file. */
  readonly io: CliIo;
  /** Writes to stdout with colours and cursor movements. The caller must escape foreign text. */
  readonly draw: (text: string) => void;
  /** The exit code if the command does not throw. */
  exitCode: number = exitCodes.ok;
  /** The number of changes that have taken effect, may have taken effect, or are in flight. */
  possibleChanges = 0;
  /** The error of the last change whose outcome is unknown. */
  errorOfChange: unknown;
  /** True once the command `lock` has its lock, and starts its program. */
  hasHeldLock = false;
  /** The cluster id in the first response. Later requests of the command require this id. */
  clusterId: string | undefined;
  /** The remedy, if a request has failed as it does at a wrong port. See `wrongPortHintOf`. */
  wrongPortHint: string | undefined;
  /** Replaces a missing `QUORATE_ADMIN`. */
  defaultAdmin = "";
  #fetch: FetchFunction | undefined;
  readonly #changesInFlight = new Set<Promise<unknown>>();
  readonly #names = new Map<string, string>();
  #rejectsChanges = false;

  constructor(name: string, io: CliIo) {
    this.program = new Command(name);
    this.draw = (text) => io.stdout(text);
    this.io = {
      ...io,
      stdout: (text) => io.stdout(io.isTerminal ? escapeControls(text) : text),
      stderr: (text) => io.stderr(escapeControls(this.forPeople(text))),
    };
  }

  get isJson(): boolean {
    return this.program.getOptionValue("output") === "json";
  }

  /** Returns the value of `--timeout-ms`, or else the default of the command. */
  timeoutMs(defaultMs = 10_000): number {
    return this.program.getOptionValue("timeoutMs") ?? defaultMs;
  }

  /** Returns the URLs of the nodes. Throws `UsageError` if there is none, or if one is not HTTP. */
  endpoints(): readonly string[] {
    const list: string =
      this.program.getOptionValue("endpoints") ??
      (this.io.env["QUORATE_ENDPOINTS"] || this.#adminEndpoint());
    const addresses = list
      .split(",")
      .map((address) => address.trim())
      .filter((address) => address !== "");
    if (addresses.length === 0) {
      const hint =
        "Add the addresses of the nodes: --endpoints http://127.0.0.1:8101,http://127.0.0.1:8102";
      throw new UsageError("no endpoints", hint);
    }
    return addresses.map((address) =>
      baseOf(address.includes("://") ? address : `http://${address}`),
    );
  }

  /** Returns the address at which this machine reaches a node with the same `QUORATE_ADMIN`. */
  #adminEndpoint(): string {
    const admin = this.io.env["QUORATE_ADMIN"]?.trim() || this.defaultAdmin;
    const port = /^(?:0\.0\.0\.0:|\[::\]:)?(\d+)$/.exec(admin)?.[1];
    return port === undefined ? admin : `127.0.0.1:${port}`;
  }

  /**
   * Makes a change that is not safe to retry. If the command fails from now on, its outcome is
   * unknown, unless `makeChange` has rejected with the outcome "none".
   *
   * Rejects with `QUORATE_ABORTED` after `endChanges`.
   */
  async change<Result>(makeChange: () => Promise<Result>): Promise<Result> {
    if (this.#rejectsChanges) throw tooLate();
    const changing = this.#count(makeChange);
    this.#changesInFlight.add(changing);
    try {
      return await changing;
    } finally {
      this.#changesInFlight.delete(changing);
    }
  }

  /** Rejects later changes, and waits for those in flight. Then `possibleChanges` is final. */
  async endChanges(): Promise<void> {
    this.#rejectsChanges = true;
    await Promise.allSettled(this.#changesInFlight);
  }

  async #count<Result>(makeChange: () => Promise<Result>): Promise<Result> {
    this.possibleChanges += 1;
    try {
      return await makeChange();
    } catch (error) {
      if (error instanceof QuorateError && error.outcome === "none") this.possibleChanges -= 1;
      else this.errorOfChange = error;
      throw error;
    }
  }

  /** Stores the display names in a response, for the texts that the command prints later. */
  learnNames(nodes: readonly { readonly id: string; readonly name: string }[]): void {
    for (const { id, name } of nodes) this.#names.set(id, name);
  }

  nameOf(id: string): string {
    return this.#names.get(id) ?? id;
  }

  /** Returns a text with display names in place of ids. */
  forPeople(text: string): string {
    return replaceIds(text, (id) => this.nameOf(id));
  }

  /** Prints `json` as one line with `-o json`, and `text` otherwise. */
  print(json: object, text: string, stream: Stream = "stdout"): void {
    this.io[stream](this.isJson ? `${JSON.stringify(json)}\n` : text);
  }

  /** Prints the result of a built-in command like `print`, with the version of the JSON format. */
  report(details: object, text: string, stream?: Stream): void {
    this.print({ schemaVersion: 1, ...details }, this.forPeople(text), stream);
  }

  /** Sends a request with the token and the certificates. The first request reads their files. */
  readonly fetch: FetchFunction = async (url, init) => {
    const sources = { flags: this.program.opts(), variables: this.io.env };
    this.#fetch ??= fetchWithCredentials(sources, this.io.fetch);
    return this.#fetch(url, init).catch((error: unknown) => {
      this.wrongPortHint ??= wrongPortHintOf(url, error);
      throw error;
    });
  };
}

/**
 * Returns an endpoint without final slashes, so that a route can be appended. It also removes a
 * password, because endpoints are printed and saved. Throws `UsageError` unless the URL is HTTP.
 */
export function baseOf(endpoint: string): string {
  const url = URL.parse(endpoint);
  if (url === null || !/^https?:$/.test(url.protocol)) {
    const hint = "This command uses HTTP: write the endpoints as http://HOST:PORT.";
    throw new UsageError(`${endpoint} is not an HTTP address`, hint);
  }
  return url.origin + url.pathname.replace(/\/+$/, "");
}

function tooLate(): QuorateError {
  return new QuorateError({
    code: "QUORATE_ABORTED",
    message: "the write was not started, because its command has already ended",
    hint: "Await every write before the action ends.",
    outcome: "none",
  });
}
