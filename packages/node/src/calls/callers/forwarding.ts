// Brings the requests of a follower to its leader. The requests of one turn share one message, one
// timer and one response.
//
//   message:  type · term of the leader · each request
//   response: for each request its kind, and then its result or its error

import { type Clock, isQuorateError, QuorateError } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import {
  DataReader,
  DataWriter,
  decodeRequest,
  decodeResult,
  encodeFailure,
  encodeRequest,
} from "@quorate/state/internal";
import { failureOf, outcomeUnknown } from "../../errors.ts";
import { callTypes, type PeerCalls } from "../../raft/peer-calls.ts";
import type { CallLayer } from "../call-layer.ts";
import type { EncodedResult, Submission } from "../submission.ts";

export type ForwardedSubmission = Submission & {
  /** How long the leader may take. */
  readonly timeoutMs: number;
  /** No response has arrived: the leader may have stopped while it ran the request. */
  onUnanswered(error: QuorateError): void;
};

type ForwarderDependencies = {
  readonly peers: Pick<PeerCalls, "call">;
  readonly clock: Clock;
  readonly limits: MessageLimits;
  /** Returns the leader, or the error for requests that have none to go to. */
  readonly findLeader: () => { readonly id: NodeId; readonly term: number } | QuorateError;
};

type ForwardingLeader = {
  readonly layer: CallLayer;
  readonly limits: MessageLimits;
  readonly notLeading: () => QuorateError;
};

/** A further request or outcome is added to a message only within these limits. */
export type MessageLimits = { readonly payloadBytes: number; readonly requests: number };

const MAX_PAYLOAD_BYTES = 32 * 1024;
const MAX_REQUESTS = 128;
/** The room for the name of a request, or for its error or short outcome. */
const BYTES_PER_REQUEST = 512;
const kinds = { result: 0, failure: 1, readFromLog: 2 } as const;

const writer = new DataWriter();

/**
 * Returns limits within which a message is no larger than a command, so the transport carries it.
 * A dropped message would be sent again with the same calls, until they time out.
 */
export function messageLimits(maxCommandBytes: number): MessageLimits {
  const halfBytes = maxCommandBytes / 2;
  return {
    payloadBytes: Math.min(MAX_PAYLOAD_BYTES, halfBytes),
    requests: Math.min(MAX_REQUESTS, Math.ceil(halfBytes / BYTES_PER_REQUEST)),
  };
}

/** The follower's end. */
export class Forwarder {
  readonly #dependencies: ForwarderDependencies;
  #unsent: ForwardedSubmission[] = [];

  constructor(dependencies: ForwarderDependencies) {
    this.#dependencies = dependencies;
  }

  submit(submission: ForwardedSubmission): void {
    this.#unsent.push(submission);
    if (this.#unsent.length === 1) this.#dependencies.clock.defer(() => this.#flush());
  }

  #flush(): void {
    const unsent = this.#unsent.filter(({ isAbandoned }) => !isAbandoned);
    this.#unsent = [];
    const leader = this.#dependencies.findLeader();
    if (leader instanceof QuorateError) {
      for (const submission of unsent) submission.onFailure(leader);
      return;
    }
    for (const submissions of inMessages(unsent, this.#dependencies.limits)) {
      writer.values(callTypes.requests, leader.term);
      for (const { request } of submissions) writer.block(encodeRequest(request));
      void this.#send(leader.id, writer.take(), submissions);
    }
  }

  async #send(to: NodeId, message: Uint8Array, submissions: ForwardedSubmission[]): Promise<void> {
    const timeoutMs = Math.max(...submissions.map((each) => each.timeoutMs));
    for (const submission of submissions) submission.onRun();
    let ends: readonly (EncodedResult | QuorateError)[];
    try {
      const reader = new DataReader(
        await this.#dependencies.peers.call(to, message, { timeoutMs }),
      );
      ends = submissions.map(() => readEnd(reader));
    } catch (error) {
      const failure = isQuorateError(error) && error.retryable ? error : unreadable(to);
      for (const submission of submissions) submission.onUnanswered(failure);
      return;
    }
    for (const [position, end] of ends.entries()) {
      if (end instanceof QuorateError) submissions[position]?.onFailure(end);
      else submissions[position]?.onResult(end);
    }
  }
}

/** The leader's end. Resolves with the response when all requests have ended. */
export async function answerForwarded(
  message: Uint8Array,
  { layer, limits, notLeading }: ForwardingLeader,
): Promise<Uint8Array> {
  const reader = new DataReader(message);
  reader.byte();
  const term = reader.wholeNumber(0);
  const requests = [];
  while (!reader.isAtEnd) requests.push(decodeRequest(reader.block()));
  const { promise, resolve } = Promise.withResolvers<void>();
  const ends: (EncodedResult | QuorateError)[] = [];
  let open = requests.length;
  for (const [position, request] of requests.entries()) {
    const onEnd = (end: EncodedResult | QuorateError): void => {
      ends[position] = end;
      open -= 1;
      if (open === 0) resolve();
    };
    // A refusal promises that the request has no effect. So a duplicate of this message must not
    // run when this member leads again, perhaps after a restart.
    if (layer.leadingTerm !== term) onEnd(notLeading());
    else layer.submit(submissionOf(request, onEnd));
  }
  if (open > 0) await promise;
  for (const end of ends) writeEnd(end, limits);
  return writer.take();
}

function submissionOf(
  request: Submission["request"],
  onEnd: (end: EncodedResult | QuorateError) => void,
): Submission {
  return {
    request,
    isOfMember: true,
    isAbandoned: false,
    onRun,
    onResult: onEnd,
    onFailure: onEnd,
  };
}

function onRun(): void {}

function* inMessages(
  submissions: readonly ForwardedSubmission[],
  { payloadBytes, requests }: MessageLimits,
): Generator<ForwardedSubmission[]> {
  let message: ForwardedSubmission[] = [];
  let sizeBytes = 0;
  for (const submission of submissions) {
    const { request } = submission;
    const bodyBytes = request.type === "call" ? request.body.length : 0;
    const isFull = message.length === requests || sizeBytes + bodyBytes > payloadBytes;
    if (isFull && message.length > 0) {
      yield message;
      message = [];
      sizeBytes = 0;
    }
    message.push(submission);
    sizeBytes += bodyBytes;
  }
  if (message.length > 0) yield message;
}

function writeEnd(end: EncodedResult | QuorateError, { payloadBytes }: MessageLimits): void {
  if (end instanceof Error) {
    writer.byte(kinds.failure);
    writer.block(encodeFailure(end));
  } else if (end.outcome.length > 256 && writer.length + end.outcome.length > payloadBytes) {
    // A transport would drop a response that is too large. The answer reaches the follower anyway.
    writer.byte(kinds.readFromLog);
  } else {
    writer.values(kinds.result, end.index, end.term, end.replayed);
    writer.block(end.outcome);
  }
}

function readEnd(reader: DataReader): EncodedResult | QuorateError {
  const kind = reader.byte();
  if (kind === kinds.failure) return readFailure(reader.block());
  if (kind === kinds.readFromLog) return outcomeUnknown("this member has not received the answer");
  return {
    index: reader.wholeNumber(1),
    term: reader.wholeNumber(1),
    replayed: reader.value() === true,
    outcome: reader.block(),
  };
}

function readFailure(bytes: Uint8Array): QuorateError {
  try {
    decodeResult(bytes);
  } catch (error) {
    return failureOf(error, "QUORATE_CALL_FAILED");
  }
  return unreadable("the leader");
}

function unreadable(from: string): QuorateError {
  return outcomeUnknown(`${from} has sent no readable response`);
}
