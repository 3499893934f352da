// Manages witness tickets on the leader. This closes old tickets, creates the next one, and checks
// that either node would be able to win it. Without that check, problems such as bad credentials
// would go unnoticed until a failover was needed.

import { messageOf, type Random } from "@quorate/contracts";
import { sleep } from "@quorate/contracts/internal";
import type { NodeId } from "@quorate/core";
import type { PeerCalls } from "../loop/peer-calls.ts";
import {
  type ArchiveAccess,
  MARK_PREFIX,
  newFolderName,
  type Objects,
  OPEN,
  ownObjects,
  termOf,
  wasCreatedIn,
} from "./objects.ts";
import { Partner, PartnerError } from "./partner.ts";
import { checkAccess, probe } from "./probe.ts";

/** The leader's current term, committed ticket and partner. */
export type Situation = {
  readonly term: number;
  readonly ticket: string | undefined;
  readonly partnerId: NodeId | undefined;
  /** Changes whenever the partner restarts, since it may have come back with different options. */
  readonly partnerRun: number | undefined;
};

/** The reason why node `id` wouldn't be able to win a ticket. */
export type Problem = { readonly id: NodeId } & (
  | { readonly reason: "unreachable"; readonly cause: string }
  | { readonly reason: "optionMissing" | "probeFailed" | "missing" | "marked" }
);

type Parts = ArchiveAccess & {
  readonly peerCalls: PeerCalls;
  readonly random: Random;
  readonly onProbePassed: () => void;
};

type Task = Situation & {
  readonly own: Objects;
  readonly signal: AbortSignal;
  hasOffered: boolean;
};

const CHECK_EVERY_MS = 30_000;
const RETRY_MS = 1000;
/**
 * How long a promotion waits for a slow or unreachable archive. This is kept short because getting
 * writes onto a second disk is more important than being able to fail over.
 */
const PROMOTION_WAIT_MS = 2000;
/**
 * The minimum time between new tickets, so that a flaky link or bucket doesn't fill the log with
 * them.
 */
const TICKET_PAUSE_MS = 1000;
/**
 * The number of consecutive probes that must pass after one has failed. A single success isn't
 * enough, because a cache might have happened to expire during that probe.
 */
const PROBES_AFTER_FAILURE = 10;

export class Tickets {
  /** The ticket that both nodes could see in the most recent check. */
  confirmed: Pick<Situation, "ticket" | "partnerRun"> | undefined;
  problem: Problem | undefined;
  readonly #parts: Parts;
  #probed: Pick<Situation, "partnerRun"> | undefined;
  #hasProbeFailed = false;
  #nextTicketAtMs = Number.NEGATIVE_INFINITY;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /**
   * Keeps the ticket usable until `signal` is aborted, which happens when the situation changes.
   * `sinceMs` is when the situation began. This never rejects.
   */
  async maintain(situation: Situation, sinceMs: number, signal: AbortSignal): Promise<void> {
    const { loop } = this.#parts;
    const own = ownObjects(this.#parts, signal);
    const task = { ...situation, own, signal, hasOffered: false };
    void this.#limitPromotionWait(task, sinceMs + PROMOTION_WAIT_MS);
    let retryMs = RETRY_MS;
    while (!signal.aborted) {
      const result = await this.#round(task).catch((error) => this.#problemOf(error));
      if (signal.aborted) return;
      if (result !== "silent") this.#onResult(result, task);
      if (result === undefined && task.partnerId === undefined) return;
      await sleep(loop.clock, result === undefined ? CHECK_EVERY_MS : retryMs, signal);
      // Back off unless the archive is merely unreachable. A failed probe won't pass until an
      // operator intervenes, and every request costs money.
      const backsOff = this.problem !== undefined && this.problem.reason !== "unreachable";
      retryMs = backsOff ? Math.min(2 * retryMs, CHECK_EVERY_MS) : RETRY_MS;
    }
  }

  /**
   * Lets the promotion go ahead without a ticket at `dueMs`. This runs concurrently with the
   * rounds, because a single round can take over a minute if the archive is slow.
   */
  async #limitPromotionWait(task: Task, dueMs: number): Promise<void> {
    const { clock } = this.#parts.loop;
    await sleep(clock, Math.max(0, dueMs - clock.now()), task.signal);
    if (!task.signal.aborted && !task.hasOffered) this.#offer(task, undefined);
  }

  /** Lets the core promote the partner, with or without a ticket. Replaces any earlier offer. */
  #offer(task: Task, ticket: string | undefined): void {
    const { raft, scheduleTurn } = this.#parts.loop;
    if (task.partnerId === undefined) return;
    task.hasOffered = true;
    raft.offerTicket({ partner: task.partnerId, ticket });
    scheduleTurn();
  }

  async #round(task: Task): Promise<Problem | undefined> {
    const { loop, archive, peerCalls } = this.#parts;
    const { partnerId, partnerRun, own, signal } = task;
    if (task.ticket === undefined) await this.#closeOldTickets(task);
    if (partnerId === undefined) return undefined;
    const partner = new Partner(partnerId, peerCalls, signal);
    await checkAccess([partner, own], `${task.term}-access/`);
    if (!(await this.#passesProbe(task, partner))) return { reason: "probeFailed", id: partnerId };

    const ticket = task.ticket ?? (await this.#createTicket(task));
    const { id } = loop.raft.options;
    if (!wasCreatedIn(archive, ticket)) return { reason: "missing", id };
    const ownProblem = problemIn(await own.list(`${ticket}/`), id);
    const problem = ownProblem ?? problemIn(await partner.list(`${ticket}/`), partnerId);
    if (problem !== undefined || signal.aborted) return problem;
    this.confirmed = { ticket, partnerRun };
    if (ticket !== task.ticket) this.#offer(task, ticket);
    return undefined;
  }

  #onResult(problem: Problem | undefined, task: Task): void {
    const { raft, scheduleTurn } = this.#parts.loop;
    this.problem = problem;
    scheduleTurn();
    if (problem === undefined) return;
    this.confirmed = undefined;
    // Wait if the archive is unreachable, since that may be brief. Other problems won't clear up.
    if (problem.reason === "unreachable") return;
    if (task.ticket === undefined) this.#offer(task, undefined);
    else raft.dropTicket(task.ticket);
  }

  /**
   * Closes old tickets, so that a node running on outdated data can't win one that the cluster has
   * stopped using. Marks are left in place, because a listing that's in progress may already have
   * seen `open`.
   */
  async #closeOldTickets(task: Task): Promise<void> {
    const { own, term } = task;
    // Withdraw any unused ticket offered in the previous round, since we're about to close it too.
    if (task.hasOffered) this.#offer(task, undefined);
    for (const path of await own.list("")) {
      // This leader may have been deposed without knowing it, so it must not close tickets from
      // later terms.
      const isOld = termOf(path) <= term;
      if (isOld && !path.includes(`/${MARK_PREFIX}`)) await own.delete(path);
    }
  }

  async #passesProbe({ own, term, partnerRun }: Task, partner: Partner): Promise<boolean> {
    if (this.#probed !== undefined && this.#probed.partnerRun === partnerRun) return true;
    const probes = this.#hasProbeFailed ? PROBES_AFTER_FAILURE : 1;
    for (let passed = 0; passed < probes; passed += 1) {
      if (await probe([partner, own], () => `${this.#newName(term)}/`)) continue;
      this.#hasProbeFailed = true;
      return false;
    }
    await partner.reportProbePassed();
    this.#parts.onProbePassed();
    this.#hasProbeFailed = false;
    this.#probed = { partnerRun };
    return true;
  }

  async #createTicket({ own, term, signal }: Task): Promise<string> {
    const { clock } = this.#parts.loop;
    await sleep(clock, Math.max(0, this.#nextTicketAtMs - clock.now()), signal);
    const ticket = this.#newName(term);
    await own.put(`${ticket}/${OPEN}`);
    this.#nextTicketAtMs = clock.now() + TICKET_PAUSE_MS;
    return ticket;
  }

  #newName(term: number): string {
    return newFolderName(term, this.#parts.archive, this.#parts.random);
  }

  /**
   * Converts an error to a `Problem`. An unresponsive partner doesn't tell us anything about the
   * witness, so that case is left for the core to handle.
   */
  #problemOf(error: unknown): Problem | "silent" {
    const cause = messageOf(error);
    if (!(error instanceof PartnerError)) {
      return { reason: "unreachable", id: this.#parts.loop.raft.options.id, cause };
    }
    return error.reason === "silent" ? "silent" : { reason: error.reason, id: error.id, cause };
  }
}

function problemIn(names: readonly string[], id: NodeId): Problem | undefined {
  if (!names.includes(OPEN)) return { reason: "missing", id };
  return names.length > 1 ? { reason: "marked", id } : undefined;
}
