// The API that the CLI provides to application-defined commands: a cluster client, output helpers,
// and writes that produce the right exit code on failure.

import type { StateClient } from "@quorate/client";
import { QuorateError } from "@quorate/contracts";
import { escapeLine } from "@quorate/contracts/internal";
import type { PlannedCall, PlannedCalls, State } from "@quorate/state";
import { type Command, InvalidArgumentError } from "commander";
import { connectClient } from "../cluster/client.ts";
import { askCluster } from "../cluster/requests.ts";
import type { ServiceDefinition } from "../service/start-service.ts";
import type { Cli } from "./cli.ts";
import { planCall, sendBatch, sendCall, type WriteResult } from "./write.ts";

/** The argument passed to the `commands` callback. */
export type CommandContext<S extends State> = {
  /** The root Commander command. Add your application's commands to it. */
  readonly program: Command;
  /** Returns a client for queries, watches and change feeds. Close it with `await using`. */
  connect(): ReadingClient<S>;
  /**
   * Sends the single call that `makeCall` returns. The call is applied exactly once, even if it's
   * retried after a failover. If the command fails after a call might have been applied, it exits
   * with code 4.
   *
   * If a command that supports `--idempotency-key` makes several writes, give each write after the
   * first its own `step`. The call's key is derived from the command's key and the step, so a retry
   * of the command must use the same step for the same call.
   *
   * @example
   * const { result } = await cli.write((call) => call.sales.add("tea"));
   */
  write<Result>(
    makeCall: (call: PlannedCalls<S>) => PlannedCall<Result>,
    options?: { readonly step?: string | undefined },
  ): Promise<WriteResult<Result>>;
  /**
   * Adds the `--idempotency-key` option to a command, and returns the command. A key identifies a
   * single call, so if the command calls `write` again without a new `step`, it rejects with
   * `QUORATE_ARGUMENT_INVALID`.
   */
  addIdempotencyKey(command: Command): Command;
  /**
   * Prints `json` on a single line if `-o json` was given, or `text` otherwise. `text` must include
   * its own trailing newline.
   */
  print(json: object, text: string): void;
  /**
   * Returns options for a watch or change feed that make it stop when the reader of stdout closes
   * the pipe.
   */
  watchOptions(): { readonly timeoutMs: number; readonly signal: AbortSignal };
  /** Like `write`, but sends up to 1,000 calls as one atomic batch and discards their results. */
  writeBatch(makeCalls: (call: PlannedCalls<S>) => readonly PlannedCall[]): Promise<void>;
  /**
   * Sends a JSON `PUT` request to one of the service's HTTP routes. Unlike `write`, it isn't retried
   * once it may have taken effect.
   */
  put(path: string, body: object): Promise<void>;
  /**
   * Prints each object as a line of JSON, even without `-o json`, and resolves once the reader of
   * stdout has room for more.
   */
  printJsonLines(objects: readonly object[]): Promise<void>;
  /** Replaces the progress line on stderr. Does nothing unless stderr is a terminal. */
  showProgress(text: string): void;
};

/**
 * A read-only client. Writes must go through `write` instead, so that unknown outcomes are reported
 * correctly.
 */
export type ReadingClient<S extends State> = AsyncDisposable &
  Pick<StateClient<S>, "read" | "watch" | "changes" | "lastIndex" | "lastTerm" | "close">;

export function createCommandContext<S extends State>(
  cli: Cli,
  // If the `state` option is omitted, `S` has no definitions, so an empty object is a valid
  // default.
  { state = {} as S, describeRejection }: Partial<ServiceDefinition<S>>,
): CommandContext<S> {
  /** Only set if the running command supports `--idempotency-key`. */
  let commandKey: string | undefined;
  const usedSteps = new Set<string | undefined>();
  const readers: StateClient<S>[] = [];
  // Pin the command to the cluster it has read from. Otherwise it could read from the old cluster
  // and then write that data to a restored one.
  const adoptClusterOfReaders = (): void => {
    for (const reader of readers) cli.clusterId ??= reader.clusterId;
  };
  async function write<Result>(
    makeCall: (call: PlannedCalls<S>) => PlannedCall<Result>,
    step: string | undefined,
  ) {
    const plan = planCall(state, makeCall);
    const hasKeyOption = commandKey !== undefined;
    // Two writes with the same step would share a key, so the second one wouldn't be applied.
    if (hasKeyOption && usedSteps.has(step)) throw repeatedStep();
    usedSteps.add(step);
    adoptClusterOfReaders();
    const idempotencyKey = commandKey ?? crypto.randomUUID();
    const options = { idempotencyKey, step, hasKeyOption, describeRejection };
    const result = await sendCall(cli, plan, options);
    return result as WriteResult<Result>; // the definition determines the result type
  }
  const writesInFlight = new Set<Promise<unknown>>();
  // The process exits after the action, so wait for any writes that weren't awaited. Otherwise they
  // could be silently lost.
  cli.program.hook("postAction", async () => {
    await Promise.all([cli.endChanges(), ...writesInFlight]);
  });
  return {
    program: cli.program,
    connect() {
      adoptClusterOfReaders();
      const reader = connectClient<S>(cli);
      // Once the cluster ID is known, new clients are already pinned to it and don't need tracking.
      if (cli.clusterId === undefined) readers.push(reader);
      return reader;
    },
    write(makeCall, { step } = {}) {
      // Return the chained promise, so that a failure the action ignores still surfaces as an
      // unhandled rejection.
      const writing = write(makeCall, step).finally(() => writesInFlight.delete(writing));
      writesInFlight.add(writing);
      return writing;
    },
    addIdempotencyKey(command) {
      const help = "key for safe retries; the write is applied only once per key";
      return command.option("--idempotency-key <key>", help, parseKey).hook("preAction", () => {
        commandKey = command.getOptionValue("idempotencyKey") ?? crypto.randomUUID();
      });
    },
    writeBatch(makeCalls) {
      adoptClusterOfReaders();
      return sendBatch(cli, makeCalls);
    },
    async put(path, body) {
      adoptClusterOfReaders();
      await askCluster(cli, { method: "PUT", path, body });
    },
    ...outputOf(cli),
  };
}

function outputOf(
  cli: Cli,
): Pick<CommandContext<State>, "print" | "watchOptions" | "printJsonLines" | "showProgress"> {
  return {
    print: (json, text) => cli.print(json, text),
    watchOptions: () => ({
      timeoutMs: cli.timeoutMs(),
      signal: cli.io.readerLeft ?? new AbortController().signal,
    }),
    printJsonLines: (objects) => printJsonLines(cli, objects),
    showProgress: (text) => cli.progress.show(text),
  };
}

async function printJsonLines({ io }: Cli, objects: readonly object[]): Promise<void> {
  if (objects.length === 0) return;
  // Escape characters such as U+2028, which some editors and libraries treat as a line break.
  io.stdout(objects.map((each) => escapeLine(JSON.stringify(each))).join("\n"));
  // Node.js doesn't report a write that only partly fits on the disk. Writing the last newline
  // separately makes the command fail, rather than succeed with a truncated file.
  io.stdout("\n");
  await io.flush?.();
}

function repeatedStep(): QuorateError {
  return new QuorateError({
    code: "QUORATE_ARGUMENT_INVALID",
    message:
      "a command that supports `--idempotency-key` called `write` again without a new `step`",
    hint:
      "An idempotency key identifies a single call. Make all the changes in one state command, " +
      "give each write its own `step`, or remove `addIdempotencyKey`.",
  });
}

/** Accepts the same keys as the `Idempotency-Key` header. */
function parseKey(text: string): string {
  if (/^[!-~]{1,128}$/.test(text)) return text;
  throw new InvalidArgumentError("It must be 1 to 128 visible ASCII characters.");
}
