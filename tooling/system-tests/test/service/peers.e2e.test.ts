// Real processes with one configuration: a list of peers or a DNS name, and a secret.

import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import type { ListedMember } from "@quorate/server/http";
import { type DnsServer, startDnsServer } from "@quorate/testkit/dns-server";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { expect, onTestFinished, test, vi } from "vitest";
import { bin } from "../../src/service/bin.ts";
import { Site } from "../../src/service/site.ts";

vi.setConfig({ testTimeout: 240_000 });
const SECRET = "5ec2e7".repeat(10).padEnd(64, "0");
const DNS_NAME = "quorate.internal";
const places = ["n1", "n2", "n3"];
const soon = <T>(look: () => Promise<T>) => vi.waitFor(look, { timeout: 90_000, interval: 50 });

/**
 * Instances at places such as `n1`, which are not their ids. With a DNS server, each place has its
 * own IP address, and is among the records of one name while its instance runs.
 */
class Instances {
  log = "";
  readonly #site: Site;
  readonly #dns: DnsServer | undefined;
  readonly #running = new Map<string, ChildProcess>();

  constructor(site: Site, dns?: DnsServer) {
    this.#site = site;
    this.#dns = dns;
    const list = places.map((place) => site.addressOf(place).peer);
    const peers = dns === undefined ? list : this.#peerAt(DNS_NAME);
    writeFileSync(site.path("~/secret"), `${SECRET}\n`);
    const secretFile = site.path("~/secret");
    site.configure("~/cluster.json", { cluster: "c", peers, voters: 3, secretFile });
    onTestFinished(async () => void (await this.stop([...this.#running.keys()], "SIGKILL")));
  }

  urlOf(place: string): string {
    return this.#site.addressOf(place).http.replace("https", "http");
  }

  start(place: string, flags: string): void {
    const { peer: listed, client } = this.#site.addressOf(place);
    const peer = this.#dns === undefined ? listed : this.#peerAt(hostOf(place));
    const listen = `--listen-peer ${peer} --listen-http ${new URL(this.urlOf(place)).host}`;
    const line = `start --config ~/cluster.json ${listen} --listen-client ${client} ${flags}`;
    const words = line.split(" ").map((word) => this.#site.path(word));
    const setUp = this.#dns === undefined ? [] : [flagForDnsServer(this.#dns)];
    const child = spawn(process.execPath, ["--conditions=quorate-source", ...setUp, bin, ...words]);
    for (const stream of [child.stdout, child.stderr]) {
      stream.on("data", (text) => (this.log += String(text)));
    }
    this.#running.set(place, child);
    this.#publish();
  }

  /** Resolves with the exit codes. */
  stop(stopped: readonly string[], signal: NodeJS.Signals): Promise<unknown[]> {
    const stop = async (place: string) => {
      const child = this.#running.get(place);
      this.#running.delete(place);
      if (child?.kill(signal) === true) await once(child, "close");
      this.#publish();
      return child?.exitCode;
    };
    return Promise.all(stopped.map(stop));
  }

  ready(place: string): Promise<void> {
    return soon(async () => {
      const response = await fetch(`${this.urlOf(place)}/readyz`);
      assert.deepEqual(await response.json(), { status: "ok" });
    });
  }

  /** Resolves when all are ready, and are the only voters. */
  async settled(): Promise<readonly ListedMember[]> {
    const running = [...this.#running.keys()];
    for (const place of running) await this.ready(place);
    return soon(async () => {
      const output = await this.#site.quorate("members list -o json");
      const { members } = JSON.parse(output) as { members: ListedMember[] };
      const voters = members.filter(({ role }) => role === "voter");
      const urls = new Set(running.map((place) => this.urlOf(place)));
      assert.deepEqual(new Set(voters.map(({ http }) => http)), urls);
      // A former instance at the same address may still be a voter.
      for (const { id, http } of voters) {
        const response = await fetch(`${http}/v1/status`);
        assert.equal(((await response.json()) as { id: string }).id, id);
      }
      return voters;
    });
  }

  /** With a DNS name, all instances have the same port. */
  #peerAt(host: string): string {
    return this.#site.addressOf("n1").peer.replace("127.0.0.1", host);
  }

  #publish(): void {
    const running = [...this.#running.keys()];
    this.#dns?.records.set(DNS_NAME, running.map(hostOf));
    this.#site.env["QUORATE_ENDPOINTS"] = running.map((place) => this.urlOf(place)).join(",");
  }
}

function hostOf(place: string): string {
  return `127.0.1.${place.slice(1)}`;
}

function flagForDnsServer({ address }: DnsServer): string {
  return `--import=data:text/javascript,import dns from "node:dns"; dns.setServers(["${address}"])`;
}

test("nodes bootstrap a cluster, replace a lost disk, and grow from a restored backup", async () => {
  const site = await Site.create();
  const instances = new Instances(site);
  instances.start("n1", "--data ~/n1");
  const waiting = () => site.quorate("doctor", /./);
  await soon(async () => expect(await waiting()).toMatch(/Cause: .*127\.0\.0\.1:\d+/));
  for (const place of ["n2", "n3"]) instances.start(place, `--data ~/${place}`);
  const initialVoters = await instances.settled();
  expect(instances.log).toContain(`"node":"${initialVoters[0]?.name}"`);

  // Each instance redirects to the leader, or passes a change on.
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
