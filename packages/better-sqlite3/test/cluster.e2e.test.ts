// Three unchanged programs with the preload are the three nodes of a cluster.

import { readdirSync, renameSync, rmSync } from "node:fs";
import { expect, test } from "vitest";
import type { Scope } from "./support/obey.ts";
import { readPlain, writePlain } from "./support/plain-files.ts";
import { Project, threeNodes } from "./support/project.ts";

/** Prints the warnings, and gives the nodes of a busy machine the time to start. */
const OPTIONS = "export default { timeoutMs: 120_000 }";
const ALL = "select a from t";

async function startCluster(project: Project, shared: NodeJS.ProcessEnv = {}) {
  const variables = await threeNodes();
  const open = (at: number) => project.start({ ...variables[at], ...shared }).open();
  const all = await Promise.all([open(0), open(1), open(2)]);
  return { all, first: all[0], second: all[1], third: all[2], ofThird: variables[2] };
}

test("a restarted process votes, although it never opens the database", async () => {
  const project = new Project(OPTIONS);
  const { first, second, third, ofThird } = await startCluster(project);
  await first.exec("create table t (a)");
  await third.kill();
  project.start(ofThird);

  await second.kill();

  await first.exec("insert into t values (1)");
  expect(await first.values(ALL)).toEqual([1]);
});

test("nodes that share one file import it, and keep one copy of it", async () => {
  const project = new Project(OPTIONS);
  writePlain(project.file, "old");

  const { all } = await startCluster(project);

  expect(await Promise.all(all.map((each) => each.values(ALL)))).toEqual(all.map(() => ["old"]));
  const names = readdirSync(project.cwd).filter((name) => name.startsWith("shop.db"));
  expect(names).toEqual(["shop.db", "shop.db.before-quorate", "shop.db.before-quorate-wal"]);
  expect(readPlain(`${project.file}.before-quorate`)).toEqual(["old"]);
  expect(all.map(({ log }) => log).join()).not.toMatch(
    /(wasn't|never) imported|can't (replace|write) .*marker/,
  );
});

test("each node whose file was not the imported one is rejected until it is moved", async () => {
  const rejections: string[] = [];
  const starting = (await threeNodes()).map(async (variables, at) => {
    const project = new Project(OPTIONS);
    writePlain(project.file, `of node ${at}`);
    const program = project.start(variables);
    return program.values(ALL).catch(async (error: unknown) => {
      rejections.push(String(error));
      await program.kill();
      renameSync(project.file, project.path("away.db"));
      return project.start(variables).values(ALL);
    });
  });

  const [served, ...others] = await Promise.all(starting);

  const rejection = expect.stringMatching(/(wasn't|never) imported.*move the file away/);
  expect(rejections).toEqual([rejection, rejection]);
  expect(others).toEqual([served, served]);
});

test("a node with a marker and no data gets the database from its peers", async () => {
  const project = new Project(OPTIONS);
  const { first, third, ofThird } = await startCluster(project);
  await first.exec("create table t as select 'kept' as a");

  await third.kill();
  rmSync(project.path("n2"), { recursive: true });

  expect(await project.start(ofThird).values(ALL)).toEqual(["kept"]);
});

function countTwentyVisits({ db }: Scope): void {
  const visit = db.transaction(() => {
    const total = Number(db.prepare("select a from t").pluck().get());
    db.prepare("update t set a = ?").run(total + 1);
  });
  for (let count = 0; count < 20; count += 1) visit();
}

test("with QUORATE_BEGIN_IMMEDIATE, only a transaction that is deferred can conflict", async () => {
  const variables = { QUORATE_BEGIN_IMMEDIATE: "true" };
  const { all, first, second } = await startCluster(new Project(OPTIONS), variables);
  await first.exec("create table t as select 9 as a; begin deferred");
  await first.values(ALL);
  await second.exec("update t set a = 0");
  await expect(first.exec("update t set a = 10")).rejects.toMatchObject({
    code: "SQLITE_BUSY_SNAPSHOT",
    message: expect.stringContaining("QUORATE_BEGIN_IMMEDIATE=true"),
  });
  await first.exec("rollback");

  await Promise.all(all.map((each) => each.run(countTwentyVisits)));

  expect(await first.values(ALL)).toEqual([60]);
});
