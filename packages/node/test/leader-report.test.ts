// A follower requests the facts that only its leader has.

import { Site } from "@quorate/raft/fixtures";
import { expect, onTestFinished, test } from "vitest";
import { callTypes } from "../src/peer-calls.ts";
import { startCounting } from "./support/counting-node.ts";

async function startCluster() {
  const site = new Site(startCounting);
  onTestFinished(() => site.close());
  const nodes = await site.bootstrap(1);
  const follower = site.leader === nodes[0] ? nodes[1] : nodes[0];
  await site.run(1000);
  site.messages.length = 0;
  const requests = () =>
    site.messages.filter(
      (message) => message.type === "callRequest" && message.data[0] === callTypes.leaderReport,
    );
  return { site, follower, requests };
}

test("concurrent callers share one request, and a later caller sends its own", async () => {
  const { site, follower, requests } = await startCluster();
  const polls = [follower.leaderView(), follower.leaderView(), follower.writeRejections()];
  const view = { id: site.leader.id };
  expect(await site.settle(Promise.all(polls))).toMatchObject([view, view, []]);
  expect(requests()).toHaveLength(1);
  await site.settle(follower.leaderView());
  expect(requests()).toHaveLength(2);
});

test("a new leader is asked while a request to the previous leader is in flight", async () => {
  const { site, follower } = await startCluster();
  const previous = site.leader;
  const next = site.processes.find((each) => each !== previous && each !== follower);
  site.tamper = (message) =>
    message.type === "callRequest" && message.to === previous.id ? undefined : message;
  const pending = follower.leaderView();
  await site.settle(previous.raft.transferLeadership(next?.id));
  expect(await site.settle(follower.leaderView())).toMatchObject({ id: next?.id });
  expect(await site.settle(pending)).toBeUndefined();
});
