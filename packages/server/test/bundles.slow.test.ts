// Both ports, their clients and the monitor find the valid chain in a bundle, in any order.

import { connect } from "@quorate/client";
import { renewedBundles } from "@quorate/testkit/certificates/bundles";
import { expect, test } from "vitest";
import { serve } from "../src/index.ts";
import { hit, type Shop } from "./support/cluster.ts";
import { singleMember } from "./support/single-member.ts";

const dayMs = 24 * 60 * 60 * 1000;
const bundles = renewedBundles()({ name: "shop", ips: ["127.0.0.1"] });

test.each(Object.entries(bundles))("a client is served with %s", async (_name, tls) => {
  const node = await singleMember();
  const port = { host: "127.0.0.1", port: 0, tls };
  const access = { certificates: [{ name: "shop", role: "write" }] } as const;
  await using service = await serve(node, { http: port, client: port, access });
  const expiries = [...node.monitor.certificates.values()].map(({ validUntilMs }) =>
    Math.round((validUntilMs - Date.now()) / dayMs),
  );
  expect(Math.min(...expiries)).toBeGreaterThanOrEqual(365);
  for (const endpoint of [service.url ?? "", service.clientUrl ?? ""]) {
    await using client = connect<Shop>({ endpoints: [endpoint], tls });
    expect(await client.call.counters.add(hit)).toBeGreaterThan(0);
  }
});
