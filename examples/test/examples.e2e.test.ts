// Runs every example as a reader would, and checks what it prints.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";

const folder = join(import.meta.dirname, "..");
const deadlineMs = 60_000;
/** Fails an example whose libraries change a global or handle a signal. */
const hostGuard = import.meta.resolve("@quorate/repo/host-guard");

/**
 * Runs an example and returns the lines that it prints. Rejects with the output if the example
 * fails.
 */
async function linesOf(...args: readonly string[]): Promise<readonly string[]> {
  const { stdout } = await promisify(execFile)(process.execPath, ["--import", hostGuard, ...args], {
    cwd: folder,
    timeout: deadlineMs,
    env: { ...process.env, NO_COLOR: "1" },
  });
  return stdout.trimEnd().split("\n");
}

const examples: Readonly<Record<string, readonly (string | RegExp)[]>> = {
  "replicated-state.ts": [
    "node 1 incremented the counter to 1",
    "node 2 incremented the counter to 2",
    "node 3 incremented the counter to 3",
    "without the leader: 4, and read: 4",
  ],
  "service.ts": [
    /^custom route: {"name":"hits","value":1,"index":\d+,"term":\d+}$/,
    /^built-in route: {"result":2,"index":\d+,"term":\d+}$/,
    "a client: 3",
  ],
  "locks.ts": [
    ...Array.from({ length: 3 }, () => /^[abc] is running the report with fencing token \d+$/),
    /^a client is importing with fencing token \d+$/,
  ],
  "recipes/secondary-index.ts": ["by address: notes", "in engines: 0", "in notes: 1"],
  "recipes/timer.ts": ["order 17 was cancelled"],
  "recipes/outbox.ts": [/^sent "Welcome" to ada@example.org with idempotency key [\da-f-]{36}$/],
  "recipes/work-queue.ts": ["task 1: welcome ada@example.org"],
  "recipes/rate-limit.ts": ["1: allowed", "2: allowed", "3: too many requests"],
  "recipes/flags.ts": ["enabled: []", 'enabled: ["new-checkout"]'],
  "state-on-disk.ts": [
    "ten increments: 10, 10, 10",
    "after a lost disk: 10, 10, 10",
    "after a restart: 10, 10, 10",
  ],
  "swap-storage.ts": ["files: 1, and after a restart 2", "SQLite: 1, and after a restart 2"],
  "swap-transport.ts": ["in memory: 1", "over TCP: 1", "over NATS: 1"],
  "simulate.ts": [1, 2, 3, 4, 5].map(
    (seed) => new RegExp(`^seed ${seed}: \\d+ commands, \\d+ faults, every property held$`),
  ),
};

test.each(Object.entries(examples))(
  "%s prints what it shows",
  async (file, expected) => {
    const lines = await linesOf(file);
    expect(lines).toHaveLength(expected.length);
    for (const [at, line] of expected.entries()) expect(lines[at]).toMatch(line);
  },
  deadlineMs,
);

test(
  "client.ts calls the nodes that serve-shop.ts has started in another process",
  async () => {
    const servers = spawn(process.execPath, ["serve-shop.ts"], {
      cwd: folder,
    });
    onTestFinished(() => void servers.kill());
    const [addresses] = (await once(servers.stdout, "data")) as [Buffer];
    const lines = await linesOf("client.ts", ...addresses.toString().trim().split(" "));
    expect(lines).toEqual(["called: 1, read: 1", "watched: 1", "watched: 2", "watched: 3"]);
  },
  deadlineMs,
);

test("every example has a test", () => {
  const recipes = readdirSync(join(folder, "recipes")).map((name) => `recipes/${name}`);
  const programs = [...readdirSync(folder), ...recipes].filter(
    (name) => name.endsWith(".ts") && name !== "vitest.config.ts",
  );
  const parts = [
    "client.ts",
    "container.ts",
    "counter.ts",
    "free-addresses.ts",
    "key-value.ts",
    "map.ts",
    "recipes/flags-page.ts",
    "safe-retries.ts",
    "serve-shop.ts",
    "shop-cli.ts",
    "shop.ts",
    "sqlite-machine.ts",
  ];
  // The test of the repository's README runs these programs.
  const inReadme = ["embed.ts", "one-lock.ts", "own-state.ts", "poll.ts", "sqlite.ts"];
  expect(programs.toSorted()).toEqual([...Object.keys(examples), ...parts, ...inReadme].toSorted());
});
