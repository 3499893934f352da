// Membership and quorum calculations (thesis chapter 4). These deliberately duplicate similar
// functions in the core, because a checker mustn't depend on the code it's checking.

import type { Configuration, Entry, NodeId } from "@quorate/contracts";

const decoded = new WeakMap<Uint8Array, Configuration>();

/** Decodes a configuration entry, which the core encodes as JSON. */
export function configurationOf({ data }: Entry): Configuration {
  return decoded.getOrInsertComputed(
    data,
    () => JSON.parse(new TextDecoder().decode(data)) as Configuration,
  );
}

/** Returns every server that the log is replicated to. */
export function membersIn({ voters, learners, outgoing = [] }: Configuration): readonly NodeId[] {
  return [...voters, ...learners, ...outgoing];
}

/** Returns true if the log is replicated to the given server. */
export function isMember(configuration: Configuration, id: NodeId): boolean {
  return membersIn(configuration).includes(id);
}

/**
 * Returns true if the servers that satisfy `agree` form a majority of the voters. A joint
 * configuration requires separate majorities of the old and new voters (thesis 4.3).
 *
 * The `winner` of the configuration's ticket counts as a quorum by itself.
 */
export function isQuorum(
  configuration: Configuration,
  agree: (voter: NodeId) => boolean,
  winner?: NodeId,
): boolean {
  if (winner !== undefined && mayUseTicket(configuration, winner)) return agree(winner);
  const { voters, outgoing } = configuration;
  const isMajority = (side: readonly NodeId[]): boolean =>
    side.filter(agree).length * 2 > side.length;
  return isMajority(voters) && (outgoing === undefined || isMajority(outgoing));
}

/** In a joint configuration, a server can only use the ticket if it's a voter in both halves. */
export function mayUseTicket(
  { ticket, voters, outgoing = voters }: Configuration,
  id: NodeId,
): boolean {
  return ticket !== undefined && voters.includes(id) && outgoing.includes(id);
}

/** Returns the incarnation recorded for a server in the given configuration. */
export function incarnationIn({ records }: Configuration, id: NodeId): string | undefined {
  return records?.find((record) => record.id === id)?.incarnation;
}

/**
 * Returns true if the configuration accepts this incarnation's responses as coming from the server.
 */
export function isCurrent(
  configuration: Configuration,
  id: NodeId,
  incarnation: string | undefined,
): boolean {
  return (incarnationIn(configuration, id) ?? incarnation) === incarnation;
}

/**
 * Returns true if every quorum of `before` has at least one server in common with every quorum of
 * `after`.
 */
export function quorumsOverlap(before: Configuration, after: Configuration): boolean {
  const a = withStores(before, after);
  const b = withStores(after, before);
  const voters = [
    ...new Set([...a.voters, ...(a.outgoing ?? []), ...b.voters, ...(b.outgoing ?? [])]),
  ];
  // Any voter could win a ticket, but if both configurations have the same ticket, they must have
  // the same winner.
  const winners = voters.flatMap((ofA) =>
    (a.ticket === b.ticket ? [ofA] : voters).map((ofB) => ({ ofA, ofB })),
  );
  // Try every way of splitting the voters into two groups, looking for a split where both groups
  // are quorums.
  for (let split = 0; split < 2 ** voters.length; split++) {
    const isLeft = (voter: NodeId): boolean =>
      Math.floor(split / 2 ** voters.indexOf(voter)) % 2 === 1;
    const isRight = (voter: NodeId): boolean => !isLeft(voter);
    for (const { ofA, ofB } of winners) {
      if (isQuorum(a, isLeft, ofA) && isQuorum(b, isRight, ofB)) return false;
    }
  }
  return true;
}

/**
 * Renames any voter that has a different incarnation in `other`, so that the two incarnations are
 * treated as separate servers.
 */
function withStores(configuration: Configuration, other: Configuration): Configuration {
  const named = (id: NodeId): NodeId => {
    const own = incarnationIn(configuration, id);
    return own === undefined || isCurrent(other, id, own) ? id : `${id} of ${own}`;
  };
  const { voters, outgoing } = configuration;
  return {
    ...configuration,
    voters: voters.map(named),
    ...(outgoing !== undefined && { outgoing: outgoing.map(named) }),
  };
}

/** Returns true if two configurations have the same servers, roles, ticket and incarnations. */
export function isSameConfiguration(a: Configuration, b: Configuration): boolean {
  const stores = ({ records = [] }: Configuration) =>
    list(records.map(({ id, incarnation }) => `${id} ${incarnation ?? ""}`));
  return describeConfiguration(a) === describeConfiguration(b) && stores(a) === stores(b);
}

/**
 * Formats a configuration as a list of voters such as `n1 n2 n3`, followed by any learners (`+
 * n4`), the old voters if it's a joint configuration (`(leaving n1 n5)`), and finally the ticket.
 */
export function describeConfiguration(configuration: Configuration): string {
  const { voters, learners, outgoing, ticket } = configuration;
  const joint = outgoing === undefined ? "" : ` (leaving ${list(outgoing)})`;
  const witness = ticket === undefined ? "" : ` with ticket ${ticket}`;
  return `${list(voters)}${learners.length === 0 ? "" : ` + ${list(learners)}`}${joint}${witness}`;
}

function list(names: readonly string[]): string {
  return names.toSorted().join(" ");
}
