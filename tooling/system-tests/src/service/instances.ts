// Runs several counter service processes that share a single config file.

import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import type { ListedMember } from "@quorate/server/http";
import type { DnsServer } from "@quorate/testkit/dns-server";
import { onTestFinished, vi } from "vitest";
import { bin } from "./bin.ts";
import type { Site } from "./site.ts";

export const SECRET = "5ec2e7".repeat(10).padEnd(64, "0");
const DNS_NAME = "quorate.internal";
export const places = ["n1", "n2", "n3"];
export const soon = <T>(look: () => Promise<T>) =>
  vi.waitFor(look, { timeout: 90_000, interval: 50 });

/**
 * Manages a set of instances. Each one runs in a slot, or "place", with a name like `n1` that's
 * unrelated to its node ID. If a DNS server is given, each place has its own IP address, which is
 * published under a shared DNS name while the instance is running.
 */
export class Instances {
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
    const child = spawn(process.execPath, [...setUp, bin, ...words]);
    for (const stream of [child.stdout, child.stderr]) {
      stream.on("data", (text) => (this.log += String(text)));
    }
    this.#running.set(place, child);
    this.#publish();
  }

  /** Sends `signal` to the given instances and returns their exit codes. */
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

  /** Waits until all running instances are ready and the voters are exactly those instances. */
  async settled(): Promise<readonly ListedMember[]> {
    const running = [...this.#running.keys()];
    for (const place of running) await this.ready(place);
    return soon(async () => {
      const output = await this.#site.quorate("members list -o json");
      const { members } = JSON.parse(output) as { members: ListedMember[] };
      const voters = members.filter(({ role }) => role === "voter");
      const urls = new Set(running.map((place) => this.urlOf(place)));
      assert.deepEqual(new Set(voters.map(({ http }) => http)), urls);
      // Check the IDs too, because a previous instance at the same address may still be a voter.
      for (const { id, http } of voters) {
        const response = await fetch(`${http}/v1/status`);
        assert.equal(((await response.json()) as { id: string }).id, id);
      }
      return voters;
    });
  }

  /** Returns the peer address for `host`. With DNS discovery, every instance uses the same port. */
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
