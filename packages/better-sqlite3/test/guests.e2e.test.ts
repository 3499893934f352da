// A second process with the same variables is a guest of the node in the first one, its host.

import { statSync, writeFileSync } from "node:fs";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { describe, expect, test } from "vitest";
import { readPlain } from "./support/plain-files.ts";
import { Project } from "./support/project.ts";

/** With `kill(pid)`, a process dies in the middle of a write. */
const OPTIONS = `export default {
  onEvent: (event) => console.error(JSON.stringify(event)),
  setup: (db) => db.function("kill", (pid) => Number(process.kill(pid, "SIGKILL"))),
}`;
const ALL = "select a from t";

async function hostAndGuest() {
  const project = new Project(OPTIONS);
  const host = await project.start().exec("create table t (a); insert into t values (1), (2)");
  const guest = await project.start().open();
  return { project, host, guest };
}

test("a command writes and makes a backup beside the server, over a private socket", async () => {
  const { project, host, guest } = await hostAndGuest();

  await guest.exec("insert into t values (3)");
  await guest.run(({ db }) => db.backup("copy.db"));
  await guest.exit();

  expect(await host.values(ALL)).toEqual([1, 2, 3]);
  expect(readPlain(project.path("copy.db"))).toEqual([1, 2, 3]);
  expect(statSync(project.path("shop.db.quorate/driver.sock")).mode & 0o777).toBe(0o600);
});

test("concurrent reads call the function of their own process", async () => {
  const { host, guest } = await hostAndGuest();

  const reading = [host, guest].map((program) =>
    program.run(({ db }) => {
      const read = db.function("pid", () => process.pid).prepare("select pid()");
      const readTwice = () => [read.pluck().get(), db.transaction(() => read.get())()];
      return [...new Set(Array.from({ length: 50 }, readTwice).flat())];
    }),
  );

  expect(await Promise.all(reading)).toEqual([[host.pid], [guest.pid]]);
});

test("a process that is meant as another node does not become a guest", async () => {
  const project = new Project();
  await project.start().open();

  const other = project.start({ QUORATE_LISTEN: "other:1" });

  await expect(other.open()).rejects.toThrow("give each node its own QUORATE_DATA");
});

test("a process with an archive does not write through a node without one", async () => {
  const project = new Project();
  await project.start().open();

  const other = project.start({ QUORATE_ARCHIVE: temporaryDirectory() });

  await expect(other.open()).rejects.toThrow("without QUORATE_ARCHIVE");
});

test("a process with a new archive does not write through a node with the old one", async () => {
  const project = new Project();
  const old = temporaryDirectory();
  await project.start({ QUORATE_ARCHIVE: old }).open();

  const other = project.start({ QUORATE_ARCHIVE: temporaryDirectory() });

  await expect(other.open()).rejects.toThrow(/different QUORATE_ARCHIVE.*stop that process/);
  await project.start({ QUORATE_ARCHIVE: `${old}/` }).open();
});

test("a command without the server's archive does not take over", async () => {
  const project = new Project();
  const host = await project.start({ QUORATE_ARCHIVE: temporaryDirectory() }).open();
  const guest = await project.start().open();

  await host.exit();

  await expect(guest.values("select 1")).rejects.toThrow(/can't take over .*QUORATE_ARCHIVE/);
});

describe("if the guest dies", () => {
  test("in a transaction, that is rolled back and leaves no lock", async () => {
    const { host, guest } = await hostAndGuest();
    await guest.exec("begin; delete from t");

    await guest.kill();

    await host.exec("insert into t values (3)");
    expect(await host.values(ALL)).toEqual([1, 2, 3]);
  });

  test("in a write, the whole write takes effect", async () => {
    const { host, guest } = await hostAndGuest();

    const writing = guest.exec(`insert into t values (3 * kill(${guest.pid})), (4)`);

    await expect(writing).rejects.toThrow("the process has ended");
    await host.exec("insert into t values (5)");
    expect(await host.values(ALL)).toEqual([1, 2, 3, 4, 5]);
  });

  test("in its function, the node does not wait for the result", async () => {
    const { host, guest } = await hostAndGuest();
    await guest.run(({ db }) => db.function("die", () => process.kill(process.pid, "SIGKILL")));

    await expect(guest.values("select die() from t")).rejects.toThrow("the process has ended");

    expect(await host.values(ALL)).toEqual([1, 2]);
  });
});

describe("if the host dies", () => {
  test("in its own transaction, an idle guest starts the node, and no lock remains", async () => {
    const { host, guest } = await hostAndGuest();
    await host.exec("begin; delete from t");
    expect(guest.log).toBe("");

    await host.kill();

    await expect.poll(() => guest.log).toContain('"role":"leader"');
    await guest.exec("insert into t values (3)");
    expect(await guest.values(ALL)).toEqual([1, 2, 3]);
  });

  test("in the guest's transaction, no part of that transaction commits", async () => {
    const { host, guest } = await hostAndGuest();
    await guest.exec("begin; delete from t");

    await host.kill();

    const lost = { code: "QUORATE_TRANSACTION_LOST", outcome: "none" };
    await expect(guest.exec("insert into t values (3)")).rejects.toMatchObject(lost);
    await guest.exec("rollback");
    expect(await guest.values(ALL)).toEqual([1, 2]);
  });

  test("in the guest's write, the outcome is unknown, and the write is not retried", async () => {
    const { host, guest } = await hostAndGuest();

    const writing = guest.exec(`insert into t values (kill(${host.pid}))`);

    const unknown = { code: "QUORATE_WORKER_FAILED", outcome: "unknown" };
    await expect(writing).rejects.toMatchObject(unknown);
    expect(await guest.values(ALL)).toEqual([1, 2]);
  });

  test("in the guest's aggregate, the read begins again with a new total", async () => {
    const { host, guest } = await hostAndGuest();
    await guest.run(({ db }, pid) => {
      let hasKilled = false;
      const step = (total: number, next: number) => {
        hasKilled ||= process.kill(pid, "SIGKILL");
        return total + next;
      };
      db.aggregate("deadly_sum", { start: 0, step });
    }, host.pid);

    expect(await guest.values("select deadly_sum(a) from t")).toEqual([3]);
  });
});

test("if the host exits, its guests continue with their own pragmas and last rowids", async () => {
  const { project, host, guest } = await hostAndGuest();
  const reader = await project.start().exec("pragma query_only = on");
  await guest.exec("pragma foreign_keys = off; insert into t values (3)");

  await host.exit();

  expect(await guest.values("pragma foreign_keys")).toEqual([0]);
  expect(await guest.values("select last_insert_rowid()")).toEqual([3]);
  await expect(reader.exec("delete from t")).rejects.toMatchObject({ code: "SQLITE_READONLY" });
  expect(await reader.values(ALL)).toEqual([1, 2, 3]);
});

test("if the host exits between many writes of a guest, each takes effect once", async () => {
  const { project, host, guest } = await hostAndGuest();
  const writing = guest.run(({ db }) => {
    const { existsSync } = process.getBuiltinModule("node:fs");
    let count = 0;
    for (; !existsSync("stop"); count += 1) db.exec("insert into t values (3)");
    return count;
  });
  await expect.poll(() => host.values(ALL)).toContain(3);

  await host.exit();
  writeFileSync(project.path("stop"), "");

  const acknowledged = await writing;
  expect(await guest.values("select count(*) from t where a = 3")).toEqual([acknowledged]);
});
