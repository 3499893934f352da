// Members and quorums of a configuration (thesis chapter 4). The core has similar functions. They
// are written again here, because a checker must not rely on the code that it checks.

import type { Configuration, Entry, NodeId } from "@quorate/contracts";

const decoded = new WeakMap<Uint8Array, Configuration>();

/** Decodes a configuration entry. The core encodes configurations as JSON. */
export function configurationOf({ data }: Entry): Configuration {
  const configuration =
    decoded.get(data) ?? (JSON.parse(new TextDecoder().decode(data)) as Configuration);
  decoded.set(data, configuration);
  return configuration;
}

/** Returns the servers that receive the log. */
export function membersIn({ voters, learners, outgoing = [] }: Configuration): readonly NodeId[] {
  return [...voters, ...learners, ...outgoing];
}

/** True if the server receives the log. */
export function isMember(configuration: Configuration, id: NodeId): boolean {
  return membersIn(configuration).includes(id);
}

/**
 * Returns true if the servers that `agree` are a majority of the voters. A joint configuration
 * needs a majority of the old voters and a majority of the new voters. Thesis 4.3.
 *
 * The `winner` of the configuration's ticket is a quorum alone.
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

/** In a joint configuration, only a voter of both halves may use the ticket. */
export function mayUseTicket(
  { ticket, voters, outgoing = voters }: Configuration,
  id: NodeId,
): boolean {
  return ticket !== undefined && voters.includes(id) && outgoing.includes(id);
}

/** Returns the incarnation that a configuration records for a server. */
export function incarnationIn({ records }: Configuration, id: NodeId): string | undefined {
  return records?.find((record) => record.id === id)?.incarnation;
}

/** True if responses from this incarnation count for the server. */
export function isCurrent(
  configuration: Configuration,
  id: NodeId,
  incarnation: string | undefined,
): boolean {
  return (incarnationIn(configuration, id) ?? incarnation) === incarnation;
}

/** Returns true if every quorum of `before` shares a server with every quorum of `after`. */
export function quorumsOverlap(before: Configuration, after: Configuration): boolean {
  const a = withStores(before, after);
  const b = withStores(after, before);
  const voters = [
    ...new Set([...a.voters, ...(a.outgoing ?? []), ...b.voters, ...(b.outgoing ?? [])]),
  ];
  // Any voter may win a ticket, but one ticket has one winner.
  const winners = voters.flatMap((ofA) =>
    (a.ticket === b.ticket ? [ofA] : voters).map((ofB) => ({ ofA, ofB })),
  );
  // Try every way to split the voters into two groups. Look for two groups that are both quorums.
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
 * Renames each voter that has another incarnation in `other`, because two incarnations count as two
 * servers.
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
 * Formats a configuration as `n1 n2 n3`, followed by `+ n4` for learners and by `(leaving n1 n5)`
 * for the old voters of a joint configuration. A ticket comes last.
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
