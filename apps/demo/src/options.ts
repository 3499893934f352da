// Parses the demo's command-line options.

import { parseArgs } from "node:util";
import { messageOf, QuorateError } from "@quorate/contracts";
import { checkPath, rejectRepeatedOptions } from "@quorate/contracts/internal";
import { networkQualities, type NetworkQuality } from "./network.ts";

export type DemoOptions = {
  /** Whether to run unattended and exit with a verdict, instead of waiting for keyboard input. */
  readonly once: boolean;
  /** Whether to serve the dashboard, where you can watch the run and inject faults. */
  readonly page: boolean;
  readonly nodes: number;
  readonly transport: string;
  readonly storage: string;
  readonly network: NetworkQuality;
  /** How many times to partition the leader from the other nodes. */
  readonly partitions: number;
  /** The minimum time to keep writing. */
  readonly seconds: number;
  /** How many times to kill the leader. */
  readonly kills: number;
  /** Set by `--serve`, which runs a development cluster instead of the demo. */
  readonly serve?: ServeOptions | undefined;
};

export type ServeOptions = {
  /** The first node's HTTP port. All other ports are derived from it. */
  readonly port: number;
  /** The parent of each node's data directory. */
  readonly data: string;
};

/** The text printed by `--help`. */
export const usage: string = `Usage: demo [options]
Starts a cluster, writes to it, kills the leader, and verifies that no acknowledged write
was lost or applied twice.

  --once             run unattended, and exit with code 0 only if the checks pass
                     (the default when there's no terminal)
  --nodes N          number of server processes, 1 to 9 (default 3);
                     2 runs a pair with a witness (requires rclone)
  --transport NAME   tcp (default), tcp+tls, or nats (requires nats-server)
  --storage NAME     file (default) or sqlite
  --network NAME     good (default), or bad: messages between nodes are dropped,
                     duplicated, delayed and reordered
  --help             show this help

Options for unattended runs:
  --page             serve the dashboard, where you can watch the run and inject faults
  --partitions P     how many times to partition the leader, 0 to 100 (default 0)
  --kills K          how many times to kill the leader, 0 to 100 (default 1)
  --seconds S        minimum time to keep writing, greater than 0 (default 5)

Development cluster with no load or faults (also accepts --transport and --storage):
  --serve            run three counter service nodes until Ctrl-C, keeping their data
  --data FOLDER      where the nodes store their data (default data/cluster)
  --port P           the first of three HTTP ports, 1024 to 65000 (default 8101);
                     client ports start at P + 100, and peer ports at P + 200`;

const flags = {
  once: { type: "boolean", default: false },
  page: { type: "boolean", default: false },
  nodes: { type: "string", default: "3" },
  transport: { type: "string", default: "tcp" },
  storage: { type: "string", default: "file" },
  network: { type: "string", default: "good" },
  partitions: { type: "string", default: "0" },
  seconds: { type: "string", default: "5" },
  kills: { type: "string", default: "1" },
  serve: { type: "boolean", default: false },
  data: { type: "string", default: "data/cluster" },
  port: { type: "string", default: "8101" },
  help: { type: "boolean", default: false },
} as const;

const flagsOnlyOfServe: readonly string[] = ["serve", "data", "port"];
const flagsOfServe: readonly string[] = [...flagsOnlyOfServe, "transport", "storage"];

/**
 * Parses the command line. Returns undefined for `--help`, and throws `QUORATE_OPTIONS_INVALID` if
 * the arguments are invalid.
 */
export function parseOptions(
  args: readonly string[],
  isTerminal: boolean,
): DemoOptions | undefined {
  const { values, tokens } = parse(args);
  if (values.help) return undefined;
  for (const token of tokens) {
    if (token.kind !== "option") continue;
    if (values.serve && !flagsOfServe.includes(token.name)) {
      throw usageError(`\`${token.rawName}\` can't be used with \`--serve\``);
    }
    if (!values.serve && flagsOnlyOfServe.includes(token.name)) {
      throw usageError(`\`${token.rawName}\` requires \`--serve\``);
    }
  }
  const once = values.once || !isTerminal;
  return {
    once,
    page: values.page || !once,
    nodes: integer("--nodes", values.nodes, 1, 9),
    transport: choice("--transport", values.transport, ["tcp", "tcp+tls", "nats"]),
    storage: choice("--storage", values.storage, ["file", "sqlite"]),
    network: choice("--network", values.network, networkQualities),
    partitions: integer("--partitions", values.partitions, 0, 100),
    seconds: seconds(values.seconds),
    kills: integer("--kills", values.kills, 0, 100),
    serve: values.serve ? serveOptions(values) : undefined,
  };
}

/** Returns true for a two-node cluster, which needs a witness in order to tolerate a failure. */
export function isPair({ nodes }: DemoOptions): boolean {
  return nodes === 2;
}

export function describeCluster(demo: DemoOptions): string {
  const nodes = demo.nodes === 1 ? "1 node" : `${demo.nodes} nodes`;
  const witness = isPair(demo) ? " and a witness" : "";
  return `${nodes}${witness}, ${demo.transport}, ${demo.storage} storage`;
}

function serveOptions({ port, data }: Record<"port" | "data", string>): ServeOptions {
  if (data === "") throw usageError("`--data` must be a directory path");
  return { port: integer("--port", port, 1024, 65_000), data };
}

function parse(args: readonly string[]) {
  try {
    // pnpm passes the "--" separator through to the script, so strip it.
    const words = args.filter((arg) => arg !== "--");
    const parsed = parseArgs({ args: words, options: flags, tokens: true });
    rejectRepeatedOptions(parsed.tokens);
    checkPath("--data", parsed.values.data);
    return parsed;
  } catch (error) {
    throw usageError(messageOf(error));
  }
}

function integer(name: string, text: string, least: number, most: number): number {
  const value = Number(text);
  if (text.trim() !== "" && Number.isInteger(value) && value >= least && value <= most) {
    return value;
  }
  throw usageError(`\`${name}\` must be an integer from ${least} to ${most}, not "${text}"`);
}

function seconds(text: string): number {
  const value = Number(text);
  if (value > 0 && value <= 86_400) return value;
  throw usageError(`\`--seconds\` must be greater than 0 and at most 86400, not "${text}"`);
}

function choice<Name extends string>(name: string, text: string, available: readonly Name[]): Name {
  const chosen = available.find((each) => each === text);
  if (chosen !== undefined) return chosen;
  throw usageError(`\`${name}\` must be one of ${available.join(", ")}, not "${text}"`);
}

function usageError(message: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `${message}.`,
    hint: "Run with `--help` for usage.",
  });
}
