// The first election of a cluster. Not in the thesis.
//
// The initial voters of a server are the voters with which it would bootstrap a cluster while its
// log is empty. Servers that lost their disks look like new servers, so the initial voters of a
// cluster could bootstrap a second cluster beside the first. Three rules prevent that:
//
// 1. The first election needs the votes of all initial voters. Two of three empty servers may have
//    lost their disks while the third has the log. That one initial voter then stops the election.
// 2. The caller can forbid the first election, for example because another server has a log.
// 3. The initial voters that a member lists are a majority of the voters. If they all lose their
//    disks and bootstrap a new cluster, the old cluster has no majority left. So only one of the
//    two clusters accepts writes.

import {
  encodeConfiguration,
  isBootstrapped,
  membersOf,
  recordOf,
  withRecord,
} from "../data/configuration.ts";
import type { ChangeRequest } from "../data/membership-change.ts";
import type { PreVoteResponse, VoteRequest, VoteResponse } from "../data/message.ts";
import { majorityOf } from "../data/quorum.ts";
import type { Configuration, Entry, NodeId } from "../data/types.ts";
import type { ServerView } from "./server-view.ts";

/** The state with which one server bootstraps a cluster, and prevents a second cluster. */
export class Bootstrap {
  #isAllowed = true;
  /** The initial voters with which each member would bootstrap a cluster if it lost its disk. */
  #initialVotersByMember: ReadonlyMap<NodeId, readonly NodeId[]> = new Map();
  /** The incarnation of the candidate that received this server's latest vote. Not persisted. */
  #votedForIncarnation: string | undefined;
  /** The incarnation in the latest pre-vote of each initial voter. */
  readonly #initialVoterIncarnations = new Map<NodeId, string | undefined>();

  /** Returns true while the log is empty and no incarnations are recorded. */
  isInProgress({ options, log, configuration }: ServerView): boolean {
    return (
      options.incarnation !== undefined && log.lastIndex === 0 && !isBootstrapped(configuration)
    );
  }

  allow(isAllowed: boolean): void {
    this.#isAllowed = isAllowed;
  }

  /** Returns true if the log is empty and the caller has forbidden the first election (rule 2). */
  forbidsCampaign(server: ServerView): boolean {
    return server.log.lastIndex === 0 && !this.#isAllowed;
  }

  /**
   * Returns true if this server has voted for the same candidate before that candidate lost its
   * disk.
   *
   * If the first leader loses its disk, it must not win the same term again, because it would
   * write a different first entry. No incarnations are in the log yet, so the voter compares them.
   */
  hasVotedForOtherStore(server: ServerView, request: VoteRequest): boolean {
    if (server.votedFor === undefined || !this.isInProgress(server)) return false;
    return this.#votedForIncarnation !== request.incarnation;
  }

  onVoteGranted(request: VoteRequest): void {
    this.#votedForIncarnation = request.incarnation;
  }

  onPreVoteResponse(server: ServerView, { from, incarnation }: PreVoteResponse): void {
    if (this.isInProgress(server)) this.#initialVoterIncarnations.set(from, incarnation);
  }

  /**
   * Returns true if a vote of the first election is not from the store that gave the pre-vote.
   *
   * Example: S3 votes for S2, which is then paused. S1 and S3 commit entries in a later term, and
   * S1 loses its disk. With the vote of that new store, S2 would bootstrap a second cluster. The
   * stores of the pre-votes were all empty at one moment: when the election began.
   */
  isFromUnknownStore(server: ServerView, { from, incarnation }: VoteResponse): boolean {
    return this.isInProgress(server) && this.#initialVoterIncarnations.get(from) !== incarnation;
  }

  /**
   * Returns the first entry of a new cluster, or undefined if the cluster exists already. The entry
   * records the incarnations that voted, so nothing is committed before they are known.
   */
  firstEntry(server: ServerView): Entry | undefined {
    if (!this.isInProgress(server)) return undefined;
    let recorded = server.configuration;
    this.#initialVoterIncarnations.set(server.id, server.options.incarnation);
    for (const id of recorded.voters) {
      const incarnation = this.#initialVoterIncarnations.get(id);
      if (incarnation !== undefined) recorded = withRecord(recorded, { id, incarnation });
    }
    return {
      index: 1,
      term: server.term,
      kind: "configuration",
      data: encodeConfiguration(recorded),
    };
  }

  reportInitialVoters(initialVotersByMember: ReadonlyMap<NodeId, readonly NodeId[]>): void {
    this.#initialVotersByMember = initialVotersByMember;
  }

  /** Returns the members that list too few of the present and the promised voters. */
  membersThatListTooFew({ configuration }: ServerView): readonly NodeId[] {
    const eventualVoters = withPendingVoters(configuration);
    return membersOf(configuration).filter((id) => this.#listsTooFew(id, eventualVoters));
  }

  /**
   * Returns the members that could bootstrap a second cluster after a change to `target` (rule 3).
   *
   * Example: S1 starts alone and lists only itself. Then S2 and S3 become voters. If S1 loses its
   * disk, it bootstraps a new cluster alone, while S2 and S3 continue the old one. Both grant the
   * same lock.
   */
  membersThatListTooFewAfter(
    server: ServerView,
    { changes }: ChangeRequest,
    target: Configuration,
  ): readonly NodeId[] {
    const { voters } = server.configuration;
    if (changes.every(({ type }) => type === "readmit")) {
      return this.#unsafeAfterReadmission(voters, target);
    }
    const keepsVoters =
      target.voters.length === voters.length && target.voters.every((id) => voters.includes(id));
    if (keepsVoters) return [];
    // A readmitted voter is a learner for a moment. It counts here, because the promotions of two
    // such learners could otherwise wait for each other. The unlisted voters must still be a
    // minority.
    const eventualVoters = withPendingVoters(target);
    const isTooShort = (id: NodeId) =>
      this.#listsTooFew(id, target.voters) && this.#listsTooFew(id, eventualVoters);
    return membersOf(target).filter(
      (id) => isTooShort(id) || this.#omitsMajority(id, target.voters),
    );
  }

  /**
   * Returns the members that could bootstrap a second cluster after a readmission, but not before
   * it.
   *
   * Example: S1, S2 and S3 list each other, and S4 and S5 were added. If S1 and S2 were both
   * learners, S4 and S5 would be a majority without any initial voter. So S2 is readmitted only
   * when S1 votes again.
   */
  #unsafeAfterReadmission(voters: readonly NodeId[], target: Configuration): readonly NodeId[] {
    return membersOf(target).filter(
      (id) => this.#omitsMajority(id, target.voters) && !this.#omitsMajority(id, voters),
    );
  }

  #listsTooFew(member: NodeId, voters: readonly NodeId[]): boolean {
    const initialVoters = this.#initialVotersByMember.get(member);
    if (initialVoters === undefined) return false;
    const listed = voters.filter((voter) => initialVoters.includes(voter));
    return listed.length < majorityOf(voters);
  }

  #omitsMajority(member: NodeId, voters: readonly NodeId[]): boolean {
    const initialVoters = this.#initialVotersByMember.get(member);
    if (initialVoters === undefined) return false;
    const omitted = voters.filter((voter) => !initialVoters.includes(voter));
    return omitted.length >= majorityOf(voters);
  }
}

function withPendingVoters(configuration: Configuration): readonly NodeId[] {
  const isPromised = (id: NodeId) => recordOf(configuration, id)?.promotes === true;
  return [...configuration.voters, ...configuration.learners.filter(isPromised)];
}
