// Replays the specification's steps on a cluster of real Raft cores.

import type { IgnoredReason, Message } from "@quorate/core";
import type { System } from "../comparison.ts";
import { isForbidden } from "./leader-requests.ts";
import { type Core, RealServer } from "./real-server.ts";
import type * as Spec from "./trace.ts";
import { describeConfiguration, describeMessage, TICK_MS, toMessage } from "./translate.ts";
import { type ServerView, viewOfMessages, viewOfReads, viewOfStored } from "./view.ts";

/**
 * Reasons for ignoring a message that mean the core suspects corruption, locally or at the sender.
 */
const CORRUPTION: readonly IgnoredReason[] = ["lostEntries", "contradictsCommitted", "malformed"];

export class RealCluster implements System<Spec.State> {
  readonly #servers: readonly RealServer[];
  /**
   * The messages that the cores really sent. These are delivered in place of the specification's
   * messages because they include advisory fields that the specification doesn't model.
   */
  readonly #sent = new Map<string, Message>();
  readonly #view: Record<string, ServerView> = {};
  #now = 0;

  constructor(core: Core, { world }: Spec.State) {
    this.#servers = [...world.servers.values()].map((server) => new RealServer(core, server));
  }

  perform(state: Spec.State): void {
    const [id, event] = state.report.event;
    // Deliver the event at the start of the step, so that a new leader's wait elapses after it.
    const startedAt = this.#now;
    this.#now = state.world.now * TICK_MS;
    for (const server of this.#servers) {
      if (server.id === id && event.tag === "Read") server.read(state.world.readCount);
      const ignored = server.id === id ? this.#pass(event, server, startedAt) : undefined;
      const reportsCorruption = ignored !== undefined && CORRUPTION.includes(ignored);
      // End a turn on every server, including idle ones, so that they all see the current time.
      const messages = server.endTurn(this.#now);
      for (const message of messages) this.#sent.set(describeMessage(message), message);
      this.#view[server.id] = { ...viewOf(server, messages, state), reportsCorruption };
    }
  }

  view(): Record<string, ServerView> {
    return this.#view;
  }

  /**
   * Delivers an event to a server. If it's a message and the core ignores it, returns the reason.
   */
  #pass(event: Spec.Event, server: RealServer, now: number): IgnoredReason | undefined {
    if (event.tag !== "Receive" && event.tag !== "ReceiveCopy") {
      server.perform(event, now);
      return undefined;
    }
    const message = toMessage(event.value);
    const result = server.raft.step(this.#sent.get(describeMessage(message)) ?? message, now);
    return result.handled ? undefined : result.reason;
  }
}

function viewOf(
  server: RealServer,
  messages: readonly Message[],
  state: Spec.State,
): Omit<ServerView, "reportsCorruption"> {
  const { raft } = server;
  const status = raft.status();
  const promisedUntil = state.world.servers.get(server.id)?.promisedUntil ?? 0;
  const forbidden = messages.filter((message) => isForbidden(message, state));
  return {
    ...viewOfStored({ ...status, log: server.log }),
    role: status.role.toLowerCase(),
    lastIndex: status.lastIndex,
    commitIndex: status.commitIndex,
    configuration: describeConfiguration(status.configuration),
    disk: viewOfStored(server.disk),
    writesInProgress: server.writes.length,
    matchIndexes: Object.fromEntries(status.peers.map(({ id, matchIndex }) => [id, matchIndex])),
    confirmedReads: viewOfReads(server.confirmed),
    messages: viewOfMessages(messages),
    forbiddenRequests: forbidden.map(describeMessage),
    timerBreaksPromise: !raft.isLeader && raft.nextDeadline() < promisedUntil * TICK_MS,
  };
}
