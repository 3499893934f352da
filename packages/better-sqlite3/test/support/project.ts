// The folder of an application that has installed both drivers. Its database is shop.db.

import { randomBytes } from "node:crypto";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { findFreePorts } from "@quorate/testkit/ports";
import { start, type Started } from "@quorate/testkit/processes";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { onTestFinished } from "vitest";
import { Program } from "./program.ts";

type Variables = NodeJS.ProcessEnv;

const PACKAGE = join(import.meta.dirname, "../..");
const ORIGINAL = "node_modules/better-sqlite3";

const common = { QUORATE_OPTIONS_FILE: "options.mjs", QUORATE_ARCHIVE_KEY: "none" };

export const preload = {
  NODE_OPTIONS: "--import @quorate/better-sqlite3/register",
  QUORATE_DATABASE: "shop.db",
};

export class Project {
  readonly cwd = temporaryDirectory();
  readonly file = this.path("shop.db");

  /**
   * `options` is the source of the module that `QUORATE_OPTIONS_FILE` names. Without `onEvent`, the
   * warnings about a slow machine would be a part of the output.
   */
  constructor(options = "export default { onEvent() {} }") {
    mkdirSync(this.path("node_modules/@quorate"), { recursive: true });
    symlinkSync(PACKAGE, this.path("node_modules/@quorate/better-sqlite3"));
    symlinkSync(join(PACKAGE, ORIGINAL), this.path(ORIGINAL));
    writeFileSync(this.path("options.mjs"), options);
  }

  path(name: string): string {
    return join(this.cwd, name);
  }

  /** Runs a script. Node detects whether it is CommonJS or a module. */
  launch(source: string, variables: Variables): Started {
    const name = `${randomBytes(4).toString("hex")}.js`;
    writeFileSync(this.path(name), source);
    const env = { ...common, ...variables };
    const started = start([process.execPath, name], { cwd: this.cwd, env });
    onTestFinished(async () => await started[Symbol.asyncDispose]());
    return started;
  }

  /** Starts a program that loads better-sqlite3 with the preload, and opens no database yet. */
  start(variables: Variables = {}): Program {
    return new Program(this.cwd, { ...common, ...preload, ...variables });
  }
}

export async function threeNodes(): Promise<[Variables, Variables, Variables]> {
  const addresses = (await findFreePorts(3)).map((port) => `127.0.0.1:${port}`);
  const secret = randomBytes(32).toString("hex");
  const node = (at: number) => ({
    QUORATE_STANDBY: "false",
    QUORATE_SECRET: secret,
    QUORATE_PEERS: addresses.join(),
    QUORATE_LISTEN: addresses[at],
    QUORATE_DATA: `n${at}`,
  });
  return [node(0), node(1), node(2)];
}

/** Returns the variables for a one-node standby cluster, which needs the `voters: 1` option. */
export async function loneStandby(): Promise<Variables> {
  const [node] = await threeNodes();
  return {
    ...node,
    QUORATE_STANDBY: "true",
    QUORATE_PEERS: node["QUORATE_LISTEN"],
    QUORATE_BOOTSTRAP_UNTIL: new Date(Date.now() + 7_200_000).toISOString(),
  };
}
