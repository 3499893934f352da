// A standby's thread is blocked, so it relies on a signal's default action to terminate it.

import { spawnSync } from "node:child_process";
import { existsSync, writeFileSync } from "node:fs";
import { start } from "@quorate/testkit/processes";
import { describe, expect, onTestFinished, test } from "vitest";
import { preload, Project, threeNodes } from "./support/project.ts";

const AS_PID_1 = ["--map-root-user", "--pid", "--fork", "--kill-child"];

test("SIGTERM ends a command that only starts waiting when it opens the database", async () => {
  const project = new Project();
  const [node] = await threeNodes();
  const server = project.start({ ...node, QUORATE_STANDBY: "true" });
  await expect.poll(() => existsSync(project.path("n0/driver.sock"))).toBe(true);
  const command = project.start({ ...node, QUORATE_STANDBY: undefined });
  await command.run(() => new Promise((resolve) => void setImmediate(resolve)));

  command.open().catch(() => {});
  await expect.poll(() => command.log).toContain("QUORATE_STANDBY=false");

  expect([await command.stop("SIGTERM"), await server.stop("SIGTERM")]).toEqual([
    "SIGTERM",
    "SIGTERM",
  ]);
});

describe.runIf(spawnSync("unshare", [...AS_PID_1, "true"]).status === 0)("as PID 1", () => {
  function runAsPid1(variables: NodeJS.ProcessEnv) {
    const project = new Project();
    writeFileSync(project.path("main.js"), 'require("better-sqlite3"); console.log(process.pid)');
    const place = { cwd: project.cwd, env: { ...preload, ...variables } };
    const started = start(["unshare", ...AS_PID_1, process.execPath, "main.js"], place);
    onTestFinished(async () => await started[Symbol.asyncDispose]());
    return started.ended;
  }

  test("a standby with peers refuses to start", async () => {
    const [node] = await threeNodes();

    const { exitCode, output } = await runAsPid1({ ...node, QUORATE_STANDBY: "true" });

    expect(exitCode).toBe(1);
    expect(output).toMatch(/QUORATE_OPTIONS_INVALID: .*PID 1.*--init/);
  });

  test("a node without peers runs, because it never waits", async () => {
    const ended = await runAsPid1({ QUORATE_STANDBY: "true" });

    expect(ended).toEqual({ exitCode: 0, output: expect.stringMatching(/^1$/m) });
  });
});
