// Holds the state of a single CLI invocation. Built-in commands get their output streams, shared
// options and credentials from here.

import type { FetchFunction, StateClient } from "@quorate/client";
import { QuorateError } from "@quorate/contracts";
import {
  describeAddress,
  hideKeys,
  hideSecrets,
  isAnyQuorateError,
  replaceIds,
} from "@quorate/contracts/internal";
import type { State } from "@quorate/state";
import { Command } from "commander";
import { fetchWithCredentials } from "../cluster/credentials.ts";
import { wrongPortHintOf } from "../cluster/http.ts";
import type { Environment } from "../config/flags.ts";
import type { OwnProcess } from "../lock/own-process.ts";
import { exitCodes } from "./exit-codes.ts";
import { ProgressLine } from "./progress-line.ts";
import { escapeControls, linesText } from "./terminal.ts";

/** The parts of the process that the CLI depends on, abstracted so that tests can replace them. */
export type CliIo = {
  /** Writes output that scripts may consume. */
  stdout(text: string): void;
  /** Writes human-readable errors and hints. */
  stderr(text: string): void;
  readonly env: Environment;
  /** True if stdout is a terminal. */
  readonly isTerminal: boolean;
  /** True if stderr is a terminal that can redraw a line. */
  readonly showsProgress?: boolean;
  /** Resolves once the operating system has accepted everything written so far. */
  readonly flush?: () => Promise<void>;
  /** Aborts when the reader of stdout closes the pipe, so that streaming commands know to stop. */
  readonly readerLeft?: AbortSignal;
  /**
   * Starts catching Ctrl-C, which then aborts the returned signal so that the command can clean up.
   */
  readonly catchInterrupt?: () => AbortSignal;
  /**
   * Process controls for the `lock` command. If omitted, it assumes there's no terminal and passes
   * on only the standard streams.
   */
  readonly process?: OwnProcess | undefined;
  /** Defaults to the global `fetch`. */
  readonly fetch?: FetchFunction;
  /**
   * Registers a callback that can override the exit code if the process crashes with an uncaught
   * exception.
   */
  readonly onCrash?: (replaceExitCode: (exitCode: number) => number) => void;
  /** Runs a node until it stops, then resolves with the exit code. */
  startNode(file: string | undefined, flags: Readonly<Record<string, unknown>>): Promise<number>;
};

type Stream = "stdout" | "stderr";

/**
 * Thrown when a command's arguments are invalid. The CLI prints the error and exits with code 2.
 */
export class UsageError extends Error {
  override readonly name = "UsageError";
  /** Tells the user how to fix the problem. */
  readonly hint: string;

  constructor(message: string, hint: string) {
    super(hideSecrets(message));
    this.hint = hint;
  }
}

/** The state of the command that's currently running. */
export class Cli {
  /**
   * The root command. Shared options are collected here, whether they come before or after the
   * subcommand name.
   */
  readonly program: Command;
  /**
   * Output streams that escape control characters. Stdout is left unescaped when it's a pipe or a
   * file.
   */
  readonly io: CliIo;
  /**
   * Writes raw output to stdout, allowing colours and cursor movement. The caller must escape any
   * untrusted text.
   */
  readonly draw: (text: string) => void;
  readonly progress: ProgressLine;
  /** The exit code to use if the command doesn't throw. */
  exitCode: number = exitCodes.ok;
  /** Counts the changes that have been applied, might have been applied or are still in flight. */
  possibleChanges = 0;
  /** The error from the most recent change that failed with an unknown outcome. */
  errorOfChange: unknown;
  /** Set once the `lock` command has acquired its lock and is about to start the program. */
  hasHeldLock = false;
  /**
   * The cluster ID from the first response. The command's later requests must reach the same
   * cluster.
   */
  clusterId: string | undefined;
  /** The clients that have sent the command's writes. They stay open until the command ends. */
  readonly writers: StateClient<State>[] = [];
  /**
   * The hint to show if a request failed in a way that suggests the wrong port was used. See
   * `wrongPortHintOf`.
   */
  wrongPortHint: string | undefined;
  /** The address to use when `QUORATE_ADMIN` isn't set. */
  defaultAdmin = "";
  #fetch: FetchFunction | undefined;
  readonly #changesInFlight = new Set<Promise<unknown>>();
  readonly #names = new Map<string, string>();
  #rejectsChanges = false;

  constructor(name: string, io: CliIo) {
    this.program = new Command(name);
    this.draw = (text) => io.stdout(text);
    this.progress = new ProgressLine(io.showsProgress ? (text) => io.stderr(text) : () => {});
    this.io = {
      ...io,
      stdout: (text) => {
        if (io.isTerminal) this.progress.erase();
        io.stdout(io.isTerminal ? escapeControls(text) : text);
      },
      stderr: (text) => {
        this.progress.erase();
        io.stderr(escapeControls(this.forPeople(hideKeys(text))));
      },
    };
  }

  get isJson(): boolean {
    return this.program.getOptionValue("output") === "json";
  }

  /** Returns the value of `--timeout-ms`, falling back to the command's default. */
  timeoutMs(defaultMs = 10_000): number {
    return this.program.getOptionValue("timeoutMs") ?? defaultMs;
  }

  /**
   * Returns the nodes' URLs. Throws `UsageError` if there aren't any, or if one of them isn't an
   * HTTP URL.
   */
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
        "Pass the nodes' addresses, for example `--endpoints " +
        "http://127.0.0.1:8101,http://127.0.0.1:8102`";
      throw new UsageError("no endpoints specified", hint);
    }
    return addresses.map((address) =>
      baseOf(address.includes("://") ? address : `http://${address}`),
    );
  }

  /**
   * Returns the address for reaching a node that was started on this host with the same
   * `QUORATE_ADMIN`.
   */
  #adminEndpoint(): string {
    const admin = this.io.env["QUORATE_ADMIN"]?.trim() || this.defaultAdmin;
    const port = /^(?:0\.0\.0\.0:|\[::\]:)?(\d+)$/.exec(admin)?.[1];
    return port === undefined ? admin : `127.0.0.1:${port}`;
  }

  /**
   * Makes a change that isn't safe to retry. From this point on, any failure of the command is
   * reported as an unknown outcome, unless `makeChange` itself rejects with the outcome "none".
   *
   * Rejects with `QUORATE_ABORTED` if `endChanges` has already been called.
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

  /**
   * Stops accepting new changes and waits for the ones in flight. Once this resolves,
   * `possibleChanges` is final.
   */
  async endChanges(): Promise<void> {
    this.#rejectsChanges = true;
    await Promise.allSettled(this.#changesInFlight);
  }

  async #count<Result>(makeChange: () => Promise<Result>): Promise<Result> {
    this.possibleChanges += 1;
    try {
      return await makeChange();
    } catch (error) {
      if (isAnyQuorateError(error) && error.outcome === "none") this.possibleChanges -= 1;
      else this.errorOfChange = error;
      throw error;
    }
  }

  /** Remembers the node display names from a response, so that later output can use them. */
  learnNames(nodes: readonly { readonly id: string; readonly name: string }[]): void {
    for (const { id, name } of nodes) this.#names.set(id, name);
  }

  nameOf(id: string): string {
    return this.#names.get(id) ?? id;
  }

  /** Replaces the node IDs in `text` with display names. */
  forPeople(text: string): string {
    return replaceIds(text, (id) => this.nameOf(id));
  }

  /** Prints a notice to stderr. Each argument is one line, whatever text it quotes. */
  tell(...lines: string[]): void {
    this.io.stderr(linesText(lines.map(hideKeys)));
  }

  /** Prints `json` on a single line if `-o json` was given, or `text` otherwise. */
  print(json: object, text: string, stream: Stream = "stdout"): void {
    this.io[stream](this.isJson ? `${JSON.stringify(json)}\n` : text);
  }

  /**
   * Prints a built-in command's result. Works like `print`, but adds a schema version to the JSON.
   */
  report(details: object, text: string, stream?: Stream): void {
    this.print({ schemaVersion: 1, ...details }, escapeControls(this.forPeople(text)), stream);
  }

  /**
   * Sends a request using the configured token and certificates, whose files are read on first use.
   */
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
 * Normalizes an endpoint by stripping trailing slashes, so that a route can be appended. Any
 * password is also removed, because endpoints get printed and saved. Throws `UsageError` if the
 * endpoint isn't an HTTP or HTTPS URL.
 */
export function baseOf(endpoint: string): string {
  const url = URL.parse(endpoint);
  if (url === null || !/^https?:$/.test(url.protocol)) {
    const hint = "This command uses HTTP, so endpoints must be in the form http://HOST:PORT.";
    throw new UsageError(`${describeAddress(endpoint)} is not an HTTP address`, hint);
  }
  return url.origin + url.pathname.replace(/\/+$/, "");
}

function tooLate(): QuorateError {
  return new QuorateError({
    code: "QUORATE_ABORTED",
    message: "the write wasn't sent because its command had already finished",
    hint: "Await every write before the command's action returns.",
    outcome: "none",
  });
}
