// Members and quorums of a configuration. Independent of the core, because a checker must not rely on the code that it
// checks. Thesis chapter 4.

import type { Configuration, Entry, NodeId } from "@quorate/contracts";

const decoded = new WeakMap<Uint8Array, Configuration>();

/** The configuration in an entry of that kind. The core writes it as JSON. */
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

/** True if the servers that `agree` are a majority of the voters, in a joint configuration of both sides. Thesis 4.3. */
export function isQuorum(
  { voters, outgoing }: Configuration,
  agree: (voter: NodeId) => boolean,
): boolean {
  const isMajority = (side: readonly NodeId[]): boolean =>
    side.filter(agree).length * 2 > side.length;
  return isMajority(voters) && (outgoing === undefined || isMajority(outgoing));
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

/** Whether every group that can decide in one configuration shares a server with every one that can in the other. */
export function quorumsOverlap(before: Configuration, after: Configuration): boolean {
  const [a, b] = [withStores(before, after), withStores(after, before)];
  const voters = [
    ...new Set([...a.voters, ...(a.outgoing ?? []), ...b.voters, ...(b.outgoing ?? [])]),
  ];
  // Try every way to split the voters in two: if both halves can decide, the halves do not meet.
  for (let split = 0; split < 2 ** voters.length; split++) {
    const isLeft = (voter: NodeId): boolean =>
      Math.floor(split / 2 ** voters.indexOf(voter)) % 2 === 1;
    if (isQuorum(a, isLeft) && isQuorum(b, (voter) => !isLeft(voter))) return false;
  }
  return true;
}

/** Renames the voters that have another store in the other configuration: they count as different servers. */
function withStores(configuration: Configuration, other: Configuration): Configuration {
  const named = (id: NodeId): NodeId => {
    const own = incarnationIn(configuration, id);
    return own === undefined || isCurrent(other, id, own) ? id : `${id} of ${own}`;
  };
  const { voters, learners, outgoing } = configuration;
  return {
    voters: voters.map(named),
    learners,
    ...(outgoing !== undefined && { outgoing: outgoing.map(named) }),
  };
}

/** Whether two configurations name the same servers in the same roles, with the same stores. */
export function isSameConfiguration(a: Configuration, b: Configuration): boolean {
  const stores = ({ records = [] }: Configuration) =>
    list(records.map(({ id, incarnation }) => `${id} ${incarnation ?? ""}`));
  return describeConfiguration(a) === describeConfiguration(b) && stores(a) === stores(b);
}

/** In a few characters: `n1 n2 n3`, with `+ n4` for learners and `(leaving n1 n5)` for a joint one. */
export function describeConfiguration({ voters, learners, outgoing }: Configuration): string {
  const joint = outgoing === undefined ? "" : ` (leaving ${list(outgoing)})`;
  return `${list(voters)}${learners.length === 0 ? "" : ` + ${list(learners)}`}${joint}`;
}

function list(names: readonly string[]): string {
  return names.toSorted().join(" ");
}
