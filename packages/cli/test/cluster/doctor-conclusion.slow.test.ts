// The conclusion and exit code of `quorate doctor` account for every problem that it lists.

import type { TransportEvent } from "@quorate/contracts";
import { dropped } from "@quorate/server/fixtures";
import { expect, test } from "vitest";
import { OperatedCluster } from "../support/operated-cluster.ts";

const ALL_CLEAR = "No conditions need attention.";
const failure = { code: "QUORATE_DECODE_FAILED", detail: "unknown type 17" } as const;
const rejection = {
  type: "peerRejected",
  from: "10.0.0.9:4000",
  code: "QUORATE_UNAUTHENTICATED",
  detail: "wrong secret",
} as const;

test.each<[string, TransportEvent]>([
  ["a closed connection", { type: "peerDisconnected", peer: "n1", ...failure }],
  ["data from a peer", { type: "garbageReceived", from: "a subject", peer: "n1", ...failure }],
])("a decoding failure in %s is the cause, even after a reconnection", async (_name, event) => {
  await using cluster = await OperatedCluster.start();
  cluster.report("n3", event);
  cluster.report("n3", { type: "peerConnected", peer: "n1" });
  await cluster.clock.run(100);

  const { exitCode, stdout } = await cluster.cli(["doctor"]);
  expect(stdout).toMatch(/^Cause \(on n3\): QUORATE_DECODE_FAILED: .*unknown type 17.*changelog/);
  expect(stdout).not.toContain(ALL_CLEAR);
  expect(exitCode).toBe(1);
});

test.each<[string, TransportEvent]>([
  ["an incident", { type: "incident", code: "QUORATE_BROKER_FAILED", detail: "no permission" }],
  ["an oversized message", { ...dropped, lane: "control", reason: "tooLarge" }],
  ["a rejected node", { ...rejection, peer: "n4" }],
])("%s needs attention for ten minutes", async (_name, event) => {
  await using cluster = await OperatedCluster.start();
  cluster.report("n3", event);
  await cluster.clock.run(100);

  const { exitCode, stdout } = await cluster.cli(["doctor", "-o", "json"]);
  expect(JSON.parse(stdout).findings).toMatchObject([{ node: "n3" }]);
  expect(exitCode).toBe(1);

  await cluster.clock.run(600_000);
  expect(await cluster.cli(["doctor"])).toMatchObject({ exitCode: 0 });
});

test.each<[string, TransportEvent]>([
  ["garbage from a stranger", { type: "garbageReceived", from: "10.0.0.9:4000", ...failure }],
  ["garbage from a non-member", { type: "garbageReceived", from: "n1", peer: "n9", ...failure }],
  ["a rejection of a peer that has since joined", { ...rejection, peer: "n2" }],
  ["a rejection of an anonymous caller", rejection],
  ["a finished wait for a port", { type: "incident", code: "QUORATE_ADDRESS_IN_USE", detail: "" }],
  ["a newer peer", { type: "incident", code: "QUORATE_PEER_NEWER", peer: "n1", detail: "" }],
])("%s doesn't need attention", async (_name, event) => {
  await using cluster = await OperatedCluster.start();
  cluster.report("n3", event);
  await cluster.clock.run(100);
  const stdout = expect.stringContaining(ALL_CLEAR);
  expect(await cluster.cli(["doctor"])).toMatchObject({ exitCode: 0, stdout });
});

test("a node that isn't ready needs attention, although it has no condition", async () => {
  await using cluster = await OperatedCluster.start();
  cluster.loses = ({ type, from }) => type === "pingRequest" && from === "n3";
  const stdout = expect.stringMatching(/^Cause \(on n3\): the node isn't ready: .*can't forward/);
  expect(await cluster.cli(["doctor"])).toMatchObject({ exitCode: 1, stdout });
});

test("events that can't be fetched need attention", async () => {
  await using cluster = await OperatedCluster.start();
  const { exitCode, stdout } = await cluster.cli(["doctor"], (url) => {
    if (url.endsWith("/n3/diagnostics")) throw new TypeError("fetch failed");
  });
  expect(stdout).toContain("n3  failed to fetch the node's events and metrics");
  expect(exitCode).toBe(1);
});
