// Uses the archive as the witness for a two-voter cluster, in which each voter is the other's
// *partner*. See additions/witness.ts in the core for how tickets work. This directory guarantees
// that:
//
// 1. At most one process wins each ticket (claims.ts).
// 2. Two processes are only given a ticket after checking that they can see each other's writes
//    (probe.ts).
// 3. The leader replaces any ticket that one of the nodes wouldn't be able to win (tickets.ts).
// 4. The node's loop never waits for the archive, so reads and writes don't either (this file).

import type { Random } from "@quorate/contracts";
import type { NodeId } from "@quorate/core";
import { isJoint, votersOf } from "@quorate/core/internal";
import type { Condition, WitnessStatus } from "../api.ts";
import type { PeerCalls } from "../loop/peer-calls.ts";
import type { Advice } from "../members/conditions/no-leader.ts";
import { Claims } from "./claims.ts";
import { adviceFor, noTicket, onOneDisk, unusable, type WaitCause } from "./messages.ts";
import { type ArchiveAccess, ownObjects } from "./objects.ts";
import { serveLeader } from "./partner.ts";
import { type Situation, Tickets } from "./tickets.ts";

type Parts = ArchiveAccess & {
  readonly peerCalls: PeerCalls;
  readonly random: Random;
  readonly members: { readonly isLeaving: boolean; runOf(id: NodeId): number | undefined };
  readonly areUploadsFailing: () => boolean;
};

/**
 * How long to wait before reporting that there's no ticket. Followers report this too, because the
 * leader may not have the `witness` option set.
 */
const NO_TICKET_MS = 10_000;

export class WitnessWork {
  conditions: readonly Condition[] = [];
  readonly #parts: Parts;
  readonly #running = new AbortController();
  readonly #claims: Claims;
  readonly #tickets: Tickets;
  #maintenance = new AbortController();
  /**
   * The inputs that the current maintenance task was started with. It's restarted if any of them
   * change.
   */
  #inputs: readonly unknown[] = [];
  #noTicketSinceMs: number | undefined;

  constructor(parts: Parts) {
    const { signal } = this.#running;
    const onProbePassed = () => {
      this.#claims.hasMetPartner = true;
    };
    this.#parts = parts;
    this.#claims = new Claims(parts, parts.random, signal);
    this.#tickets = new Tickets({ ...parts, onProbePassed });
    serveLeader(parts.peerCalls, ownObjects(parts, signal), onProbePassed);
  }

  get status(): WitnessStatus {
    const { ticket, partnerRun } = this.#situation() ?? {};
    const { confirmed } = this.#tickets;
    const isConfirmed = confirmed?.ticket === ticket && confirmed?.partnerRun === partnerRun;
    return { isReady: ticket !== undefined && isConfirmed, isOnOneDisk: this.#isOnOneDisk };
  }

  /**
   * Explains why this node can't continue alone, or is undefined if the witness isn't the reason.
   */
  get advice(): Advice | undefined {
    const { latestConfiguration, options } = this.#parts.loop.raft;
    const others = votersOf(latestConfiguration.configuration).filter((id) => id !== options.id);
    const [partner] = others;
    if (partner === undefined || others.length > 1) return undefined;
    const cause = this.#waitCause();
    return cause && adviceFor(cause, partner, this.#parts.loop.tools);
  }

  /** Called on every turn of the node's loop, after the core's output has been processed. */
  perform(nowMs: number): void {
    if (this.#running.signal.aborted) return;
    // Don't claim a ticket while shutting down. If this node stopped after writing its mark but
    // before its first log write, neither node would be able to start alone.
    if (!this.#parts.members.isLeaving) this.#claims.claimIfDue(nowMs);
    this.#maintainTicket();
    this.#report(this.#pollConditions(nowMs));
  }

  stop(): void {
    this.#running.abort();
    this.#maintenance.abort();
    this.conditions = [];
  }

  #maintainTicket(): void {
    const { loop, areUploadsFailing } = this.#parts;
    if (!loop.raft.isLeader) this.#tickets.problem = undefined;
    const situation = this.#situation();
    // Check the ticket again after a claim attempt, which may have left a mark behind, or when
    // uploads start failing, which suggests that the witness is failing too.
    const doubts = [this.#claims.attempts, areUploadsFailing()];
    const inputs = situation === undefined ? [undefined] : [...Object.values(situation), ...doubts];
    if (inputs.every((input, position) => input === this.#inputs[position])) return;
    this.#inputs = inputs;
    this.#maintenance.abort();
    this.#maintenance = new AbortController();
    loop.raft.offerTicket(undefined);
    if (situation !== undefined) void this.#tickets.maintain(situation, this.#maintenance.signal);
  }

  /**
   * Returns the current situation, or undefined unless this node is the leader and its
   * configuration can no longer be rolled back.
   */
  #situation(): Situation | undefined {
    const { loop, members } = this.#parts;
    if (!this.#isLeading) return undefined;
    const { term, lastCommitted, latestConfiguration, partner: partnerId } = loop.raft;
    const { index, configuration } = latestConfiguration;
    const isCommitted = lastCommitted.term === term && lastCommitted.index >= index;
    if (!isCommitted || isJoint(configuration)) return undefined;
    const partnerRun = partnerId === undefined ? undefined : members.runOf(partnerId);
    return { term, ticket: configuration.ticket, partnerId, partnerRun };
  }

  get #isLeading(): boolean {
    return this.#parts.loop.raft.isLeader && !this.#running.signal.aborted;
  }

  get #isOnOneDisk(): boolean {
    const { raft } = this.#parts.loop;
    if (!this.#isLeading) return false;
    const { voters, outgoing } = raft.configurationAt(raft.lastCommitted.index);
    // Require a commit in the current term, because until then a restarted leader may mistake an
    // older configuration for the committed one.
    return voters.length === 1 && outgoing === undefined && raft.lastCommitted.term === raft.term;
  }

  #waitCause(): WaitCause | undefined {
    const { latestConfiguration, options } = this.#parts.loop.raft;
    const { ticket, voters, outgoing = voters } = latestConfiguration.configuration;
    if (!voters.includes(options.id) || !outgoing.includes(options.id)) return { type: "noVote" };
    return ticket === undefined ? { type: "noTicket" } : this.#claims.obstacleTo(ticket);
  }

  #pollConditions(nowMs: number): readonly Condition[] {
    const { raft } = this.#parts.loop;
    const { voters, ticket } = raft.latestConfiguration.configuration;
    const { problem } = this.#tickets;
    const lacksTicket = voters.length === 2 && ticket === undefined;
    const waitsForTicket = lacksTicket && raft.status().leaderId !== undefined;
    this.#noTicketSinceMs = waitsForTicket ? (this.#noTicketSinceMs ?? nowMs) : undefined;

    const conditions = this.#isOnOneDisk ? [onOneDisk(raft.options.id)] : [];
    if (problem !== undefined && voters.length <= 2) {
      conditions.push(unusable(problem, this.#parts.archive.name));
    } else if (nowMs - (this.#noTicketSinceMs ?? nowMs) >= NO_TICKET_MS) {
      conditions.push(noTicket);
    }
    return conditions;
  }

  #report(conditions: readonly Condition[]): void {
    const previous = this.conditions;
    this.conditions = conditions;
    for (const condition of conditions) {
      const { code, reason } = condition;
      const isKnown = previous.some((each) => each.code === code && each.reason === reason);
      if (!isKnown) this.#parts.loop.publish({ type: "condition", ...condition });
    }
  }
}
