// The `install` stage uses each package manager to install all the packages from the local registry
// into a new project. It then runs every CLI, and the first example from every README.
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
  /**
   * Updates a package to the latest version in its range, including where it's a transitive
   * dependency.
   */
  readonly update: Command;
  /** Runs a binary from an installed package. */
  readonly exec: Command;
  /** Starts Node.js in a way that lets it resolve the installed packages. */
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
  // Yarn runs in its default Plug'n'Play mode, so there's no node_modules directory and undeclared
  // imports fail.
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
/**
 * The cluster checks take a minute or two per package manager and run the same code each time, so a
 * normal run only uses npm.
 */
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
    check(`${manager.name} installs exactly one copy of every package`, () =>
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
    await check(
      `${manager.name}: the counter service accepts a write with both file and SQLite storage`,
      () => forAll(["file", "sqlite"], (storage) => runService(manager, project, storage)),
    );
    if (manager.name !== "yarn") continue;
    await check("yarn: a database can be backed up, restored and recovered", () =>
      runRestores(manager, project),
    );
  }
  await check("a new project only needs to install quorate, even to use a worker thread", () =>
    runWithQuorateAlone(rehearsal),
  );
  await check("the commands in the counter service's README start a three-node cluster", async () =>
    runServiceExample(await install(rehearsal, npm)),
  );
}

async function checkClusters(rehearsal: Rehearsal, manager: Manager): Promise<void> {
  const project = await install(rehearsal, manager);
  await check(`${manager.name}: the locks README example elects one of three processes`, () =>
    runLocksExample(rehearsal, manager),
  );
  await check(
    `${manager.name}: the ten-line README example runs a job on a three-process cluster`,
    () => runTenLines(rehearsal, project, [manager.node, manager.node, manager.node]),
  );
  await check(
    `${manager.name}: the demo starts and kills the leader without losing data`,
    async () => {
      const output = await run(
        [...manager.exec, "quorate-demo", "--once", "--page", "--seconds", "1"],
        project,
      );
      assert.match(output, /^Dashboard {2}http:[^]*"ok":true/m);
    },
  );
}

/**
 * Runs the first example in the counter service's README (a config file and a shell script) on free
 * ports. The script is cut off before it calls curl, which might not be installed.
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
 * Starts a single node with `quorate-counter`, writes to it, and inspects it with the `quorate`
 * CLI. `quorate-counter` ships as a bundle, so running the demo doesn't test it.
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
 * Returns the test project for a package manager, installing it on the first call. The compiled
 * examples and test programs are in its `out` directory.
 */
export function install(rehearsal: Rehearsal, manager: Manager): Promise<Place> {
  const project = projects.get(manager) ?? createProject(rehearsal, manager);
  projects.set(manager, project);
  return project;
}

/** Runs all the compiled examples other than those listed in `except`. */
export function runExamples(
  runtime: Command,
  project: Place,
  except: readonly string[] = [],
): Promise<void> {
  const files = readdirSync(join(project.cwd, "out/examples"));
  const wanted = files.filter((file) => !except.includes(file));
  return forAll(wanted, (file) => runExample(runtime, project, file));
}

/** Runs one example in a fresh directory and resolves to its output. */
export function runExample(runtime: Command, project: Place, file: string): Promise<string> {
  const place = { ...project, cwd: mkdtempSync(join(project.cwd, "run-")), deadlineMs: 120_000 };
  // The @quorate/cli example is a command-line tool, so it would fail if run without arguments.
  const args = file === "cli.js" ? ["--help"] : [];
  return run([...runtime, join(project.cwd, "out/examples", file), ...args], place);
}

/**
 * Runs the first example from the @quorate/locks README in three processes, and waits for one of
 * them to be elected. The example is unmodified apart from its ports.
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
 * Runs the first example from the `quorate` README as a cluster with one node per runtime. The
 * example never exits, so the processes are stopped once one of them has run the job.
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
 * Checks that installing `quorate` alone is enough to start a node. This uses pnpm because it
 * doesn't let a project import its transitive dependencies.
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
  // The AWS SDK is larger than all of Quorate, so only users of @quorate/archive-s3 should have to
  // install it.
  assert.doesNotMatch(readText(cwd, "pnpm-lock.yaml"), /@aws-sdk/);
  assert.match(await run([...node, "app.mjs"], { cwd, deadlineMs: 120_000 }), /^import$/m);
  await runWithEncryption(cwd);
}

/** Checks that a project only gets `age-encryption` by asking for it, and can then use a key. */
async function runWithEncryption(cwd: string): Promise<void> {
  // The lockfile always names the package as an optional peer, so look for a resolved version.
  assert.doesNotMatch(readText(cwd, "pnpm-lock.yaml"), /age-encryption@\d/);
  await run(["pnpm", "add", "age-encryption"], { cwd });
  const generate =
    'import("age-encryption").then((age) => age.generateIdentity()).then(console.log)';
  writeFiles(cwd, { "archive.key": await run([...node, "-e", generate], { cwd }) });
  const archive = mkdtempSync(join(cwd, "archive-"));
  const env = {
    QUORATE_DATA: "encrypted-data",
    QUORATE_ARCHIVE: archive,
    QUORATE_ARCHIVE_KEY_FILE: "archive.key",
  };
  assert.match(await run([...node, "app.mjs"], { cwd, env, deadlineMs: 120_000 }), /^import$/m);
  assert.ok(readdirSync(archive).includes("encryption"), "the archive doesn't have a key marker");
}

/**
 * Returns the specifier that installs a package from the local registry. Registries can only be
 * overridden per scope, so unscoped packages are installed from their tarball URL.
 */
export function specifierOf({ checkout, registry }: Rehearsal, name: string): string {
  if (name.startsWith("@")) return name;
  const found = publishedPackages(checkout).find(({ manifest }) => manifest.name === name);
  return `${name}@${registry}${name}/-/${name}-${found?.manifest.version}.tgz`;
}

/** Rejects unless the project loads exactly one copy of each package, at its latest version. */
export async function assertVersions(rehearsal: Rehearsal, manager: Manager): Promise<void> {
  const project = await install(rehearsal, manager);
  const output = await run([...manager.node, "--no-warnings", "out/installed.js"], project);
  const expected = publishedPackages(rehearsal.checkout).map(
    ({ manifest }) => `${manifest.name}@${manifest.version}`,
  );
  assert.deepEqual(output.trim().split("\n").toSorted(), expected.toSorted());
}

/**
 * Returns an `.npmrc` that installs Quorate from the local registry and everything else from the
 * user's usual registry.
 */
export function npmSettings({ registry, upstream, projects: folder }: Rehearsal): string {
  const lines = [
    `registry=${upstream}`,
    `@quorate:registry=${registry}`,
    `cache=${folder}/npm-cache`,
    "audit=false",
    "fund=false",
    // By default npm waits five minutes for a stalled request, so two stalls would be enough to
    // time out the stage.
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
  // Every rehearsal publishes different contents under the same version numbers, so it needs a
  // fresh cache.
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
  // Some of our packages depend on the unscoped `quorate` package. npm reuses the project's copy
  // for them, but without an override the other package managers would look for it in the user's
  // registry.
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
  // Without a lockfile here, Yarn would search the parent directories for the project root.
  if (manager.name === "yarn") writeFiles(cwd, { "yarn.lock": "" });
  const wanted = publishedPackages(checkout).map(({ manifest }) =>
    specifierOf(rehearsal, manifest.name),
  );
  // Hono is needed by the example in the @quorate/server README.
  await run([...manager.add, ...wanted, "hono@5"], project);
  if (manager === npm) {
    await compile(checkout, cwd);
  } else {
    const npmProject = await install(rehearsal, npm);
    cpSync(join(npmProject.cwd, "out"), join(cwd, "out"), { recursive: true });
  }
  return project;
}

/**
 * Compiles the examples from the package READMEs and the top-level README against the installed
 * type declarations.
 */
async function compile(checkout: string, cwd: string): Promise<void> {
  const names = publishedPackages(checkout).map(({ manifest }) => manifest.name);
  const readmes = names.map((name) => ({
    name,
    path: join(cwd, "node_modules", name, "README.md"),
  }));
  const introduction = { name: "README.md", path: join(checkout, "README.md") };
  for (const { name, path } of [...readmes, introduction]) {
    // Packages that don't export anything may not have an example. `tooling/repo` checks that all
    // the others do.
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
 * Extracts the errors from the compiler's output. Errors in third-party type declarations are
 * ignored, because they weren't written for such strict compiler options.
 */
export function compileProblems({ exitCode, output }: Ended): readonly string[] {
  const errors = output.split(/\n(?! )/).filter((text) => text.includes("error TS"));
  if (exitCode !== 0 && errors.length === 0) return [`the compiler failed to run: ${output}`];
  return errors.filter((text) => !/^node_modules\/(?!@quorate|quorate\/)/.test(text));
}
