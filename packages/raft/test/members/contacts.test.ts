// Tests which messages are still admitted after their sender has started a new generation.

import { expect, test } from "vitest";
import type { Announcement } from "../../src/members/announcements/announcement.ts";
import { Contacts } from "../../src/members/announcements/contacts.ts";

/** Returns a function that checks a message 20 s after its sender moved on to generation 2. */
function afterNewGeneration() {
  const contacts = new Contacts(() => true);
  const stamps = [1, 2].map((generation) => {
    const history = { generation, runs: [{ firstGeneration: 1, id: 7 }], marks: [100] };
    // The contact table doesn't read any of the other fields.
    const announcement = {
      clusterId: "c",
      sequence: generation,
      history,
    } as unknown as Announcement;
    return contacts.record({ nodeId: "a", incarnation: "a1", announcement, isReply: true }, 0)
      ?.stamp;
  });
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
