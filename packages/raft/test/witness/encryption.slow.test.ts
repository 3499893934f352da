// Tests that a pair's claims and history checks don't depend on the archive's encryption key.

import { beforeEach, describe, expect, test } from "vitest";
import { newKey, otherKey, useSynchronousCrypto } from "../support/archive-keys.ts";
import { codesOf, hasLed, Pair } from "../support/pair.ts";

beforeEach(useSynchronousCrypto);

async function encryptedPair() {
  const pair = new Pair();
  const [leader, follower] = await pair.form(() => ({ archiveKey: newKey }));
  await pair.archiveHit(leader);
  return { pair, leader, follower };
}

describe.each([
  { fault: "none as its key", archiveKey: "none" },
  { fault: "the wrong key", archiveKey: otherKey },
])("a node with $fault", ({ archiveKey }) => {
  test("takes over from a failed leader, but doesn't upload", async () => {
    const { pair, leader, follower } = await encryptedPair();
    await pair.crash([follower]);
    const survivor = await pair.restart(follower, { archiveKey });
    await pair.run(10_000);
    await pair.whole();
    const { archivedIndex } = pair;

    await pair.crash([leader]);
    await pair.until(() => hasLed(survivor));
    await pair.settle(survivor.hit());
    await pair.run(5000);

    const { archive } = survivor.raft.currentStatus();
    expect(archive?.conditions).toMatchObject([{ reason: "denied" }]);
    expect(pair.archivedIndex).toBe(archivedIndex);
  });

  test.each([true, false])("doesn't lead from an outdated disk (alone: %s)", async (wasAlone) => {
    const { pair, leader, follower } = await encryptedPair();
    if (wasAlone) await pair.crash([follower]);
    await pair.settle(leader.hit());
    const disk = structuredClone(leader.disk);
    await pair.archiveHit(leader);
    await pair.crash();

    const copy = await pair.restart(leader, { disk, archiveKey });
    await pair.run(12_000);

    expect(hasLed(copy)).toBe(false);
    const reason = wasAlone ? "archiveAhead" : "partnerRanAlone";
    expect(codesOf(copy)).toEqual([`QUORATE_NO_LEADER/${reason}`]);
  });

  test("doesn't lead a cluster that has been replaced by a restore", async () => {
    const { pair, leader } = await encryptedPair();
    const { clusterId } = leader.raft;
    await pair.crash();
    pair.objects.set(`descents/first-${clusterId}-2-${clusterId}-2-0`, new Uint8Array(0));
    pair.addSegment("first", 3);

    const node = await pair.restart(leader, { archiveKey });
    await pair.run(12_000);

    expect(hasLed(node)).toBe(false);
  });
});
