// The libsql client in a cluster: where its statements run, and how it ends.

import type { Client } from "@libsql/client";
import { describe, expect, it } from "vitest";
import { libsql } from "../../src/libsql/index.ts";
import { VirtualCluster } from "../support/virtual-cluster.ts";

const schema = ["create table orders (id integer primary key, item text unique)"];

describe("the libsql client", () => {
  it("has the type Client of @libsql/client, and writes from a follower", async () => {
    const cluster = await VirtualCluster.start(schema);
    const client: Client = libsql(cluster.follower);

    const tx = await client.transaction();
    await cluster.settle(tx.execute("insert into orders (item) values ('tea')"));
    await cluster.settle(tx.commit());

    const { rows } = await cluster.settle(client.execute("select * from orders where id = ?", [1]));
    expect(rows).toEqual([{ id: 1, item: "tea" }]);
  });
});
