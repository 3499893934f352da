// A step of a migration checks the foreign keys of the tables that it changes, and no others.

import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const schema = `
  create table Parent (id integer primary key, name unique);
  create table Child (parent references PARENT);
  create table other (id integer primary key);
  create trigger purge after update on other begin delete from parent; end;
  insert into parent values (1, 'a'); insert into child values (1); insert into other values (5);`;

test("a step does not read the tables whose keys it leaves alone", async () => {
  const from = join(temporaryDirectory(), "old.db");
  const file = new DatabaseSync(from, { enableForeignKeyConstraints: false });
  // A check of the child table would find this orphan.
  file.exec(`${schema} insert into child values (9)`);
  file.close();
  const cluster = await VirtualCluster.start([], { from });
  const migrating = cluster.leader.migrate([
    "create table unrelated (parent references parent); insert into unrelated values (1)",
    "alter table parent add column note; alter table child add column note",
    "create index by_parent on child (parent)",
  ]);
  await expect(cluster.settle(migrating)).resolves.toBeUndefined();
});

test("a step is rejected however it breaks a key", async () => {
  const cluster = await VirtualCluster.start([schema]);
  const steps = [
    "insert into child values (2)",
    "update child set parent = 2",
    "delete from parent",
    "update parent set rowid = 2",
    "replace into parent values (2, 'a')",
    "insert into parent values (2, 'a') on conflict do update set id = 2",
    "update other set id = 6",
    "drop table parent",
    "drop trigger purge; drop table parent; alter table other rename to parent",
    "alter table other add column parent default 2 references parent",
    "insert into child values (2); alter table child rename to kid",
    "delete from parent; alter table parent rename to elder",
  ];
  for (const step of steps) {
    const migrating = cluster.settle(cluster.leader.migrate([schema, step]));
    const error = await migrating.catch((thrown: unknown) => thrown);
    expect([step, error]).toMatchObject([step, { code: "SQLITE_CONSTRAINT_FOREIGNKEY" }]);
  }
});
