// Implements the writes that command-context.ts offers to application-defined commands. Each write
// sends a single call or batch with its own idempotency key.

import { hash } from "node:crypto";
import type { ClientCallOptions, StateClient } from "@quorate/client";
import { fullCodeOf, isQuorateError, messageOf, QuorateError } from "@quorate/contracts";
import { copyError, shellWord } from "@quorate/contracts/internal";
import {
  type Call,
  type PlannedCall,
  type PlannedCalls,
  rejectionOf,
  type State,
} from "@quorate/state";
import { callers } from "@quorate/state/internal";
import { connectClient } from "../cluster/client.ts";
import type { ServiceDefinition } from "../service/start-service.ts";
import type { Cli } from "./cli.ts";
import { describeCode } from "./exit-codes.ts";

/** The result of a state command, along with the call's position in the log. */
export type WriteResult<Result> = {
  readonly result: Result;
  readonly index: number;
  readonly term: number;
  /** True if this is the saved result of an earlier call that used the same idempotency key. */
  readonly replayed: boolean;
  /** The key to retry the command with. It doesn't depend on the write's `step`. */
  readonly idempotencyKey: string;
};

type WriteOptions = Pick<ServiceDefinition<State>, "describeRejection"> & {
  readonly idempotencyKey: string;
  /** Distinguishes this call from others that share the same `idempotencyKey`. */
  readonly step: string | undefined;
  /** True if the CLI command supports `--idempotency-key`. */
  readonly hasKeyOption: boolean;
};

type Caller = (input: unknown, options: ClientCallOptions) => Promise<unknown>;

/**
 * Captures the call that `makeCall` describes without sending it. Throws `QUORATE_ARGUMENT_INVALID`
 * unless `makeCall` makes exactly one call, passes no options to it, and returns it.
 */
export function planCall<S extends State>(
  state: S,
  makeCall: (call: PlannedCalls<S>) => unknown,
): Call {
  const planned: Call[] = [];
  let hasOptions = false;
  const planners = callers(state, "plan", (call, options: unknown) => {
    planned.push(call);
    hasOptions ||= options !== undefined;
    return call;
  });
  const returned = makeCall(planners);
  const [call] = planned;
  if (call !== undefined && planned.length === 1 && returned === call && !hasOptions) return call;
  throw new QuorateError({
    code: "QUORATE_ARGUMENT_INVALID",
    message: "`write` requires a function that returns exactly one call, with no options",
    hint:
      "Use `write((call) => call.sales.add(input))`, and don't make the function async. " +
      "`write` sets the call's options itself.",
  });
}

/** Sends a call. If it fails, the error's message and hint are adapted for CLI users. */
export async function sendCall(
  cli: Cli,
  { path, input }: Call,
  options: WriteOptions,
): Promise<WriteResult<unknown>> {
  const { idempotencyKey, describeRejection } = options;
  const callKey = keyOfCall(options);
  let position = { index: 0, term: 0, replayed: false };
  const onResult: ClientCallOptions["onResult"] = (reported) => {
    position = reported;
  };
  const client = writerOf(cli);
  const [definition = "", command = ""] = path.split(".");
  // The client returns a function for any name, so this can't be undefined.
  const call = client.call[definition]?.[command] as Caller;
  try {
    const result = await cli.change(() => call(input, { idempotencyKey: callKey, onResult }));
    cli.clusterId ??= client.clusterId;
    return { result, ...position, idempotencyKey };
  } catch (error) {
    if (isQuorateError(error) && error.outcome === "unknown") throw withHint(error, options);
    throw explainRejection(error, describeRejection) ?? error;
  }
}

/** Sends an atomic batch. */
export async function sendBatch<S extends State>(
  cli: Cli,
  makeCalls: (call: PlannedCalls<S>) => readonly PlannedCall[],
): Promise<void> {
  const client = writerOf(cli);
  // The client plans a call for any name, so it has all of the state's commands.
  const plan = (call: unknown) => makeCalls(call as PlannedCalls<S>);
  await cli.change(() => client.batch(plan, { atomic: true }));
  cli.clusterId ??= client.clusterId;
}

/**
 * Reuses an earlier write's client if it's pinned to the command's cluster. A new client has to
 * find the leader again, which can take a second if its advertised address is unreachable.
 */
function writerOf(cli: Cli): StateClient<State> {
  const pinned = cli.writers.find(
    ({ clusterId }) => clusterId !== undefined && clusterId === cli.clusterId,
  );
  if (pinned !== undefined) return pinned;
  const client = connectClient(cli);
  cli.writers.push(client);
  return client;
}

/** Hashes the key and step together, because appending the step could make the key too long. */
function keyOfCall({ idempotencyKey, step }: WriteOptions): string {
  if (step === undefined) return idempotencyKey;
  return hash("sha256", JSON.stringify([idempotencyKey, step]), "base64url");
}

/**
 * Converts a rejected call into the same error that a node would report over HTTP. Returns
 * undefined for any other kind of error.
 */
function explainRejection(
  error: unknown,
  describeRejection: ServiceDefinition<State>["describeRejection"],
): QuorateError | undefined {
  // The cast is needed because `rejectionOf` can't infer the codes and details without the state's
  // type.
  const rejection = rejectionOf(error) as { code: string; details: unknown } | undefined;
  if (rejection === undefined) return undefined;
  const { code, details } = rejection;
  return new QuorateError({
    code,
    message: describeRejection?.(code, details) ?? messageOf(error),
    // We only have hints for Quorate's own error codes, not for application-defined ones.
    hint: isQuorateError(error)
      ? describeCode(fullCodeOf({ code, details })).hint
      : "The rejected call didn't change anything.",
    details: typeof details === "object" ? { ...details } : { details },
    cause: error,
    outcome: "none",
  });
}

/** Wraps an unknown-outcome error with a hint that explains how to retry the write safely. */
function withHint(
  cause: QuorateError,
  { idempotencyKey, hasKeyOption }: WriteOptions,
): QuorateError {
  // Don't suggest retrying with the key if the cluster has changed, because the new cluster might
  // contain the write but not its idempotency key.
  if (!hasKeyOption || cause.code === "QUORATE_CLUSTER_CHANGED") {
    const hint = "The write may have taken effect, so read the data back before retrying.";
    return copyError(cause, { outcome: "unknown", cause, hint });
  }
  const hint =
    "Read the data back to check, or retry with " +
    `\`--idempotency-key ${shellWord(idempotencyKey, "value")}\`. The ` +
    "key lasts for at least `stateLimits.keyWindowMs` (one minute by default).";
  return copyError(cause, { outcome: "unknown", cause, hint, details: { idempotencyKey } });
}
