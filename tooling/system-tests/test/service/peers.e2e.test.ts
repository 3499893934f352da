// Real processes with one configuration: a list of peers or a DNS name, and a secret.

import type { ListedMember } from "@quorate/server/http";
import { startDnsServer } from "@quorate/testkit/dns-server";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { expect, test, vi } from "vitest";
import { Instances, places, SECRET, soon } from "../../src/service/instances.ts";
import { Site } from "../../src/service/site.ts";

vi.setConfig({ testTimeout: 240_000 });

test("nodes bootstrap a cluster, replace a lost disk, and grow from a restored backup", async () => {
  const site = await Site.create();
  const instances = new Instances(site);
  instances.start("n1", "--data ~/n1");
  const waiting = () => site.quorate("doctor", /./);
  await soon(async () => expect(await waiting()).toMatch(/Cause\b.*127\.0\.0\.1:\d+/));
  for (const place of ["n2", "n3"]) instances.start(place, `--data ~/${place}`);
  const initialVoters = await instances.settled();
  expect(instances.log).toContain(`"node":"${initialVoters[0]?.name}"`);

  // Any instance accepts writes and membership changes, because followers forward them.
  for (const { id, http } of initialVoters) {
    await site.quorate(`counter add hits --endpoints ${http}`);
    const init = { method: "PATCH", body: '{"priority":1}', redirect: "error" } as const;
    const headers = { "content-type": "application/json" };
    const url = `${http}/v1/cluster/members/${id}`;
    const { members } = await soon(async () => {
      const response = await fetch(url, { ...init, headers });
      expect(response.status).toBe(200);
      return (await response.json()) as { members: ListedMember[] };
    });
    expect(members).toContainEqual(expect.objectContaining({ id, priority: 1 }));
  }

  expect(await instances.stop(["n1"], "SIGTERM")).toEqual([0]);
  instances.start("n1", "--data ~/empty");
  const voters = await instances.settled();
  expect(
    voters.filter(({ id }) => initialVoters.some((initialVoter) => initialVoter.id === id)),
  ).toHaveLength(2);
  await site.quorate("backup ~/backups");
  await site.quorate("snapshot save ~/saved");
  const shown = await site.quorate("doctor --bundle ~/bundle", /./);
  expect(shown + site.read("~/bundle") + instances.log).not.toContain(SECRET.slice(0, 12));

  await instances.stop(places, "SIGKILL");
  expect(await site.quorate("log verify ~/n2")).not.toContain("error");
  expect(await site.quorate("recover --data ~/n2 --into ~/recovered --yes")).toContain("peers");
  await site.quorate("restore ~/saved --data ~/new-n1");
  for (const place of places) instances.start(place, `--data ~/new-${place}`);
  await instances.settled();
  expect(await site.quorate("counter get hits")).toBe("3\n");
});

test("nodes find each other through a broker, without peers", async () => {
  await using broker = await NatsServer.start();
  const site = await Site.create();
  const instances = new Instances(site);
  const transport = { type: "nats", servers: [broker.url] };
  site.configure("~/cluster.json", { cluster: "c", voters: 3, transport });
  for (const place of places) instances.start(place, `--data ~/${place}`);
  await instances.settled();
  expect(await site.quorate("counter add hits 7")).toBe("7\n");
});

test("nodes behind a DNS name bootstrap a cluster, and are all replaced in turn", async () => {
  await using dns = await startDnsServer();
  const site = await Site.create();
  const instances = new Instances(site, dns);
  const bootstrapUntil = new Date(Date.now() + 3_600_000).toISOString();
  for (const place of places) {
    instances.start(place, `--data ~/${place} --bootstrap-until ${bootstrapUntil}`);
  }
  await instances.settled();
  await site.quorate("counter add hits");

  for (const [old, next] of Object.entries({ n1: "n4", n2: "n5", n3: "n6" })) {
    instances.start(next, `--data ~/${next} --bootstrap-until 2020-01-01T00:00Z`);
    await instances.ready(next);
    expect(await instances.stop([old], "SIGTERM")).toEqual([0]);
    await site.quorate("counter add hits");
  }
  await instances.settled();
  expect(await site.quorate("counter get hits")).toBe("4\n");
});
