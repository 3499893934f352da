// Writes the log of every node. The lines come from the history of the monitor, which gives each
// event a level, a sentence and a remedy, and skips duplicates.

import { type Clock, type Logger, systemClock } from "@quorate/contracts";
import type { NodeEvent } from "../api.ts";
import { NodeMonitor } from "./monitor.ts";

type LoggingOptions = {
  readonly logger?: Logger | undefined;
  readonly monitor?: NodeMonitor;
  readonly onEvent?: (event: NodeEvent) => void;
  readonly clock?: Clock | undefined;
  readonly wallClock?: () => number;
};

/** A monitor may serve a second start, whose events must not appear twice. */
const logged = new WeakSet<NodeMonitor>();

/**
 * Returns options with which a node writes its events to `logger`, or else to the console. With
 * `onEvent` alone, the events go only there.
 */
export function withLogging<Options extends LoggingOptions>(options: Options): Options {
  const { logger, onEvent = () => {}, clock = systemClock, wallClock = Date.now } = options;
  if (logger === undefined && options.onEvent !== undefined) return options;
  const { monitor = new NodeMonitor({ clock, wallClock }) } = options;
  if (!logged.has(monitor)) {
    logged.add(monitor);
    monitor.history.subscribe((event) => {
      const { type, level, text, sequence: _sequence, timeMs: _timeMs, ...fields } = event;
      monitor.logger[level]({ event: type, ...monitor.names.logFields(), ...fields }, text);
    });
  }
  if (logger !== undefined) monitor.logger = guarded(logger);
  return { ...options, monitor, onEvent };
}

/** A logger that throws, for example after its stream has ended, must not stop the node. */
function guarded(logger: Logger): Logger {
  const at = (level: keyof Logger) => (fields: object, message: string) => {
    try {
      logger[level](fields, message);
    } catch {
      // The application has allowed no other output.
    }
  };
  return { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
}
