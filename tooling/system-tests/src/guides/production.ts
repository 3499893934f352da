// Runs the code blocks of docs/library/production.md against real sockets and files. The guide's
// addresses and paths are replaced with free ports and a temporary directory.
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { text as readText } from "node:stream/consumers";
import { promisify } from "node:util";
import type { RaftNode, StateMachine } from "@quorate/raft";
import { findFreePorts } from "@quorate/testkit/ports";
import { temporaryDirectory } from "@quorate/testkit/temporary-directory";
import { onTestFinished } from "vitest";
import { readBlocks } from "./tutorial.ts";

export type SumNode = RaftNode<"sum", number, number>;
type Values = Readonly<Record<string, unknown>>;

/** Generated modules have to live inside this package so that they can resolve its dependencies. */
const reports = join(import.meta.dirname, "../../reports");
const blocks = readBlocks("docs/library/production.md");
const IMPORT = /^import .+$/gm;
/** The nodes share the test's thread, which stalls whenever a block imports a new package. */
const raft = { electionTimeoutMs: [1500, 3000] };

export class ProductionGuide {
  readonly #ports: readonly number[];
  readonly #directory = temporaryDirectory();
  readonly #modules: string;
  readonly #nodes: SumNode[] = [];
  readonly #bootstrapUntil = new Date(Date.now() + 3_600_000).toJSON();
  #runs = 0;

  static async open(): Promise<ProductionGuide> {
    return new ProductionGuide(await findFreePorts(4));
  }

  private constructor(ports: readonly number[]) {
    this.#ports = ports;
    mkdirSync(reports, { recursive: true });
    this.#modules = mkdtempSync(join(reports, "production-"));
    onTestFinished(async () => {
      await Promise.all(this.#nodes.map((node) => node.close()));
      rmSync(this.#modules, { recursive: true });
    });
  }

  /** Starts n1, n2 and n3, with any extra options that `optionsOf` returns for each. */
  startCluster(optionsOf: (id: string) => Values | Promise<Values> = () => ({})) {
    const start = async (id: string) => this.start(id, await optionsOf(id));
    return Promise.all([start("n1"), start("n2"), start("n3")]);
  }

  /** Runs the guide's startup code, which resolves once the node is ready. */
  async start(id: string, options: Values = {}): Promise<SumNode> {
    const newMember = id === "n4" ? 'n4: "10.0.0.4:7100", ' : "";
    const code = blockWith("RaftNode.start(")
      .replace('const id = "n1"', `const id = "${id}"`)
      .replace("members: { ", `members: { ${newMember}`)
      .replace("2027-01-15T12:00Z", this.#bootstrapUntil)
      .replace("  stateMachine,\n", "  stateMachine,\n  ...options,\n")
      .replace("await node.ready()", "nodes.push(node);\n$&");
    const nodes = this.#nodes;
    const given = { stateMachine: sumMachine(), options: { raft, ...options }, nodes };
    const { node } = await this.#evaluate(this.#localised(code, id), given, ["node"]);
    // The cast is safe because the block passes our state machine to `RaftNode.start`.
    return node as SumNode;
  }

  /**
   * Runs the first block that contains `text`, with the `given` variables in scope. Returns the
   * values of the `wanted` variables.
   */
  run(text: string, given: Values, wanted: readonly string[] = []): Promise<Values> {
    return this.#evaluate(this.#localised(blockWith(text)), given, wanted);
  }

  /** Runs the first shell block that contains `text`, as if on node `id`'s host. */
  async runScript(text: string, id?: string): Promise<void> {
    const script = this.#localised(blockWith(text), id);
    await promisify(execFile)("sh", ["-ec", script], { cwd: this.#directory });
  }

  #localised(code: string, id = "n1"): string {
    return code
      .replaceAll(/10\.0\.0\.(\d):7100/g, (_, host) => `127.0.0.1:${this.#ports[host - 1]}`)
      .replaceAll("/var/lib/orders", join(this.#directory, id))
      .replaceAll("/mnt/backups/orders", this.#directory)
      .replaceAll(/(?<=(?:ca|cert|key): ["`])/g, `${this.#directory}/`);
  }

  async #evaluate(code: string, given: Values, wanted: readonly string[]): Promise<Values> {
    this.#runs += 1;
    const file = join(this.#modules, `${this.#runs}.ts`);
    const lines = [
      ...(code.match(IMPORT) ?? []),
      `export default async ({ ${Object.keys(given).join(", ")} }) => {`,
      code.replaceAll(IMPORT, ""),
      `return { ${wanted.join(", ")} };`,
      "};",
    ];
    writeFileSync(file, lines.join("\n"));
    const module = await import(file);
    return module.default(given);
  }
}

function blockWith(text: string): string {
  const block = blocks.find(({ code }) => code.includes(text));
  if (block === undefined) throw new Error(`no block in the production guide contains "${text}"`);
  return block.code;
}

/** A state machine that adds up the first byte of each command. */
function sumMachine(): StateMachine<"sum", number, number> {
  let sum = 0;
  return {
    apply: (commands) => commands.map(({ data }) => (sum += data[0] ?? 0)),
    query: () => sum,
    snapshot: () => new TextEncoder().encode(String(sum)),
    async restore(chunks) {
      sum = Number(await readText(chunks));
    },
  };
}
