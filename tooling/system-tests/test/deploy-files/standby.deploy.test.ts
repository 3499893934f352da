// Hocuspocus from npm, under runit and behind HAProxy. It keeps a document in memory and stores it
// whole, so two active instances would overwrite each other's edits.

import { join } from "node:path";
import { root } from "@quorate/repo/workspace";
import { eventually } from "@quorate/testkit/eventually";
import { run } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { beforeAll, expect, test } from "vitest";
import { startForTest } from "../../src/programs.ts";
import { install } from "../../src/sqlite-tools/install.ts";
import { type Machine, type SetUp, startSetUp } from "../../src/standby/set-up.ts";

const project = temporaryDirectory();
beforeAll(() => install("sqlite-tools/hocuspocus", project));

test("a standby continues with all stored edits of a killed program", async () => {
  const { setUp, active } = await startEditing();

  process.kill(active.pid, "SIGKILL");
  await untilRestarted(active, -1);

  await expectNoLostEdit(setUp);
});

test("a program that was paused until it was replaced overwrites nothing", async () => {
  const { setUp, active, standbys } = await startEditing();

  process.kill(active.pid, "SIGSTOP");
  await untilOneStores(standbys);
  process.kill(active.pid, "SIGCONT");
  await untilRestarted(active, 75);

  await expectNoLostEdit(setUp);
});

test("a program that was cut off from its peers overwrites nothing", async () => {
  const { setUp, active, standbys } = await startEditing();

  setUp.network.cutOff(active);
  await untilOneStores(standbys);
  setUp.network.heal();
  await untilRestarted(active, 75);

  await expectNoLostEdit(setUp);
});

test("a planned restart keeps all stored edits", async () => {
  const { setUp, active } = await startEditing();

  process.kill(active.pid, "SIGTERM");
  await untilRestarted(active, 0);

  await expectNoLostEdit(setUp);
});

async function startEditing() {
  const setUp = await startSetUp(project);
  startForTest(["node", join(project, "editor.js"), `ws://${setUp.address}`]);
  await untilHealthy(setUp);
  const active = await untilOneStores(setUp.machines);
  return { setUp, active, standbys: setUp.machines.filter((machine) => machine !== active) };
}

async function untilHealthy({ machines }: SetUp): Promise<void> {
  const endpoints = machines.map(({ adminPort }) => `http://127.0.0.1:${adminPort}`).join();
  const cli = ["node", "packages/cli/dist/bin.js"] as const;
  const status = () => run([...cli, "status", "--endpoints", endpoints], { cwd: root });
  await expect.poll(status).toMatch(/tolerates 1 more failure.*active node/s);
}

/** Resolves with the machine that stores the document five more times. */
function untilOneStores(machines: readonly Machine[]): Promise<Machine> {
  const earlier = new Set(machines.flatMap(({ storedEdits }) => storedEdits));
  return eventually("a program stores edits", () =>
    machines.find(
      ({ storedEdits }) => storedEdits.filter((edit) => !earlier.has(edit)).length >= 5,
    ),
  );
}

function untilRestarted(machine: Machine, exitCode: number): Promise<void> {
  return eventually(() => expect(machine.exitCodes).toEqual([exitCode]));
}

/**
 * If an old instance writes after the new instance's first read, each has edits that the other
 * lacks. In either order of their writes, a version then drops edits of the version before it.
 */
async function expectNoLostEdit(setUp: SetUp): Promise<void> {
  await untilHealthy(setUp);
  await untilOneStores(setUp.machines);
  const stored = setUp.machines.flatMap(({ storedEdits }) => storedEdits);
  for (const machine of setUp.machines) {
    const output = await machine.run("QUORATE_STANDBY=false node versions.js");
    const versions: string[][] = JSON.parse(output);
    let previous = new Set<string>();
    for (const version of versions.map((edits) => new Set(edits))) {
      const overwritten = [...previous].filter((edit) => !version.has(edit));
      expect(overwritten).toEqual([]);
      previous = version;
    }
    expect(versions.at(-1)).toEqual(expect.arrayContaining(stored));
  }
}
