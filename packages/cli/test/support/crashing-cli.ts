// A program whose command `act` crashes outside its action. With `--write`, it writes first. Its
// node runs in the same process.

import { memoryLogStorage, memoryNetwork } from "@quorate/memory";
import { defineState } from "@quorate/state";
import { runCli } from "../../src/index.ts";
import { startService } from "../../src/service/start-service.ts";

const sales = defineState({ tables: {}, commands: { add: () => 1 }, queries: {} });
const shop = { name: "shop", version: "1.0.0", state: { sales } };
const service = await startService(shop, {
  cluster: "test",
  id: "n1",
  members: { n1: { http: "http://n1.test" } },
  storage: memoryLogStorage(),
  transport: memoryNetwork().transport("n1"),
  http: { host: "127.0.0.1", port: 0 },
});
await service.node.ready();
process.argv.push("--endpoints", service.url ?? "");

await runCli({
  ...shop,
  commands(cli) {
    cli.program
      .command("act")
      .option("--write")
      .action(async (flags: { readonly write?: boolean }) => {
        if (flags.write === true) await cli.write((call) => call.sales.add());
        process.stdout.destroy(Object.assign(new Error("the disk is full"), { code: "ENOSPC" }));
        await new Promise(() => {});
      });
  },
});
