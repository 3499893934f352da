// Tests when a leader gives way because it's holding up the cluster, and when it stays.
import { describe, expect, test } from "vitest";
import { ScriptedLeader } from "../support/scripted-leader.ts";

type Fault = (leader: ScriptedLeader) => void;

/** Returns a leader that has been healthy for a second, and has just developed the fault. */
function faulty(fault: Fault, script?: ConstructorParameters<typeof ScriptedLeader>[0]) {
  const leader = new ScriptedLeader({ checkInvariants: false, ...script }).run(1000);
  fault(leader);
  return leader;
}

const slowDisk: Fault = (leader) => void (leader.writeMs = 300);
const stuckApply: Fault = (leader) => void (leader.applyMs = Infinity);
const deadAppendLane: Fault = (leader) => leader.setFollowers({ appendMs: Infinity });

/** Returns the node's response to a heartbeat from the next leader. */
function reportAt({ raft }: ScriptedLeader, now: number) {
  raft.ready();
  const header = { from: "n2", to: "n1", term: 2 };
  raft.step({ type: "heartbeatRequest", ...header, commitIndex: 0, round: 1 }, now);
  return raft.ready().messages.at(-1);
}

describe("a leader resigns after five seconds, and says what it was waiting for", () => {
  test.each<[string, Fault]>([
    ["state machine", stuckApply],
    ["acknowledge entries", deadAppendLane],
    ["acknowledge heartbeats", (leader) => leader.setFollowers({ heartbeatMs: Infinity })],
  ])("%s", (cause, fault) => {
    const leader = faulty(fault).run(4900);
    expect(leader.eventsOf("resigning")).toEqual([]);
    expect(leader.run(700).eventsOf("resigning")[0]?.detail).toContain(cause);
  });
});

test.each([
  [0, 6050],
  [1699, 6150],
  [1700, 6200],
])(
  "with a stuck `apply` and followers that lag %i ms, a leader resigns at %i ms",
  (lagMs, atMs) => {
    const leader = faulty(stuckApply);
    leader.setFollowers({ lagMs });
    expect(leader.run(6000, 50).eventsOf("resigning")[0]).toMatchObject({ atMs });
  },
);

test("a stall shows in the status at once, but is only judged when a heartbeat is due", () => {
  const leader = faulty(stuckApply).run(5010);
  expect(leader.raft.status().stall).toEqual({ cause: "stateMachine", ms: 5000 });
  expect(leader.run(100).eventsOf("resigning")).toMatchObject([{ atMs: 6050 }]);
});

test("a wait only counts if it's more than three times as long as the followers' lag", () => {
  const leader = faulty((each) => each.setFollowers({ lagMs: 100 }));
  leader.applyMs = 300;
  leader.run(6000).applyMs = 400;
  expect(leader.run(4000).eventsOf("resigning")).toEqual([]);
  expect(leader.run(2000).eventsOf("resigning")).not.toEqual([]);
});

test.each([
  [400, "state machine"],
  [410, "heartbeats"],
])(
  "with lost heartbeats, and an `apply` that gets stuck %i ms later, the leader blames: %s",
  (laterMs, cause) => {
    const leader = faulty((each) => each.setFollowers({ heartbeatMs: Infinity }));
    leader.run(laterMs).applyMs = Infinity;
    leader.raft.propose(new Uint8Array(10));
    expect(leader.run(6000).eventsOf("resigning")[0]?.detail).toContain(cause);
  },
);

test.each([
  [0, 2000],
  [1000, 5000],
])("if the followers lag %i ms, a leader with a stuck disk steps down at %i ms", (lagMs, atMs) => {
  const leader = faulty((each) => each.setFollowers({ lagMs }));
  leader.writeMs = Infinity;
  expect(leader.run(5000).eventsOf("steppedDown")).toMatchObject([{ reason: "diskStalled", atMs }]);
});

describe("a resigning leader", () => {
  test("makes one offer, then steps down and sits out the election for five seconds", () => {
    const leader = faulty(deadAppendLane).run(9000);
    expect(leader.eventsOf("transferStarted")).toHaveLength(1);
    const [{ reason, detail, atMs } = { atMs: 0 }] = leader.eventsOf("steppedDown");
    expect([reason, detail]).toEqual(["noProgress", "this node was holding up the cluster"]);
    expect(leader.run(5000).eventsOf("electionStarted").at(-1)?.atMs).toBeGreaterThan(atMs + 5000);
    expect(leader.eventsOf("electionStarted").filter((each) => each.atMs < atMs + 5000)).toEqual(
      [],
    );
  });

  test("tells a voter to start an election when it steps down, although none has caught up", () => {
    const { sent } = faulty(deadAppendLane).run(9000);
    expect(sent.filter(({ type }) => type === "timeoutNow")).toHaveLength(1);
  });

  test("tells the next leader that it has failed", () => {
    const report = reportAt(faulty(deadAppendLane).run(9000), 400_000);
    expect(report).toMatchObject({ unfitReason: "failedAsLeader" });
    expect(report?.type === "heartbeatResponse" && report.lagMs).toBeGreaterThan(4000);
  });

  test.each([
    [{ lagMs: 4000 }, {}, "n3"],
    [{ unfitReason: "failedAsLeader" }, {}, "n3"],
    [{ unfitReason: "failedAsLeader" }, { lagMs: 4000 }, "n2"],
    [{ unfitReason: "diskLow" }, { lagMs: 4000 }, undefined],
    [{ lagMs: 1000, slowWriteMs: 3000 }, { lagMs: 4000 }, undefined],
  ])("chooses between %j and %j: %s", (n2, n3, target) => {
    const leader = faulty(stuckApply);
    Object.assign(leader.followers, { n2, n3 });
    expect(leader.run(5200).eventsOf("transferStarted")[0]?.to).toBe(target);
  });

  test("keeps making offers, but doesn't step down, if the others need it for a majority", () => {
    const leader = faulty(stuckApply, { voters: 2 }).run(15_000);
    expect(leader.eventsOf("transferStarted")).toHaveLength(2);
    expect(leader.raft.isLeader).toBe(true);
  });
});

test.each([
  [{ unfitReason: "diskLow" }, {}, "n3"],
  [{ unfitReason: "diskLow" }, { unfitReason: "diskLow" }, undefined],
])("a leader with a full disk promptly chooses between %j and %j: %s", (n2, n3, target) => {
  const leader = faulty((each) => each.raft.reportHost({ isDiskLow: true, sendingBytes: 0 }));
  Object.assign(leader.followers, { n2, n3 });
  expect(leader.run(200).eventsOf("transferStarted")[0]?.to).toBe(target);
  expect(leader.raft.isLeader).toBe(true);
});

test("a leader with a full disk says so", () => {
  const leader = faulty((each) => each.raft.reportHost({ isDiskLow: true, sendingBytes: 0 }));
  expect(leader.run(200).eventsOf("resigning")[0]?.detail).toContain("space on this node's disk");
});

test.each([300, 1000, Infinity])(
  "a leader resigns if its writes take %d ms, even if `handsOverIfStalled` is off",
  (writeMs) => {
    const options = { handsOverIfStalled: false, timing: { diskStallMs: 60_000 } };
    const leader = faulty((each) => void (each.writeMs = writeMs), options);
    expect(leader.run(20_000).eventsOf("resigning")[0]?.detail).toContain("this node's disk");
  },
);

describe("a leader that steps down without resigning", () => {
  test("is unfit for 100 election timeouts if it lost its quorum", () => {
    const leader = faulty((each) =>
      each.setFollowers({ appendMs: Infinity, heartbeatMs: Infinity }),
    );
    leader.run(1000);
    expect(reportAt(leader, 30_000)).toHaveProperty("unfitReason", "failedAsLeader");
    expect(reportAt(leader, 34_000)).not.toHaveProperty("unfitReason");
  });

  test.each<[string, Fault]>([
    ["was suspended", ({ raft }) => raft.suspend()],
    ["handed over", ({ raft }) => void raft.transferLeadership("n2")],
    [
      "was demoted",
      ({ raft }) => void raft.proposeConfiguration({ changes: [{ type: "demote", id: "n1" }] }),
    ],
  ])("stays fit if it %s", (_, action) => {
    const report = reportAt(faulty(action).run(30), 2100);
    expect(report).toMatchObject({ type: "heartbeatResponse" });
    expect(report).not.toHaveProperty("unfitReason");
  });
});

test("an intermittent fault adds up", () => {
  const leader = faulty(() => {});
  for (const applyMs of [2000, 0, 2000, 0, 2000, 0, 2000]) {
    leader.applyMs = applyMs;
    leader.run(applyMs === 0 ? 6000 : 200);
  }
  expect(leader.run(2000).eventsOf("resigning")).not.toEqual([]);
});

test.each([true, false])(
  "a leader resigns if forwarded writes don't even reach it (adaptive: %s)",
  (adaptive) => {
    const leader = faulty((each) => void (each.commandBytes = 0), { timing: { adaptive } });
    leader.run(5000).setFollowers({ appendMs: Infinity, sendingBytes: 3000 });
    expect(leader.run(8000).eventsOf("resigning")[0]?.detail).toContain("MTU");
  },
);

test("a large backlog doesn't excuse a dead link for long", () => {
  const leader = faulty((each) => each.setFollowers({ appendMs: Infinity, sendingBytes: 8e6 }));
  for (let count = 0; count < 50; count += 1) leader.raft.propose(new Uint8Array(100_000));
  expect(leader.run(15_000).eventsOf("resigning")).not.toEqual([]);
});

test("a leader is allowed no time for sending entries to a follower that's down", () => {
  const leader = faulty((each) => each.setFollowers({ appendMs: Infinity }), { voters: 5 });
  leader.commandBytes = 0;
  leader.followers["n2"] = { appendMs: Infinity, heartbeatMs: Infinity };
  leader.run(500).raft.propose(new Uint8Array(250_000));
  // At 1 Mbit/s, each of the other three followers needs two seconds.
  expect(leader.run(11_000).eventsOf("resigning")).toEqual([]);
  expect(leader.run(1000).eventsOf("resigning")).not.toEqual([]);
});

describe("a leader stays", () => {
  const resignationsOf = (leader: ScriptedLeader) => leader.run(20_000).eventsOf("resigning");

  test("if one follower is nearly as slow as it is", () => {
    const leader = faulty(slowDisk);
    leader.followers["n2"] = { lagMs: 150 };
    expect(resignationsOf(leader)).toEqual([]);
  });

  test("if only one follower is cut off", () => {
    const leader = faulty((each) => void (each.followers["n2"] = { appendMs: Infinity }));
    expect(resignationsOf(leader)).toEqual([]);
  });

  test("if one follower is down while the other is slow to acknowledge entries", () => {
    const leader = faulty((each) => each.setFollowers({ appendMs: 6000 }));
    leader.followers["n2"] = { appendMs: Infinity, heartbeatMs: Infinity };
    expect(resignationsOf(leader)).toEqual([]);
  });

  test("while it sends a large entry at 1 Mbit/s", () => {
    const leader = faulty((each) => each.setFollowers({ appendMs: 14_400 }));
    leader.commandBytes = 0;
    leader.raft.propose(new Uint8Array(900_000));
    expect(resignationsOf(leader)).toEqual([]);
  });

  test("while acknowledgements wait behind large calls that its followers are forwarding", () => {
    const leader = faulty((each) => each.setFollowers({ appendMs: 7200, sendingBytes: 900_000 }));
    // The calls time out before they've arrived, so the followers stop reporting them.
    leader.run(5000).setFollowers({});
    expect(resignationsOf(leader)).toEqual([]);
  });

  test("for longer if its followers are forwarding large calls", () => {
    const resignedAt = (sendingBytes: number) => {
      const leader = faulty((each) => each.setFollowers({ appendMs: Infinity, sendingBytes }));
      return resignationsOf(leader)[0]?.atMs ?? Number.NaN;
    };
    expect(resignedAt(500_000) - resignedAt(0)).toBeGreaterThan(3500);
  });

  test("while its followers wait for calls that it has received", () => {
    const leader = faulty((each) => each.setFollowers({ appendMs: 200, sendingBytes: 10 }));
    leader.commandBytes = 0;
    expect(resignationsOf(leader)).toEqual([]);
  });

  test("if its followers have been far away from the start", () => {
    const leader = new ScriptedLeader({
      timing: { electionTimeoutMs: [150, 300], adaptive: true },
    });
    leader.raft.expectPause(1000, 1000);
    leader.setFollowers({ appendMs: 800, heartbeatMs: 800 });
    leader.run(2000).raft.expectPause(0, 0);
    expect(resignationsOf(leader)).toEqual([]);
    expect(leader.raft.isLeader).toBe(true);
  });

  test("if every disk fills up just after some reads", () => {
    const leader = faulty((each) => each.run(10).raft.readIndex());
    leader.run(10).raft.readIndex();
    leader.run(20).setFollowers({ unfitReason: "diskLow" });
    leader.raft.reportHost({ isDiskLow: true, sendingBytes: 0 });
    expect(resignationsOf(leader)).toEqual([]);
  });

  test.each<[string, Fault]>([
    ["network", deadAppendLane],
    ["disk", slowDisk],
  ])("if it waits for its %s during an announced pause", (_, fault) => {
    const leader = faulty(fault);
    leader.raft.expectPause(20_000, 0);
    expect(resignationsOf(leader)).toEqual([]);
  });

  test("if its work only looks slow because its event loop is busy", () => {
    const leader = faulty((each) => void (each.writeMs = 400), { timing: { adaptive: true } });
    expect(leader.run(60_000, 200).eventsOf("resigning")).toEqual([]);
    expect(leader.raft.isLeader).toBe(true);
  });

  test("if it's slow to apply entries but `handsOverIfStalled` is off", () => {
    expect(resignationsOf(faulty(stuckApply, { handsOverIfStalled: false }))).toEqual([]);
  });

  test("if it has been slow before, but only rarely", () => {
    const leader = faulty(() => {});
    for (const applyMs of [3000, 3000]) {
      leader.applyMs = applyMs;
      leader.run(200).applyMs = 0;
      leader.commandBytes = 0;
      leader.run(65_000, 50).commandBytes = 10;
    }
    expect(leader.eventsOf("resigning")).toEqual([]);
  });
});
