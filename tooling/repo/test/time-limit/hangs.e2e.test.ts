// Runs search tests that hang in different ways, and checks that each one is reported and killed.
import { execFile } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { expect, test } from "vitest";

const cwd = join(import.meta.dirname, "hangs");
const vitest = join(import.meta.dirname, "../../node_modules/vitest/vitest.mjs");

function runFixtures(port: number): Promise<{ code: unknown; stderr: string }> {
  // Don't inherit Turbo's variables, or the fixtures would write a report of their own.
  const { PATH, TMPDIR } = process.env;
  const env = { PATH, TMPDIR, QUORATE_SEED: "42", PORT: String(port) };
  const args = [vitest, "run", "--project=search", "--no-cache"];
  return new Promise((resolve) => {
    execFile(process.execPath, args, { cwd, env }, (error, _stdout, stderr) =>
      resolve({ code: error?.code, stderr }),
    );
  });
}

test("a search that hangs fails with its name and seed, and leaves no process behind", async () => {
  await using server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const childExited = once(server, "connection").then(([socket]) => once(socket, "close"));
  // The address is only a string for Unix sockets.
  const { port } = server.address() as AddressInfo;

  const { code, stderr } = await runFixtures(port);

  const killed = "made no progress for 0.001 s, so it was killed.\nSeed:";
  expect(code).toBe(1);
  expect(stderr).toContain(`"waits (forever)" in promise.fixture.ts ${killed} QUORATE_SEED=42\n`);
  expect(stderr).toContain(`"loops" in loop.fixture.ts ${killed} 3\n`);
  expect(stderr).toContain(`outside the tests in microtasks.fixture.ts ${killed} QUORATE_SEED=42`);
  expect(stderr).toContain(`"waits for a child" in child.fixture.ts ${killed} 17\n`);
  expect(stderr).toContain(
    "Replay: QUORATE_SEED=42 QUORATE_DEPTH=normal pnpm -C tooling/repo/test/time-limit/hangs " +
      "test:search promise.fixture.ts -t 'waits .forever.'",
  );
  await childExited;
});
