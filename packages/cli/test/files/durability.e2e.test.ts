// What a command leaves on disk when it succeeds, and when it's stopped.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, utimesSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { eventually } from "@quorate/testkit/eventually";
import { traceFlushes } from "@quorate/testkit/flushes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, onTestFinished, test } from "vitest";
import { writeOutputFile } from "../../src/files/output-file.ts";

const bin = join(import.meta.dirname, "../../src/bin.ts");

/** Serves a snapshot of five bytes, and stalls if `body` is shorter. Resolves with the flags. */
async function serving(body: string): Promise<readonly string[]> {
  const server = createServer(({ url }, response) => {
    if (url === "/v1/status") response.end("{}");
    else response.writeHead(200, { "raft-index": 1, "content-length": 5 }).write(body);
  });
  onTestFinished(() => server.close().closeAllConnections());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return ["--endpoints", `127.0.0.1:${(server.address() as AddressInfo).port}`];
}

describe.runIf(process.platform === "linux")("files and their directories are flushed by", () => {
  test.each([
    ["tls init --cluster demo --nodes n1 --directory", "new/tls", "new/tls/n1.pem"],
    ["token create ci --role read --save", "token", "token"],
  ])("%s", async (command, argument, file) => {
    const directory = temporaryDirectory();
    const args = [bin, ...command.split(" "), join(directory, argument)];
    const { created, unflushed } = await traceFlushes(directory, args);
    expect(created).toContain(join(directory, file));
    expect(unflushed).toEqual([]);
  });

  test("snapshot save", async () => {
    const directory = temporaryDirectory();
    const args = [bin, "snapshot", "save", join(directory, "latest"), ...(await serving("state"))];
    const { created, unflushed } = await traceFlushes(directory, args);
    expect(created).toContain(join(directory, "latest"));
    expect(unflushed).toEqual([]);
  });

  test("the restore of a SQLite file", async () => {
    const file = join(temporaryDirectory(), "backup.db");
    using database = new DatabaseSync(file);
    database.exec("create table t (a)");
    const directory = temporaryDirectory();
    const args = [bin, "restore", file, "--data", join(directory, "new/n1"), "--id", "n1"];
    const { created, unflushed } = await traceFlushes(directory, args);
    expect(created).toContain(join(directory, "new/n1"));
    // The scratch directory itself is deleted.
    expect(unflushed.filter((path) => !/partial-\w+$/.test(path))).toEqual([]);
  });
});

describe.each([
  ["backup", ""],
  ["snapshot save", "latest"],
])("%s", (command, name) => {
  async function stopDuringDownload(signal: NodeJS.Signals): Promise<string> {
    const directory = temporaryDirectory();
    const args = [bin, ...command.split(" "), join(directory, name), ...(await serving("st"))];
    const child = spawn(process.execPath, ["--conditions=quorate-source", ...args]);
    onTestFinished(() => void child.kill("SIGKILL"));
    await eventually("a partial file", () => readdirSync(directory)[0]);
    child.kill(signal);
    await once(child, "exit");
    expect(child.exitCode).not.toBe(0);
    return directory;
  }

  test.each(["SIGINT", "SIGTERM"] as const)("leaves nothing after %s", async (signal) => {
    expect(readdirSync(await stopDuringDownload(signal))).toEqual([]);
  });

  test("leaves a file after SIGKILL that a later run deletes, once it's abandoned", async () => {
    const directory = await stopDuringDownload("SIGKILL");
    const [partial = ""] = readdirSync(directory);
    await writeOutputFile(join(directory, "other"), [], 0o600);
    expect(readdirSync(directory)).toEqual(["other", partial]);

    utimesSync(join(directory, partial), 0, 0);
    await writeOutputFile(join(directory, "other"), [], 0o600);
    expect(readdirSync(directory)).toEqual(["other"]);
  });
});
