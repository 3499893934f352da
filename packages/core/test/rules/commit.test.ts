// Single-input tests for the commit rules: when the commit index advances, and how that affects
// election backoff and proposal status.
import { expect, test } from "vitest";
import { completeOptions } from "../../src/data/options.ts";
import { commitUpTo } from "../../src/rules/commit.ts";
import { Server } from "../../src/state/server.ts";
import { logOf, LoneServer, restoredFrom } from "../support/lone-server.ts";
import { append, elected, following, heartbeat, threeVoters } from "./situations.ts";

test("election backoff only ends once an entry from the new term commits", () => {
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

test("a proposal isn't reported as lost just because its index was compacted", () => {
  const server = following();
  server.tell({ ...append, entries: logOf(1, 1), leaderCommit: 2 });
  server.raft.compact(2);
  expect(server.raft.proposalStatus({ index: 1, term: 1 })).toBe("indeterminate");
});

test("committing past the end of the log violates an invariant", () => {
  const options = completeOptions({ id: "n1", configuration: threeVoters, random: () => 0.5 });
  const server = new Server(options, restoredFrom(logOf(1), 1));
  expect(() => commitUpTo(server, 2)).toThrow(/commit index 2 .* ends at index 1/);
});

test("a leader ignores reportCommitted and only commits on acknowledgements", () => {
  const server = elected();
  server.raft.reportCommitted({ index: 1, term: 1 });
  server.ready();
  expect(server.raft.status()).toMatchObject({ lastIndex: 1, commitIndex: 0 });
});

test("calling reportCommitted without an entry throws an error with a hint", () => {
  const { raft } = following();
  expect(() => raft.reportCommitted(undefined as never)).toThrow(
    expect.objectContaining({ hint: expect.stringContaining("lastCommitted") }),
  );
});
