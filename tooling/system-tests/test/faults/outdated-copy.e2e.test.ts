// A process that dies the moment it hears that its data is outdated has already marked that data.

import { cpSync, statSync } from "node:fs";
import { join } from "node:path";
import { findFreePorts } from "@quorate/testkit/ports";
import { start as startProcess } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { start } from "quorate";
import { expect, onTestFinished, test } from "vitest";

const RUNS = 20;

/** Kills itself as soon as either its `signal` or its `ready()` call reports the failure. */
const program = `
  import { writeSync } from "node:fs";
  import { start } from "quorate";
  const die = ({ code }) => {
    writeSync(1, "died of " + code);
    process.kill(process.pid, "SIGKILL");
  };
  const node = await start(JSON.parse(process.argv[1])).catch(die);
  node.signal.addEventListener("abort", () => die(node.signal.reason));
  await node.ready().catch(die);`;

function copyData(from: string, to: string): void {
  cpSync(from, to, { recursive: true, filter: (path) => !statSync(path).isSocket() });
}

test(`an outdated copy refuses to start again in ${RUNS} runs out of ${RUNS}`, async () => {
  const directory = temporaryDirectory();
  const [a, b, c] = (await findFreePorts(3)).map((port) => `127.0.0.1:${port}`);
  const members = { a: `${a}`, b: `${b}`, c: `${c}` };
  const logger = { debug() {}, info() {}, warn() {}, error() {} };
  const open = async (id: string, name = id) => {
    const node = await start({ id, members, state: {}, data: join(directory, name), logger });
    onTestFinished(() => node.close({ timeoutMs: 0 }));
    return node;
  };
  const [peer, otherPeer, first] = await Promise.all([open("a"), open("b"), open("c")]);
  await Promise.all([peer, otherPeer, first].map((node) => node.ready()));
  await first.close();
  copyData(join(directory, "c"), join(directory, "backup"));
  const second = await open("c");
  await second.ready();
  await second.close();

  const names = Array.from({ length: RUNS }, (_, run) => `copy-${run}`);
  for (const [run, name] of names.entries()) {
    const options = {
      id: "c",
      members,
      state: {},
      data: join(directory, name),
      worker: run % 2 === 0,
    };
    copyData(join(directory, "backup"), options.data);
    const args = ["--input-type=module", "--eval", program, JSON.stringify(options)];
    const child = startProcess([process.execPath, ...args], { cwd: import.meta.dirname });
    expect((await child.ended).output).toMatch(/died of QUORATE_(STORE_OUTDATED|LOG_CORRUPT)/);
  }

  // With the peers down, only the marker can stop a copy.
  await Promise.all([peer.close({ timeoutMs: 0 }), otherPeer.close({ timeoutMs: 0 })]);
  for (const name of names) {
    await expect(open("c", name)).rejects.toThrow(/outdated copy|previously acknowledged/);
  }
});
