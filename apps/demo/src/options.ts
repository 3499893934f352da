// The demo's command line.

import { parseArgs } from "node:util";
import { messageOf, QuorateError } from "@quorate/contracts";
import { networkQualities, type NetworkQuality } from "./network.ts";

export type DemoOptions = {
  /** The program that the nodes run: the service of counters, or a shop on `@quorate/sqlite`. */
  readonly app: "counter" | "sqlite";
  /** True to run unattended and exit with a verdict, instead of waiting for keys. */
  readonly once: boolean;
  /** True to serve the cluster page, which shows the run and can inject faults. */
  readonly page: boolean;
  readonly nodes: number;
  readonly transport: string;
  readonly storage: string;
  readonly network: NetworkQuality;
  /** How many times the leader is cut off from the others. */
  readonly partitions: number;
  /** The minimum duration of the load. */
  readonly seconds: number;
  /** How many times the leader is killed. */
  readonly kills: number;
};

/** The text of `--help`. */
export const usage: string = `Usage: demo [options]
Starts a cluster, writes to it, kills the leader, and proves that no acknowledged write
was lost or applied twice.

  --app NAME         counter (default), or sqlite: a shop with Drizzle on a replicated SQLite
                     database, which needs Node 24 and accepts only --once, --kills and --seconds
  --once             run unattended, and exit with 0 only if the proof held
                     (default without a terminal)
  --nodes N          number of server processes, 1 to 9 (default 3)
  --transport NAME   tcp (default), tcp+tls, or nats (needs the program nats-server)
  --storage NAME     file (default) or sqlite
  --network NAME     good (default), or bad: messages between the nodes are lost,
                     duplicated, delayed and reordered
  --help             print this text

Only for an unattended run (the shop always uses --kills and --seconds):
  --page             serve the cluster page, which shows the run and can inject faults
  --partitions P     how many times the leader is cut off, 0 to 100 (default 0)
  --kills K          how many times the leader is killed, 0 to 100 (default 1)
  --seconds S        minimum duration of the load, above 0 (default 5)`;

const flags = {
  app: { type: "string", default: "counter" },
  once: { type: "boolean", default: false },
  page: { type: "boolean", default: false },
  nodes: { type: "string", default: "3" },
  transport: { type: "string", default: "tcp" },
  storage: { type: "string", default: "file" },
  network: { type: "string", default: "good" },
  partitions: { type: "string", default: "0" },
  seconds: { type: "string", default: "5" },
  kills: { type: "string", default: "1" },
  help: { type: "boolean", default: false },
} as const;

const flagsOfShop: readonly string[] = ["app", "once", "seconds", "kills"];

/** Parses the command line. Returns undefined for `--help`. Throws `QUORATE_OPTIONS_INVALID`. */
export function parseOptions(
  args: readonly string[],
  isTerminal: boolean,
): DemoOptions | undefined {
  const { values, tokens } = parse(args);
  if (values.help) return undefined;
  const app = choice("--app", values.app, ["counter", "sqlite"]);
  for (const token of tokens) {
    if (app === "sqlite" && token.kind === "option" && !flagsOfShop.includes(token.name)) {
      throw usageError(`${token.rawName} does not apply to --app sqlite`);
    }
  }
  const once = values.once || !isTerminal;
  return {
    app,
    once,
    page: app === "counter" && (values.page || !once),
    nodes: integer("--nodes", values.nodes, 1, 9),
    transport: choice("--transport", values.transport, ["tcp", "tcp+tls", "nats"]),
    storage: choice("--storage", values.storage, ["file", "sqlite"]),
    network: choice("--network", values.network, networkQualities),
    partitions: integer("--partitions", values.partitions, 0, 100),
    seconds: seconds(values.seconds),
    kills: integer("--kills", values.kills, 0, 100),
  };
}

function parse(args: readonly string[]) {
  try {
    // pnpm passes the separator "--" on to the script.
    return parseArgs({ args: args.filter((arg) => arg !== "--"), options: flags, tokens: true });
  } catch (error) {
    throw usageError(messageOf(error));
  }
}

function integer(name: string, text: string, least: number, most: number): number {
  const value = Number(text);
  if (text.trim() !== "" && Number.isInteger(value) && value >= least && value <= most) {
    return value;
  }
  throw usageError(`${name} must be an integer from ${least} to ${most}, not "${text}"`);
}

function seconds(text: string): number {
  const value = Number(text);
  if (value > 0 && value <= 86_400) return value;
  throw usageError(`--seconds must be a number above 0 and at most 86400, not "${text}"`);
}

function choice<Name extends string>(name: string, text: string, available: readonly Name[]): Name {
  const chosen = available.find((each) => each === text);
  if (chosen !== undefined) return chosen;
  throw usageError(`${name} must be one of ${available.join(", ")}, not "${text}"`);
}

function usageError(message: string): QuorateError {
  return new QuorateError({
    code: "QUORATE_OPTIONS_INVALID",
    message: `${message}.`,
    hint: "See --help.",
  });
}
