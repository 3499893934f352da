// Connects a node to its logger. Log lines come from the monitor's event history, which gives each
// event a level, a description and a hint, and suppresses repeats.

import { type Clock, type Logger, systemClock } from "@quorate/contracts";
import { oneLine } from "@quorate/contracts/internal";
import type { NodeEvent } from "../api.ts";
import { NodeMonitor } from "./monitor.ts";

type LoggingOptions = {
  readonly logger?: Logger | undefined;
  readonly monitor?: NodeMonitor;
  readonly onEvent?: (event: NodeEvent) => void;
  readonly clock?: Clock | undefined;
  readonly wallClock?: () => number;
};

/**
 * Monitors that we've already subscribed to. A monitor can be reused when a node restarts, and
 * subscribing again would log every event twice.
 */
const logged = new WeakSet<NodeMonitor>();

/**
 * Returns options that make a node log its events to `logger`, or to the console by default. If
 * `onEvent` is set and `logger` isn't, events are only passed to `onEvent`.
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

/**
 * Wraps a logger so that it can't stop the node by throwing, for example after its output stream
 * has been closed. Messages are kept to one line, because the logger may print them as they are.
 */
function guarded(logger: Logger): Logger {
  const at = (level: keyof Logger) => (fields: object, message: string) => {
    try {
      logger[level](fields, oneLine(message));
    } catch {
      // There's nowhere to report this error, because the logger is the only output we were given.
    }
  };
  return { debug: at("debug"), info: at("info"), warn: at("warn"), error: at("error") };
}
