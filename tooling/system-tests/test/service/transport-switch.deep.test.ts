// The combinations that transport-switch.e2e.test.ts leaves out. It also prints the longest pause
// in writes during a change of transport, next to that of as many plain rolling restarts.

import { initTls } from "@quorate/cli/tls/internal";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { expect, test } from "vitest";
import { SECRET } from "../../src/service/instances.ts";
import { Rollout, stepsOf } from "../../src/service/rollout.ts";
import { Site } from "../../src/service/site.ts";

const timeout = 900_000;
const tcp = { type: "tcp" };
const namings = ["members", "peers"] as const;

function thereAndBack({ url }: NatsServer) {
  const nats = { type: "nats", servers: [url] };
  return [...stepsOf(tcp, nats), ...stepsOf(nats, tcp)];
}

test.for(namings)(
  "with %s, no call fails while a cluster moves from TCP to NATS and back",
  { timeout },
  async (naming) => {
    await using broker = await NatsServer.start();
    const nats = { type: "nats", servers: [broker.url] };
    const rollout = await Rollout.start(naming);
    for (const step of stepsOf(tcp, nats)) await rollout.roll(step);
    expect(await rollout.transports()).toEqual(["nats", "nats", "nats"]);
    for (const step of stepsOf(nats, tcp)) await rollout.roll(step);
    expect(await rollout.transports()).toEqual(Array(3).fill(expect.stringMatching(/^tcp\S*$/)));
    await rollout.verify();
    expect(rollout.failures).toEqual([]);
  },
);

test.for(namings)(
  "with %s, killing the leader in every step loses nothing",
  { timeout },
  async (naming) => {
    await using broker = await NatsServer.start();
    const rollout = await Rollout.start(naming);
    for (const step of thereAndBack(broker)) {
      await rollout.roll(step, ["n1"]);
      await rollout.killLeader();
      await rollout.roll(step, ["n2", "n3"]);
    }
    await expect(rollout.verify()).resolves.toBeUndefined();
  },
);

test.for(namings)(
  "with %s, no call fails in plain restarts or a change",
  { timeout },
  async (naming) => {
    await using broker = await NatsServer.start();
    const rollout = await Rollout.start(naming);
    const steps = thereAndBack(broker);
    const [plain, changing]: [number[], number[]] = [[], []];
    for (const _ of steps) {
      await rollout.roll({ secret: SECRET });
      plain.push(rollout.takeLongestPauseMs());
    }
    for (const step of steps) {
      await rollout.roll(step);
      changing.push(rollout.takeLongestPauseMs());
    }
    process.stdout.write(`longest pauses in ms: ${JSON.stringify({ naming, plain, changing })}\n`);
    await rollout.verify();
    expect(rollout.failures).toEqual([]);
  },
);

/** Reserves a second peer port for each node. */
async function reservePorts({ cluster }: Rollout) {
  const site = await Site.create();
  const peerOf = (id: string): string => site.addressOf(id).peer;
  const pairs = cluster.members.map(({ id, peer }) => [portOf(peer), portOf(peerOf(id))]);
  return { peerOf, newPorts: Object.fromEntries(pairs) };
}

function portOf(address: string): number {
  return Number(address.split(":")[1]);
}

test("no call fails while named members move from a secret to TLS", { timeout }, async () => {
  const rollout = await Rollout.start("members");
  const { ids: nodes, members: listed } = rollout.cluster;
  const { peerOf, newPorts } = await reservePorts(rollout);
  const directory = temporaryDirectory();
  const made = await initTls({ directory, cluster: "demo", nodes, validDays: 1, renew: false });
  const tlsOf = (id: string) => {
    const { cert, key } = made.nodes.find((node) => node.id === id) ?? {};
    return { type: "tcp", tls: { ca: made.ca, cert, key } };
  };
  for (const sendOn of ["old", "new"]) {
    await rollout.roll((id) => ({ secret: SECRET, newTransport: tlsOf(id), newPorts, sendOn }));
  }
  const members = listed.map(({ id, url }) => [id, { peer: peerOf(id), http: url }]);
  await rollout.roll((id) => ({ transport: tlsOf(id), members: Object.fromEntries(members) }));
  await rollout.verify();
  expect(rollout.failures).toEqual([]);
});

test("no call fails while peers get a secret and another codec", { timeout }, async () => {
  const transport = { type: "tcp", insecure: true };
  const rollout = await Rollout.start("peers", { transport });
  const { cluster } = rollout;
  const { peerOf, newPorts } = await reservePorts(rollout);
  const codec = { type: "json" };
  const both = { transport, secret: SECRET, newTransport: tcp, newCodec: codec, newPorts };
  for (const sendOn of ["old", "new"]) await rollout.roll({ ...both, sendOn });
  await rollout.roll((id) => {
    const listen = { peer: peerOf(id), http: new URL(cluster.member(id).url).host };
    return { secret: SECRET, codec, peers: cluster.ids.map(peerOf), listen };
  });
  await rollout.verify();
  expect(rollout.failures).toEqual([]);
});
