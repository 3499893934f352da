// `last_insert_rowid()` gives the id of the connection's last insert, or an error. A wrong id would
// attach a row to another parent.

import { expect, it } from "vitest";
import { type Client, libsql } from "../../src/libsql/index.ts";
import { HranaService } from "../support/hrana-service.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const schema = "create table a (id integer primary key); create table b (id integer primary key)";
const QUERY = "select last_insert_rowid() as id";
const rejected = "QUORATE_SQL_REJECTED";

/** Returns the id, or the code of the error. */
function rowidOf(connection: Pick<Client, "execute">): Promise<unknown> {
  return connection.execute(QUERY).then(
    ({ rows }) => rows[0]?.["id"],
    ({ code }) => code,
  );
}

const programs: Record<string, readonly [unknown, (client: Client) => Promise<unknown>]> = {
  "after a transaction": [
    7,
    async (client) => {
      const tx = await client.transaction();
      await tx.execute("insert into a values (7)");
      await tx.commit();
      return rowidOf(client);
    },
  ],
  "after concurrent inserts, of which the last repeats an earlier id": [
    rejected,
    async (client) => {
      const inserts = ["insert into a values (2)", "insert into b values (1)"];
      await Promise.all(inserts.map((sql) => client.execute(sql)));
      return rowidOf(client);
    },
  ],
  "after a batch in a transaction that fails after an insert": [
    rejected,
    async (client) => {
      const tx = await client.transaction();
      await tx.batch(["insert into a values (7)", "insert into a values (7)"]).catch(() => {});
      await tx.commit();
      return rowidOf(client);
    },
  ],
};

it.each(Object.entries(programs))("the last rowid is not wrong %s", async (_, [expected, run]) => {
  const cluster = await VirtualCluster.start([schema]);
  const client = libsql(cluster.follower);
  await cluster.settle(client.execute("insert into a values (1)"));

  expect(await cluster.settle(run(client))).toBe(expected);
});

it("a new stream does not report the rowid 0 after an update", async () => {
  const cluster = await VirtualCluster.start([schema]);
  const client = (await HranaService.start(cluster.follower)).client("write");
  await cluster.settle(client.execute("insert into a values (1)"));
  const tx = await client.transaction();

  await cluster.settle(tx.execute("update a set id = id"));

  expect(await cluster.settle(rowidOf(tx))).toBe(rejected);
  expect((await cluster.settle(tx.execute("select changes() as n"))).rows).toEqual([{ n: 1 }]);
});
