// Tests how witness tickets are added to and removed from the configuration.
import { describe, expect, test } from "vitest";
import { isConfiguration } from "../../src/data/configuration.ts";
import type { Configuration, MembershipChange } from "../../src/index.ts";
import { elected, threeVoters } from "../rules/situations.ts";
import { LoneServer } from "../support/lone-server.ts";
import {
  acknowledge,
  configurationOf,
  followerIn,
  leaderOf,
  pair,
  storing,
  twoVoters,
} from "./pairs.ts";

const offer = { partner: "n2", ticket: "t1" };
const single = { voters: ["n1"], learners: ["n2", "n3"] };

describe("a ticket offer", () => {
  test("waits for the leader's first commit and is only used once", () => {
    const server = elected(storing(twoVoters));
    expect(server.raft.partner).toBe("n2");
    server.raft.offerTicket(offer);
    expect(configurationOf(server)).toEqual(twoVoters);
    acknowledge(server);
    expect(configurationOf(server)).toEqual(pair);
    server.raft.dropTicket("t1");
    acknowledge(server);
    acknowledge(server);
    expect(configurationOf(server)).toEqual(twoVoters);
  });

  test.each([undefined, { ...offer, partner: "n3" }, { ...offer, ticket: undefined }])(
    "doesn't add an entry after being replaced by %j",
    (later) => {
      const server = leaderOf(twoVoters);
      server.raft.offerTicket(offer);
      server.raft.offerTicket(later);
      server.messages();
      expect(server.raft.latestConfiguration.index).toBe(1);
    },
  );

  test("isn't used during a leadership transfer", () => {
    const server = leaderOf(twoVoters);
    server.raft.transferLeadership("n2");
    server.raft.offerTicket(offer);
    expect(configurationOf(server)).toEqual(twoVoters);
  });

  test("is kept if the change that would have used it is rejected", () => {
    const { raft } = leaderOf(single, { limits: { maxConfigurationBytes: 200 } });
    raft.requestPromotionTicket("n2");
    raft.offerTicket(offer);
    const promotion = { type: "promote", id: "n2" } as const;
    const addition = { type: "addLearner", id: "n".repeat(200) } as const;
    expect(raft.proposeConfiguration({ changes: [promotion, addition] })).toMatchObject({
      reason: "tooLarge",
    });
    expect(raft.partner).toBe("n2");
    raft.proposeConfiguration({ changes: [promotion] });
    expect(raft.latestConfiguration.configuration.ticket).toBe("t1");
  });

  test("survives a change to the learners, but is consumed by a promotion", () => {
    const server = leaderOf(single);
    server.raft.offerTicket(offer);
    server.raft.proposeConfiguration({ changes: [{ type: "remove", id: "n3" }] });
    acknowledge(server);
    server.raft.proposeConfiguration({ changes: [{ type: "promote", id: "n2" }] });
    expect(configurationOf(server).ticket).toBe("t1");
    server.raft.dropTicket("t1");
    for (let step = 0; step < 3; step++) {
      acknowledge(server);
      server.messages();
    }
    expect(configurationOf(server)).toEqual(twoVoters);
    expect(server.raft.latestConfiguration.index).toBe(6);
  });

  test("isn't used in a cluster with three voters", () => {
    const server = leaderOf(threeVoters);
    server.raft.offerTicket(offer);
    expect(configurationOf(server)).toEqual(threeVoters);
    expect(server.raft.partner).toBeUndefined();
  });
});

describe("a leader drops its ticket", () => {
  test("if its witness option is off", () => {
    expect(configurationOf(leaderOf(pair, { witness: false }))).toEqual(twoVoters);
  });

  test("only if the driver asks it to drop that particular ticket", () => {
    const server = leaderOf(pair);
    server.raft.dropTicket("t0");
    expect(configurationOf(server)).toEqual(pair);
  });

  test("only while the other voter is responding", () => {
    const server = leaderOf(pair);
    server.raft.reportDisconnect("n2", server.now);
    server.raft.dropTicket("t1");
    expect(configurationOf(server)).toEqual(pair);
    acknowledge(server);
    expect(configurationOf(server)).toEqual(twoVoters);
  });
});

describe("promoting a second voter", () => {
  const waiting: Configuration = { ...single, records: [{ id: "n2", promotes: true }] };
  const promoted = { voters: ["n1", "n2"], learners: ["n3"] };

  test("waits for a ticket and goes through a joint configuration", () => {
    const server = leaderOf(waiting);
    expect(configurationOf(server)).toEqual(waiting);
    expect(server.raft.partner).toBe("n2");
    server.raft.offerTicket(offer);
    expect(configurationOf(server)).toEqual({ ...promoted, outgoing: ["n1"], ticket: "t1" });
    acknowledge(server);
    expect(configurationOf(server)).toEqual({ ...promoted, ticket: "t1" });
  });

  test("goes ahead without a ticket if the witness is unusable", () => {
    const server = leaderOf(waiting);
    server.raft.offerTicket({ ...offer, ticket: undefined });
    expect(configurationOf(server)).toEqual(promoted);
  });

  test("is the only promotion that waits, and only if the witness option is on", () => {
    expect(leaderOf(promoted).raft.requestPromotionTicket("n3")).toBe(true);
    expect(leaderOf(single, { witness: false }).raft.requestPromotionTicket("n2")).toBe(true);
  });

  test("can't be requested on a follower", () => {
    expect(followerIn(promoted).raft.requestPromotionTicket("n3")).toBe(false);
  });

  test("waits until the learner has persisted the latest configuration", () => {
    const server = leaderOf(single);
    server.raft.proposeConfiguration({ changes: [{ type: "remove", id: "n3" }] });
    server.messages();
    server.raft.offerTicket(offer);
    expect(server.raft.requestPromotionTicket("n2")).toBe(false);
    expect(server.raft.partner).toBeUndefined();
    acknowledge(server);
    expect(server.raft.requestPromotionTicket("n2")).toBe(true);
  });

  test("keeps the same learner as the partner until that learner fails", () => {
    const { raft, now } = leaderOf(single);
    raft.requestPromotionTicket("n2");
    raft.requestPromotionTicket("n3");
    expect(raft.partner).toBe("n2");
    raft.reportDisconnect("n2", now);
    raft.requestPromotionTicket("n3");
    expect(raft.partner).toBe("n3");
  });

  test("switches partners if the offer for the first learner goes unused", () => {
    const { raft } = leaderOf(single);
    raft.requestPromotionTicket("n2");
    raft.offerTicket(offer);
    expect(raft.requestPromotionTicket("n3")).toBe(false);
    expect(raft.partner).toBe("n3");
  });
});

describe("a change", () => {
  const withLearner = { ...pair, learners: ["n3"] };
  const promote = (id: string): MembershipChange => ({ type: "promote", id });
  const remove = (id: string): MembershipChange => ({ type: "remove", id });

  test("to the learners keeps the ticket and doesn't need a joint configuration", () => {
    const server = leaderOf(withLearner);
    server.raft.proposeConfiguration({ changes: [remove("n3")] });
    expect(configurationOf(server)).toEqual(pair);
  });

  test.each([
    ["adds a third voter", withLearner, "n3", [promote("n3")]],
    ["replaces one of two voters", withLearner, "n3", [promote("n3"), remove("n2")]],
    ["replaces the only voter", single, "n2", [promote("n2"), remove("n1")]],
    ["replaces one voter with two", single, "n2", [promote("n2"), promote("n3"), remove("n1")]],
  ])("that %s uses a joint configuration without a ticket", (_, from, partner, changes) => {
    const server = leaderOf(from);
    server.raft.offerTicket({ partner, ticket: "t2" });
    server.raft.proposeConfiguration({ changes });
    expect(configurationOf(server).outgoing).toEqual(from.voters);
    expect(configurationOf(server).ticket).toBeUndefined();
  });
});

describe("a ticket is invalid", () => {
  test.each([
    { ...pair, ticket: "" },
    { ...pair, ticket: 1 },
    { ...pair, voters: ["n1"] },
    { ...pair, voters: ["n1", "n2", "n3"] },
    { ...pair, outgoing: ["n1", "n3"] },
  ])("in %j", (configuration) => {
    expect(isConfiguration(configuration)).toBe(false);
  });

  test("in the initial configuration", () => {
    expect(() => new LoneServer({ configuration: pair })).toThrow(
      expect.objectContaining({
        message: expect.stringContaining("can't include a ticket"),
        hint: expect.stringContaining("offerTicket"),
      }),
    );
  });

  test("in an offer if it's empty", () => {
    const { raft } = new LoneServer();
    expect(() => raft.offerTicket({ ...offer, ticket: "" })).toThrow(
      expect.objectContaining({
        message: "the ticket is invalid",
        hint: "use a short random string",
      }),
    );
  });
});
