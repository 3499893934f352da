// What the commands of an application get from the command line: a client of the cluster, output,
// and writes that end with the right exit code.

import type { StateClient } from "@quorate/client";
import { QuorateError } from "@quorate/contracts";
import type { PlannedCall, PlannedCalls, State } from "@quorate/state";
import { type Command, InvalidArgumentError } from "commander";
import { connectClient } from "../cluster/client.ts";
import type { ServiceDefinition } from "../service/start-service.ts";
import type { Cli } from "./cli.ts";
import { planCall, sendCall, type WriteResult } from "./write.ts";

/** The argument of the option `commands`. */
export type CommandContext<S extends State> = {
  /** The root command, of the library commander. Add the commands of the application to it. */
  readonly program: Command;
  /** Returns a client for queries, watches and change feeds. Close it with `await using`. */
  connect(): ReadingClient<S>;
  /**
   * Sends the one call that `makeCall` returns. The call takes effect once, even if it is retried
   * after a failover. If the command fails after a call may have taken effect, the exit code is 4.
   *
   * @example
   * const { result } = await cli.write((call) => call.sales.add("tea"));
   */
  write<Result>(
    makeCall: (call: PlannedCalls<S>) => PlannedCall<Result>,
  ): Promise<WriteResult<Result>>;
  /**
   * Adds the option `--idempotency-key` to a command, and returns the command. A key identifies one
   * call, so a second `write` of that command rejects with `QUORATE_ARGUMENT_INVALID`.
   */
  addIdempotencyKey(command: Command): Command;
  /** Prints `json` as one line with `-o json`, and `text` otherwise. `text` ends its own lines. */
  print(json: object, text: string): void;
  /**
   * Returns the options for a watch or a change feed, which end it when stdout loses its reader.
   */
  watchOptions(): { readonly timeoutMs: number; readonly signal: AbortSignal };
};

/** A client without commands. Use `write` for commands, so that unknown outcomes are reported. */
export type ReadingClient<S extends State> = AsyncDisposable &
  Pick<StateClient<S>, "read" | "watch" | "changes" | "lastIndex" | "lastTerm" | "close">;

export function createCommandContext<S extends State>(
  cli: Cli,
  // Without the option, `S` has no definitions.
  { state = {} as S, describeRejection }: Partial<ServiceDefinition<S>>,
): CommandContext<S> {
  /** Undefined unless the running command has the option `--idempotency-key`. */
  let keyFlags: { readonly idempotencyKey?: string } | undefined;
  let hasCalledWrite = false;
  const readers: StateClient<S>[] = [];
  // Otherwise a command could write to a restored cluster what it has read from the old cluster.
  const adoptClusterOfReaders = (): void => {
    for (const reader of readers) cli.clusterId ??= reader.clusterId;
  };
  async function write<Result>(makeCall: (call: PlannedCalls<S>) => PlannedCall<Result>) {
    const plan = planCall(state, makeCall);
    const hasKeyOption = keyFlags !== undefined;
    // This also applies if the user has passed no key. The hint for an unknown outcome names the
    // key of one write, and a retry with that key would apply the other write twice.
    if (hasKeyOption && hasCalledWrite) throw secondWrite();
    hasCalledWrite = true;
    adoptClusterOfReaders();
    const idempotencyKey = keyFlags?.idempotencyKey ?? crypto.randomUUID();
    const result = await sendCall(cli, plan, { idempotencyKey, hasKeyOption, describeRejection });
    return result as WriteResult<Result>; // the result has the type of its command
  }
  const writesInFlight = new Set<Promise<unknown>>();
  // The process ends after the action, so a write that was not awaited could be lost unnoticed.
  cli.program.hook("postAction", async () => {
    await Promise.all([cli.endChanges(), ...writesInFlight]);
  });
  return {
    program: cli.program,
    connect() {
      adoptClusterOfReaders();
      const reader = connectClient<S>(cli);
      // Once the cluster is known, every new client requires it.
      if (cli.clusterId === undefined) readers.push(reader);
      return reader;
    },
    write(makeCall) {
      // The action gets this promise, so an ignored failure remains an unhandled rejection.
      const writing = write(makeCall).finally(() => writesInFlight.delete(writing));
      writesInFlight.add(writing);
      return writing;
    },
    addIdempotencyKey(command) {
      const help = "key for safe retries: the write takes effect once per key";
      return command.option("--idempotency-key <key>", help, parseKey).hook("preAction", () => {
        keyFlags = command.opts();
      });
    },
    print: (json, text) => cli.print(json, text),
    watchOptions: () => ({
      timeoutMs: cli.timeoutMs(),
      signal: cli.io.readerLeft ?? new AbortController().signal,
    }),
  };
}

function secondWrite(): QuorateError {
  return new QuorateError({
    code: "QUORATE_ARGUMENT_INVALID",
    message: "a command with the option --idempotency-key has called write a second time",
    hint:
      "A key identifies one call. Make all changes in one command of the state, " +
      "or remove addIdempotencyKey.",
  });
}

/** Accepts the same keys as the header `Idempotency-Key`. */
function parseKey(text: string): string {
  if (/^[!-~]{1,128}$/.test(text)) return text;
  throw new InvalidArgumentError("It must be 1 to 128 visible ASCII characters.");
}
