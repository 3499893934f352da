// A CLI for the shop, with the built-in start, status, doctor, membership, backup and recovery
// commands plus one custom command. Try `node shop-cli.ts --help`.

import { runCli } from "@quorate/cli";
import { shop } from "./shop.ts";

await runCli({
  name: "shop",
  version: "1.0.0",
  state: shop,
  commands(cli) {
    cli.program
      .command("sell <item>")
      .description("record a sale and print the item's total sales")
      .action(async (name: string) => {
        const { result: sold } = await cli.write((call) => call.counters.add({ name, by: 1 }));
        cli.print({ name, sold }, `${sold}\n`);
      });
  },
});
