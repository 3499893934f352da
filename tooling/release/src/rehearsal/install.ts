// The stage `install`: each package manager installs all packages from the local registry into a
// new project. That project runs the first example of every README, and every command.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { cpSync, mkdtempSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { byDepth } from "@quorate/repo/depth";
import { firstExample } from "@quorate/repo/documents";
import { publishedPackages, root } from "@quorate/repo/workspace";
import { type Command, type Ended, type Place, run, start } from "@quorate/testkit/processes";
import { assertNone, check, forAll } from "./checks.ts";
import { freeAddress, readText, type Rehearsal, tools, writeFiles } from "./rehearsal.ts";
import { runRestores } from "./restores.ts";

export interface Manager {
  readonly name: string;
  readonly add: Command;
  /** Updates one package within its range, also for the packages that depend on it. */
  readonly update: Command;
  /** Runs a command of an installed package. */
  readonly exec: Command;
  /** Starts Node so that it finds the installed packages. */
  readonly node: Command;
}

const node: Command = [process.execPath];
const { yarn, bun } = tools;
export const npm: Manager = {
  name: "npm",
  add: ["npm", "install"],
  update: ["npm", "update"],
  exec: ["npm", "exec", "--no", "--"],
  node,
};
export const managers: readonly Manager[] = [
  npm,
  { name: "pnpm", add: ["pnpm", "add"], update: ["pnpm", "update"], exec: ["pnpm", "exec"], node },
  // Yarn uses its default, Plug'n'Play. There is no node_modules, and an undeclared import fails.
  {
    name: "yarn",
    add: [...yarn, "add"],
    update: [...yarn, "up", "--recursive"],
    exec: [...yarn, "run"],
    node: [...yarn, "node"],
  },
  {
    name: "bun",
    add: [...bun, "add"],
    update: [...bun, "update", "--no-cache"],
    exec: [...bun, "run"],
    node,
  },
];
/** Whole clusters take a minute or two for each manager, and run the same files with each. */
const managersOfClusters = byDepth({ normal: [npm], deep: managers });

const compilerOptions = {
  target: "es2024",
  lib: ["es2024"],
  module: "nodenext",
  types: ["node"],
  strict: true,
  exactOptionalPropertyTypes: true,
  noUncheckedIndexedAccess: true,
  skipLibCheck: false,
  rewriteRelativeImportExtensions: true,
  rootDir: "src",
  outDir: "out",
};
const projects = new Map<Manager, Promise<Place>>();

export async function checkInstalls(rehearsal: Rehearsal): Promise<void> {
  const commands = publishedPackages(rehearsal.checkout).flatMap(({ manifest }) =>
    Object.keys(manifest.bin ?? {}),
  );
  await forAll(managers, (manager) =>
    check(`${manager.name} installs all packages, each once`, () =>
      assertVersions(rehearsal, manager),
    ),
  );
  for (const manager of managers) {
    const project = await install(rehearsal, manager);
    await check(`${manager.name}: the first example of every README runs`, () =>
      runExamples(manager.node, project),
    );
    await check(`${manager.name}: ${commands.join(", ")} print their help`, () =>
      forAll(commands, async (command) =>
        assert.match(await run([...manager.exec, command, "--help"], project), /usage/i),
      ),
    );
    if (managersOfClusters.includes(manager)) await checkClusters(rehearsal, manager);
    await check(`${manager.name}: the command quorate stores a write in files and in SQLite`, () =>
      forAll(["file", "sqlite"], (storage) => runService(manager, project, storage)),
    );
    if (manager.name !== "yarn") continue;
    await check("yarn: a database is saved, restored and recovered", () =>
      runRestores(manager, project),
    );
  }
  await check("an empty folder needs only quorate, also for a worker thread", () =>
    runWithQuorateAlone(rehearsal),
  );
  await check("the commands in the service's README run three nodes", async () =>
    runServiceExample(await install(rehearsal, npm)),
  );
}

async function checkClusters(rehearsal: Rehearsal, manager: Manager): Promise<void> {
  const project = await install(rehearsal, manager);
  await check(`${manager.name}: three processes of the locks' README elect one`, () =>
    runLocksExample(rehearsal, manager),
  );
  await check(`${manager.name}: the README's ten lines run a job in three processes`, () =>
    runTenLines(rehearsal, project, [manager.node, manager.node, manager.node]),
  );
  await check(`${manager.name}: the demo starts, kills the leader and loses nothing`, async () => {
    const output = await run(
      [...manager.exec, "quorate-demo", "--once", "--page", "--seconds", "1"],
      project,
    );
    assert.match(output, /^Dashboard {2}http:[^]*"ok":true/m);
  });
  await check(`${manager.name}: the shop on SQLite survives the loss of its leader`, async () => {
    const flags = ["--app", "sqlite", "--once", "--seconds", "1"];
    assert.match(await run([...manager.exec, "quorate-demo", ...flags], project), /"ok":true/);
  });
}

/**
 * Runs the first example in the README of the service: a configuration file and a shell script. The
 * ports are replaced. The script ends before its call of curl, which may not be installed.
 */
async function runServiceExample({ cwd }: Place): Promise<void> {
  let readme = readText(cwd, "node_modules/@quorate/counter/README.md");
  for (const address of new Set(readme.match(/127\.0\.0\.1:\d+/g))) {
    readme = readme.replaceAll(address, await freeAddress());
  }
  const [, config = "", lines = ""] =
    /```json\n([^`]+)```\s+```sh\n([^`]+)^curl /m.exec(readme) ?? [];
  writeFiles(cwd, { "cluster.json": config });
  const script =
    `PATH=$PWD/node_modules/.bin:$PATH\n${lines}` +
    'echo "hits is $(quorate-counter counter get hits)"; wait';
  await using shell = start(["sh", "-ec", script], { cwd, deadlineMs: 120_000 });
  await shell.printed("hits is 5");
}

/**
 * Starts one node with `quorate-counter`, writes to it, and inspects it with `quorate`. The first
 * is a bundle, so the demo does not cover it.
 */
async function runService({ exec }: Manager, project: Place, storage: string): Promise<void> {
  const n1 = { peer: await freeAddress(), http: await freeAddress() };
  const config = `${storage}.json`;
  writeFiles(project.cwd, {
    [config]: { cluster: "check", id: "n1", data: `data-${storage}`, members: { n1 } },
  });
  await using server = start(
    [...exec, "quorate-counter", "start", "--config", config, "--storage", storage],
    project,
  );
  await server.printed(n1.http);
  const endpoints = `--endpoints=http://${n1.http}`;
  const output = await run(
    [...exec, "quorate-counter", "counter", "add", "hits", "5", endpoints],
    project,
  );
  assert.match(output, /\b5\b/);
  assert.match(await run([...exec, "quorate", "status", endpoints], project), /LEADER/);
}

/**
 * Returns the project of a package manager. Its folder `out` has the compiled examples and
 * programs. The first call installs the project.
 */
export function install(rehearsal: Rehearsal, manager: Manager): Promise<Place> {
  const project = projects.get(manager) ?? createProject(rehearsal, manager);
  projects.set(manager, project);
  return project;
}

/** Runs the compiled examples, without the files in `except`. */
export function runExamples(
  runtime: Command,
  project: Place,
  except: readonly string[] = [],
): Promise<void> {
  const files = readdirSync(join(project.cwd, "out/examples"));
  const wanted = files.filter((file) => !except.includes(file));
  return forAll(wanted, (file) => runExample(runtime, project, file));
}

/** Runs one example in a new folder, and resolves with its output. */
export function runExample(runtime: Command, project: Place, file: string): Promise<string> {
  const place = { ...project, cwd: mkdtempSync(join(project.cwd, "run-")), deadlineMs: 120_000 };
  // The example of @quorate/cli is a command line, which fails without arguments.
  const args = file === "cli.js" ? ["--help"] : [];
  return run([...runtime, join(project.cwd, "out/examples", file), ...args], place);
}

/**
 * Runs the first example in the README of the locks in three processes, until one of them is
 * elected. Only the ports are replaced.
 */
async function runLocksExample(rehearsal: Rehearsal, manager: Manager): Promise<void> {
  const project = await install(rehearsal, manager);
  const npmProject = await install(rehearsal, npm);
  const readme = readText(npmProject.cwd, "node_modules/@quorate/locks/README.md");
  const addresses = [await freeAddress(), await freeAddress(), await freeAddress()];
  const program = /^```js\n([^]*?)^```/m.exec(readme)?.[1] ?? "";
  writeFiles(project.cwd, {
    "app.mjs": program.replaceAll(/127\.0\.0\.1:\d+/g, () => addresses.pop() ?? ""),
  });
  await using instances = new AsyncDisposableStack();
  const launch = (id: string) =>
    start([...manager.node, "app.mjs", id], { ...project, deadlineMs: 120_000 });
  await Promise.race(["a", "b", "c"].map((id) => instances.use(launch(id)).printed(" works ")));
}

/**
 * Runs the first program in the README of `quorate` as one cluster, with an instance in each
 * runtime. The program does not end by itself.
 */
export async function runTenLines(
  rehearsal: Pick<Rehearsal, "checkout">,
  project: Place,
  runtimes: readonly Command[],
): Promise<void> {
  const readme = readText(rehearsal.checkout, "packages/quorate/README.md");
  writeFiles(project.cwd, { "job.mjs": /^```js\n([^]*?)^```/m.exec(readme)?.[1] ?? "" });
  const addresses = await Promise.all(runtimes.map(() => freeAddress()));
  const data = mkdtempSync(join(project.cwd, "job-"));
  const shared = {
    ...project.env,
    QUORATE_PEERS: addresses.join(),
    QUORATE_SECRET: randomBytes(32).toString("hex"),
  };
  await using instances = new AsyncDisposableStack();
  const running = runtimes.map((runtime, position) => {
    const env = {
      ...shared,
      QUORATE_LISTEN: addresses[position],
      QUORATE_DATA: join(data, String(position)),
    };
    return instances.use(start([...runtime, "job.mjs"], { ...project, env, deadlineMs: 120_000 }));
  });
  await Promise.all(running.map((instance) => instance.printed(" is ready")));
  await Promise.race(running.map((instance) => instance.printed(" runs the report ")));
}

/**
 * Installs only `quorate`, and starts a node with it. It uses pnpm, which does not let a project
 * import the dependencies of its dependencies.
 */
async function runWithQuorateAlone(rehearsal: Rehearsal): Promise<void> {
  const cwd = join(rehearsal.projects, "quorate-alone");
  writeFiles(cwd, {
    "package.json": { private: true },
    ".npmrc": npmSettings(rehearsal),
    "pnpm-workspace.yaml": `minimumReleaseAge: 0\ncacheDir: ${cwd}/cache\n`,
    "app.mjs": `import { locks, start } from "quorate";
      const node = await start({ state: { locks: locks.state }, worker: true });
      console.log((await locks(node).acquire("import")).name);
      await node.close();`,
  });
  await run(["pnpm", "add", specifierOf(rehearsal, "quorate")], { cwd });
  // Only the users of @quorate/archive-s3 may get the SDK, which is larger than all of Quorate.
  assert.doesNotMatch(readText(cwd, "pnpm-lock.yaml"), /@aws-sdk/);
  assert.match(await run([...node, "app.mjs"], { cwd, deadlineMs: 120_000 }), /^import$/m);
}

/**
 * Returns the argument that installs a package from the local registry. Only a scope can have a
 * registry of its own, so a package without a scope is installed by the URL of its tarball.
 */
export function specifierOf({ checkout, registry }: Rehearsal, name: string): string {
  if (name.startsWith("@")) return name;
  const found = publishedPackages(checkout).find(({ manifest }) => manifest.name === name);
  return `${name}@${registry}${name}/-/${name}-${found?.manifest.version}.tgz`;
}

/** Rejects unless the project loads exactly one copy of each package, in the latest version. */
export async function assertVersions(rehearsal: Rehearsal, manager: Manager): Promise<void> {
  const project = await install(rehearsal, manager);
  const output = await run([...manager.node, "--no-warnings", "out/installed.js"], project);
  const expected = publishedPackages(rehearsal.checkout).map(
    ({ manifest }) => `${manifest.name}@${manifest.version}`,
  );
  assert.deepEqual(output.trim().split("\n").toSorted(), expected.toSorted());
}

/**
 * Returns an `.npmrc` that takes Quorate from the local registry, and everything else from the
 * user's registry.
 */
export function npmSettings({ registry, upstream, projects: folder }: Rehearsal): string {
  const lines = [
    `registry=${upstream}`,
    `@quorate:registry=${registry}`,
    `cache=${folder}/npm-cache`,
    "audit=false",
    "fund=false",
    // By default, npm waits five minutes for a stalled request, and two of them fail a stage.
    "fetch-timeout=60000",
    "fetch-retries=5",
    "fetch-retry-mintimeout=1000",
    "fetch-retry-maxtimeout=10000",
  ];
  return `${lines.join("\n")}\n`;
}

async function createProject(rehearsal: Rehearsal, manager: Manager): Promise<Place> {
  const { registry, upstream, checkout } = rehearsal;
  const cwd = join(rehearsal.projects, manager.name);
  // Each rehearsal publishes different files under the same versions, so a cache must not outlive
  // its rehearsal.
  const cache = join(rehearsal.projects, `${manager.name}-cache`);
  const project = {
    cwd,
    env: {
      BUN_INSTALL_CACHE_DIR: cache,
      DENO_DIR: cache,
      DENO_NO_UPDATE_CHECK: "1",
      DO_NOT_TRACK: "1",
    },
  };
  // Other packages depend on `quorate`, which has no scope. npm shares the project's copy with
  // them, but the other managers would look for it in the user's registry.
  const overrides = { quorate: specifierOf(rehearsal, "quorate").replace("quorate@", "") };
  writeFiles(cwd, {
    "package.json": { name: "consumer", private: true, type: "module", resolutions: overrides },
    ".npmrc": npmSettings(rehearsal),
    "pnpm-workspace.yaml": {
      minimumReleaseAge: 0,
      cacheDir: cache,
      overrides,
      blockExoticSubdeps: false,
    },
    ".yarnrc.yml": {
      npmRegistryServer: upstream,
      npmScopes: { quorate: { npmRegistryServer: registry } },
      unsafeHttpWhitelist: [registry, upstream].map((url) => new URL(url).hostname),
      npmPreapprovedPackages: ["@quorate/*"],
      globalFolder: cache,
      enableTelemetry: false,
    },
  });
  // Without its own lockfile, Yarn would search the parent folders for a project.
  if (manager.name === "yarn") writeFiles(cwd, { "yarn.lock": "" });
  const wanted = publishedPackages(checkout).map(({ manifest }) =>
    specifierOf(rehearsal, manifest.name),
  );
  // The example in the README of @quorate/server imports Hono.
  await run([...manager.add, ...wanted, "hono@4"], project);
  if (manager === npm) {
    await compile(checkout, cwd);
  } else {
    const npmProject = await install(rehearsal, npm);
    cpSync(join(npmProject.cwd, "out"), join(cwd, "out"), { recursive: true });
  }
  return project;
}

/**
 * Compiles the examples of the installed READMEs and of the repository's own README against the
 * installed types.
 */
async function compile(checkout: string, cwd: string): Promise<void> {
  const names = publishedPackages(checkout).map(({ manifest }) => manifest.name);
  const readmes = names.map((name) => ({
    name,
    path: join(cwd, "node_modules", name, "README.md"),
  }));
  const introduction = { name: "README.md", path: join(checkout, "README.md") };
  for (const { name, path } of [...readmes, introduction]) {
    // A package that has nothing to import may lack an example. `tooling/repo` requires one of all
    // other packages.
    const example = firstExample(readText(path));
    if (example !== undefined) {
      writeFiles(cwd, { [`src/examples/${basename(name, ".md")}.ts`]: example });
    }
  }
  cpSync(join(import.meta.dirname, "../../programs"), join(cwd, "src"), { recursive: true });
  const typeRoots = [join(root, "node_modules/@types")];
  writeFiles(cwd, {
    "compile.json": { compilerOptions: { ...compilerOptions, typeRoots }, include: ["src"] },
  });
  const tsc: Command = [
    join(root, "node_modules/.bin/tsc"),
    "--project",
    "compile.json",
    "--pretty",
    "false",
  ];
  assertNone(compileProblems(await start(tsc, { cwd }).ended));
}

/**
 * Returns the errors in the compiler's output. Ignores errors in the declarations of other
 * libraries, which are not written for these strict options.
 */
export function compileProblems({ exitCode, output }: Ended): readonly string[] {
  const errors = output.split(/\n(?! )/).filter((text) => text.includes("error TS"));
  if (exitCode !== 0 && errors.length === 0) return [`the compiler did not run: ${output}`];
  return errors.filter((text) => !/^node_modules\/(?!@quorate|quorate\/)/.test(text));
}
