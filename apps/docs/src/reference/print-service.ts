// A program that prints the commands and the routes of `quorate-counter` as JSON. The service
// reads files beside its sources, so it cannot run inside the bundle that Astro makes of the site.
import type { CliIo } from "@quorate/cli/src/program/cli.ts";
import { runCommand } from "@quorate/cli/src/program/program.ts";
import { startService } from "@quorate/counter";
import { program } from "@quorate/counter/main";
import { memoryLogStorage } from "@quorate/memory";
import { type Command, describeCommands } from "./commands.ts";
import type { Service } from "./service.ts";

const service: Service = {
  commands: describeCommands(await rootCommand()),
  openApi: await openApiDocument(),
};
console.log(JSON.stringify(service));

async function rootCommand(): Promise<Command> {
  const io: CliIo = {
    stdout: () => {},
    stderr: console.error,
    env: {},
    isTerminal: false,
    startNode: () => Promise.resolve(0),
  };
  let root: Command | undefined;
  await runCommand(["--version"], io, {
    ...program,
    commands(context) {
      root = context.program;
      return program.commands?.(context);
    },
  });
  if (root === undefined) throw new Error("The command line did not ask for its commands.");
  return root;
}

async function openApiDocument(): Promise<Service["openApi"]> {
  await using node = await startService({ cluster: "reference", storage: memoryLogStorage() });
  const response = await node.handle(new Request("http://localhost/openapi.json"));
  if (!response.ok) throw new Error(`GET /openapi.json failed: ${await response.text()}`);
  return response.json();
}
