// An operator's ways into a pair, with real processes and a real S3 server.

import { globSync } from "node:fs";
import { s3Credentials, S3Server, skipWithoutS3Server } from "@quorate/testkit/s3-server";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { afterEach, assert, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { Instances, soon } from "../../src/service/instances.ts";
import { Site } from "../../src/service/site.ts";

vi.setConfig({ testTimeout: 240_000 });
beforeEach(skipWithoutS3Server);
afterEach(() => void vi.unstubAllEnvs());

const both = ["n1", "n2"];

async function prepare({ usesNats = false, isNamed = false }) {
  const bucket = await S3Server.start();
  onTestFinished(() => bucket[Symbol.asyncDispose]());
  const broker = usesNats ? await NatsServer.start() : undefined;
  onTestFinished(() => broker?.[Symbol.asyncDispose]());
  for (const [name, value] of Object.entries(s3Credentials)) vi.stubEnv(name, value);
  const site = await Site.create();
  const instances = new Instances(site);
  const archive = bucket.urlOf("production");
  const transport = broker && { type: "nats", servers: [broker.url] };
  site.env["QUORATE_ARCHIVE"] = archive;

  const memberAt = (id: string) => ({ peer: site.addressOf(id).peer, http: instances.urlOf(id) });
  const configure = (places: readonly string[], keys: object = {}): void => {
    const members = Object.fromEntries(places.map((id) => [id, memberAt(id)]));
    const peers = places.map((id) => memberAt(id).peer);
    const placement = isNamed ? { members } : { peers };
    site.configure("~/cluster.json", {
      archive,
      archiveKey: "none",
      transport,
      ...placement,
      ...keys,
    });
  };
  const flagsOf = (place: string) => (isNamed ? ` --id ${place}` : "");
  const start = (place: string, folder = "data"): void =>
    instances.start(place, `--data ~/${folder}-${place}${flagsOf(place)}`);
  const addSecond = async (folder?: string): Promise<void> => {
    start("n2", folder);
    const { peer, http } = memberAt("n2");
    if (isNamed) await site.quorate(`members add n2 --peer ${peer} --http ${http} --wait`);
  };
  return { bucket, site, instances, configure, flagsOf, start, addSecond };
}

/** Waits until the pair tolerates a failure. Resolves with the place of its leader. */
function leaderOfWhole(instances: Instances): Promise<string> {
  return soon(async () => {
    for (const place of both) {
      const response = await fetch(`${instances.urlOf(place)}/metrics`);
      if (/^quorate_tolerated_failures\S* 1$/m.test(await response.text())) return place;
    }
    return assert.fail(`the pair is not whole: ${instances.log.slice(-3000)}`);
  });
}

function untilArchived(instances: Instances): Promise<void> {
  return soon(async () => {
    const leader = await leaderOfWhole(instances);
    const response = await fetch(`${instances.urlOf(leader)}/v1/status`);
    expect(await response.json()).toMatchObject({ archive: { lagMs: 0 } });
  });
}

async function killLeader(instances: Instances): Promise<string> {
  const leader = await leaderOfWhole(instances);
  await instances.stop([leader], "SIGKILL");
  return leader;
}

test.each([
  { usesNats: false, isNamed: false },
  { usesNats: false, isNamed: true },
  { usesNats: true, isNamed: false },
  { usesNats: true, isNamed: true },
])("a new pair survives the loss of each leader: %j", async (variant) => {
  const { site, instances, configure, start } = await prepare(variant);
  configure(both, { witness: true });
  for (const place of both) start(place);

  const killed = await killLeader(instances);
  await site.quorate("counter add hits");
  start(killed);
  await killLeader(instances);

  expect(await site.quorate("counter add hits")).toBe("2\n");
  expect(instances.log).not.toContain("odd number");
});

test.each([
  { usesNats: true, isNamed: false },
  { usesNats: false, isNamed: true },
])("one node becomes a pair with one restart, and serves meanwhile: %j", async (variant) => {
  const { site, instances, configure, start, addSecond } = await prepare(variant);
  configure(["n1"], { voters: 1 });
  start("n1");
  await instances.ready("n1");
  await site.quorate("counter add hits");
  await instances.stop(["n1"], "SIGTERM");

  configure(both, { witness: true });
  start("n1");
  await instances.ready("n1");
  await site.quorate("counter add hits");
  await addSecond();
  await killLeader(instances);

  expect(await site.quorate("counter add hits")).toBe("3\n");
});

test.each([
  { isNamed: false, command: "restore --data ~/new-n1" },
  { isNamed: true, command: "restore --data ~/new-n1" },
  { isNamed: true, command: "recover --data ~/data-n1 --into ~/new-n1 --yes" },
])("a pair forms again from data with a ticket: %j", async (variant) => {
  const { bucket, site, instances, configure, flagsOf, start, addSecond } = await prepare(variant);
  configure(both, { witness: true });
  for (const place of both) start(place);
  await leaderOfWhole(instances);
  await site.quorate("counter add hits");
  await site.quorate("snapshot save ~/saved");
  await untilArchived(instances);
  await instances.stop(both, "SIGKILL");
  const witnessFiles = () => globSync("**/witness/*/*/*", { cwd: bucket.directory });
  const before = witnessFiles();

  expect(site.read("~/saved")).toContain('"ticket":');
  expect(await site.quorate("archive list")).not.toContain("witness");
  expect(await site.quorate("archive verify")).not.toContain("witness");
  expect(await site.quorate("recover --data ~/data-n2 --into ~/no", /./)).toContain(
    "two-node cluster",
  );
  await site.quorate(variant.command + flagsOf("n1"));
  expect(before).not.toEqual([]);
  expect(witnessFiles()).toEqual(before);

  start("n1", "new");
  await instances.ready("n1");
  await addSecond("new");
  await killLeader(instances);
  expect(await site.quorate("counter add hits")).toBe("2\n");
});

test.each([false, true])("a deploy of a pair keeps its data (named: %s)", async (isNamed) => {
  const { site, instances, configure, start } = await prepare({ isNamed });
  configure(both, { witness: true });
  for (const place of both) start(place);

  for (const place of both) {
    await leaderOfWhole(instances);
    expect(await instances.stop([place], "SIGTERM")).toEqual([0]);
    await site.quorate("counter add hits");
    start(place);
  }
  await leaderOfWhole(instances);
  expect(await instances.stop(both, "SIGTERM")).toEqual([0, 0]);
  for (const place of both) start(place);
  await killLeader(instances);

  expect(await site.quorate("counter add hits")).toBe("3\n");
});
