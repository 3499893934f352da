// Follows the README of a generated application: three nodes, a dead host, a backup, the loss of
// all disks, and a restore. Each command has only the variables of one node.
import { readdirSync, rmSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { runProgram } from "@quorate/cli/fixtures";
import { findFreePorts } from "@quorate/testkit/ports";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { launch } from "./launch.ts";

const patiently = { timeout: 120_000, interval: 250 };

async function prepareNodes(folder: string) {
  const ports = await findFreePorts(6);
  const peers = ports.slice(0, 3).map((port) => `127.0.0.1:${port}`);
  return peers.map((peer, at) => ({
    QUORATE_PEERS: peers.join(),
    QUORATE_LISTEN: peer,
    QUORATE_ADMIN: String(ports[3 + at]),
    QUORATE_DATA: join(folder, "data", String(at)),
  }));
}

async function startAll(variables: readonly Record<string, string>[]) {
  const nodes = await Promise.all(variables.map((each) => launch("app", each)));
  await Promise.all(nodes.map((node) => node.printed("\nready")));
  return nodes;
}

test("an operator finds the dead host, and restores a backup after losing all disks", async () => {
  const folder = temporaryDirectory();
  const variables = await prepareNodes(folder);
  const quorate = (...argv: string[]) =>
    runProgram({ name: "quorate", version: "1" }, argv, { env: variables[0] ?? {} });
  const printed = (command: string) =>
    expect.poll(async () => (await quorate(command)).stdout, patiently);
  const third = String(variables[2]?.QUORATE_LISTEN).replace("127.0.0.1", hostname());

  const nodes = await startAll(variables);
  await nodes[0]?.request("/bookings", '{"seat": "12", "guest": "Ada"}');
  await quorate("members", "prioritize", third, "9");
  await printed("status").toMatch(new RegExp(`^${third} .*LEADER`, "m"));

  await nodes[2]?.stop("SIGKILL");
  await printed("status").toMatch(new RegExp(`^${third} .*1\\.4\\.0 +- +unreachable, silent`, "m"));
  await printed("doctor").toContain(`Cause (on ${third}): `);
  const events = await fetch(
    `http://127.0.0.1:${variables[0]?.QUORATE_ADMIN}/v1/events?follow=false`,
  );
  expect(await events.text()).toContain(`\\"${third}\\" is the leader for term`);

  const backups = join(folder, "backups");
  await expect.poll(() => quorate("backup", backups), patiently).toMatchObject({ exitCode: 0 });
  await Promise.all(nodes.map((node) => node.stop("SIGKILL")));
  rmSync(join(folder, "data"), { recursive: true });

  const [file = ""] = readdirSync(backups);
  expect(await quorate("restore", join(backups, file))).toMatchObject({ exitCode: 0 });
  const restored = await startAll(variables);
  expect((await restored[2]?.request("/bookings/12"))?.body).toMatchObject({ guest: "Ada" });
  await printed("status").toContain("3 voters");
}, 300_000);
