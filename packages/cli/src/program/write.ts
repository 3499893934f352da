// The write of an application's command: one call under one idempotency key. `command-context.ts`
// offers it as `write`.

import type { ClientCallOptions } from "@quorate/client";
import { fullCodeOf, isQuorateError, messageOf, QuorateError } from "@quorate/contracts";
import { copyError } from "@quorate/contracts/internal";
import { type Call, type PlannedCalls, rejectionOf, type State } from "@quorate/state";
import { callers } from "@quorate/state/internal";
import { connectClient } from "../cluster/client.ts";
import type { ServiceDefinition } from "../service/start-service.ts";
import type { Cli } from "./cli.ts";
import { describeCode } from "./exit-codes.ts";

/** The result of a command of the state, and the position of the call in the log. */
export type WriteResult<Result> = {
  readonly result: Result;
  readonly index: number;
  readonly term: number;
  /** True if an earlier call had the same idempotency key, and this is the result of that call. */
  readonly replayed: boolean;
  readonly idempotencyKey: string;
};

type WriteOptions = Pick<ServiceDefinition<State>, "describeRejection"> & {
  readonly idempotencyKey: string;
  /** True if the command has the option `--idempotency-key`. */
  readonly hasKeyOption: boolean;
};

type Caller = (input: unknown, options: ClientCallOptions) => Promise<unknown>;

/**
 * Returns the call that `makeCall` describes, and sends nothing. Throws `QUORATE_ARGUMENT_INVALID`
 * unless `makeCall` makes exactly one call, without options, and returns it.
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
    message: "write requires a function that returns exactly one call, without options",
    hint: "Use write((call) => call.sales.add(input)), without async. write sets the options.",
  });
}

/** Sends a call. Rejects with an error whose message and hint are for the user of the command. */
export async function sendCall(
  cli: Cli,
  { path, input }: Call,
  options: WriteOptions,
): Promise<WriteResult<unknown>> {
  const { idempotencyKey, describeRejection } = options;
  let position = { index: 0, term: 0, replayed: false };
  const onResult: ClientCallOptions["onResult"] = (reported) => {
    position = reported;
  };
  await using client = connectClient(cli);
  const [definition = "", command = ""] = path.split(".");
  // A client has a function for every name.
  const call = client.call[definition]?.[command] as Caller;
  try {
    const result = await cli.change(() => call(input, { idempotencyKey, onResult }));
    cli.clusterId ??= client.clusterId;
    return { result, ...position, idempotencyKey };
  } catch (error) {
    if (isQuorateError(error) && error.outcome === "unknown") throw withRemedy(error, options);
    throw explainRejection(error, describeRejection) ?? error;
  }
}

/**
 * Returns the error with which a node reports a rejection over HTTP. Undefined for other errors.
 */
function explainRejection(
  error: unknown,
  describeRejection: ServiceDefinition<State>["describeRejection"],
): QuorateError | undefined {
  // Without the type of the state, `rejectionOf` cannot know the codes and the facts.
  const rejection = rejectionOf(error) as { code: string; details: unknown } | undefined;
  if (rejection === undefined) return undefined;
  const { code, details } = rejection;
  return new QuorateError({
    code,
    message: describeRejection?.(code, details) ?? messageOf(error),
    // Only the codes of Quorate have a known remedy.
    hint: isQuorateError(error)
      ? describeCode(fullCodeOf({ code, details })).hint
      : "The rejected call has changed nothing.",
    details: typeof details === "object" ? { ...details } : { details },
    cause: error,
    outcome: "none",
  });
}

/** Returns an error with an unknown outcome, whose hint says how to retry the write safely. */
function withRemedy(
  cause: QuorateError,
  { idempotencyKey, hasKeyOption }: WriteOptions,
): QuorateError {
  // A new cluster may not have the key of a write that it contains.
  if (!hasKeyOption || cause.code === "QUORATE_CLUSTER_CHANGED") {
    const hint = "Read back before you retry it: the write may have taken effect.";
    return copyError(cause, { outcome: "unknown", cause, hint });
  }
  const hint =
    `Read back, or retry it with --idempotency-key ${idempotencyKey}. The nodes forget the key ` +
    "when stateLimits.keyWindowMs has passed since the first attempt, by default after one minute.";
  return copyError(cause, { outcome: "unknown", cause, hint, details: { idempotencyKey } });
}
