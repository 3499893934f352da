// Applications that include the counter service and ship as a single file, without node_modules.

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import counter from "@quorate/counter/package.json" with { type: "json" };
import { run } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { build } from "rolldown";
import { describe, expect, test } from "vitest";

const embedded = `
  import { startService } from "@quorate/counter";
  import { memoryLogStorage, memoryNetwork } from "@quorate/memory";

  startService({
    cluster: "example",
    id: "n1",
    members: { n1: { http: "http://n1.example" } },
    storage: memoryLogStorage(),
    transport: memoryNetwork().transport("n1"),
    access: "open",
  }).then(async (service) => {
    const get = (path) => service.handle(new Request("http://n1.example" + path));
    await service.node.ready();
    const hits = await service.node.call.counters.add({ name: "hits" });
    const status = await (await get("/v1/status")).json();
    const { info } = await (await get("/openapi.json")).json();
    const dashboard = await (await get("/")).text();
    console.log(JSON.stringify({ hits, status, info, dashboard }));
    await service.close();
  });`;

const commandLine = `
  import { runCli } from "@quorate/cli";
  import { program } from "@quorate/counter/main";

  runCli(program);`;

describe.for(["esm", "cjs"] as const)("in a bundle in the %s format", (format) => {
  /** Bundles and runs an application whose own package.json has a different version. */
  async function runBundled(source: string, ...args: readonly string[]): Promise<string> {
    const cwd = temporaryDirectory();
    const input = join(cwd, "main.js");
    const file = join(cwd, "dist", format === "esm" ? "main.mjs" : "main.cjs");
    writeFileSync(input, source);
    writeFileSync(join(cwd, "package.json"), JSON.stringify({ version: "99.0.0" }));
    await build({
      input,
      platform: "node",
      tsconfig: false,
      resolve: { modules: ["node_modules", join(import.meta.dirname, "../../node_modules")] },
      output: { file, format, codeSplitting: false },
      // Rolldown warns about every `import.meta` in CommonJS, even in code that never runs.
      checks: { emptyImportMeta: false },
    });
    return run([process.execPath, file, ...args], { cwd });
  }

  test("the embedded service counts, serves its dashboard and reports its own version", async () => {
    expect(JSON.parse(await runBundled(embedded))).toMatchObject({
      hits: 1,
      status: { version: counter.version },
      info: { version: counter.version },
      dashboard: expect.stringContaining("Includes Preact"),
    });
  });

  test("the command line reports the service's version", async () => {
    expect((await runBundled(commandLine, "--version")).trim()).toBe(counter.version);
  });
});
