// Tests what goes into the next storage write, and which entries count as durable after truncations
// and snapshots.
import { describe, expect, test } from "vitest";
import { InvariantViolation } from "../../src/index.ts";
import type { Server } from "../../src/state/server.ts";
import { bareServer, beginWrite } from "../support/bare-server.ts";
import { entryOf, logOf } from "../support/lone-server.ts";

/**
 * Returns a server with one pending write (sequence number 1), which contains three entries from
 * term 1.
 */
function writingThree(): Server {
  const server = bareServer();
  server.append(logOf(1, 1, 1));
  nextWrite(server);
  return server;
}

function nextWrite({ durability, log, now }: Server) {
  return durability.takeWrite(log, now);
}

function installSnapshot({ durability, log }: Server, index: number, term: number): void {
  durability.rebased(index, { keepsTail: log.contains({ index, term }) });
  log.rebase({ index, term });
}

describe("a truncation", () => {
  test("is persisted even if there are no new entries", () => {
    const server = writingThree();
    server.truncateFrom(3);
    expect(nextWrite(server)).toEqual({ sequence: 2, truncateFrom: 3, entries: [] });
  });

  test("doesn't need a write if the entries were never persisted", () => {
    const server = writingThree();
    server.append([entryOf(4, 1)]);
    server.truncateFrom(4);
    expect(nextWrite(server)).toBeUndefined();
  });

  test("is merged with an earlier truncation that hasn't been written yet", () => {
    const server = writingThree();
    server.truncateFrom(3);
    server.truncateFrom(2);
    expect(nextWrite(server)?.truncateFrom).toBe(2);
  });
});

describe("a snapshot", () => {
  test.each([
    ["that ends before a truncation keeps it", 1, 1, { truncateFrom: 2, entries: [entryOf(2, 2)] }],
    ["that reaches a pending truncation cancels it", 2, 2, undefined],
    ["that replaces the log cancels every pending truncation", 1, 3, undefined],
  ])("%s", (_, index, term, write) => {
    const server = writingThree();
    server.truncateFrom(2);
    server.append([entryOf(2, 2)]);
    installSnapshot(server, index, term);
    expect(nextWrite(server)).toEqual(write && { sequence: 2, ...write });
  });

  test("makes its own entries durable, while later ones wait for the pending write", () => {
    const server = writingThree();
    installSnapshot(server, 2, 1);
    expect(server.durability.durableIndex).toBe(2);
    server.durability.completed(1, 0);
    expect(server.durability.durableIndex).toBe(3);
  });

  test("that replaces the log stops a pending write from advancing the durable index", () => {
    const server = writingThree();
    installSnapshot(server, 2, 2);
    server.durability.completed(1, 0);
    expect(server.durability.durableIndex).toBe(2);
  });
});

describe("a write completion", () => {
  test("doesn't make a later write's entries durable", () => {
    const server = writingThree();
    server.append([entryOf(4, 1)]);
    nextWrite(server);
    server.durability.completed(1, 0);
    expect(server.durability.durableIndex).toBe(3);
  });

  test.each([
    ["late", 1],
    ["a duplicate", 2],
    ["for a write that was never issued", 4],
  ])("is ignored if it's %s", (_, sequence) => {
    const server = writingThree();
    const { durability } = server;
    const second = beginWrite(server);
    const third = beginWrite(server);
    durability.completed(second, 10);
    durability.completed(sequence, 20);
    expect(durability.isDurable(second)).toBe(true);
    expect(durability.isDurable(third)).toBe(false);
    expect(durability.waitingSince).toBe(10);
  });
});

test("evicting an entry before it's written stops the server", () => {
  const server = bareServer();
  server.append(logOf(1));
  server.log.evict(1, 0);
  expect(() => nextWrite(server)).toThrow(new InvariantViolation("an unwritten entry is missing"));
});
