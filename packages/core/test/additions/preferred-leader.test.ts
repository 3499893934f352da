// Tests when a leader offers leadership to n2, which has a higher priority. The usual wait before
// an offer is ten maximum election timeouts, or 3000 ms.
import { describe, expect, test } from "vitest";
import { type Follower, ScriptedLeader } from "../support/scripted-leader.ts";

function preferring(n2: Follower = {}): ScriptedLeader {
  const leader = new ScriptedLeader({ preferred: "n2", checkInvariants: false });
  leader.followers["n2"] = n2;
  return leader;
}

const offersOf = (leader: ScriptedLeader) =>
  leader.eventsOf("transferStarted").map(({ atMs }) => atMs);
const excusesOf = (leader: ScriptedLeader) =>
  leader.eventsOf("preferredVoterSkipped").map(({ peer, detail }) => `${peer}: ${detail}`);

test("the first offer comes ten timeouts after the election", () => {
  const leader = preferring().run(3100);
  expect([offersOf(leader), excusesOf(leader)]).toEqual([[3000], []]);
});

test.each<[Follower, string]>([
  [{ heartbeatMs: Infinity }, "it isn't responding to heartbeats"],
  [{ appendMs: Infinity }, "it's still catching up"],
  [{ heartbeatMs: 600 }, "its network link is very slow"],
  [{ lagMs: 76 }, "it has recently been slow to store or apply entries"],
  [{ unfitReason: "diskLow" }, "its disk is nearly full"],
  [{ unfitReason: "failedAsLeader" }, "it recently failed as leader"],
])("a voter with %j is passed over, and the leader says once that %s", (n2, reason) => {
  const leader = preferring(n2).run(10_000);
  expect([offersOf(leader), excusesOf(leader)]).toEqual([[], [`n2: ${reason}`]]);
});

test("a new reason for passing over a voter is only given after ten timeouts", () => {
  const leader = preferring({ unfitReason: "diskLow" }).run(3100);
  leader.followers["n2"] = { unfitReason: "failedAsLeader" };
  const excuses = leader.run(4000).eventsOf("preferredVoterSkipped");
  expect(excuses.map(({ atMs }) => atMs)).toEqual([3000, 6000]);
});

test("a voter whose lag is just tolerable gets an offer", () => {
  expect(offersOf(preferring({ lagMs: 75 }).run(3100))).toEqual([3000]);
});

test("a voter is passed over while it's a few entries behind", () => {
  const leader = preferring().run(2000);
  leader.followers["n2"] = { appendMs: 250 };
  expect(offersOf(leader.run(3000))).toEqual([]);
});

test.each([
  [{ lagMs: 600 }, 1],
  [{ lagMs: 1000 }, 0],
  [{ lagMs: 300, unfitReason: "diskLow" }, 0],
  [{ lagMs: 300, unfitReason: "failedAsLeader" }, 0],
])("if the other nodes wait 300 ms, a voter with %j gets %i offers", (n2, count) => {
  const leader = preferring(n2);
  leader.followers["n3"] = { lagMs: 300 };
  leader.applyMs = 300;
  expect(offersOf(leader.run(4000))).toHaveLength(count);
});

test.each([
  [300, 0, 1],
  [600, 0, 0],
  [600, 100, 1],
  [610, 100, 0],
])("a voter that's %i ms away, when another is %i ms away, gets %i offers", (n2, n3, count) => {
  const leader = preferring({ heartbeatMs: n2 });
  leader.followers["n3"] = { heartbeatMs: n3 };
  expect(offersOf(leader.run(5000))).toHaveLength(count);
});

test("a distant voter is only compared with the voters that are still responding", () => {
  const leader = preferring({ heartbeatMs: 600 }).run(2000);
  expect(leader.raft.status().peers[0]).toMatchObject({ id: "n2", isFitToLead: false });
  leader.followers["n3"] = { heartbeatMs: Infinity, appendMs: Infinity };
  expect(leader.run(1000).raft.status().peers[0]).toMatchObject({ id: "n2", isFitToLead: true });
});

test("a voter that comes back has ten timeouts to measure its lag", () => {
  const leader = preferring({ heartbeatMs: Infinity }).run(5000);
  leader.followers["n2"] = {};
  expect(offersOf(leader.run(3100))).toEqual([8050]);
});

test("so does a voter that restarts too quickly to seem silent", () => {
  const leader = preferring({ unfitReason: "failedAsLeader" }).run(5020);
  leader.raft.reportDisconnect("n2", 0);
  leader.followers["n2"] = {};
  expect(offersOf(leader.run(3100))).toEqual([8050]);
});

describe("after a failed offer", () => {
  test("the wait doubles, up to six times", () => {
    const leader = preferring();
    leader.commandBytes = 0;
    const offers = offersOf(leader.run(192 * 3000, 50));
    const waits = offers.map((atMs, position) => (atMs - (offers[position - 1] ?? 0)) / 3000);
    expect(waits).toEqual([1, 2, 4, 8, 16, 32, 64, 64]);
    expect(excusesOf(leader)).toEqual(["n2: the last transfer to it failed"]);
  });

  test("an outage resets the wait", () => {
    const leader = preferring().run(10_000);
    leader.followers["n2"] = { heartbeatMs: Infinity };
    leader.run(1000).followers["n2"] = {};
    expect(offersOf(leader.run(3100))).toEqual([3000, 9000, 14_050]);
  });
});

test("a requested transfer avoids a voter that isn't fit to lead", () => {
  const leader = preferring({ unfitReason: "diskLow" }).run(100);
  expect(leader.raft.status().peers.map(({ isFitToLead }) => isFitToLead)).toEqual([false, true]);
  expect(leader.raft.transferLeadership()).toEqual({ accepted: true, to: "n3" });
});

test("a requested transfer settles for an unfit voter if there's no other", () => {
  const leader = preferring();
  leader.setFollowers({ unfitReason: "failedAsLeader" });
  expect(leader.run(100).raft.transferLeadership()).toEqual({ accepted: true, to: "n2" });
});

test("a voter that has stopped responding isn't fit to lead", () => {
  const leader = preferring({ heartbeatMs: Infinity, appendMs: Infinity }).run(1000);
  expect(leader.raft.status().peers.map(({ isFitToLead }) => isFitToLead)).toEqual([false, true]);
});
