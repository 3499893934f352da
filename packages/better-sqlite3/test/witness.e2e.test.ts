// QUORATE_WITNESS with the preload, real processes and a real S3 server.

import { findFreePorts } from "@quorate/testkit/ports";
import { s3Credentials, S3Server, skipWithoutS3Server } from "@quorate/testkit/s3-server";
import { beforeEach, expect, test } from "vitest";
import { readPlain, writePlain } from "./support/plain-files.ts";
import { preload, Project } from "./support/project.ts";

beforeEach(skipWithoutS3Server);

async function toleratesFailure(admin: string): Promise<boolean> {
  const response = await fetch(`http://${admin}/metrics`);
  return /^quorate_tolerated_failures\S* 1$/m.test(await response.text());
}

test("one node becomes a pair with one restart, and serves meanwhile", async () => {
  await using bucket = await S3Server.start();
  const project = new Project("export default { timeoutMs: 120_000 }");
  const [one, other, ...admins] = (await findFreePorts(4)).map((port) => `127.0.0.1:${port}`);
  const archive = { ...s3Credentials, QUORATE_ARCHIVE: bucket.urlOf("production") };
  const pair = {
    ...archive,
    QUORATE_PEERS: `${one},${other}`,
    QUORATE_WITNESS: "true",
    QUORATE_STANDBY: "false",
  };
  const alone = await project.start(archive).exec("create table t as select 1 as a");
  await alone.exit();

  const first = project.start({ ...pair, QUORATE_LISTEN: one, QUORATE_ADMIN: admins[0] });
  await first.exec("insert into t values (2)");
  const second = project.start({
    ...pair,
    QUORATE_LISTEN: other,
    QUORATE_ADMIN: admins[1],
    QUORATE_DATA: "second",
  });
  await second.exec("insert into t values (3)");
  await expect
    .poll(() => Promise.all(admins.map(toleratesFailure)), { timeout: 60_000 })
    .toContain(true);
  await first.kill();

  await second.exec("insert into t values (4)");
  expect(await second.values("select a from t")).toEqual([1, 2, 3, 4]);
});

test("a witness without an archive stops the program, and leaves its file as it is", async () => {
  const project = new Project();
  writePlain(project.file, "old");
  const variables = { ...preload, QUORATE_WITNESS: "true" };

  const ended = await project.launch('require("better-sqlite3")("shop.db")', variables).ended;

  expect(ended.exitCode).toBe(1);
  expect(ended.output).toMatch(/QUORATE_WITNESS: .*requires an archive/);
  expect(readPlain(project.file)).toEqual(["old"]);
});
