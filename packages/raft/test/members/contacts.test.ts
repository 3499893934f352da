// Tests which messages are still admitted after their sender has started a new generation.

import { expect, test } from "vitest";
import type { Announcement } from "../../src/members/announcements/announcement.ts";
import { Contacts } from "../../src/members/announcements/contacts.ts";

/**
 * Returns a function that checks a message 20 s after its sender moved on to generation 2. The
 * sender has sent a heartbeat every second until `heardUntilMs`.
 */
function afterNewGeneration({ isLeader = true, heardUntilMs = 20_000 } = {}) {
  const contacts = new Contacts(() => true);
  const stamps = [1, 2].map((generation) => {
    const history = { generation, runs: [{ firstGeneration: 1, id: 7 }], marks: [100] };
    // The contact table doesn't read any of the other fields.
    const announcement = {
      clusterId: "c",
      sequence: generation,
      isLeader,
      history,
    } as unknown as Announcement;
    return contacts.record({ nodeId: "a", incarnation: "a1", announcement, isReply: true }, 0)
      ?.stamp;
  });
  for (let nowMs = 0; nowMs < heardUntilMs; nowMs += 1000) {
    contacts.identify({ type: "heartbeatRequest", from: "a", stamp: stamps[1] }, nowMs);
  }
  return (type: "appendRequest" | "appendResponse" | "voteResponse", generation: 1 | 2) => {
    const stamp = stamps[generation - 1] ?? 0;
    return contacts.identify({ type, from: "a", stamp }, 20_000) !== undefined;
  };
}

test("entries that were delayed by a slow link are admitted, but votes and acks aren't", () => {
  const isAdmitted = afterNewGeneration();
  expect(isAdmitted("voteResponse", 2)).toBe(true);
  expect(isAdmitted("appendRequest", 1)).toBe(true);
  expect(isAdmitted("appendResponse", 1)).toBe(false);
  expect(isAdmitted("voteResponse", 1)).toBe(false);
});

test("old entries aren't admitted once newer ones have arrived, since a VM was reverted", () => {
  const isAdmitted = afterNewGeneration();
  expect(isAdmitted("appendRequest", 2)).toBe(true);
  expect(isAdmitted("appendRequest", 1)).toBe(false);
});

test("old entries aren't admitted from a node that began the generation as a follower", () => {
  expect(afterNewGeneration({ isLeader: false })("appendRequest", 1)).toBe(false);
});

test("old entries aren't admitted once their leader has been silent, even if it's back", () => {
  const isAdmitted = afterNewGeneration({ heardUntilMs: 2000 });
  expect(isAdmitted("voteResponse", 2)).toBe(true);
  expect(isAdmitted("appendRequest", 1)).toBe(false);
});
