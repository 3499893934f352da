// Relays this thread's links to a node in another thread or process, using one socket per link.

import type { Socket } from "node:net";
import { codeOf } from "@quorate/contracts";
import { rejection } from "../failures.ts";
import { type LinkEnd, send } from "../link/channel.ts";
import type { Disconnect } from "../protocol.ts";
import { isSet } from "../variables.ts";
import { type NodeAccess, takeover, unreachable } from "./node-access.ts";
import { connectTo, type Heartbeat, HEARTBEAT_MS, readMessages, writeMessage } from "./socket.ts";

/**
 * We count missed heartbeats rather than measuring elapsed time, so that a guest that was suspended
 * doesn't conclude that its host is dead.
 */
const MAX_MISSED_HEARTBEATS = 30;

let variablesOfHost: readonly string[] = [];

/**
 * Throws if this process is missing an environment variable that the previous host used for voting
 * or archiving.
 */
export function checkMayTakeOver(): void {
  const missing = variablesOfHost.find((name) => !isSet(name));
  if (missing === undefined) return;
  const message =
    `the process running the node has exited, and this one can't take over because ${missing} ` +
    "isn't set";
  throw rejection(
    "QUORATE_OPTIONS_INVALID",
    message,
    "run it with the same environment variables as the server",
  );
}

/** Connects to the directory's host, or returns undefined if no host is listening. */
export async function becomeGuest(directory: string): Promise<NodeAccess | undefined> {
  try {
    return new Guest(directory, await connectTo(directory));
  } catch (error) {
    if (codeOf(error) !== "EACCES") return undefined;
    const message = `the node for "${directory}" is running as a different user`;
    throw rejection("QUORATE_DATA_LOCKED", message, "run the command as that user");
  }
}

class Guest implements NodeAccess {
  readonly ended: Promise<Disconnect>;
  readonly #directory: string;
  readonly #resolveEnded: (disconnect: Disconnect) => void;

  /**
   * The dedicated `heartbeats` socket lets a guest detect that its host has exited even when it has
   * no links open.
   */
  constructor(directory: string, heartbeats: Socket) {
    const { promise, resolve } = Promise.withResolvers<Disconnect>();
    let missed = 0;
    const timer = setInterval(() => {
      missed += 1;
      if (missed > MAX_MISSED_HEARTBEATS) resolve(unreachable(directory));
    }, HEARTBEAT_MS);
    this.#directory = directory;
    this.#resolveEnded = resolve;
    this.ended = promise.finally(() => {
      clearInterval(timer);
      heartbeats.destroy();
    });
    const onHeartbeat = (message: unknown): void => {
      missed = 0;
      if (isHeartbeat(message)) variablesOfHost = message.variables;
    };
    void readMessages(heartbeats, onHeartbeat).then(() => this.stop());
  }

  attach(end: LinkEnd): void {
    this.#relay(end).catch(() => this.stop());
  }

  stop(): void {
    this.#resolveEnded(takeover);
  }

  async #relay(end: LinkEnd): Promise<void> {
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
