// Runs three `npm start` processes from the same Strapi project, and turns them into a cluster
// using only environment variables.

import { cpSync, mkdtempSync } from "node:fs";
import { basename, join } from "node:path";
import { until } from "@quorate/demo/wait";
import { findFreePorts } from "@quorate/testkit/ports";
import { type Place, run, type Started, start } from "@quorate/testkit/processes";
import { onTestFailed, onTestFinished } from "vitest";
import { PRELOAD } from "./install.ts";
import type { User } from "./strapi-client.ts";
import { PATIENCE_MS, prioritize, statusOf, untilLeading } from "./tool-cluster.ts";

/**
 * Returns the working directory and environment for running Strapi on a plain SQLite file in
 * `.tmp`.
 */
export function withoutQuorate(project: string): Place {
  const env = {
    NODE_ENV: "production",
    HOST: "127.0.0.1",
    APP_KEYS: "first,second",
    ADMIN_JWT_SECRET: "a secret for the test",
    API_TOKEN_SALT: "a salt for the test",
    TRANSFER_TOKEN_SALT: "a salt for the test",
    ENCRYPTION_KEY: "a key for the test",
    DATABASE_CONNECTION_TIMEOUT: String(PATIENCE_MS),
    STRAPI_TELEMETRY_DISABLED: "true",
    XDG_CONFIG_HOME: join(project, ".config"),
    npm_config_update_notifier: "false",
  };
  return { cwd: project, env, deadlineMs: 3_600_000 };
}

/** Creates an admin user with the Strapi CLI, and returns the command's output. */
export function createUser(place: Place, { email, password }: User): Promise<string> {
  const flags = [`--email=${email}`, `--password=${password}`, "--firstname=Test"];
  return run(["npm", "run", "strapi", "--", "admin:create-user", ...flags], place);
}

/**
 * Starts three voters. The first imports a copy of the plain SQLite file and is the preferred
 * leader.
 */
export async function startStrapiCluster(project: string) {
  const folder = basename(mkdtempSync(join(project, "run-")));
  cpSync(join(project, ".tmp"), join(project, folder, "0"), { recursive: true });
  const peers = (await findFreePorts(3)).map((port) => `127.0.0.1:${port}`);

  async function startNode(position: number): Promise<StrapiNode> {
    const [port, adminPort] = await findFreePorts(2);
    const file = join(folder, String(position), "data.db");
    const node = new StrapiNode(project, {
      PORT: String(port),
      DATABASE_FILENAME: file,
      NODE_OPTIONS: PRELOAD,
      QUORATE_DATABASE: file,
      QUORATE_STANDBY: "false",
      QUORATE_BEGIN_IMMEDIATE: "true",
      QUORATE_PEERS: peers.join(),
      QUORATE_LISTEN: peers[position],
      QUORATE_ADMIN: String(adminPort),
      QUORATE_OPTIONS_FILE: join(import.meta.dirname, "busy-machine.config.ts"),
    });
    await node.start();
    return node;
  }

  const nodes = await Promise.all([startNode(0), startNode(1), startNode(2)]);
  const [{ admin }] = nodes;
  await until({ what: "three voters", withinMs: PATIENCE_MS }, async () => {
    const { members } = await statusOf(admin.url);
    return members.filter(({ voter }) => voter).length === 3 || undefined;
  });
  await prioritize(admin, 1);
  await untilLeading(admin);
  return nodes;
}

class StrapiNode {
  readonly place: Place;
  readonly url: string;
  /** The address of Quorate's admin API. */
  readonly admin: { readonly url: string };
  #process: Started | undefined;

  constructor(project: string, variables: NodeJS.ProcessEnv) {
    const plain = withoutQuorate(project);
    this.place = { ...plain, env: { ...plain.env, ...variables } };
    this.url = `http://127.0.0.1:${variables["PORT"]}`;
    this.admin = { url: `http://127.0.0.1:${variables["QUORATE_ADMIN"]}` };
  }

  /**
   * Starts Strapi. Readiness is detected from the log, so that the node doesn't receive any
   * requests.
   */
  async start(): Promise<void> {
    const started = start(["npm", "start"], this.place);
    this.#process = started;
    onTestFinished(() => started[Symbol.asyncDispose]());
    // Print the log on failure, because that's the only place where Strapi explains a 500 response.
    onTestFailed(async () => console.error((await started.ended).output));
    await started.printed("Strapi started successfully");
  }

  /** Kills the process with SIGKILL. */
  async kill(): Promise<void> {
    await this.#process?.[Symbol.asyncDispose]();
  }
}
