// The memory of read-only transactions.

import { expect, it } from "vitest";
import { VirtualCluster } from "./support/virtual-cluster.ts";

it("gives a read-only transaction a small page cache, whatever setup asks for", async () => {
  const { leader } = await VirtualCluster.start([], {
    setup: (connection) => connection.exec("pragma cache_size = -64000"),
  });

  const view = leader.engine.openView();

  expect(view.read([{ sql: "pragma cache_size" }])).toMatchObject([{ rows: [[-256n]] }]);
  view.close();
});
