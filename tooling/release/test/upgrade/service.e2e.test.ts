// Upgrades the counter service from the previous release by following docs/operate/upgrade.md, and
// then rolls it back. The client and the operator's CLI stay on the previous release throughout.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { findFreePorts } from "@quorate/testkit/ports";
import { run } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { Cluster, type Member, settings, threeMembers } from "./cluster.ts";
import { Load, readCounters, type Send, sendTo } from "./load.ts";
import { NodeProcess } from "./node-process.ts";
import { installPreviousRelease, presentRelease, type Release } from "./releases.ts";
import { waitFor } from "./wait-for.ts";

test("the service is upgraded and rolled back under load without failing a call", async () => {
  const previous = await installPreviousRelease();
  const present = presentRelease();
  const directory = temporaryDirectory();
  const members = await threeMembers();
  const config = writeConfig(directory, members);
  const cluster = new Cluster({
    members,
    cli: previous.counter,
    command: ({ id }, { counter }) => [...counter, "start", "--config", config, "--id", id],
  });

  await cluster.explainFailure(async () => {
    await cluster.start(previous);
    const client = await startClient(previous, members);
    const load = new Load(client);
    await load.advance(10);

    await cluster.quorate(["snapshot", "save", join(directory, "before-upgrade.snapshot")]);
    await run([...present.counter, "config", "check", config]);
    await cluster.rollTo(present, load);
    await cluster.rollTo(previous, load);

    const acknowledged = await load.stop();
    for (const reader of [client, ...members.map(localReader)]) {
      expect(await readCounters(reader)).toEqual(acknowledged);
    }
  });
});

function writeConfig(directory: string, members: readonly Member[]): string {
  const addresses = members.map(({ id, peer, http, port }) => [
    id,
    { peer, http, client: `127.0.0.1:${port}` },
  ]);
  const data = join(directory, "{id}");
  const path = join(directory, "cluster.json");
  writeFileSync(
    path,
    JSON.stringify({ ...settings, data, members: Object.fromEntries(addresses) }),
  );
  return path;
}

async function startClient(release: Release, members: readonly Member[]): Promise<Send> {
  const [ownPort = 0] = await findFreePorts(1);
  const endpoints = members.map(({ port }) => `tcp://127.0.0.1:${port}`);
  const command = [...release.program("client.ts"), String(ownPort), ...endpoints] as const;
  await new NodeProcess("the client", command).printed(/serving counters/);
  return sendTo(ownPort);
}

/** Reads a node's own copy of a counter. */
function localReader({ http }: Member): Send {
  return async (_method, counter) => {
    const url = `http://${http}/v1/counters/${counter}`;
    return waitFor(`${url} to catch up`, async () => {
      const latest = await fetch(url);
      if (!latest.ok) throw new Error(await latest.text());
      const headers = { "Raft-Min-Index": latest.headers.get("Raft-Index") ?? "" };
      const local = await fetch(`${url}?consistency=stale`, { headers });
      const text = await local.text();
      if (!local.ok) throw new Error(text);
      return JSON.parse(text).value;
    });
  };
}
