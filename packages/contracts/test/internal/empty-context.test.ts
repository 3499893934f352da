// The empty context with both implementations that Node has of `AsyncLocalStorage`.

import { execFileSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";

const path = fileURLToPath(new URL("../../src/internal/empty-context.ts", import.meta.url));
const program = `
  const user = new (require("node:async_hooks").AsyncLocalStorage)();
  setImmediate(() => user.run("ada", () => {
    const { inEmptyContext, inInterruptibleContext } = require(${JSON.stringify(path)});
    const run = () => inEmptyContext(() => { for (;;); });
    const limited = () => require("node:vm").runInNewContext("run()", { run }, { timeout: 20 });
    try { inInterruptibleContext(limited); } catch {}
    inEmptyContext(() => user.enterWith("ben"));
    const nested = () => inEmptyContext(() => user.getStore());
    console.log(String(inEmptyContext(() => user.run("cem", nested))));
    console.log(inEmptyContext(() => user.getStore()) + " " + user.getStore());
  }));`;

test.each(["--async-context-frame", "--no-async-context-frame"])(
  "the context is empty after loading during a request, an interruption, and enterWith: %s",
  (flag) => {
    const output = execFileSync(process.execPath, [flag, "--eval", program], { encoding: "utf8" });
    expect(output).toBe("undefined\nundefined ada\n");
  },
);

test("a version of Node whose stores cannot be cleared is rejected", () => {
  const withHiddenStores = `
    const hooks = require("node:async_hooks");
    const { AsyncResource } = hooks;
    hooks.AsyncResource = class {
      #hidden = new AsyncResource("hidden");
      runInAsyncScope = (run) => this.#hidden.runInAsyncScope(run);
    };
    require(${JSON.stringify(path)});`;
  const flags = ["--conditions=quorate-source", "--eval", withHiddenStores];
  const load = () => execFileSync(process.execPath, flags, { stdio: "pipe" });
  expect(load).toThrow("QUORATE_RUNTIME_UNSUPPORTED");
});
