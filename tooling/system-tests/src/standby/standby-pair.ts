// Runs rows.ts with the preloaded driver on a two-node cluster with a witness, configured entirely
// through environment variables.

import { join } from "node:path";
import { until } from "@quorate/demo/wait";
import { findFreePorts } from "@quorate/testkit/ports";
import { s3Credentials } from "@quorate/testkit/s3-server";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { onTestFailed, onTestFinished } from "vitest";
import { MemberProcess, PATIENCE_MS } from "../members/member-process.ts";
import { PRELOAD } from "../sqlite-tools/install.ts";
import type { Methods } from "./rows.ts";

type Program = MemberProcess<{ readonly file: string }, Methods>;

export async function startPair(archive: string): Promise<readonly [PairNode, PairNode]> {
  const [peer1, peer2, admin1, admin2] = await findFreePorts(4);
  const nodeAt = (peerPort?: number, adminPort?: number) =>
    new PairNode({
      ...s3Credentials,
      NODE_OPTIONS: PRELOAD,
      QUORATE_STANDBY: "true",
      QUORATE_WITNESS: "true",
      QUORATE_ARCHIVE: archive,
      QUORATE_ARCHIVE_KEY: "none",
      QUORATE_PEERS: `127.0.0.1:${peer1},127.0.0.1:${peer2}`,
      QUORATE_LISTEN: `127.0.0.1:${peerPort}`,
      QUORATE_ADMIN: String(adminPort),
      QUORATE_DATA: undefined,
      QUORATE_OPTIONS_FILE: join(import.meta.dirname, "../sqlite-tools/busy-machine.config.ts"),
    });
  return [nodeAt(peer1, admin1), nodeAt(peer2, admin2)];
}

/**
 * Waits until the application is running and the pair can survive losing either node, then returns
 * the active and standby nodes.
 */
export function untilWhole(
  nodes: readonly PairNode[],
): Promise<Record<"active" | "standby", PairNode>> {
  return until(
    { what: "the pair to become fault-tolerant", withinMs: PATIENCE_MS, everyMs: 100 },
    async () => {
      const active = nodes.find(({ program }) => program.hasReported(/^opened/));
      const standby = nodes.find(({ program }) => !program.hasReported(/^opened/));
      if (active === undefined || standby === undefined) return undefined;
      const tolerated = await Promise.all(nodes.map((node) => node.tolerates()));
      return tolerated.includes(1) ? { active, standby } : undefined;
    },
  );
}

class PairNode {
  /** The node's most recent process. */
  program: Program;
  readonly #file = join(temporaryDirectory(), "app.db");
  readonly #variables: NodeJS.ProcessEnv;

  constructor(variables: NodeJS.ProcessEnv) {
    this.#variables = { ...variables, QUORATE_DATABASE: this.#file };
    this.program = this.#launch();
  }

  restart(): void {
    this.program = this.#launch();
  }

  async tolerates(): Promise<number | undefined> {
    const url = `http://127.0.0.1:${this.#variables["QUORATE_ADMIN"]}/v1/status`;
    const response = await fetch(url).catch(() => undefined);
    return Object(await response?.json()).tolerates;
  }

  #launch(): Program {
    const program: Program = new MemberProcess({
      id: this.#file,
      program: new URL("rows.ts", import.meta.url),
      settings: { file: this.#file },
      variables: this.#variables,
    });
    onTestFinished(() => program.kill());
    onTestFailed(() => console.error(program.output));
    return program;
  }
}
