// Only a program that uses Hrana loads the HTTP server.

import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";

it("loads Hono only for the entry point hrana, and never loads @libsql/client", () => {
  const program = `
    import { registerHooks } from "node:module";
    const loaded = new Set();
    registerHooks({ resolve: (name, context, next) => (loaded.add(name), next(name, context)) });
    const print = () => console.log([...loaded].filter((name) => /^(hono$|@libsql)/.test(name)));
    await import("@quorate/sqlite");
    await import("@quorate/sqlite/libsql");
    print();
    await import("@quorate/sqlite/hrana");
    print();`;
  const flags = ["--input-type=module", "--eval", program];
  const env = { ...process.env, FORCE_COLOR: "0" };

  const output = execFileSync(process.execPath, flags, { encoding: "utf8", env });

  expect(output).toBe("[]\n[ 'hono' ]\n");
});
