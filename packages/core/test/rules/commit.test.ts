// Single-input tests for the commit rules: when the commit index advances, and how that affects
// election backoff and proposal status.
import { expect, test } from "vitest";
import { completeOptions } from "../../src/data/options.ts";
import { commitUpTo } from "../../src/rules/commit.ts";
import { Server } from "../../src/state/server.ts";
import { logOf, LoneServer, restoredFrom } from "../support/lone-server.ts";
import { append, elected, following, heartbeat, threeVoters } from "./situations.ts";

test("the backoff of an election ends only with the commit of an entry of the new term", () => {
  const server = new LoneServer();
  const emptyLog = { lastLogIndex: 0, lastLogTerm: 0 };
  server.tell({
    type: "voteRequest",
    from: "n2",
    term: 2,
    ...emptyLog,
    isTransfer: false,
    backoffMs: 500,
  });
  server.tell({ ...append, term: 2, entries: logOf(1, 2), leaderCommit: 1 });
  expect(server.raft.status().electionBackoffMs).toBe(500);
  server.tell({ ...heartbeat, term: 2, commitIndex: 2 });
  expect(server.raft.status().electionBackoffMs).toBe(0);
});

test("a proposal whose index was compacted is not reported as lost", () => {
  const server = following();
  server.tell({ ...append, entries: logOf(1, 1), leaderCommit: 2 });
  server.raft.compact(2);
  expect(server.raft.proposalStatus({ index: 1, term: 1 })).toBe("indeterminate");
});

test("a commit beyond the end of the log violates an invariant", () => {
  const options = completeOptions({ id: "n1", configuration: threeVoters, random: () => 0.5 });
  const server = new Server(options, restoredFrom(logOf(1), 1));
  expect(() => commitUpTo(server, 2)).toThrow("commit of 2, but the log ends at 1");
});

test("a leader commits by acknowledgements only, and ignores a reported commit", () => {
  const server = elected();
  server.raft.reportCommitted({ index: 1, term: 1 });
  server.ready();
  expect(server.raft.status()).toMatchObject({ lastIndex: 1, commitIndex: 0 });
});

test("a reported commit without an entry is rejected with a remedy", () => {
  const { raft } = following();
  expect(() => raft.reportCommitted(undefined as never)).toThrow(
    expect.objectContaining({ hint: expect.stringContaining("lastCommitted") }),
  );
});
