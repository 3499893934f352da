// Runs the demo as users do. Checks its exit codes and its last line, and that no process is left.
import { spawn } from "node:child_process";
import { fileURLToPath } from "node:url";
import { byDepth } from "@quorate/repo/depth";
import { getProgram } from "@quorate/testkit/programs";
import { skipWithoutS3Server } from "@quorate/testkit/s3-server";
import { beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { until } from "../../src/wait.ts";

const program = fileURLToPath(new URL("../../dist/main.js", import.meta.url));

/** Starts the demo without a terminal. */
function startDemo(...args: readonly string[]) {
  return startDemoIn(process.env, ...args);
}

function startDemoIn(env: NodeJS.ProcessEnv, ...args: readonly string[]) {
  const child = spawn(process.execPath, [program, ...args], {
    stdio: ["ignore", "pipe", "pipe"],
    env,
  });
  const said = { stdout: "", stderr: "" };
  child.stdout.on("data", (data: Buffer) => (said.stdout += data.toString()));
  child.stderr.on("data", (data: Buffer) => (said.stderr += data.toString()));
  const ended = new Promise<number | null>((resolve) => {
    child.once("close", resolve);
  });
  onTestFinished(async () => {
    child.kill("SIGTERM");
    await ended;
  });
  /** The demo has deadlines of its own, so a start that hangs ends it with the cause. */
  const untilSaid = (pattern: RegExp) =>
    until({ what: String(pattern), withinMs: Infinity }, () => {
      if (child.exitCode !== null) throw new Error(`the demo has ended:\n${said.stderr}`);
      return pattern.test(said.stderr) || undefined;
    });
  return { child, said, ended, untilSaid };
}

/** Whether anything listens at this address. */
async function responds(url: string): Promise<boolean> {
  return fetch(`${url}/livez`).then(
    () => true,
    () => false,
  );
}

const THREE_URLS = /(?:http:\/\/127\.0\.0\.1:\d+[^]*){3}/;
const urlsIn = (text: string): readonly string[] => text.match(/http:\/\/127\.0\.0\.1:\d+/g) ?? [];

describe("the demo", () => {
  test("with --once proves that a killed leader loses no write, and reports that in its last line", async () => {
    const { said, ended } = startDemo("--once", "--seconds", "2", "--kills", "1");
    expect({ code: await ended, said }).toMatchObject({ code: 0 });
    expect(JSON.parse(said.stdout.trimEnd().split("\n").at(-1) ?? "")).toEqual({
      ok: true,
      nodes: 3,
      transport: "tcp",
      storage: "file",
      acknowledged: expect.any(Number),
      lost: 0,
      duplicated: 0,
      failover_ms: expect.any(Number),
      state_hash: expect.stringMatching(/^[0-9a-f]{16,}$/),
    });
    expect(said.stderr).toMatch(/n\d killed \(SIGKILL\)[^]*n\d LEADER term \d+/);
    expect(said.stderr).toMatch(/killed[^]*why: .+; n\d asked n\d and n\d; .+ voted for n\d/);
    expect(said.stderr).toContain("PASSED");
  });

  test("proves the same over tcp+tls, with certificates of its own", async () => {
    const flags = ["--transport", "tcp+tls", "--seconds", "2", "--kills", "1"];
    const { said, ended } = startDemo("--once", ...flags);
    expect({ code: await ended, said }).toMatchObject({ code: 0 });
    expect(JSON.parse(said.stdout.trimEnd().split("\n").at(-1) ?? "")).toMatchObject({
      ok: true,
      transport: "tcp+tls",
      lost: 0,
      duplicated: 0,
    });
    expect(said.stderr).toContain("PASSED");
  });

  test.each(byDepth({ normal: ["nats"], deep: ["tcp", "nats"] }))(
    "proves the same over %s on a bad network, with the leader cut off",
    async (transport) => {
      const faults = ["--network", "bad", "--partitions", "1", "--kills", "1"];
      const { said, ended } = startDemo(
        "--once",
        "--transport",
        transport,
        "--seconds",
        "3",
        ...faults,
      );
      expect({ code: await ended, said }).toMatchObject({ code: 0 });
      expect(JSON.parse(said.stdout.trimEnd().split("\n").at(-1) ?? "")).toMatchObject({
        ok: true,
        transport,
        lost: 0,
        duplicated: 0,
      });
      const brokerLine = /broker {2}nats-server at nats:\/\/127\.0\.0\.1:\d+/;
      expect(brokerLine.test(said.stderr)).toBe(transport === "nats");
      expect(said.stderr).toMatch(
        /n\d cut off from the other nodes[^]*n\d LEADER term \d+[^]*n\d killed/,
      );
      const some = "[1-9]\\d*";
      expect(said.stderr).toMatch(
        new RegExp(
          `network: ${some} messages lost, ${some} duplicated, ${some} delayed, ` +
            `${some} reordered, ${some} blocked`,
        ),
      );
    },
  );

  test("proves the same on SQLite, and prints the address of its page", async () => {
    const { said, ended } = startDemo(
      "--once",
      "--page",
      "--storage",
      "sqlite",
      "--seconds",
      "2",
      "--kills",
      "1",
    );
    expect({ code: await ended, said }).toMatchObject({ code: 0 });
    expect(JSON.parse(said.stdout.trimEnd().split("\n").at(-1) ?? "")).toMatchObject({
      ok: true,
      storage: "sqlite",
      lost: 0,
      duplicated: 0,
    });
    expect(said.stderr).toMatch(/^Dashboard {2}http:\/\/127\.0\.0\.1:\d+\/\?token=\S{22}$/m);
  });

  test("explains how to install a broker if none is found", async () => {
    const { said, ended } = startDemoIn(
      { ...process.env, NATS_SERVER: "/nowhere" },
      "--transport",
      "nats",
    );
    expect(await ended).toBe(1);
    expect(said.stderr).toMatch(/Failed to run "\/nowhere": .+ Install nats-server/);
  });

  test.each([
    ["is missing", "/nowhere"],
    ["cannot serve S3", "false"],
  ])("explains how to install rclone if it %s", async (_, RCLONE) => {
    const { said, ended } = startDemoIn({ ...process.env, RCLONE }, "--nodes", "2");
    expect(await ended).toBe(1);
    expect(said.stderr).toMatch(/needs rclone .+ Install rclone/);
  });

  test("ends its nodes when it is interrupted", async () => {
    const { child, said, ended, untilSaid } = startDemo("--once", "--seconds", "60");
    await untilSaid(/acknowledged/);
    const urls = urlsIn(said.stderr);
    expect(urls).toHaveLength(3);
    child.kill("SIGINT");
    expect(await ended).toBe(130);
    expect(await Promise.all(urls.map(responds))).toEqual([false, false, false]);
  });

  test("ends its nodes even when it is killed", async () => {
    const { child, said, ended, untilSaid } = startDemo("--once", "--seconds", "60");
    await untilSaid(THREE_URLS);
    child.kill("SIGKILL");
    await ended;
    const noneResponds = async () =>
      !(await Promise.all(urlsIn(said.stderr).map(responds))).includes(true) || undefined;
    await expect(
      until({ what: "the end of all nodes", withinMs: 60_000 }, noneResponds),
    ).resolves.toBe(true);
  });

  test("ends its nodes even when it is interrupted twice", async () => {
    const { child, said, ended, untilSaid } = startDemo("--once", "--seconds", "60");
    await untilSaid(THREE_URLS);
    child.kill("SIGINT");
    child.kill("SIGINT");
    expect(await ended).toBe(130);
    expect(await Promise.all(urlsIn(said.stderr).map(responds))).toEqual([false, false, false]);
  });

  test.each([
    [["--frob"]],
    [["--nodes", "many"]],
    [["--transport", "carrier-pigeon"]],
    [["--storage", "floppy"]],
  ])("%j is a usage error", async (args) => {
    const { said, ended } = startDemo(...args);
    expect(await ended).toBe(2);
    expect(said.stdout).toBe("");
    expect(said.stderr).toMatch(/^demo: /);
  });
});

describe("the demo of a pair", () => {
  beforeEach(skipWithoutS3Server);

  async function startPair(...args: readonly string[]) {
    const { path } = await getProgram("rclone");
    const usersOwn = { AWS_PROFILE: "production", RCLONE_LOG_LEVEL: "ERROR" };
    return startDemoIn({ ...process.env, ...usersOwn, RCLONE: path }, "--nodes", "2", ...args);
  }

  test("proves that one node continues after a cut and after a kill, and loses no write", async () => {
    const { said, ended } = await startPair("--seconds", "1", "--partitions", "1");
    expect({ code: await ended, said }).toMatchObject({ code: 0 });
    expect(JSON.parse(said.stdout)).toMatchObject({ ok: true, nodes: 2, lost: 0, duplicated: 0 });
    expect(said.stderr).toMatch(/is healthy[^]*cut off[^]*on one disk[^]*healed/);
    expect(said.stderr).toMatch(/healed[^]*is healthy[^]*killed[^]*LEADER[^]*restarted/);
    expect(await Promise.all(urlsIn(said.stderr).map(responds))).toEqual([false, false, false]);
  });

  test.each(["SIGINT", "SIGKILL"] as const)("ends rclone at %s", async (signal) => {
    const { child, said, ended, untilSaid } = await startPair();
    await untilSaid(THREE_URLS);
    const [rclone = ""] = urlsIn(said.stderr);
    expect(await responds(rclone)).toBe(true);
    child.kill(signal);
    await ended;
    await expect.poll(() => responds(rclone), { timeout: 60_000 }).toBe(false);
  });
});
