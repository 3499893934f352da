// quorate start: a node in this process until a signal ends it.

import modules from "node:module";
import { isatty } from "node:tty";
import type { Transport } from "@quorate/contracts";
import type { State } from "@quorate/state";
import type { ServiceDefinition } from "./definition.ts";
import closeWithGrace from "close-with-grace";
import type { CheckedConfig } from "../config/types.ts";
import { exitCodes } from "../program/exit-codes.ts";
import { isDamage, setDamageAside } from "./rebuild.ts";
import { prettyLine } from "./log.ts";
import { LogOutput } from "./log-output.ts";
import { startServer } from "./server.ts";
import { tuneHeap } from "./heap.ts";
import { escapeControls } from "../program/terminal.ts";

/** A node waits up to 10 s to hand over its vote. Process managers should allow 15 s. */
const graceMs = 14_000;

/**
 * Starts a node and resolves once it has stopped by itself. On SIGTERM or SIGINT it closes the node and ends the process
 * with code 0. Rejects if the node cannot start.
 */
export async function startNode<S extends State>(
  definition: ServiceDefinition<S>,
  checked: CheckedConfig,
  wrap: (transport: Transport) => Transport,
): Promise<number> {
  const tell = (text: string): void => void process.stderr.write(escapeControls(text));
  for (const warning of checked.warnings) tell(`warning: ${warning}\n`);
  const { cluster, id, log } = checked.config;
  const isPretty = log.format === "auto" ? isatty(1) : log.format === "pretty";
  const usesColor = isatty(1) && (process.env["NO_COLOR"] ?? "") === "";
  const format = (line: string): string => (isPretty ? prettyLine(line, usesColor) : line);
  const output = new LogOutput((lines) => {
    const facts = { level: "warn", time: new Date().toISOString(), cluster, node: id, lines };
    return format(`${JSON.stringify({ ...facts, msg: "logLinesDropped" })}\n`);
  });
  const starting = startServer(
    definition,
    checked,
    { write: (line) => output.write(format(line)), metrics: output.metrics },
    wrap,
  );
  // Installed before the node is up: a signal during the start ends in the same orderly way.
  const grace = closeWithGrace({ delay: graceMs, logger: false }, async ({ err }) => {
    if (err !== undefined) tell(`error: ${err.stack ?? err.message}\n`);
    const started = await starting.catch(() => undefined);
    await started?.close();
  });
  const server = await starting.catch((error: unknown) => {
    grace.uninstall();
    throw error;
  });
  // Node would write the cache at the exit, which a killed process does not reach.
  if ("flushCompileCache" in modules) modules.flushCompileCache();
  tuneHeap();
  const { code, detail, hint } = await server.failed;
  tell(`error: ${code}: ${detail}\n  ${hint}\n  The node has stopped; see its log.\n`);
  grace.uninstall();
  await server.close();
  if (isDamage({ code }) && checked.config.storage.onCorruption === "rebuild") {
    const { keptIn } = await setDamageAside(checked, { code, message: detail });
    tell(
      `  Its files are kept in ${keptIn}; the next start gets everything from the other nodes.\n`,
    );
  }
  return exitCodes.failure;
}
