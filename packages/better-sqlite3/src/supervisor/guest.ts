// Passes the links of this thread to the node of another thread or process, with a socket for each.

import type { Socket } from "node:net";
import { codeOf } from "@quorate/contracts";
import { rejection } from "../failures.ts";
import { type End, type Ending, send } from "../protocol.ts";
import { type Run, takeover, unreachable } from "./run.ts";
import { connectTo, HEARTBEAT_MS, readMessages, writeMessage } from "./socket.ts";

/** Counted and not timed, so that a guest that was suspended itself does not blame its host. */
const MAX_MISSED_HEARTBEATS = 30;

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
    void readMessages(watch, () => (missed = 0)).then(() => this.stop());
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
      if (message !== undefined) send(end, message);
    });
    if (!isClosedHere) this.stop();
  }
}
