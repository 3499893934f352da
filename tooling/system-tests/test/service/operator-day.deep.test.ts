// A day of an operator, with the commands of the guides, while clients write all the time.
//
// Each writer increments its own counter, so each result must equal the number of that writer's
// calls. A smaller result shows a lost write, and a larger result shows a duplicated write.

import { X509Certificate } from "node:crypto";
import { globSync, readdirSync, readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { connect } from "@quorate/client";
import { codeOf } from "@quorate/contracts";
import type { ServiceState } from "@quorate/counter";
import { NatsServer } from "@quorate/transport-nats/test-server";
import { expect, onTestFailed, onTestFinished, test, vi } from "vitest";
import { Site, until } from "../../src/service/site.ts";

const config = "~/cluster.json";
const all = ["n1", "n2", "n3", "n4", "n5"];
const sqlite = "--storage sqlite";
let site: Site;

test("no write is lost or doubled in a day of an operator", { timeout: 900_000 }, async () => {
  const broker = await NatsServer.start();
  onTestFinished(() => broker.close());
  site = await Site.create();
  onTestFailed(() =>
    console.error(site.commands, ...Object.values(site.logs).map((log) => `\n${log.slice(-3000)}`)),
  );
  await bootstrapCluster();
  const load = startLoad();
  await load.during(() => addNodes(["n4", "n5"]));
  await load.during(updateLists);
  const ids = await load.during(removeLeader);
  await load.during(() => replaceDisk(ids[0] ?? ""));
  await load.during(exchangeAuthority);
  await load.during(() => changeStorage(ids));
  await load.during(() => changeTransport(ids, broker.url));
  await load.during(() => restoreElsewhere(load.acknowledged));
  await load.during(() => recoverWithoutMajority(ids));
  await load.stop();

  expect(load.mistakes).toEqual([]);
  for (const [name, count] of load.acknowledged) {
    expect(await site.quorate(`counter get ${name}`)).toBe(`${count}\n`);
  }
  const logs = Object.values(site.logs).join("");
  expect(logs).toMatch(/"client":"operator".*"action":"DELETE \/v1\/cluster\/members\//);
  expect(logs).not.toMatch(/"msg":"defect"|quorate_\w/);
  const guides = globSync(
    join(import.meta.dirname, "../../../../docs/{deploy,operate,service,reference}/*.md"),
  )
    .map((path) => readFileSync(path, "utf8"))
    .join("");
  const used = site.commands.flatMap((line) => line.match(/^[a-z]+(?: [a-z]+)?|--[a-z-]+/g) ?? []);
  expect(used.filter((words) => !guides.includes(words))).toEqual([]);
});

async function bootstrapCluster(): Promise<void> {
  const ids = all.slice(0, 3);
  const tls = {
    ca: site.path("~/tls/ca.pem"),
    cert: site.path("~/tls/{id}.pem"),
    key: site.path("~/tls/{id}-key.pem"),
  };
  site.configure(config, {
    cluster: "shop",
    data: site.path("~/data/{id}"),
    members: membersOf(ids),
    transport: { type: "tcp", tls },
    http: { tls },
    client: { tls },
    raft: { electionTimeoutMs: [400, 800], heartbeatMs: 50, diskStallMs: 30_000 },
    snapshots: { everyEntries: 500, retainEntries: 100 },
  });
  await site.quorate(`tls init --config ${config} --directory ~/tls`);
  await site.quorate(
    `token create operator --role admin --config ${config} --save ~/operator.token`,
  );
  await site.quorate(`token create shop --role write --config ${config} --save ~/shop.token`);
  const endpoints = all.map((id) => site.addressOf(id).http).join();
  Object.assign(site.env, {
    QUORATE_ENDPOINTS: endpoints,
    QUORATE_CA_FILE: tls.ca,
    QUORATE_TOKEN_FILE: site.path("~/operator.token"),
  });
  await site.start(ids, config);
  await site.quorate("members wait");
}

async function addNodes(ids: readonly string[]): Promise<void> {
  site.configure(config, { members: membersOf(all) }, config);
  await site.quorate(`tls init --config ${config} --directory ~/tls`);
  await site.start(ids, config);
  for (const id of ids) {
    await changeMembers(`members add ${id} ${flagsOf(id)} --wait`, /already a member/);
  }
  await site.quorate("members wait");
}

/** Without this update, the initial voters would list only two of four voters. */
async function updateLists(): Promise<void> {
  for (const id of all.slice(0, 3)) {
    await site.stop([id]);
    await site.start([id], config);
    await site.quorate(`members wait ${id}`);
  }
}

/** Returns the remaining members. */
async function removeLeader(): Promise<readonly string[]> {
  const leader: string = await vi.waitUntil(
    async () => JSON.parse(await site.quorate("members list -o json")).leader?.id,
    120_000,
  );
  await changeMembers(`members remove ${leader}`, /(not|isn't) a member/);
  await site.stop([leader]);
  return all.filter((id) => id !== leader);
}

async function replaceDisk(id: string): Promise<void> {
  await site.stop([id], "SIGKILL");
  rmSync(site.path(`~/data/${id}`), { recursive: true });
  await site.start([id], config);
  await site.quorate(`members wait ${id}`);
}

/** Replaces the certificate authority without restarting a node. */
async function exchangeAuthority(): Promise<void> {
  const old = site.read("~/tls/ca.pem");
  await site.quorate("tls rotate --directory ~/tls");
  const { subject } = new X509Certificate(old);
  const status = await site.quorate("status -o json", /"issuer"/);
  expect(status).toContain('"issuer"');
  expect(status).not.toContain(subject);
}

async function changeStorage(ids: readonly string[]): Promise<void> {
  for (const id of ids) {
    await site.stop([id]);
    renameSync(site.path(`~/data/${id}`), site.path(`~/data/${id}-old`));
    await site.start([id], config, sqlite);
    expect(readdirSync(site.path(`~/data/${id}`))).toContain("raft-log.sqlite");
    await site.quorate(`members wait ${id}`);
  }
}

async function changeTransport(ids: readonly string[], broker: string): Promise<void> {
  for (const id of ids) {
    await site.stop([id]);
    await site.start([id], config, sqlite, `--transport nats --transport-servers ${broker}`);
    expect(site.logs[id]).toContain('"transport":"nats"');
  }
  await site.quorate("members wait");
}

async function restoreElsewhere(acknowledged: ReadonlyMap<string, number>): Promise<void> {
  const before = new Map(acknowledged);
  await vi.waitFor(() => site.quorate("snapshot save ~/backup"), 120_000);
  const after = new Map(acknowledged);
  site.configure("~/copy.json", { cluster: "copy", members: membersOf(["n6"]) }, config);
  await site.quorate("tls init --config ~/copy.json --directory ~/tls");
  await site.quorate("restore ~/backup --data ~/data/n6 --cluster copy --id n6");
  await site.start(["n6"], "~/copy.json");
  for (const [name, count] of before) {
    const restored = Number(
      await site.quorate(`counter get ${name} --endpoints ${site.addressOf("n6").http}`),
    );
    expect(restored).toBeGreaterThanOrEqual(count);
    expect(restored).toBeLessThanOrEqual((after.get(name) ?? 0) + 1);
  }
  await site.stop(["n6"]);
}

/**
 * Two of four nodes are lost. Each write is on three, so the survivor with the newest data has all
 * of them.
 */
async function recoverWithoutMajority(ids: readonly string[]): Promise<void> {
  const [lost, survivors] = [ids.slice(0, 2), ids.slice(2)];
  await site.stop(lost, "SIGKILL");
  for (const id of lost) rmSync(site.path(`~/data/${id}`), { recursive: true });
  await site.stop(survivors);
  const recover = (id: string): string =>
    `recover --data ~/data/${id} --into ~/recovered/${id} --id ${id}`;
  const ends = [];
  for (const id of survivors) {
    const [, index, term] =
      /ends at index (\d+), term (\d+)/.exec(await site.quorate(recover(id), /Add `--yes`/)) ?? [];
    ends.push({ id, index: Number(index), term: Number(term) });
  }
  const newest = ends.toSorted((a, b) => b.term - a.term || b.index - a.index)[0]?.id ?? "";
  await site.quorate(`${recover(newest)} --yes`);
  site.configure(
    config,
    {
      data: site.path("~/recovered/{id}"),
      storage: { type: "sqlite" },
    },
    config,
  );
  await site.start([newest], config);
  await addNodes(lost);
}

/**
 * A change can fail, or end with an unknown outcome, if the leader changes. Its retry may then
 * report that it is `done`.
 */
async function changeMembers(line: string, done: RegExp): Promise<void> {
  await vi.waitFor(() => site.quorate(line, done), { timeout: 180_000, interval: 200 });
}

function membersOf(ids: readonly string[]): object {
  return Object.fromEntries(ids.map((id) => [id, site.addressOf(id)]));
}

function flagsOf(id: string): string {
  return Object.entries(site.addressOf(id))
    .map(([name, address]) => `--${name} ${address}`)
    .join(" ");
}

/**
 * Starts three writers at the client ports, and one over HTTPS. Each connects again when `ca.pem`
 * has changed.
 */
function startLoad() {
  const acknowledged = new Map<string, number>();
  const mistakes: unknown[] = [];
  const stopping = new AbortController();
  const options = { token: site.read("~/shop.token").trim(), timeoutMs: 600_000 };
  const write = async (name: string): Promise<void> => {
    const endpoints = all.map((id) =>
      name === "https" ? site.addressOf(id).http : `tls://${site.addressOf(id).client}`,
    );
    let ca = site.read("~/tls/ca.pem");
    const open = () => connect<ServiceState>({ endpoints, tls: { ca }, ...options });
    let client = open();
    onTestFinished(() => client.close());
    acknowledged.set(name, 0);
    for (let calls = 1; !stopping.signal.aborted; calls += 1) {
      if (ca !== site.read("~/tls/ca.pem")) {
        ca = site.read("~/tls/ca.pem");
        await client.close();
        client = open();
      }
      const add = () => client.call.counters.add({ name, by: 1 });
      const value = await add().catch(async (error: unknown) => {
        if (codeOf(error) !== "QUORATE_CLUSTER_CHANGED") throw error;
        // The cluster was recovered. Only the state shows whether the last call took effect.
        await client.close();
        client = open();
        const stored = await client.read.counters.get(name);
        return stored === calls ? stored : add();
      });
      expect(value).toBe(calls);
      acknowledged.set(name, calls);
    }
  };
  const writers = ["a", "b", "c", "https"].map((name) =>
    write(name).catch((error: unknown) => mistakes.push(error)),
  );
  return {
    acknowledged,
    mistakes,
    /** Runs a step, then waits until every writer has continued. */
    async during<Result>(step: () => Promise<Result>): Promise<Result> {
      const result = await step();
      const before = new Map(acknowledged);
      await until(
        () =>
          mistakes.length > 0 ||
          [...acknowledged].every(([name, count]) => count > (before.get(name) ?? 0) + 5),
      );
      expect(mistakes).toEqual([]);
      return result;
    },
    stop(): Promise<unknown> {
      stopping.abort();
      return Promise.all(writers);
    },
  };
}
