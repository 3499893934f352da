// Tests which incarnations a cluster's first entry records, and that the leader rejects membership
// changes that could allow a second cluster to be bootstrapped.
import { describe, expect, test } from "vitest";
import type { Configuration, MembershipChange } from "../../src/index.ts";
import { logOf, LoneServer } from "../support/lone-server.ts";
import { expire } from "../support/lone-timer.ts";

const vote = { type: "voteResponse", from: "n2", term: 1, granted: true } as const;
const preVote = { ...vote, type: "preVoteResponse", term: 0, campaignTerm: 1 } as const;
const recordFor = (id: string) => ({ id, incarnation: `${id} a` });

test("a majority is enough to elect a server whose log doesn't record any incarnations", () => {
  const server = new LoneServer({ incarnation: "n1 a", log: logOf(1), term: 1 });
  expire(server);
  server.tell({ ...preVote, term: 1, campaignTerm: 2 }, "n2 a");
  server.tell({ ...vote, term: 2 }, "n2 a");
  expect(server.raft.isLeader).toBe(true);
});

test("a pre-vote response from before bootstrapping began doesn't vouch for a store", () => {
  const initialVoters = { voters: ["n1", "n2"], learners: [] };
  const configuration = { ...initialVoters, records: [recordFor("n1")] };
  const server = new LoneServer({ incarnation: "n1 a", configuration });
  expire(server);
  server.tell({ ...preVote, granted: false, reason: "hearsLeader" }, "n2 a");
  server.raft.setInitialVoters(initialVoters);
  server.tell({ type: "timeoutNow", from: "n2", term: 1 }, "n2 a");
  server.tell({ ...vote, term: 2 }, "n2 a");
  expect(server.raft.isLeader).toBe(false);
});

describe("the first entry", () => {
  test("doesn't record the store of a server that is no longer an initial voter", () => {
    const server = new LoneServer({ incarnation: "n1 a" });
    expire(server);
    server.tell({ ...preVote, from: "n3" }, "n3 a");
    server.raft.setInitialVoters({ voters: ["n1", "n2"], learners: [] });
    server.elect(new Map([["n2", "n2 a"]]));
    expect(server.raft.status().configuration.records).toEqual(["n1", "n2"].map(recordFor));
  });

  test("keeps the record of an initial voter that doesn't report an incarnation", () => {
    const record = { id: "n2", address: "host:2" };
    const configuration = { voters: ["n1", "n2"], learners: [], records: [record] };
    const server = new LoneServer({ incarnation: "n1 a", configuration });
    server.elect();
    expect(server.raft.status().configuration.records).toEqual([record, recordFor("n1")]);
  });
});

describe("a leader", () => {
  const three = { voters: ["n1", "n2", "n3"], learners: [] };
  const five = { voters: ["n1", "n2", "n3", "n4", "n5"], learners: [] };
  const readmit = (id: string) => ({ type: "readmit", id, incarnation: `${id} b` }) as const;
  const promised = (id: string) => ({ id, promotes: true });

  /**
   * Proposes `changes` on leader n1, which lists `initialVoters` as its initial voters. Returns
   * "accepted" or the reason for the rejection.
   */
  function verdict(
    configuration: Configuration,
    initialVoters: readonly string[],
    ...changes: readonly MembershipChange[]
  ): string {
    const server = new LoneServer({ configuration });
    server.elect();
    for (const from of configuration.voters.slice(1)) {
      server.tell({ type: "appendResponse", from, term: 1, accepted: true, matchIndex: 1 });
    }
    server.raft.reportInitialVoters(new Map([["n1", initialVoters]]));
    const result = server.raft.proposeConfiguration({ changes, force: true });
    return result.accepted ? "accepted" : result.reason;
  }

  test("only readmits initial voters while the other voters remain a minority", () => {
    expect(verdict(five, three.voters, readmit("n2"))).toBe("accepted");
    expect(verdict(five, three.voters, readmit("n2"), readmit("n3"))).toBe("listsTooFew");
  });

  test("readmits a voter even if a list of initial voters was already too short", () => {
    expect(verdict(five, ["n1"], readmit("n2"))).toBe("accepted");
  });

  test("won't combine other voter changes with a readmission while a list is too short", () => {
    expect(verdict(five, ["n1"], readmit("n2"), { type: "demote", id: "n3" })).toBe("listsTooFew");
  });

  test("checks the lists of initial voters when one voter replaces another", () => {
    const swap = [
      { type: "demote", id: "n3" },
      { type: "promote", id: "n4" },
    ] as const;
    expect(verdict({ ...three, learners: ["n4"] }, ["n1", "n3"], ...swap)).toBe("listsTooFew");
  });

  test("only counts a listed learner if it's waiting to be promoted", () => {
    const configuration = { voters: ["n1", "n3", "n4"], learners: ["n2", "n5"] };
    const waiting = { ...configuration, records: [promised("n2")] };
    const promotion = { type: "promote", id: "n5" } as const;
    expect(verdict(waiting, three.voters, promotion)).toBe("accepted");
    expect(verdict(configuration, three.voters, promotion)).toBe("listsTooFew");
  });

  test("never lets unlisted voters become a majority, even if listed learners are waiting", () => {
    const records = ["n2", "n3"].map(promised);
    const configuration = { voters: ["n1", "n4"], learners: ["n2", "n3", "n5"], records };
    expect(verdict(configuration, three.voters, { type: "promote", id: "n5" })).toBe("listsTooFew");
  });
});
