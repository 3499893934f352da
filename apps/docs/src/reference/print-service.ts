// A program that prints the commands and the routes of `quorate-counter` as JSON. The service
// reads files beside its sources, so it cannot run inside the bundle that Astro makes of the site.
import { runCli } from "@quorate/cli";
import { startService } from "@quorate/counter";
import { program } from "@quorate/counter/main";
import { memoryLogStorage } from "@quorate/memory";
import { type Command, describeCommands } from "./commands.ts";
import type { Service } from "./service.ts";

// Only a running command sees the complete program.
process.argv.push("describe");
await runCli({
  ...program,
  commands(context) {
    context.program.command("describe", { hidden: true }).action(() => print(context.program));
    return program.commands?.(context);
  },
});

async function print(root: Command): Promise<void> {
  const service: Service = { commands: describeCommands(root), openApi: await openApiDocument() };
  console.log(JSON.stringify(service));
}

async function openApiDocument(): Promise<Service["openApi"]> {
  await using node = await startService({ cluster: "reference", storage: memoryLogStorage() });
  const response = await node.handle(new Request("http://localhost/openapi.json"));
  if (!response.ok) throw new Error(`GET /openapi.json failed: ${await response.text()}`);
  return response.json();
}
