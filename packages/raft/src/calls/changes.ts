// The membership change and the leadership transfer that a leader has in progress. The core allows
// one of each at a time. This file turns the core's rejections and events into the results of the
// calls.

import { QuorateError } from "@quorate/contracts";
import type {
  ChangeResult,
  MembershipChange,
  NodeId,
  RaftEvent,
  Ready,
  TransferResult,
} from "@quorate/core";
import type { CallOptions, Changed, ChangeOptions, Transferred } from "../api.ts";
import { notLeader, outcomeUnknown, transferring } from "../errors.ts";
import type { Loop } from "../loop/loop.ts";
import { Waiting } from "../loop/waiting.ts";

/** The calls of `changeMembership` and `transferLeadership` that have not ended. */
export class PendingChanges {
  /** The latest term in which this process has led. */
  lastLedTerm: number | undefined;
  readonly #loop: Loop;
  #transfer: Waiting<Transferred> | undefined;
  #change: Waiting<Changed> | undefined;

  constructor(loop: Loop) {
    this.#loop = loop;
  }

  get isPending(): boolean {
    return isPending(this.#transfer) || isPending(this.#change);
  }

  changeMembership(changes: readonly MembershipChange[], options: ChangeOptions): Promise<Changed> {
    const { raft, clock, scheduleTurn } = this.#loop;
    const result = raft.proposeConfiguration({ ...options, changes });
    if (!result.accepted) {
      if (result.reason === "notLeader") throw notLeader(raft.status());
      if (result.reason === "transferring") throw transferring(raft.status());
      throw changeRejected(result.reason, result);
    }
    this.#change = new Waiting(clock.now(), options, "unknown");
    scheduleTurn();
    return this.#change.promise;
  }

  transferLeadership(
    to: NodeId | undefined,
    options: CallOptions | undefined,
  ): Promise<Transferred> {
    const { raft, clock, scheduleTurn } = this.#loop;
    const result = raft.transferLeadership(to, clock.now());
    if (!result.accepted) {
      if (result.reason === "notLeader") throw notLeader(raft.status());
      throw transferRejected(result.reason, to);
    }
    this.#transfer = new Waiting(clock.now(), options, "unknown");
    scheduleTurn();
    return this.#transfer.promise;
  }

  /** Ends the calls that the outputs of the core decide. */
  perform({ events }: Ready): void {
    for (const event of events) this.#onEvent(event);
    if (isPending(this.#change)) this.#resolveChangeIfCommitted();
  }

  /** Rejects the calls whose deadline has passed. */
  expire(nowMs: number): void {
    for (const call of [this.#transfer, this.#change]) {
      if (call === undefined || call.isSettled || nowMs < call.deadlineMs) continue;
      call.reject(outcomeUnknown(`not finished within ${call.timeoutMs} ms`));
    }
  }

  rejectAll(error: () => QuorateError): void {
    this.#transfer?.reject(error());
    this.#change?.reject(error());
  }

  /** A joint configuration is only the first half of a change. Thesis 4.3. */
  #resolveChangeIfCommitted(): void {
    const { configuration, configurationIndex, commitIndex, term } = this.#loop.raft.status();
    if (configurationIndex <= commitIndex && configuration.outgoing === undefined) {
      this.#change?.resolve({ index: configurationIndex, term, configuration });
    }
  }

  #onEvent(event: RaftEvent): void {
    if (event.type === "transferAborted") {
      this.#transfer?.reject(transferAborted(event));
    } else if (event.type === "leaderChanged") {
      const { leaderId, term } = event;
      if (leaderId === this.#loop.raft.options.id) {
        this.lastLedTerm = term;
      } else if (leaderId !== undefined) {
        this.#transfer?.resolve({ leaderId, term });
      }
    } else if (event.type === "steppedDown") {
      this.#onSteppedDown(event);
    }
  }

  #onSteppedDown({ reason, detail }: Extract<RaftEvent, { type: "steppedDown" }>): void {
    // A leader that removes itself steps down because its change has succeeded. Thesis 4.2.2.
    if (reason === "removed") return;
    this.#change?.reject(outcomeUnknown(`leadership was lost during the change: ${detail}`));
    // A higher term is the expected next step of a transfer: its target has started an election.
    if (reason === "higherTerm") return;
    const message = `leadership was lost before it was handed over: ${detail}`;
    this.#transfer?.reject(outcomeUnknown(message));
  }
}

function isPending(call: { readonly isSettled: boolean } | undefined): boolean {
  return call !== undefined && !call.isSettled;
}

/** `timeoutNow` cannot be withdrawn: a target that receives it late still starts its election. */
function transferAborted(event: Extract<RaftEvent, { type: "transferAborted" }>): QuorateError {
  const { to, isTargetTold } = event;
  const message = isTargetTold
    ? `${to} did not take over in time, but may still do so; the outcome is unknown`
    : `${to} did not catch up in time to take over`;
  const outcome = isTargetTold ? "unknown" : "none";
  return new QuorateError({ code: "QUORATE_TRANSFER_ABORTED", message, outcome, details: { to } });
}

/** The reasons for which a leader rejects a call, while it remains the leader. */
type Rejection<Result> = Result extends { reason: infer Reason }
  ? Exclude<Reason, "notLeader" | "transferring">
  : never;

const transferRejections: Readonly<Record<Rejection<TransferResult>, string>> = {
  inProgress: "another transfer is in progress",
  alreadyLeader: "it leads already",
  notAVoter: "it is not a voter of the configuration",
  noOtherVoter: "there is no other voter",
};

function transferRejected(reason: Rejection<TransferResult>, to: NodeId | undefined): QuorateError {
  const target = to ?? "another node";
  const message = `leadership cannot be handed to ${target}: ${transferRejections[reason]}`;
  const retryable = reason === "inProgress";
  return new QuorateError({
    code: "QUORATE_TRANSFER_REJECTED",
    message,
    retryable,
    details: { to, reason },
  });
}

type ChangeRejection = {
  /** Continues a sentence that begins with the ids of the nodes, if the core names any. */
  readonly problem: string;
  readonly hint?: string;
};

const changeRejections: Readonly<Record<Rejection<ChangeResult>, ChangeRejection>> = {
  notYetCommitted: {
    problem: "the leader has not committed an entry of its own term yet",
    hint: "retry in a moment",
  },
  awaitingVoters: {
    problem: "the leader is new, and too few of the future voters have responded to it",
    hint: "retry in a moment",
  },
  changeInProgress: {
    problem: "another change is not finished",
    hint: "wait until it is committed",
  },
  configurationChanged: {
    problem: "the configuration is no longer the expected one",
    hint: "read the status again before you retry the change",
  },
  notCaughtUp: {
    problem: "lacks too much of the log to vote",
    hint: "wait until it has caught up, or force the change",
  },
  wouldLoseQuorum: {
    problem: "the voters that respond now would be no majority afterwards",
    hint: "bring the other nodes back first, or force the change if they are gone for good",
  },
  tooLarge: {
    problem: "the configuration would not fit into a message of the transport",
    hint: "remove members first, or raise maxMessageBytes of the transport on every node",
  },
  listsTooFew: {
    problem: "would list less than a majority of the voters, and could bootstrap a second cluster",
    hint:
      "restart each of them with all members in its list, or with a bootstrapUntil that has passed. " +
      "Remove those that are gone for good, all in one change",
  },
  alreadyMember: { problem: "is a member already" },
  contradictory: { problem: "is named by changes that contradict each other" },
  unknownServer: { problem: "is not a member" },
  notALearner: { problem: "is not a learner" },
  notAVoter: { problem: "is not a voter" },
  noVotersLeft: { problem: "no voter would be left" },
  noContactYet: {
    problem: "has not responded yet, so it is unknown which store would have the vote",
    hint: "start it and wait until it has responded to the leader",
  },
  notAPriority: { problem: "was to get a priority that is not a whole number from 0 to 100" },
  addressTooLong: { problem: "would have an address of more than 1024 characters" },
  malformed: {
    problem: "would have an invalid id or address, or an incarnation that is empty or too long",
  },
  readmitAlone: {
    problem: "comes back with another store, and several voters would change at once",
    hint: "readmit it in a change of its own",
  },
};

function changeRejected(
  reason: Rejection<ChangeResult>,
  { id, ids }: { readonly id?: NodeId; readonly ids?: readonly NodeId[] },
): QuorateError {
  const subject = ids?.join(", ") ?? id;
  const { problem, hint } = changeRejections[reason];
  const cause = subject === undefined ? problem : `${subject} ${problem}`;
  return new QuorateError({
    code: "QUORATE_CHANGE_REJECTED",
    message: `the membership was not changed: ${cause}`,
    hint: hint ?? "compare the change with the members that the status shows",
    retryable: ["notYetCommitted", "awaitingVoters", "changeInProgress"].includes(reason),
    details: ids === undefined ? { reason, id } : { reason, id, ids },
  });
}
