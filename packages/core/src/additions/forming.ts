// The first election of a cluster, which is not in the thesis. Servers that lost their disks look
// like new ones, so the founders of a cluster can form a second cluster beside the first one. Three
// rules prevent that:
//
// 1. The first election needs the votes of all founders. One founder with a log stops it.
// 2. The caller can forbid the first election, for example because another server has a log.
// 3. The founders that a member lists are a majority of the voters. If they all lose their disks
//    and form a new cluster, the old cluster has no majority left, so only one of the two accepts
//    writes.

import { encodeConfiguration, membersOf, recordOf, withRecord } from "../data/configuration.ts";
import { invalid } from "../data/errors.ts";
import { checkConfiguration } from "../data/options.ts";
import { majorityOf } from "../data/quorum.ts";
import type { Server } from "../state/server.ts";
import type { Configuration, NodeId } from "../data/types.ts";

/** Allows or forbids a server with an empty log to campaign. A campaign in progress ends. */
export function allowForming(server: Server, isAllowed: boolean): void {
  server.mayForm = isAllowed;
  if (isAllowed || server.log.lastIndex > 0 || server.role.name === "follower") return;
  server.becomeFollower(undefined);
}

/** Replaces the initial configuration while the log is empty. A campaign in progress ends. */
export function setFounders(server: Server, configuration: Configuration): void {
  checkConfiguration(configuration);
  if (server.log.lastIndex > 0) {
    throw invalid("the log is not empty", "change the members with proposeConfiguration");
  }
  // Votes that were granted for other founders must not count.
  if (server.role.name !== "follower") server.becomeFollower(undefined);
  server.configurations.rebase({ index: 0, configuration }, { keepsTail: false });
  server.emit({ type: "configurationChanged", ...server.configurations.current });
}

/** Returns the data of the first entry: the founders, with the incarnations that voted. */
export function formedConfiguration(
  configuration: Configuration,
  incarnations: ReadonlyMap<NodeId, string>,
): Uint8Array {
  let formed = configuration;
  for (const [id, incarnation] of incarnations) formed = withRecord(formed, { id, incarnation });
  return encodeConfiguration(formed);
}

/**
 * Returns the members that could form a second cluster beside `target`, if a change to `target`
 * changes the voters.
 *
 * Example: a starts alone and lists only itself. Then b and c become voters. If a loses its disk,
 * it forms a new cluster alone, while b and c continue the old one. Both grant the same lock.
 */
export function findShortLists(server: Server, target: Configuration): readonly NodeId[] {
  const { voters } = server.configuration;
  const keepsVoters =
    target.voters.length === voters.length && target.voters.every((id) => voters.includes(id));
  if (keepsVoters) return [];
  // Voters that are readmitted are learners for a moment. They count here, because their promotions
  // could otherwise wait for each other. Even then, the other voters must be no majority.
  const eventualVoters = withPromisedVoters(target);
  const isTooShort = (id: NodeId) =>
    listsTooFew(server, id, target.voters) && listsTooFew(server, id, eventualVoters);
  return membersOf(target).filter(
    (id) => isTooShort(id) || omitsMajority(server, id, target.voters),
  );
}

/**
 * Returns the members that could form a second cluster after a readmission, but not before it.
 *
 * Example: a, b and c list each other, and d and e were added. If a and b were both learners, d and
 * e would be a majority without any founder. So b is readmitted only when a votes again.
 */
export function findShortListsAfterReadmission(
  server: Server,
  target: Configuration,
): readonly NodeId[] {
  const { voters } = server.configuration;
  return membersOf(target).filter(
    (id) => omitsMajority(server, id, target.voters) && !omitsMajority(server, id, voters),
  );
}

/** Returns the members that list too few of the present voters and of those who wait for a vote. */
export function shortLists(server: Server): readonly NodeId[] {
  const eventualVoters = withPromisedVoters(server.configuration);
  return membersOf(server.configuration).filter((id) => listsTooFew(server, id, eventualVoters));
}

function withPromisedVoters(configuration: Configuration): readonly NodeId[] {
  const isPromised = (id: NodeId) => recordOf(configuration, id)?.promotes === true;
  return [...configuration.voters, ...configuration.learners.filter(isPromised)];
}

function listsTooFew(server: Server, member: NodeId, voters: readonly NodeId[]): boolean {
  const founders = server.foundersByMember.get(member);
  if (founders === undefined) return false;
  const listed = voters.filter((voter) => founders.includes(voter));
  return listed.length < majorityOf(voters);
}

function omitsMajority(server: Server, member: NodeId, voters: readonly NodeId[]): boolean {
  const founders = server.foundersByMember.get(member);
  if (founders === undefined) return false;
  const omitted = voters.filter((voter) => !founders.includes(voter));
  return omitted.length >= majorityOf(voters);
}
