// Operates the shop with its command line, in real processes: from its start to its recovery.

import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, onTestFinished, test } from "vitest";
import { freeAddresses } from "../free-addresses.ts";

const program = [join(import.meta.dirname, "../shop-cli.ts")];

test("the shop is started, inspected, backed up and recovered", async () => {
  const cwd = temporaryDirectory();
  const [peer, http] = await freeAddresses(3);
  const env = {
    AWS_EC2_METADATA_DISABLED: "true",
    NODE_COMPILE_CACHE: join(cwd, "cache"),
    QUORATE_CLUSTER: "shop",
    QUORATE_ID: "n1",
    QUORATE_MEMBERS: `n1=${peer},${http}`,
    QUORATE_ENDPOINTS: http,
  };

  /** Resolves with the output of a command, and rejects if the command fails. */
  async function shop(line: string): Promise<string> {
    const args = [...program, ...line.split(" ")];
    const { stdout } = await promisify(execFile)(process.execPath, args, { cwd, env });
    return stdout;
  }

  /** Resolves when the node is ready, with a function that stops it. */
  async function start(data: string): Promise<() => Promise<void>> {
    const node = spawn(process.execPath, [...program, "start", "--data", data], { cwd, env });
    const exited = once(node, "exit");
    onTestFinished(() => void node.kill("SIGKILL"));
    for await (const line of createInterface(node.stdout)) {
      if (line.includes('"msg":"ready"')) break;
    }
    return async () => {
      node.kill();
      expect(await exited).toEqual([0, null]);
    };
  }

  const stop = await start("first");
  expect(await shop("sell tea")).toBe("1\n");
  // On a busy machine, `doctor` rightly reports slowness, and then exits with 1.
  const { stdout, code } = await shop("doctor -o json").then(
    (printed) => ({ stdout: printed, code: 0 }),
    (error) => error,
  );
  const report = JSON.parse(stdout);
  expect(report.findings.filter(({ kind }: { kind: string }) => kind !== "slow")).toEqual([]);
  expect(code).toBe(report.findings.length === 0 ? 0 : 1);
  expect(report).toMatchObject({ nodes: [{ id: "n1", status: { role: "leader" } }] });
  const text = await shop("doctor").catch((error) => error.stdout);
  expect(text).toContain('"n1" is the leader and is responding');
  const commands = ["status", "members list", "backup backups"];
  expect(await Promise.all(commands.map(shop))).toEqual([
    expect.stringMatching(/^n1 .* LEADER/m),
    expect.stringContaining("1 voter"),
    expect.stringMatching(/^"backups.shop-.*\.snapshot" contains the state/),
  ]);
  await stop();

  const steps = await shop("recover --data first --into second --id n1 --yes");
  expect(steps).toContain("quorate members add");
  await start("second");
  expect(await shop("sell tea")).toBe("2\n");
});
