// Only one process can open a directory. A second process is rejected at once with the holder's
// process id, and a killed holder never leaves the directory locked.

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { afterEach, describe, expect, test } from "vitest";
import { fileLogStorage } from "../src/index.ts";
import { lockDirectory } from "../src/disk/lock.ts";
import { codeOfRejection, command } from "./logs.ts";

const children: ChildProcess[] = [];

afterEach(() => {
  for (const child of children.splice(0)) child.kill("SIGKILL");
});

/** Starts a process that opens the directory. Resolves with the line that it prints. */
async function startHolder(
  directory: string,
): Promise<{ readonly child: ChildProcess; readonly said: string }> {
  const script = join(import.meta.dirname, "hold-lock.ts");
  const child = spawn(process.execPath, [script, directory], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  children.push(child);
  const [chunk]: unknown[] = await once(child.stdout, "data");
  return { child, said: String(chunk).trim() };
}

async function kill(child: ChildProcess, signal: NodeJS.Signals): Promise<void> {
  const exited = once(child, "exit");
  child.kill(signal);
  await exited;
}

function small(directory: string): ReturnType<typeof fileLogStorage> {
  return fileLogStorage({ directory, segmentBytes: 64 * 1024 });
}

test("a worker of node:cluster locks a directory with a long path", async () => {
  const directory = join(temporaryDirectory(), "a-long-name".repeat(12));
  const settings = {
    exec: join(import.meta.dirname, "hold-lock.ts"),
    args: [directory],
    // Otherwise the worker would inherit `--eval` and run the primary's script.
    execArgv: [],
  };
  const primary = `const cluster = require("node:cluster");
    cluster.setupPrimary(${JSON.stringify(settings)});
    cluster.fork();`;
  const child = spawn(process.execPath, ["--eval", primary], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  children.push(child);
  const [chunk]: unknown[] = await once(child.stdout, "data");
  expect(String(chunk).trim()).toBe("open");
});

describe("a directory that another process has open", () => {
  test("is rejected within a second, naming the process", async () => {
    const directory = temporaryDirectory();
    const { child } = await startHolder(directory);
    const startedAt = performance.now();
    const error: unknown = await small(directory)
      .load()
      .catch((reason: unknown) => reason);
    expect(performance.now() - startedAt).toBeLessThan(1000);
    expect(error).toMatchObject({
      code: "QUORATE_DATA_LOCKED",
      message: expect.stringContaining(`process ${child.pid}`),
      hint: expect.stringContaining("its own directory"),
    });
  });

  test("is rejected while that process is stopped and cannot respond", async () => {
    const directory = temporaryDirectory();
    const { child } = await startHolder(directory);
    child.kill("SIGSTOP");
    const startedAt = performance.now();
    expect(await codeOfRejection(small(directory).load())).toBe("QUORATE_DATA_LOCKED");
    expect(performance.now() - startedAt).toBeLessThan(1000);
  });

  test.each(["SIGKILL", "SIGTERM"] as const)(
    "is free as soon as that process died of %s",
    async (signal) => {
      const directory = temporaryDirectory();
      const { child } = await startHolder(directory);
      await kill(child, signal);
      const storage = small(directory);
      await storage.load();
      await storage.write({ entries: [command(1, 1)] });
      await storage.close();
      expect(readdirSync(directory).filter((name) => name.startsWith("lock-"))).toEqual([]);
    },
  );

  test("is rejected for the other process too", async () => {
    const directory = temporaryDirectory();
    const storage = small(directory);
    await storage.load();
    const { said } = await startHolder(directory);
    expect(said).toContain("QUORATE_DATA_LOCKED");
    expect(said).toContain(`process ${process.pid}`);
    await storage.close();
  });
});

describe("the lock", () => {
  test("rejects a second store in the same process until the first is closed", async () => {
    const directory = temporaryDirectory();
    const first = small(directory);
    await first.load();
    await expect(small(directory).load()).rejects.toMatchObject({
      code: "QUORATE_DATA_LOCKED",
      message: expect.stringContaining("this process's own ID"),
      hint: expect.stringContaining("hot reload"),
    });
    await first.close();
    const second = small(directory);
    await second.load();
    await second.close();
  });

  test("admits at most one of many concurrent openers", async () => {
    const directory = temporaryDirectory();
    const claims = await Promise.allSettled(
      Array.from({ length: 12 }, async () => lockDirectory(directory, "lock")),
    );
    const held = claims.flatMap((claim) => (claim.status === "fulfilled" ? [claim.value] : []));
    expect(held.length).toBeLessThanOrEqual(1);
    await Promise.all(held.map(async (claim) => claim.release()));
  });

  test("is free after all openers have given up", async () => {
    const directory = temporaryDirectory();
    const claims = await Promise.allSettled([
      lockDirectory(directory, "lock"),
      lockDirectory(directory, "lock"),
    ]);
    const held = claims.flatMap((claim) => (claim.status === "fulfilled" ? [claim.value] : []));
    await Promise.all(held.map(async (claim) => claim.release()));
    const last = await lockDirectory(directory, "lock");
    expect(readdirSync(directory)).toHaveLength(1);
    await last.release();
    expect(readdirSync(directory)).toEqual([]);
  });

  test("works in a directory whose path is longer than a socket's may be", async () => {
    const directory = join(temporaryDirectory(), "a".repeat(90), "b".repeat(90));
    mkdirSync(directory, { recursive: true });
    const first = await lockDirectory(directory, "lock");
    expect(await codeOfRejection(lockDirectory(directory, "lock"))).toBe("QUORATE_DATA_LOCKED");
    await first.release();
  });

  test("that was removed by hand stops its holder at the next segment", async () => {
    const directory = temporaryDirectory();
    const storage = small(directory);
    await storage.load();
    await storage.write({ entries: [command(1, 1)] });
    for (const name of readdirSync(directory)) {
      if (name.startsWith("lock-")) rmSync(join(directory, name));
    }
    expect(await codeOfRejection(storage.write({ entries: [command(2, 1, 100_000)] }))).toBe(
      "QUORATE_STORAGE_FAILED",
    );
    await storage.close();
  });
});
