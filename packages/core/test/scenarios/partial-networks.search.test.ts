// Every network of three servers with directed link failures, and every network of five with
// symmetric failures. If some server can exchange messages with a majority, a stable leader must
// commit. Otherwise no server may lead.
import { byDepth } from "@quorate/repo/depth";
import { describe, expect, test } from "vitest";
import { Cluster } from "../support/cluster.ts";

/** Short timeouts keep the many runs fast. */
const timing = { electionTimeoutMs: [30, 60], heartbeatMs: 10 } as const;
const TEN_TIMEOUTS_MS = 600;

type Link = readonly [from: string, to: string];

/** Returns every subset of the links. */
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

/** Returns the servers that can exchange messages with a majority. */
function centres(ids: readonly string[], cut: readonly Link[]): readonly string[] {
  const isCut = (from: string, to: string): boolean =>
    cut.some((link) => link[0] === from && link[1] === to);
  return ids.filter(
    (id) => ids.filter((other) => !isCut(id, other) && !isCut(other, id)).length * 2 > ids.length,
  );
}

/** Cuts these links while all logs are equal. Returns what goes wrong, or undefined. */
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

describe("partial networks", () => {
  const three = ["s1", "s2", "s3"];
  const networksOfThree = subsetsOf(
    bothWays([
      ["s1", "s2"],
      ["s1", "s3"],
      ["s2", "s3"],
    ]),
  );

  test("every failure of directed links between three servers", () => {
    expect(complaintsAbout(three, networksOfThree)).toEqual([]);
  });

  test("without CheckQuorum, a leader keeps its role even if it cannot send or cannot receive", () => {
    const complaints = complaintsAbout(three, networksOfThree, { checkQuorum: false });
    expect(complaints.length).toBeGreaterThan(10);
  });

  test("every failure of links between five servers", () => {
    const ids = ["s1", "s2", "s3", "s4", "s5"];
    const pairs = ids.flatMap((a) => ids.filter((b) => a < b).map((b): Link => [a, b]));
    // Most of the 1,024 networks differ only in the names of their servers.
    const stride = byDepth({ normal: 7, deep: 1 });
    const networks = subsetsOf(pairs).filter((_, number) => number % stride === 0);
    expect(complaintsAbout(ids, networks.map(bothWays))).toEqual([]);
  });

  test("two servers at the edge, each of which reaches only one of the middle, do not disturb the leader", () => {
    // From Howard and Abraham, "Raft does not guarantee liveness in the face of network faults".
    // Servers 1, 2 and 3 are connected, and 3 leads. Server 4 reaches only 2, and 5 only 3.
    const cluster = new Cluster({ size: 5 });
    cluster.electThis("s3");
    const { term } = cluster.status("s3");
    for (const other of ["s1", "s3", "s5"]) cluster.cut("s4", other);
    for (const other of ["s1", "s2"]) cluster.cut("s5", other);
    cluster.run(10_000);
    expect(cluster.status("s3")).toMatchObject({ role: "leader", term });
  });

  test("without PreVote and leader lease, the same two never let a leader stay", () => {
    const cluster = new Cluster({ size: 5, protection: { preVote: false, leaderLease: false } });
    cluster.electThis("s3");
    const { term } = cluster.status("s3");
    for (const other of ["s1", "s3", "s5"]) cluster.cut("s4", other);
    for (const other of ["s1", "s2"]) cluster.cut("s5", other);
    cluster.run(10_000);
    expect(cluster.status("s3").term).toBeGreaterThan(term + 5);
  });
});
