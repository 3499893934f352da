// Tests real processes whose statements block the node thread. The timing is covered by
// statement-watch.test.ts.

import { existsSync, writeFileSync } from "node:fs";
import { findFreePorts } from "@quorate/testkit/ports";
import { expect, test } from "vitest";
import { Project, threeNodes } from "./support/project.ts";

const ENDLESS =
  "with recursive n(x) as (select 1 union all select x + 1 from n) select max(x) from n";

/** `blocked()` creates the file "started", and then waits until the file "finish" exists. */
function optionsWith(settings: string): string {
  return `import { existsSync, writeFileSync } from "node:fs";
    function blocked() {
      writeFileSync("started", "");
      const word = new Int32Array(new SharedArrayBuffer(4));
      while (!existsSync("finish")) Atomics.wait(word, 0, 0, 20);
      return 1;
    }
    export default { ${settings}, onEvent() {}, setup: (db) => db.function("blocked", blocked) };`;
}

async function startBlocked(settings: string) {
  const project = new Project(optionsWith(settings));
  const [port] = await findFreePorts(1);
  const program = await project.start({ QUORATE_ADMIN: String(port) }).exec("create table t (a)");
  const probe = async () => (await fetch(`http://127.0.0.1:${port}/livez`)).status;
  // This leaves a keep-alive connection open, which has to work during the statement too.
  expect(await probe()).toBe(200);
  const writing = program.exec("insert into t values (blocked())");
  await expect.poll(() => existsSync(project.path("started"))).toBe(true);
  const finish = () => {
    writeFileSync(project.path("finish"), "");
    return writing;
  };
  return { program, probe, finish };
}

test("/livez responds during a statement, and stops once the process has died", async () => {
  const { program, probe, finish } = await startBlocked("timeoutMs: 120_000");

  expect(await probe()).toBe(200);

  await finish();
  await program.kill();
  await expect(probe()).rejects.toThrow("fetch failed");
});

test("/livez fails after `statementHangMs`, but a single node's write still commits", async () => {
  const { program, probe, finish } = await startBlocked("statementHangMs: 1000");

  await expect.poll(probe).toBe(503);
  await expect.poll(() => program.log).toContain("`statementHangMs`");

  await finish();
  expect(await probe()).toBe(200);
  expect(await program.values("select a from t")).toEqual([1]);
});

test.each([
  ["read", ENDLESS],
  ["write", "insert into t values (blocked()) returning a"],
])("in standby mode, the application runs again after an endless %s", async (_, sql) => {
  const project = new Project(optionsWith("statementHangMs: 2000, timeoutMs: 120_000"));
  const programs = (await threeNodes()).map((variables) => {
    const program = project.start({ ...variables, QUORATE_STANDBY: "true" });
    return { program, opened: program.open() };
  });
  const first = await Promise.any(programs.map(({ opened }) => opened));
  await first.exec("create table t as select 'kept' as a");

  const failing = first.values(sql).catch(() => {});

  // A write blocks the leader, which isn't necessarily the active node.
  const killed = await Promise.race(
    programs.map(({ program }) => program.ended.then(() => program)),
  );
  expect(await killed.ended).toBe("SIGKILL");
  expect(killed.log).toMatch(/killing this process.*2000 ms.*`statementHangMs`/);
  await failing;
  const survivors = programs.filter(({ program }) => program !== killed);
  const active = await Promise.any(survivors.map(({ opened }) => opened));
  expect(await active.values("select a from t")).toEqual(["kept"]);
});
