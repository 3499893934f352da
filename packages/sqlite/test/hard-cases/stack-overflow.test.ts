// A statement can overflow its caller's stack. The database must run later statements all the same.

import { callWithOverflow } from "@quorate/testkit/overflow";
import { expect, it } from "vitest";
import { VirtualCluster } from "../support/virtual-cluster.ts";

it.each(["select 1", "insert into notes values (1)"])(
  "an overflow of the stack in `%s` fails no later statement",
  async (statement) => {
    const cluster = await VirtualCluster.start(["create table notes (text)"]);
    for (const db of [cluster.leader, cluster.follower]) {
      callWithOverflow(cluster.clock, "defer", () => db.execute(statement));

      await cluster.settle(db.sql`insert into notes values (2)`);
      expect(await cluster.settle(db.sql`select max(text) as text from notes`)).toEqual([
        { text: 2 },
      ]);
    }
  },
);
