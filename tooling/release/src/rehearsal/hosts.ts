// The `hosts` stage checks that the `quorate` package works under popular bundlers, web frameworks
// and test runners.
import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { type Command, type Place, run, start } from "@quorate/testkit/processes";
import { check } from "./checks.ts";
import { npmSettings, specifierOf } from "./install.ts";
import { freeAddress, type Rehearsal, writeFiles } from "./rehearsal.ts";

const hosts = [
  "@vue/reactivity@3.5.47",
  "esbuild@0.28.2",
  "jest@30.5.2",
  "next@16.5.1",
  "react@19.3.1",
  "react-dom@19.3.1",
  "vite@8.4.3",
  "webpack@5.113.0",
  "webpack-cli@7.3.3",
];

/** The expected output of `hosts/trial.mjs`. */
const success = /^tea 97 200 200 200$/m;

const esbuild = "esbuild main.mjs --bundle --minify --platform=node";
/** The command line and output file for each bundler. */
const bundlers = {
  "esbuild, as CommonJS": [`${esbuild} --format=cjs --outfile=out/es.cjs`, "out/es.cjs"],
  "esbuild, as an ES module": [`${esbuild} --format=esm --outfile=out/es.mjs`, "out/es.mjs"],
  webpack: [
    "webpack --entry ./main.mjs --target node --mode none --fail-on-warnings -o out/webpack",
    "out/webpack/main.js",
  ],
  Vite: ["vite build --ssr main.mjs --outDir out/vite", "out/vite/main.mjs"],
} as const;

export async function checkHosts(rehearsal: Rehearsal): Promise<void> {
  const project = await createProject(rehearsal);
  for (const [name, [command, file]] of Object.entries(bundlers)) {
    await check(`a node, server and client run when bundled with ${name}`, async () => {
      await run(installed(command), project);
      assert.match(await run([process.execPath, file], project), success);
    });
  }
  await check("webpack bundles the client for browsers", () =>
    run(
      installed("webpack --entry ./page.mjs --mode none --fail-on-warnings -o out/page"),
      project,
    ),
  );
  await check("a node, server and client run in a CommonJS Jest test", async () => {
    const env = { ...project.env, NODE_OPTIONS: "--experimental-vm-modules" };
    const jest = installed("jest --runInBand --testRegex in-jest.cjs");
    assert.match(await run(jest, { ...project, env }), success);
  });
  await check("a node, server and client run in a Next.js route", () => tryNext(project));
}

async function tryNext(project: Place): Promise<void> {
  await run(installed("next build"), project);
  const { hostname, port, origin } = new URL(`http://${await freeAddress()}`);
  await using server = start(installed(`next start -H ${hostname} -p ${port}`), project);
  await server.printed("Ready in");
  const response = await fetch(`${origin}/trial`);
  assert.match(await response.text(), success);
}

async function createProject(rehearsal: Rehearsal): Promise<Place> {
  const cwd = join(rehearsal.projects, "hosts");
  cpSync(join(import.meta.dirname, "../../hosts"), cwd, { recursive: true });
  writeFiles(cwd, { "package.json": { private: true }, ".npmrc": npmSettings(rehearsal) });
  await run(["npm", "install", specifierOf(rehearsal, "quorate"), ...hosts], { cwd });
  return { cwd, env: { NEXT_TELEMETRY_DISABLED: "1" } };
}

function installed(command: string): Command {
  return ["npm", "exec", "--no", "--", ...command.split(" ")];
}
