// The permissions in the README are sufficient for a server, and prevent others from impersonating
// it.

import { readFileSync } from "node:fs";
import { connect } from "@nats-io/transport-node";
import { plainCodec } from "@quorate/conformance";
import { eventually } from "@quorate/testkit/eventually";
import { skipWithoutNatsServer } from "@quorate/testkit/provide-nats-server";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { beat, eventsOf, plainRoundsOf, Stage } from "./stage.ts";

beforeEach(skipWithoutNatsServer);

const readme = readFileSync(new URL("../README.md", import.meta.url), "utf8");
/**
 * The broker's configuration in the README, with its cluster's name replaced by the one of these
 * tests.
 */
const config = (/```hcl\n([^]*?)```/.exec(readme)?.[1] ?? "").replaceAll(
  "raft.orders.",
  "raft.c-1.",
);

function serversFor(stage: Stage, user: string): string {
  return `nats://${user}:secret-of-${user}@127.0.0.1:${stage.broker.port}`;
}

test("servers with the permissions of the README exchange messages", async () => {
  await using stage = await Stage.open(config);
  const n1 = await stage.start("n1", { servers: serversFor(stage, "n1") });
  const n2 = await stage.start("n2", { servers: serversFor(stage, "n2") });
  await stage.untilDelivered(n1, n2);
  await stage.untilDelivered(n2, n1);
  expect([...n1.events, ...n2.events].map(({ type }) => type)).toEqual([
    "brokerConnected",
    "brokerConnected",
  ]);
});

test("the broker discards a message that is published as another server, and the sender reports that", async () => {
  await using stage = await Stage.open(config);
  const n1 = await stage.start("n1", { servers: serversFor(stage, "n1") });
  const n2 = await stage.start("n2", { servers: serversFor(stage, "n2") });
  const pretender = await connect({ servers: stage.broker.url, user: "n3", pass: "secret-of-n3" });
  onTestFinished(() => pretender.close());
  const message = beat("n1", "n2", 1);
  pretender.publish(
    "raft.c-1.n2.n1",
    plainCodec().encode({ clusterName: "c-1", incarnation: "x", message }),
  );
  await pretender.flush();
  await stage.untilDelivered(n1, n2);
  expect(plainRoundsOf(n2)).toEqual([]);
  expect(eventsOf(n2, "garbageReceived")).toEqual([]);
});

test("start rejects with the missing permission if a server has the login of another server", async () => {
  await using stage = await Stage.open(config);
  const n1 = stage.prepare("n1", { servers: serversFor(stage, "n2") });
  await expect(n1.start()).rejects.toMatchObject({
    code: "QUORATE_BROKER_FAILED",
    details: { reason: "rejected" },
    message: expect.stringMatching(`${stage.broker.url} .* subscribe to "raft\\.c-1\\.n1\\.\\*"`),
    cause: expect.objectContaining({ name: "PermissionViolationError" }),
  });
});

test("a wrong password ends the start with a clear rejection that does not repeat it", async () => {
  await using stage = await Stage.open(config);
  const n1 = stage.prepare("n1", { servers: `nats://n1:guess@127.0.0.1:${stage.broker.port}` });
  const error = await n1.start().catch((reason: unknown) => reason);
  expect(error).toMatchObject({
    code: "QUORATE_BROKER_FAILED",
    details: { reason: "rejected" },
    message: expect.stringContaining(
      `${stage.broker.url} rejected the login (inbox "raft.c-1.n1.*"): `,
    ),
    cause: expect.objectContaining({ name: "AuthorizationError" }),
  });
  expect(`${String(error)} ${JSON.stringify(n1.events)}`).not.toContain("guess");
});

test("a login that is rejected after a restart is reported once, and retried until it is accepted", async () => {
  await using stage = await Stage.open(config);
  const n1 = await stage.start("n1", { servers: serversFor(stage, "n1") });
  const n2 = await stage.start("n2", { servers: serversFor(stage, "n2") });
  await stage.broker.configure(config.replaceAll("secret-of-", "other-secret-of-"));
  await stage.broker.restart();
  await eventually(() =>
    expect(eventsOf(n1, "brokerUnreachable")).toMatchObject([
      { code: "QUORATE_BROKER_FAILED", reason: "rejected" },
    ]),
  );
  await stage.broker.configure(config);
  await stage.broker.restart();
  await stage.untilDelivered(n1, n2);
  expect(eventsOf(n1, "brokerUnreachable")).toHaveLength(1);
});

test("a rejected publication is reported with its peer", async () => {
  const restricted = config.replace('publish: ["raft.c-1.*.n1"]', 'publish: ["raft.c-1.n3.n1"]');
  expect(restricted).not.toBe(config);
  await using stage = await Stage.open(restricted);
  const n1 = await stage.start("n1", { servers: serversFor(stage, "n1") });
  n1.transport.send(beat("n1", "n2", 1));
  await eventually(() =>
    expect(eventsOf(n1, "peerUnreachable")).toMatchObject([
      {
        peer: "n2",
        code: "QUORATE_BROKER_FAILED",
        reason: "rejected",
        detail: expect.stringContaining("raft.c-1.n2.n1"),
      },
    ]),
  );
});

test("a connection after several rejected logins is reported once", async () => {
  await using stage = await Stage.open(config);
  let logins = 0;
  const authenticator = () => {
    logins += 1;
    return { user: "n1", pass: logins === 1 || logins > 4 ? "secret-of-n1" : "wrong" };
  };
  const n1 = await stage.start("n1", { authenticator });
  await stage.broker.restart();
  const n2 = await stage.start("n2", { servers: serversFor(stage, "n2") });
  await stage.untilDelivered(n1, n2);
  expect(eventsOf(n1, "brokerDisconnected")).toHaveLength(1);
  expect(eventsOf(n1, "brokerConnected")).toHaveLength(2);
});
