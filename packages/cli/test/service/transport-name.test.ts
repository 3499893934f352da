// The status of a service's node names its transport, even a transport without a name.

import { memoryNetwork } from "@quorate/memory";
import { sampleService } from "@quorate/server/fixtures";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { expect, test } from "vitest";
import { defaultAdapters } from "../../src/adapters.ts";
import { checkConfig } from "../../src/config/check.ts";
import { startServer } from "../../src/service/server.ts";

test.each([
  ["own", "own"],
  [undefined, "row"],
])("a transport with the name %s is shown as %s", async (name, shown) => {
  const create = () => ({ ...memoryNetwork().transport("n1"), name });
  const adapters = { ...defaultAdapters, transports: { row: { create } } };
  const config = {
    id: "n1",
    data: temporaryDirectory(),
    members: { n1: { peer: "127.0.0.1:7101", http: "127.0.0.1:8101" } },
    listen: { http: "127.0.0.1:0" },
    transport: { type: "row" },
  };
  const checked = checkConfig(config, "test", { adapters });
  await using server = await startServer(sampleService, checked, { write: () => {} });
  const response = await fetch(`${server.url}/v1/status`);
  expect(await response.json()).toMatchObject({ transport: shown });
});
