// An unchanged program for SQLite runs on one of two nodes. A real S3 server is their witness.

import { S3Server, skipWithoutS3Server } from "@quorate/testkit/s3-server";
import { beforeEach, expect, test } from "vitest";
import { startPair, untilWhole } from "../../src/standby/standby-pair.ts";

const signals = ["SIGKILL", "SIGTERM"] as const;

beforeEach(skipWithoutS3Server);

test.each(signals)("the program returns with all rows after %s to each node", async (signal) => {
  await using s3 = await S3Server.start();
  const nodes = await startPair(s3.urlOf("production"));
  const rows: number[] = [];
  const insertAt = async ({ program }: (typeof nodes)[number]) => {
    await program.call("insert", rows.length);
    rows.push(rows.length);
  };

  for (const role of ["standby", "active", "standby", "active"] as const) {
    const { active, standby } = await untilWhole(nodes);
    const [victim, survivor] = role === "active" ? [active, standby] : [standby, active];
    await insertAt(active);
    await victim.program.kill(signal);

    await survivor.program.reported(/^opened/);
    await insertAt(survivor);
    expect(await survivor.program.call("all")).toEqual(rows);
    victim.restart();
  }
  await untilWhole(nodes);
});
