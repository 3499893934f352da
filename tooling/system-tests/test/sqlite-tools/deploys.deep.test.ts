// Deploys a program with Knex beside a real S3 server, by each recipe of "One machine and a bucket"
// in the guide.

import { randomBytes } from "node:crypto";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { root } from "@quorate/repo/workspace";
import { temporaryFolder } from "@quorate/testkit/clean-up";
import { findFreePorts } from "@quorate/testkit/ports";
import { type Place, run, type Started, start } from "@quorate/testkit/processes";
import { s3Credentials, S3Server, skipWithoutS3Server } from "@quorate/testkit/s3-server";
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from "vitest";
import { step } from "../../src/deploy-files/steps.ts";
import { install, PRELOAD } from "../../src/sqlite-tools/install.ts";

const GUIDE = "docs/operate/restore.md";
const START = "npm run migrate && npm start";
const WAITING = "QUORATE_NOT_BOOTSTRAPPED/onlyInArchive";

const project = temporaryFolder("deploys");
const commands = join(project.path, "node_modules/.bin");
let bucket: S3Server;

beforeAll(async () => {
  await install("sqlite-tools", project.path);
  const script = `#!/bin/sh\nexec node "${join(root, "packages/cli/dist/bin.js")}" "$@"\n`;
  writeFileSync(join(commands, "quorate"), script, { mode: 0o755 });
});
afterAll(() => project[Symbol.dispose]());
beforeEach(skipWithoutS3Server);
beforeEach(async () => {
  bucket = await S3Server.start();
  return () => bucket[Symbol.asyncDispose]();
});

test("with a volume, a release command elsewhere waits, and a lost volume returns", async () => {
  const machine = newMachine();
  const first = await openShop(machine, START);
  await first.order("a");
  await first.stop();
  await untilWaiting(newMachine(), "npm run migrate");
  const second = await openShop(machine, START);
  await untilWaiting(newMachine(), "npm run migrate");
  await second.order("b");
  await second.stop();

  rmSync(join(machine.cwd, "data"), { recursive: true });
  await untilWaiting(machine, START);
  await run(["sh", "-c", step(GUIDE, "--data /data/node", { "/data/node": "data" })], machine);
  const third = await openShop(machine, START);
  await third.order("c");
  await third.stop();

  expect(await archived()).toEqual({ forks: [], items: ["a", "b", "c"] });
});

test("without a volume, a restart, a failed deploy and its rollback keep every row", async () => {
  const script = step(GUIDE, "exec node server.js", { "exec node server.js": START });
  const machine = newMachine();
  for (const item of ["a", "b"]) {
    const shop = await openShop(machine, script);
    await shop.order(item);
    await shop.stop();
  }

  const faulty = await launch(newMachine({ RELEASE: "faulty" }), script).ended;
  expect(faulty.output).toContain("this release is faulty");
  const rolledBack = await openShop(newMachine(), script);
  await rolledBack.order("c");
  await rolledBack.stop();

  expect(await archived()).toEqual({ forks: [], items: ["a", "b", "c"] });
});

test("with peers and one voter, overlapping deploys keep every row", async () => {
  const peers = (await findFreePorts(2)).map((port) => `127.0.0.1:${port}`);
  const secret = randomBytes(32).toString("hex");
  const machineOf = (deploy: number) =>
    newMachine({
      QUORATE_STANDBY: "false",
      QUORATE_SECRET: secret,
      QUORATE_BOOTSTRAP_UNTIL: new Date(Date.now() + 7_200_000).toISOString(),
      QUORATE_PEERS: deploy === 0 ? peers[0] : peers.join(),
      QUORATE_LISTEN: peers[deploy % 2],
      QUORATE_OPTIONS_FILE: "one-voter.config.js",
    });
  let old = await openShop(machineOf(0), START);
  for (const deploy of [1, 2, 3]) {
    const next = await openShop(machineOf(deploy), START);
    await next.order(`new${deploy}`);
    await old.order(`old${deploy}`);
    await old.stop();
    old = next;
  }
  await old.order("last");
  await old.stop();

  const items = ["new1", "old1", "new2", "old2", "new3", "old3", "last"];
  expect(await archived()).toEqual({ forks: [], items });
});

/** Returns a copy of the program without data. Every command has the variables of production. */
function newMachine(variables: NodeJS.ProcessEnv = {}): Place {
  const cwd = mkdtempSync(join(project.path, "run-"));
  cpSync(join(project.path, "shop"), cwd, { recursive: true });
  const env = {
    ...s3Credentials,
    AWS_REGION: "eu-west-1",
    PATH: [commands, process.env["PATH"]].join(delimiter),
    npm_config_update_notifier: "false",
    NODE_OPTIONS: PRELOAD,
    QUORATE_DATABASE: "app.db",
    QUORATE_DATA: "data",
    QUORATE_ARCHIVE: bucket.urlOf("production"),
    QUORATE_ARCHIVE_KEY: "none",
    ...variables,
  };
  return { cwd, env };
}

function launch(machine: Place, script: string): Started {
  const started = start(["sh", "-c", script], machine);
  onTestFinished(() => started[Symbol.asyncDispose]());
  return started;
}

/** Kills the script when its node reports that it waits. */
async function untilWaiting(machine: Place, script: string): Promise<void> {
  await using started = launch(machine, script);
  await started.printed(WAITING);
}

async function openShop(machine: Place, script: string) {
  const [port] = await findFreePorts(1);
  const started = launch({ ...machine, env: { ...machine.env, PORT: String(port) } }, script);
  await started.printed("the shop is open");
  let processId = Number.NaN;
  return {
    async order(item: string): Promise<void> {
      const request = { method: "POST", headers: { connection: "close" } };
      const response = await fetch(`http://127.0.0.1:${port}/${item}`, request);
      processId = Number(await response.text());
    },
    /** Signals the process that has stored the last order, because a shell forwards no signal. */
    async stop(): Promise<void> {
      process.kill(processId, "SIGTERM");
      await started.ended;
    },
  };
}

async function archived() {
  const machine = newMachine();
  const listing = await run(["quorate", "archive", "verify"], machine);
  await run(["quorate", "restore", "--to", "restored.db"], machine);
  using restored = new DatabaseSync(join(machine.cwd, "restored.db"));
  const rows = restored.prepare("select item from orders order by rowid").all();
  return { forks: listing.match(/^Fork.*/gm) ?? [], items: rows.map(({ item }) => item) };
}
