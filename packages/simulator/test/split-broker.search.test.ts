// The limit that `simulateDeploys` stays within: a lasting split of the broker, with `voters` empty
// nodes on each half. See "Limits" in docs/deploy/nats.md.

import { expect, test } from "vitest";
import { Site } from "../src/deploys/site.ts";
import { SeededRandom } from "../src/world/random.ts";

/** Two clusters are expected here, and a report of them would end the run. */
class TolerantSite extends Site {
  override report(): void {}
}

test("the two clusters of a split broker stop their writes when the split ends", async () => {
  const site = new TolerantSite(new SeededRandom(1), { usesBroker: true });
  const writesWithin = async (ms: number) => {
    const before = site.writes.acknowledged;
    await site.sleep(ms);
    return site.writes.acknowledged - before;
  };
  const splitAndHeal = async () => {
    site.startMany(3);
    site.network.cutOff(site.startMany(3).map(({ options }) => options.address));
    await site.sleep(10_000);
    const { clusters } = site.writes;
    site.network.cutOff([]);
    await site.sleep(5000);
    return { clusters, laterWrites: await writesWithin(10_000) };
  };

  const result = splitAndHeal().finally(() => site.world.stop());
  await site.world.run(Number.POSITIVE_INFINITY);

  expect(await result).toEqual({ clusters: 2, laterWrites: 0 });
});
