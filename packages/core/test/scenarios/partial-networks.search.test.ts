// Searches partial network partitions for liveness bugs. It covers every combination of one-way
// link failures among three servers, and of two-way failures among five. If any server can exchange
// messages with a majority, the cluster must elect a stable leader that can commit. Otherwise there
// must be no leader.
import { byDepth } from "@quorate/repo/depth";
import { describe, expect, test } from "vitest";
import { Cluster } from "../support/cluster.ts";

/** Use short timeouts, because these tests simulate a large number of networks. */
const timing = { electionTimeoutMs: [30, 60], heartbeatMs: 10 } as const;
const TEN_TIMEOUTS_MS = 600;

type Link = readonly [from: string, to: string];

function subsetsOf(links: readonly Link[]): readonly (readonly Link[])[] {
  return Array.from({ length: 2 ** links.length }, (_, choice) =>
    links.filter((_link, bit) => choice & (1 << bit)),
  );
}

function bothWays(links: readonly Link[]): readonly Link[] {
  return links.flatMap(([a, b]): Link[] => [
    [a, b],
    [b, a],
  ]);
}

/**
 * Returns the servers that can still exchange messages with a majority once the links in `cut` are
 * down.
 */
function centres(ids: readonly string[], cut: readonly Link[]): readonly string[] {
  const isCut = (from: string, to: string): boolean =>
    cut.some((link) => link[0] === from && link[1] === to);
  return ids.filter(
    (id) => ids.filter((other) => !isCut(id, other) && !isCut(other, id)).length * 2 > ids.length,
  );
}

/**
 * Cuts the given links in a cluster whose logs are all identical. Returns a description of what
 * went wrong, or undefined if the cluster behaved correctly.
 */
function complaintAbout(
  ids: readonly string[],
  cut: readonly Link[],
  protection = {},
): string | undefined {
  const cluster = new Cluster({ size: ids.length, timing, protection });
  cluster.electThis("s1");
  cluster.run(50);
  for (const [from, to] of cut) cluster.cutOneWay(from, to);
  cluster.run(TEN_TIMEOUTS_MS);
  const leader = cluster.leader();
  if (centres(ids, cut).length === 0) return leader && `${leader} leads without a majority`;
  if (leader === undefined) return "no server leads";
  const { term } = cluster.status(leader);
  cluster.run(TEN_TIMEOUTS_MS);
  if (cluster.leader() !== leader || cluster.status(leader).term !== term) {
    return `${leader} does not stay`;
  }
  cluster.propose(leader, "x");
  cluster.run(50);
  return cluster.applied(leader).includes("x") ? undefined : `${leader} commits nothing`;
}

function complaintsAbout(
  ids: readonly string[],
  networks: readonly (readonly Link[])[],
  protection?: { readonly checkQuorum: boolean },
): readonly string[] {
  return networks.flatMap((cut) => {
    const complaint = complaintAbout(ids, cut, protection);
    return complaint === undefined
      ? []
      : [`${cut.map((link) => link.join(">")).join(" ")}: ${complaint}`];
  });
}

describe("partial network partitions", () => {
  const three = ["s1", "s2", "s3"];
  const networksOfThree = subsetsOf(
    bothWays([
      ["s1", "s2"],
      ["s1", "s3"],
      ["s2", "s3"],
    ]),
  );

  test("three servers handle every combination of one-way link failures", () => {
    expect(complaintsAbout(three, networksOfThree)).toEqual([]);
  });

  test("without CheckQuorum, a leader stays leader even if it can't send or can't receive", () => {
    const complaints = complaintsAbout(three, networksOfThree, { checkQuorum: false });
    expect(complaints.length).toBeGreaterThan(10);
  });

  test("five servers handle every combination of two-way link failures", () => {
    const ids = ["s1", "s2", "s3", "s4", "s5"];
    const pairs = ids.flatMap((a) => ids.filter((b) => a < b).map((b): Link => [a, b]));
    // Most of the 1,024 networks are the same apart from the server names, so a normal run only
    // checks a sample.
    const stride = byDepth({ normal: 7, deep: 1 });
    const networks = subsetsOf(pairs).filter((_, number) => number % stride === 0);
    expect(complaintsAbout(ids, networks.map(bothWays))).toEqual([]);
  });

  test("two servers that each reach only one other server don't disrupt the leader", () => {
    // This topology comes from Howard and Abraham, "Raft does not guarantee liveness in the face of
    // network faults". Servers s1, s2 and s3 are fully connected and s3 is the leader, but s4 can
    // only reach s2, and s5 can only reach s3.
    const cluster = new Cluster({ size: 5 });
    cluster.electThis("s3");
    const { term } = cluster.status("s3");
    for (const other of ["s1", "s3", "s5"]) cluster.cut("s4", other);
    for (const other of ["s1", "s2"]) cluster.cut("s5", other);
    cluster.run(10_000);
    expect(cluster.status("s3")).toMatchObject({ role: "leader", term });
  });

  test("without pre-vote and the leader lease, those two servers keep deposing the leader", () => {
    const cluster = new Cluster({ size: 5, protection: { preVote: false, leaderLease: false } });
    cluster.electThis("s3");
    const { term } = cluster.status("s3");
    for (const other of ["s1", "s3", "s5"]) cluster.cut("s4", other);
    for (const other of ["s1", "s2"]) cluster.cut("s5", other);
    cluster.run(10_000);
    expect(cluster.status("s3").term).toBeGreaterThan(term + 5);
  });
});
