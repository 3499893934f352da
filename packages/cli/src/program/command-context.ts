// What the commands of an application get from the command line: a client of the cluster, output,
// and writes that end with the right exit code.

import type { ClientCallOptions, StateClient } from "@quorate/client";
import { isQuorateError, messageOf, QuorateError } from "@quorate/contracts";
import { refusalOf, type State } from "@quorate/state";
import { type Command, InvalidArgumentError } from "commander";
import { connectClient } from "../cluster/client.ts";
import type { ServiceDefinition } from "../service/start-service.ts";
import type { Cli } from "./cli.ts";
import { describeCode } from "./exit-codes.ts";

/** The argument of the option `commands`. */
export type CommandContext<S extends State> = {
  /** The root command, of the library commander. Add the commands of the application to it. */
  readonly program: Command;
  /** Returns a client for queries, watches and change feeds. Close it with `await using`. */
  connect(): ReadingClient<S>;
  /**
   * Makes one call, which takes effect once even if it is repeated after a failover. If the call
   * may have taken effect without a result, the exit code is 4.
   */
  write<Answer>(
    makeCall: (call: StateClient<S>["call"]) => Promise<Answer>,
  ): Promise<WriteResult<Answer>>;
  /**
   * Adds the option `--idempotency-key` to a command, and returns the command. `write` reads it.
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

/** The answer of a command of the state, and the position of the call in the log. */
export type WriteResult<Answer> = {
  readonly answer: Answer;
  readonly index: number;
  readonly term: number;
  /** True if an earlier call had the same idempotency key, and this is the result of that call. */
  readonly replayed: boolean;
  readonly idempotencyKey: string;
};

export function createCommandContext<S extends State>(
  cli: Cli,
  { describeRefusal }: Pick<ServiceDefinition<S>, "describeRefusal">,
): CommandContext<S> {
  /** Undefined unless the running command has the option `--idempotency-key`. */
  let keyFlags: { readonly idempotencyKey?: string } | undefined;
  return {
    program: cli.program,
    connect: () => connectClient<S>(cli),
    async write(makeCall) {
      const idempotencyKey = keyFlags?.idempotencyKey ?? crypto.randomUUID();
      let position = { index: 0, term: 0, replayed: false };
      const onResult: ClientCallOptions["onResult"] = (result) => {
        position = result;
      };
      await using client = connectClient<S>(cli);
      cli.isWriting = true;
      try {
        const answer = await makeCall(withOptions(client.call, { idempotencyKey, onResult }));
        cli.clusterId ??= client.clusterId;
        return { answer, ...position, idempotencyKey };
      } catch (error) {
        if (isQuorateError(error) && error.outcome === "unknown") {
          throw withRemedy(error, keyFlags && idempotencyKey);
        }
        throw explainRefusal(error, describeRefusal) ?? error;
      }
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

type AnyCall = (input: unknown, options?: ClientCallOptions) => Promise<unknown>;

/**
 * Returns `calls` with `options` added to every call. If applications had to pass the idempotency
 * key themselves and forgot it, the hint to repeat a write with that key would apply it twice.
 */
function withOptions<Calls extends object>(calls: Calls, options: ClientCallOptions): Calls {
  const commandsOf = (definitionName: string | symbol): object => {
    const commands: Record<string | symbol, AnyCall> = Object(Reflect.get(calls, definitionName));
    const commandOf = (name: string | symbol): AnyCall | undefined => {
      const command = commands[name];
      return command && ((input, own) => command(input, { ...own, ...options }));
    };
    return new Proxy({}, { get: (_, name) => commandOf(name) });
  };
  // The proxy has the same definitions and commands as `calls`.
  return new Proxy({}, { get: (_, name) => commandsOf(name) }) as Calls;
}

/** Returns the error with which a node answers a refusal over HTTP. Undefined for other errors. */
function explainRefusal(
  error: unknown,
  describeRefusal: ServiceDefinition<State>["describeRefusal"],
): QuorateError | undefined {
  // Without the type of the state, `refusalOf` cannot know the codes and the facts.
  const refusal = refusalOf(error) as { code: string; facts: unknown } | undefined;
  if (refusal === undefined) return undefined;
  const { code, facts } = refusal;
  return new QuorateError({
    code,
    message: describeRefusal?.(code, facts) ?? messageOf(error),
    // Only the codes of Quorate have a known remedy.
    hint: isQuorateError(error) ? describeCode(code).hint : "Nothing was changed.",
    details: typeof facts === "object" ? { ...facts } : { facts },
    cause: error,
  });
}

/** `idempotencyKey` is undefined if the command has no option with which the user can pass it. */
function withRemedy(cause: QuorateError, idempotencyKey: string | undefined): QuorateError {
  const { code, message, retryable } = cause;
  const facts = { code, message, retryable, outcome: "unknown", cause } as const;
  // A new cluster may not have the key of a write that it contains.
  if (idempotencyKey === undefined || code === "QUORATE_CLUSTER_CHANGED") {
    const hint = "Read back before you repeat it: the write may have taken effect.";
    return new QuorateError({ ...facts, hint, details: cause.details });
  }
  const hint =
    `Read back, or repeat it with --idempotency-key ${idempotencyKey}. The nodes forget the key ` +
    "when limits.keyWindowMs has passed since the first attempt, by default after one minute.";
  return new QuorateError({ ...facts, hint, details: { idempotencyKey } });
}

/** Accepts the same keys as the header `Idempotency-Key`. */
function parseKey(text: string): string {
  if (/^[!-~]{1,128}$/.test(text)) return text;
  throw new InvalidArgumentError("It must be 1 to 128 visible ASCII characters.");
}
