// Servers find the valid chain in a bundle, in any order, and keep it while other chains expire.

import { renewedBundles } from "@quorate/testkit/certificates/bundles";
import { eventually } from "@quorate/testkit/eventually";
import { expect, test } from "vitest";
import { Files } from "./authority.ts";
import { type Actor, beat, Stage } from "./stage.ts";

const dayMs = 24 * 60 * 60 * 1000;
const bundlesOf = renewedBundles();
const first = bundlesOf({ name: "n1", uris: ["quorate://c-1/n1"] });
const second = bundlesOf({ name: "n2", uris: ["quorate://c-1/n2"] });
const cases = Object.entries(first).map(([name, own]) => [name, own, second[name] ?? own] as const);

function problemsOf(actors: readonly Actor[]): readonly object[] {
  const events = actors.flatMap((actor) => actor.events);
  return events.filter(({ type }) => /Rejected|condition|Disconnected/.test(type));
}

test.each(cases)("nodes connect, and stay connected, with %s", async (_name, own, other) => {
  using ownFiles = new Files(own);
  using otherFiles = new Files(other);
  await using stage = new Stage();
  let nowMs = Date.now();
  let readings = 0;
  const wallClock = (): number => {
    readings += 1;
    return nowMs;
  };
  const n1 = await stage.start("n1", { tls: { ...ownFiles.paths, reloadMs: 100, wallClock } });
  const n2 = await stage.start("n2", { tls: otherFiles.paths });
  const untilDelivered = (): Promise<void> =>
    eventually(() => {
      n2.transport.send(beat("n2", "n1"));
      expect(n1.messages.length).toBeGreaterThan(0);
    });
  expect(problemsOf([n1, n2])).toEqual([]);
  await untilDelivered();

  nowMs += 30 * dayMs;
  readings = 0;
  // Each read of the files reads the clock, and checks the open connections.
  await eventually(() => expect(readings).toBeGreaterThan(2));
  expect(problemsOf([n1, n2])).toEqual([]);
});
