// Sets up the tools and directories for a release rehearsal, and starts a local registry that never
// forwards requests to other registries.
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { dirname, join } from "node:path";
import { type Manifest, root } from "@quorate/repo/workspace";
import { type Command, run, start } from "@quorate/testkit/processes";

export interface Rehearsal extends AsyncDisposable {
  /** The copy of the repository to release from. */
  readonly checkout: string;
  /** An initially empty directory for this run's test projects. */
  readonly projects: string;
  /** The local registry's URL, including a trailing slash. */
  readonly registry: string;
  /** The registry from the user's npm configuration, which is used for third-party packages. */
  readonly upstream: string;
  /**
   * The environment for any command that publishes. It points npm at the local registry and clears
   * the user's npm settings and tokens.
   */
  readonly publisher: NodeJS.ProcessEnv;
}

/** The `repository` URL that's written to the root package.json during a rehearsal. */
export const testRepository = "https://git.example/owner/quorate";

const toolsFolder = join(import.meta.dirname, "../../tools");
const tool = (path: string): string => join(toolsFolder, "node_modules", path);

export const tools = {
  bun: [tool(".bin/bun")],
  deno: [tool(".bin/deno")],
  verdaccio: [process.execPath, tool("verdaccio/bin/verdaccio")],
  yarn: [process.execPath, tool("@yarnpkg/cli-dist/bin/yarn.js")],
} as const satisfies Record<string, Command>;

export async function startRehearsal(folder: string): Promise<Rehearsal> {
  console.log("Installing verdaccio, Yarn, Bun and Deno");
  await run(["pnpm", "install", "--frozen-lockfile"], { cwd: toolsFolder });
  const getRegistry: Command = ["npm", "config", "get", "registry", "--loglevel=error"];
  const upstream = (await run(getRegistry, { cwd: root })).trim();
  // npx and pnpm store internal state, such as the workspace directory, in environment variables.
  // Clear these so that they don't leak into the test projects.
  for (const name of Object.keys(process.env)) {
    if (/^npm_(?!config_)|^npm_config_(local_prefix|package|call|user_agent)$/.test(name)) {
      delete process.env[name];
    }
  }
  // npm and Yarn are launched about a hundred times, so it's worth caching their compiled code.
  process.env["NODE_COMPILE_CACHE"] = join(folder, "compiled");
  process.env["npm_config_update_notifier"] = "false";

  const address = await freeAddress();
  const registry = `http://${address}/`;
  writeFiles(folder, {
    "verdaccio.yaml": {
      storage: "./storage",
      listen: address,
      web: { enable: false },
      auth: { htpasswd: { file: "./users" } },
      uplinks: {},
      packages: { "**": { access: "$all", publish: "$all" } },
      log: { type: "stdout", level: "warn" },
    },
    npmrc:
      `registry=${registry}\n@quorate:registry=${registry}\n` +
      `//${address}/:_authToken=rehearsal\ncache=${folder}/npm\nupdate-notifier=false\n`,
  });
  const server = start([...tools.verdaccio, "--config", "verdaccio.yaml"], {
    cwd: folder,
    deadlineMs: 3_600_000,
  });
  await server.printed(registry);
  const inherited = Object.keys(process.env).filter((name) => /^p?npm_|token/i.test(name));
  return {
    checkout: join(folder, "checkout"),
    projects: mkdtempSync(join(folder, "projects-")),
    registry,
    upstream,
    publisher: {
      ...Object.fromEntries(inherited.map((name) => [name, undefined])),
      npm_config_userconfig: join(folder, "npmrc"),
      npm_config_registry: registry,
    },
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  };
}

/** The registry's metadata for a package. */
export interface Published {
  readonly versions: Readonly<
    Record<string, Manifest & { readonly dist: { readonly tarball: string } }>
  >;
  /** When each version was published, as an ISO 8601 timestamp. */
  readonly time: Readonly<Record<string, string>>;
}

export async function lookUp({ registry }: Rehearsal, name: string): Promise<Published> {
  // Don't use keep-alive, because an idle connection could time out while this process is busy.
  const response = await fetch(registry + name, { headers: { connection: "close" } });
  if (!response.ok) {
    throw new Error(`${name} is not in the registry (HTTP status ${response.status})`);
  }
  return JSON.parse(await response.text());
}

/**
 * Ports are never reused, and are taken from below the ephemeral range so that they can't collide
 * with outgoing connections.
 */
let nextPort = randomInt(10_000, 30_000);

/** Returns an unused loopback address as `host:port`. */
export async function freeAddress(): Promise<string> {
  const port = nextPort++;
  const server = createServer().listen(port, "127.0.0.1");
  const isListening = await once(server, "listening").then(
    () => true,
    () => false,
  );
  if (!isListening) return freeAddress();
  await once(server.close(), "close");
  return `127.0.0.1:${port}`;
}

/**
 * Writes strings verbatim and objects as JSON. That works for YAML files too, since JSON is valid
 * YAML.
 */
export function writeFiles(folder: string, files: Readonly<Record<string, string | object>>): void {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    const text = typeof content === "string" ? content : JSON.stringify(content, undefined, 2);
    writeFileSync(join(folder, path), text);
  }
}

export function readText(...path: readonly string[]): string {
  return readFileSync(join(...path), "utf8");
}
