// Starts that must wait or fail. Each reports an error code and a hint on what to do.
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { describe, expect, onTestFinished, test } from "vitest";
import type { Cluster } from "../../src/cluster.ts";
import { NodeProcess } from "../../src/node-process.ts";
import { findFreePorts } from "../../src/ports.ts";
import { until } from "../../src/wait.ts";
import { ask, prepareCluster, startCluster, testedCommand } from "./harness.ts";

type Config = Readonly<Record<string, unknown>>;

/** Starts a node from a changed copy of a member's configuration. */
function launchChanged(
  cluster: Cluster,
  id: string,
  change: (config: Config) => Config,
): NodeProcess {
  const { configFile } = cluster.member(id);
  const changedFile = `${configFile}.changed.json`;
  // `Cluster` wrote this file, so it contains one JSON object.
  writeFileSync(
    changedFile,
    JSON.stringify(change(JSON.parse(readFileSync(configFile, "utf8")) as Config)),
  );
  return launch(changedFile);
}

function launch(configFile: string): NodeProcess {
  const node = new NodeProcess("node", testedCommand, configFile);
  onTestFinished(() => node.kill("SIGKILL"));
  return node;
}

async function endOf(node: NodeProcess) {
  const { code } = await node.exited;
  return { code, output: node.output };
}

async function otherAddresses(id: string): Promise<Config> {
  const [peer, http] = await findFreePorts(2);
  return { [id]: { peer: `127.0.0.1:${peer}`, http: `127.0.0.1:${http}` } };
}

function untilOutput(node: NodeProcess, text: string): Promise<true> {
  return until({ what: text, withinMs: 60_000 }, () => node.output.includes(text) || undefined);
}

describe("a start waits", () => {
  test("for a data directory that another process uses, until a signal ends it", async () => {
    const { cluster, client } = await startCluster(1);
    const addresses = await otherAddresses("n1");
    const second = launchChanged(cluster, "n1", (config) => ({ ...config, members: addresses }));
    await untilOutput(second, "QUORATE_DATA_LOCKED");
    expect(second.output).toContain(String(cluster.process("n1")?.pid));
    second.kill("SIGTERM");
    expect((await endOf(second)).code).toBe(0);
    await expect(client.call.counters.add({ name: "hits", by: 1 })).resolves.toBe(1);
  });

  test.each(["peer", "http"] as const)("while its %s port is taken", async (kind) => {
    const { cluster } = await prepareCluster(1);
    const { url, peer, configFile } = cluster.member("n1");
    const port = kind === "http" ? Number(new URL(url).port) : Number(peer.split(":")[1]);
    const occupant = createServer();
    await new Promise<void>((resolve) => {
      occupant.listen(port, "127.0.0.1", resolve);
    });
    onTestFinished(() => {
      occupant.close();
    });
    const node = launch(configFile);
    await untilOutput(node, "QUORATE_ADDRESS_IN_USE");
    expect(node.output).toContain(String(port));
    occupant.close();
    await node.ready;
  });
});

describe("a start is rejected", () => {
  test("on a data directory of another cluster, which it leaves as it is", async () => {
    const { cluster, client, observer } = await startCluster(1);
    await expect(client.call.counters.add({ name: "hits", by: 3 })).resolves.toBe(3);
    await expect(client.read.counters.get("hits")).resolves.toBe(3);
    await cluster.kill("n1");
    const end = await endOf(
      launchChanged(cluster, "n1", (config) => ({ ...config, cluster: "other" })),
    );
    expect(end.code).not.toBe(0);
    expect(end.output).toContain("QUORATE_CLUSTER_MISMATCH");
    expect(end.output).toMatch(/demo[^]*other|other[^]*demo/);
    await cluster.start("n1");
    await observer.leader();
    await expect(client.read.counters.get("hits")).resolves.toBe(3);
  });
});

test("a node of another cluster at a node's address is rejected and does not disturb the cluster", async () => {
  const { cluster, client, observer } = await startCluster(3);
  await observer.leader();
  await cluster.kill("n3");
  const foreign = launchChanged(cluster, "n3", (config) => ({
    ...config,
    cluster: "other",
    data: `${String(config["data"])}-of-another-cluster`,
  }));
  await until({ what: "the foreign node to be told", withinMs: 20_000 }, () =>
    foreign.output.includes("QUORATE_CLUSTER_MISMATCH") ? true : undefined,
  );
  await expect(client.call.counters.add({ name: "hits", by: 1 })).resolves.toBe(1);
  const { body } = await ask(cluster.member("n3").url, "/v1/status");
  expect(body).toMatchObject({ leader: null, commitIndex: 0 });
});
