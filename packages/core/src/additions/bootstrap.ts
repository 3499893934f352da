// Makes it safe to bootstrap a new cluster. This extension isn't part of the Raft thesis.
//
// A server's *initial voters* are the voters it would bootstrap a cluster with if its log were
// empty. A server that has lost its disk looks exactly like a new one, so the initial voters could
// accidentally bootstrap a second cluster while the first is still running. Three rules prevent
// this kind of split brain:
//
// 1. The first election needs a vote from every initial voter, not just a majority. If two of three
//    servers lose their disks, the third still has the log and blocks the election.
// 2. The driver can forbid the first election, for example when it knows that another server
//    already has a log.
// 3. Each member's initial voters must make up a majority of the current voters. If they all lose
//    their disks and bootstrap a new cluster, the old cluster is left without a majority, so only
//    one of the two can accept writes.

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

/** Tracks the state a server needs to bootstrap a cluster without creating a duplicate. */
export class Bootstrap {
  #isAllowed = true;
  /** For each member, the initial voters it would bootstrap with if it lost its disk. */
  #initialVotersByMember: ReadonlyMap<NodeId, readonly NodeId[]> = new Map();
  /** The incarnation of the candidate that this server last voted for. Not persisted. */
  #votedForIncarnation: string | undefined;
  /** The incarnation that each initial voter reported in its latest pre-vote response. */
  readonly #initialVoterIncarnations = new Map<NodeId, string | undefined>();

  /**
   * Returns true if this server uses incarnations, but its log is still empty and the configuration
   * doesn't record any yet.
   */
  isInProgress({ options, log, configuration }: ServerView): boolean {
    return (
      options.incarnation !== undefined && log.lastIndex === 0 && !isBootstrapped(configuration)
    );
  }

  allow(isAllowed: boolean): void {
    this.#isAllowed = isAllowed;
  }

  /** Returns true if the log is empty and the driver has forbidden the first election (rule 2). */
  forbidsCampaign(server: ServerView): boolean {
    return server.log.lastIndex === 0 && !this.#isAllowed;
  }

  /**
   * Returns true if this server's vote went to a different incarnation of the candidate, which
   * means that the candidate has since lost its disk.
   *
   * If the first leader loses its disk, it must not win the same term again, because it would write
   * a different first entry with the same index and term. The log doesn't record any incarnations
   * yet, so the voter has to compare them itself.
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
   * Returns true if a vote in the first election comes from a different incarnation than the
   * voter's pre-vote did.
   *
   * For example, S3 votes for S2, and S2 is then paused. S1 and S3 commit entries in a later term,
   * and then S1 loses its disk. If S2 resumed and counted a vote from the now empty S1, it would
   * bootstrap a second cluster. Only the stores that answered the pre-vote are known to have all
   * been empty at the same moment, when the election began.
   */
  isFromUnknownStore(server: ServerView, { from, incarnation }: VoteResponse): boolean {
    return this.isInProgress(server) && this.#initialVoterIncarnations.get(from) !== incarnation;
  }

  /**
   * Returns the first log entry for a new cluster, or undefined if the cluster already exists. The
   * entry records each voter's incarnation, so nothing can be committed before those are known.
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

  /**
   * Returns the members whose initial voters aren't a majority of the voters, counting learners
   * that are waiting for promotion as voters.
   */
  membersThatListTooFew({ configuration }: ServerView): readonly NodeId[] {
    const eventualVoters = withPendingVoters(configuration);
    return membersOf(configuration).filter((id) => this.#listsTooFew(id, eventualVoters));
  }

  /**
   * Returns the members that could bootstrap a second cluster if the configuration changed to
   * `target` (rule 3).
   *
   * For example, S1 starts alone with itself as the only initial voter, and S2 and S3 are added
   * later. If S1 loses its disk, it bootstraps a new cluster while S2 and S3 carry on with the old
   * one. The two clusters could then grant the same lock to different clients.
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
    // A readmitted voter is temporarily a learner. Count it as a voter here, or else two such
    // learners could block each other's promotion. The voters that a member doesn't list must still
    // be a minority.
    const eventualVoters = withPendingVoters(target);
    const isTooShort = (id: NodeId) =>
      this.#listsTooFew(id, target.voters) && this.#listsTooFew(id, eventualVoters);
    return membersOf(target).filter(
      (id) => isTooShort(id) || this.#omitsMajority(id, target.voters),
    );
  }

  /**
   * Returns the members that are safe now, but could bootstrap a second cluster after a
   * readmission.
   *
   * For example, S1, S2 and S3 are the initial voters, and S4 and S5 were added later. If S1 and S2
   * were both readmitted as learners, S4 and S5 would form a majority without any initial voter.
   * S2's readmission therefore has to wait until S1 is a voter again.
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
