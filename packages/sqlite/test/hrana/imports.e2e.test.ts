// Only a program that uses Hrana loads the HTTP server.

import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";

const source = (path: string) => JSON.stringify(new URL(`../../src/${path}`, import.meta.url).href);

it("loads Hono only for the entry point hrana, and never loads @libsql/client", () => {
  const program = `
    import { registerHooks } from "node:module";
    const loaded = new Set();
    registerHooks({ resolve: (name, context, next) => (loaded.add(name), next(name, context)) });
    const print = () => console.log([...loaded].filter((name) => /^(hono$|@libsql)/.test(name)));
    await import(${source("index.ts")});
    await import(${source("libsql/index.ts")});
    print();
    await import(${source("hrana/index.ts")});
    print();`;
  const flags = ["--conditions=quorate-source", "--input-type=module", "--eval", program];
  const env = { ...process.env, FORCE_COLOR: "0" };

  const output = execFileSync(process.execPath, flags, { encoding: "utf8", env });

  expect(output).toBe("[]\n[ 'hono' ]\n");
});
