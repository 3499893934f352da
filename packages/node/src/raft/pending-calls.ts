// The pending calls of a node: proposals, reads, a membership change, a transfer. Every call ends by its deadline.

import { type Outcome, QuorateError } from "@quorate/contracts";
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
import type { Loop } from "./loop.ts";
import { Proposals } from "./proposals.ts";
import { PendingReads } from "./reads.ts";
import type { Replica } from "./replica.ts";
import { Waiting } from "./waiting.ts";

/** Interval between two checks of the deadlines. */
const EXPIRY_CHECK_MS = 25;

/** The calls of one node that have not ended. */
export class PendingCalls<Query, Answer, Result> {
  readonly proposals: Proposals<Result>;
  readonly reads: PendingReads<Query, Answer>;
  readonly #loop: Loop;
  #transfer: Waiting<Transferred> | undefined;
  #change: Waiting<Changed> | undefined;
  #nextExpiryMs = 0;

  constructor(loop: Loop, replica: Replica<Query, Answer, Result>) {
    this.#loop = loop;
    this.proposals = new Proposals(loop.raft);
    this.reads = new PendingReads(loop, replica);
  }

  changeMembership(changes: readonly MembershipChange[], options: ChangeOptions): Promise<Changed> {
    const { raft, clock, scheduleTurn } = this.#loop;
    const result = raft.proposeConfiguration({ ...options, changes });
    if (!result.accepted) {
      if (result.reason === "notLeader") throw notLeader(raft.status());
      if (result.reason === "transferring") throw transferring(raft.status());
      throw changeRefused(result.reason, result);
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
    if (!result.accepted)
      throw result.reason === "notLeader"
        ? notLeader(raft.status())
        : transferRefused(result.reason, to);
    this.#transfer = new Waiting(clock.now(), options, "unknown");
    scheduleTurn();
    return this.#transfer.promise;
  }

  /** Ends the calls that the events of the core decide. A change ends when its configuration is committed and not joint. */
  perform({ events }: Ready, nowMs: number): void {
    for (const event of events) this.#onEvent(event, nowMs);
    if (this.#change?.isSettled !== false) return;
    const {
      configuration,
      configurationIndex: index,
      commitIndex,
      term,
    } = this.#loop.raft.status();
    if (index <= commitIndex && configuration.outgoing === undefined)
      this.#change.resolve({ index, term, configuration });
  }

  /** Returns when {@link expire} must be called next; Infinity without pending calls. */
  nextDeadline(): number {
    const isChanging = this.#transfer?.isSettled === false || this.#change?.isSettled === false;
    return isChanging || this.proposals.size + this.reads.size > 0
      ? this.#nextExpiryMs
      : Number.POSITIVE_INFINITY;
  }

  /** Rejects the calls whose time is over. */
  expire(nowMs: number): void {
    if (nowMs < this.#nextExpiryMs) return;
    this.#nextExpiryMs = nowMs + EXPIRY_CHECK_MS;
    this.proposals.expire(nowMs);
    this.reads.expire(nowMs);
    for (const call of [this.#transfer, this.#change]) {
      if (call?.isSettled !== false || nowMs < call.deadlineMs) continue;
      call.reject(outcomeUnknown(`not finished within ${call.timeoutMs} ms`));
    }
  }

  /** Rejects all pending calls. `outcome` is `unknown` if a call may have taken effect. */
  rejectAll(error: (outcome: Outcome) => QuorateError): void {
    this.reads.rejectAll(() => error("none"));
    this.proposals.rejectAll(error);
    for (const call of [this.#transfer, this.#change]) call?.reject(error("unknown"));
  }

  #onEvent(event: RaftEvent, nowMs: number): void {
    const { raft } = this.#loop;
    if (event.type === "transferAborted") {
      this.#transfer?.reject(transferAborted(event));
    }
    if (
      event.type === "leaderChanged" &&
      event.leaderId !== undefined &&
      event.leaderId !== raft.options.id
    ) {
      this.#transfer?.resolve({ leaderId: event.leaderId, term: event.term });
    }
    if (event.type !== "steppedDown") return;
    // The next leader usually decides the pending proposals soon. After that, report their outcome as unknown.
    this.proposals.shortenDeadlines(nowMs + 2 * raft.status().contactTimeoutMs);
    if (event.reason === "removed") return;
    this.#change?.reject(outcomeUnknown(`leadership was lost during the change: ${event.detail}`));
    if (event.reason === "higherTerm") return;
    this.#transfer?.reject(
      outcomeUnknown(`leadership was lost before it was handed over: ${event.detail}`),
    );
  }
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

/** The reasons for which a leader refuses a call, although it accepts others. */
type Refusal<Result> = Result extends { reason: infer Reason }
  ? Exclude<Reason, "notLeader" | "transferring">
  : never;

const transferRefusals: Readonly<Record<Refusal<TransferResult>, string>> = {
  inProgress: "another transfer is under way",
  alreadyLeader: "it leads already",
  notAVoter: "it is not a voter of the configuration",
  noOtherVoter: "there is no other voter",
};

function transferRefused(reason: Refusal<TransferResult>, to: NodeId | undefined): QuorateError {
  const message = `leadership cannot be handed to ${to ?? "another server"}: ${transferRefusals[reason]}`;
  const retryable = reason === "inProgress";
  return new QuorateError({
    code: "QUORATE_TRANSFER_REFUSED",
    message,
    retryable,
    details: { to, reason },
  });
}

const changeRefusals: Readonly<
  Record<Refusal<ChangeResult>, [problem: string, hint?: string, code?: string]>
> = {
  notYetCommitted: [
    "the leader has not committed an entry of its own term yet",
    "retry in a moment",
  ],
  changeInProgress: [
    "another change is not finished",
    "wait until it is committed",
    "QUORATE_CHANGE_IN_PROGRESS",
  ],
  configurationChanged: [
    "the configuration is no longer the expected one",
    "read the status again before you repeat the change",
  ],
  notCaughtUp: [
    "lacks too much of the log to vote",
    "wait until it has caught up, or force the change",
  ],
  wouldLoseQuorum: [
    "the voters that answer now would be no majority afterwards",
    "bring the other servers back first, or force the change if they are gone for good",
    "QUORATE_WOULD_LOSE_QUORUM",
  ],
  listsTooFew: [
    "would list less than a majority of the voters, and could form a second cluster",
    "restart each of them with all members in its list, or with a formUntil that has passed. " +
      "Remove those that are gone for good, all in one change",
    "QUORATE_MEMBERS_OUTDATED",
  ],
  alreadyMember: ["is a member already"],
  contradictory: ["is named by changes that contradict each other"],
  unknownServer: ["is not a member"],
  notALearner: ["is not a learner"],
  notAVoter: ["is not a voter"],
  noVotersLeft: ["no voter would be left"],
  noContactYet: [
    "has not responded yet, so it is unknown which store would have the vote",
    "start it and wait until it has responded to the leader",
  ],
  notAPriority: ["was to get a priority that is not a whole number from 0 to 100"],
  addressTooLong: ["would have an address of more than 1024 characters"],
  malformed: ["would have an invalid id or address, or an incarnation of more than 256 characters"],
  readmitAlone: [
    "comes back with another store, and several voters would change at once",
    "readmit it in a change of its own",
  ],
};

function changeRefused(
  reason: Refusal<ChangeResult>,
  { id, ids }: { readonly id?: NodeId; readonly ids?: readonly NodeId[] },
): QuorateError {
  const subject = ids?.join(", ") ?? id;
  const [problem, hint, code] = changeRefusals[reason];
  return new QuorateError({
    code: code ?? "QUORATE_CHANGE_REFUSED",
    message: `the membership was not changed: ${subject === undefined ? "" : `${subject} `}${problem}`,
    hint: hint ?? "compare the change with the members that the status shows",
    retryable: reason === "notYetCommitted" || reason === "changeInProgress",
    details: { reason, id, ...(ids && { ids }) },
  });
}
