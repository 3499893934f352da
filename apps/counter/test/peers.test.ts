// Real processes with one configuration, a list of peers and a secret.

import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { ListedMember } from "@quorate/server/http";
import { expect, onTestFinished, test, vi } from "vitest";
import { Site } from "./support/site.ts";

vi.setConfig({ testTimeout: 240_000 });
const bin = fileURLToPath(new URL("../src/bin.ts", import.meta.url));
const SECRET = "5ec2e7".repeat(10).padEnd(64, "0");
const places = ["n1", "n2", "n3"];
const soon = <T>(look: () => Promise<T>) => vi.waitFor(look, { timeout: 90_000, interval: 50 });

/** Instances at three places. The names of the places are not their ids. */
class Instances {
  log = "";
  readonly #site: Site;
  readonly #running = new Map<string, ChildProcess>();

  constructor(site: Site) {
    this.#site = site;
    const peers = places.map((place) => site.addressOf(place).peer);
    writeFileSync(site.path("~/secret"), `${SECRET}\n`);
    const secretFile = site.path("~/secret");
    site.configure("~/cluster.json", { cluster: "c", peers, voters: 3, secretFile });
    site.env["QUORATE_ENDPOINTS"] = places.map((place) => this.urlOf(place)).join(",");
    onTestFinished(async () => void (await this.stop(places, "SIGKILL")));
  }

  urlOf(place: string): string {
    return this.#site.addressOf(place).http.replace("https", "http");
  }

  start(place: string, flags: string): void {
    const { peer, client } = this.#site.addressOf(place);
    const listen = `--listen-peer ${peer} --listen-http ${new URL(this.urlOf(place)).host}`;
    const line = `start --config ~/cluster.json ${listen} --listen-client ${client} ${flags}`;
    const words = line.split(" ").map((word) => this.#site.path(word));
    const child = spawn(process.execPath, ["--conditions=quorate-source", bin, ...words]);
    for (const stream of [child.stdout, child.stderr]) {
      stream.on("data", (text) => (this.log += String(text)));
    }
    this.#running.set(place, child);
  }

  /** Resolves with the exit codes. */
  stop(stopped: readonly string[], signal: NodeJS.Signals): Promise<unknown[]> {
    const stop = async (place: string) => {
      const child = this.#running.get(place);
      this.#running.delete(place);
      if (child?.kill(signal) === true) await once(child, "close");
      return child?.exitCode;
    };
    return Promise.all(stopped.map(stop));
  }

  /** Resolves when all are ready, and are the only voters. */
  settled(): Promise<readonly ListedMember[]> {
    return soon(async () => {
      for (const place of places) {
        const response = await fetch(`${this.urlOf(place)}/readyz`);
        assert.deepEqual(await response.json(), { status: "ok" });
      }
      const output = await this.#site.quorate("members list -o json");
      const { members } = JSON.parse(output) as { members: ListedMember[] };
      const voters = members.filter(({ role }) => role === "voter");
      const urls = new Set(places.map((place) => this.urlOf(place)));
      assert.deepEqual(new Set(voters.map(({ http }) => http)), urls);
      // A former instance at the same address may still be a voter.
      for (const { id, http } of voters) {
        const response = await fetch(`${http}/v1/status`);
        assert.equal(((await response.json()) as { id: string }).id, id);
      }
      return voters;
    });
  }
}

test("instances form a cluster, replace a lost disk, and grow from a restored backup", async () => {
  const site = await Site.create();
  const instances = new Instances(site);
  instances.start("n1", "--data ~/n1");
  const waiting = () => site.quorate("doctor", /./);
  await soon(async () => expect(await waiting()).toMatch(/Cause: .*127\.0\.0\.1:\d+/));
  for (const place of ["n2", "n3"]) instances.start(place, `--data ~/${place}`);
  const founders = await instances.settled();
  expect(instances.log).toContain(`"node":"${founders[0]?.id}"`);

  // Each instance redirects to the leader, or passes a change on.
  for (const { id, http } of founders) {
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
  expect(voters.filter(({ id }) => founders.some((founder) => founder.id === id))).toHaveLength(2);
  await site.quorate("snapshot backup ~/backups");
  await site.quorate("snapshot save ~/saved");
  const shown = await site.quorate("doctor --bundle ~/bundle", /./);
  expect(shown + site.read("~/bundle") + instances.log).not.toContain(SECRET.slice(0, 12));

  await instances.stop(places, "SIGKILL");
  expect(await site.quorate("log verify ~/n2")).not.toContain("error");
  expect(await site.quorate("recover --data ~/n2 --into ~/recovered --yes")).toContain("peers");
  await site.quorate("snapshot restore ~/saved --data ~/new-n1");
  for (const place of places) instances.start(place, `--data ~/new-${place}`);
  await instances.settled();
  expect(await site.quorate("counter get hits")).toBe("3\n");
});

test("ephemeral instances keep their data while one of them is replaced", async () => {
  const site = await Site.create();
  const instances = new Instances(site);
  for (const place of places) instances.start(place, "--ephemeral");
  await instances.settled();
  await site.quorate("counter add hits 7");
  expect(await instances.stop(["n2"], "SIGTERM")).toEqual([0]);
  instances.start("n2", "--ephemeral");
  await instances.settled();
  expect(await site.quorate("counter get hits")).toBe("7\n");
  expect(instances.log).toContain("two holders");
});
