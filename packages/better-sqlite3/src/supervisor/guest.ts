// Passes the links of this thread to the node of another thread or process, with a socket for each.

import type { Socket } from "node:net";
import { codeOf } from "@quorate/contracts";
import { rejection } from "../failures.ts";
import { type End, type Ending, send } from "../protocol.ts";
import { type Run, takeover, unreachable } from "./run.ts";
import { connectTo, type Heartbeat, HEARTBEAT_MS, readMessages, writeMessage } from "./socket.ts";

/** Counted and not timed, so that a guest that was suspended itself does not blame its host. */
const MAX_MISSED_HEARTBEATS = 30;

let variablesOfHost: readonly string[] = [];

/** Throws if the node would stop voting or archiving in this process, unlike in its last host. */
export function checkMayTakeOver(): void {
  const missing = variablesOfHost.find((name) => !process.env[name]);
  if (missing === undefined) return;
  const message = `the node's process has ended, and this one cannot take over without ${missing}`;
  throw rejection("QUORATE_OPTIONS_INVALID", message, "give it the variables of the server");
}

/** Returns undefined if no host listens. */
export async function visitHost(directory: string): Promise<Run | undefined> {
  try {
    return new Visit(directory, await connectTo(directory));
  } catch (error) {
    if (codeOf(error) !== "EACCES") return undefined;
    const message = `the node of ${directory} belongs to another user`;
    throw rejection("QUORATE_DATA_LOCKED", message, "run the command as that user");
  }
}

class Visit implements Run {
  readonly ended: Promise<Ending>;
  readonly #directory: string;
  readonly #end: (ending: Ending) => void;

  /** `watch` carries only heartbeats. Through it, a guest without a link notices the host's end. */
  constructor(directory: string, watch: Socket) {
    const { promise, resolve } = Promise.withResolvers<Ending>();
    let missed = 0;
    const timer = setInterval(() => {
      missed += 1;
      if (missed > MAX_MISSED_HEARTBEATS) resolve(unreachable(directory));
    }, HEARTBEAT_MS);
    this.#directory = directory;
    this.#end = resolve;
    this.ended = promise.finally(() => {
      clearInterval(timer);
      watch.destroy();
    });
    const onHeartbeat = (message: unknown): void => {
      missed = 0;
      if (isHeartbeat(message)) variablesOfHost = message.variables;
    };
    void readMessages(watch, onHeartbeat).then(() => this.stop());
  }

  attach(end: End): void {
    this.#relay(end).catch(() => this.stop());
  }

  stop(): void {
    this.#end(takeover);
  }

  async #relay(end: End): Promise<void> {
    const socket = await connectTo(this.#directory);
    let isClosedHere = false;
    const close = (): void => {
      isClosedHere = true;
      socket.destroy();
    };
    void this.ended.then(close);
    end.port.on("close", close);
    end.port.on("message", (message) => writeMessage(socket, message));
    await readMessages(socket, (message) => {
      if (!isHeartbeat(message)) send(end, message);
    });
    if (!isClosedHere) this.stop();
  }
}

function isHeartbeat(message: unknown): message is Heartbeat {
  return Object(message).type === "heartbeat";
}
