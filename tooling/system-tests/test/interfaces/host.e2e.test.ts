// A library leaves its host as it is: it changes no global, and handles no signal. The tests of the
// examples run under the same guard, and cover the packages that they use.
import { spawnSync } from "node:child_process";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { entryPoints } from "./entry-points.ts";

const guard = import.meta.resolve("@quorate/repo/host-guard");
const modules = Object.fromEntries(
  entryPoints().map(({ entry, builtFile }) => [entry, pathToFileURL(builtFile).href]),
);

/** Runs a program in which `load(entry)` imports an entry point. */
function run(program: string): { readonly status: number | null; readonly stderr: string } {
  const source = `
    const modules = ${JSON.stringify(modules)};
    const load = (entry) => import(modules[entry]);
    ${program}`;
  const flags = ["--no-warnings", "--input-type=module"];
  const options = { input: source, encoding: "utf8" } as const;
  const { status, stderr } = spawnSync(process.execPath, [...flags, "--import", guard], options);
  return { status, stderr };
}

test("the guard reports each change of the host", () => {
  const { status, stderr } = run(`
    globalThis.Response = class extends Response {};
    globalThis.added = 1;
    Array.prototype.at = () => 1;
    Error.stackTraceLimit = 1;
    process.env.ADDED = "1";
    process.on("SIGTERM", () => {}).removeAllListeners("SIGTERM");
    process.on("exit", () => {});`);
  const names = "Response added Array.prototype.at stackTraceLimit ADDED SIGTERM exit".split(" ");
  expect(names.filter((name) => !stderr.includes(name))).toEqual([]);
  expect(status).toBe(1);
});

test("no import of a published module changes the host", () => {
  const importAll = "for (const entry of Object.keys(modules)) await load(entry);";
  expect(run(importAll)).toEqual({ status: 0, stderr: "" });
});

test("the counter service only replaces `Response` when it's started as an executable", () => {
  const prepare = `process.argv = [process.execPath, "quorate-counter", "start", "--help"];`;
  const main = modules["counter/main"];
  const executable = run(`${prepare} await import("${new URL("bin.js", main).href}");`);
  const embedded = run(`${prepare} await (await import("${main}")).main([]);`);
  expect(executable.stderr).toContain("Response");
  expect(embedded.stderr).not.toContain("Response");
});

test("the packages that no example uses do not change the host while they work", () => {
  const useAll = `
    const { startService } = await load("counter");
    const { memoryLogStorage } = await load("memory");
    const { jsonCodec } = await load("codec-json");
    const { tcp } = await load("transport-tcp");
    const listen = { host: "127.0.0.1", port: 0 };
    const service = await startService({
      cluster: "guest", id: "a", members: { a: "127.0.0.1:1" }, http: 0, client: 0,
      storage: memoryLogStorage(), transport: tcp({ codec: jsonCodec(), listen }),
      onEvent: () => {},
    });
    await service.node.ready();
    await fetch(service.url + "/v1/counters/hits/increments", { method: "POST" });
    for (const path of ["/", "/metrics", "/openapi.json"]) {
      await (await fetch(service.url + path)).text();
    }
    await service.close();
    const { checkHistory, register } = await load("linearizability");
    checkHistory([{ process: 0, type: "invoke", f: "write", value: 1 }], register());`;
  expect(run(useAll)).toEqual({ status: 0, stderr: "" });
});
