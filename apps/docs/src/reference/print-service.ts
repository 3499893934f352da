// Prints `quorate-counter`'s commands and HTTP routes as JSON. This runs as a separate process
// because the service loads files relative to its source, which wouldn't work in Astro's bundle.
import { runCli } from "@quorate/cli";
import { startService } from "@quorate/counter";
import { program } from "@quorate/counter/main";
import { memoryLogStorage } from "@quorate/memory";
import { type Command, describeCommands } from "./commands.ts";
import type { Service } from "./service.ts";

// The full command tree is only available to a running command, so add a hidden one and run it.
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
  await using node = await startService({
    cluster: "reference",
    storage: memoryLogStorage(),
    access: "open",
  });
  const response = await node.handle(new Request("http://localhost/openapi.json"));
  if (!response.ok) throw new Error(`GET /openapi.json failed: ${await response.text()}`);
  return response.json();
}
