// Applies the option `logger`. The lines come from the history of the monitor, which gives each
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

/** Returns options with which a node writes its events to `logger`, and prints none of them. */
export function withLogging<Options extends LoggingOptions>(options: Options): Options {
  const { logger, onEvent = () => {}, clock = systemClock, wallClock = Date.now } = options;
  if (logger === undefined) return options;
  const { monitor = new NodeMonitor({ clock, wallClock }) } = options;
  // A monitor may serve a second start, whose events must not appear twice.
  if (monitor.logger === undefined) {
    monitor.history.subscribe((event) => {
      const { type, level, text, sequence: _sequence, timeMs: _timeMs, ...fields } = event;
      monitor.logger?.[level]({ event: type, ...monitor.names.logFields(), ...fields }, text);
    });
  }
  monitor.logger = guarded(logger);
  // The options may be inherited, and a spread alone would drop those.
  return Object.setPrototypeOf({ ...options, monitor, onEvent }, options);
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
