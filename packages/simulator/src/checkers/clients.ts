// The properties that clients rely on: the results of their writes and reads.

import type { Configuration, NodeId } from "@quorate/contracts";
import { getOrInsert } from "../world/get-or-insert.ts";
import type { Checkers, ClientCommand, ObservedNode } from "./checker.ts";
import { asProposed } from "./command-identity.ts";
import { isCurrent, isQuorum } from "./configurations.ts";
import { ReadRequests } from "./read-requests.ts";

const REMEMBERED_CONFIGURATIONS = 10;

/**
 * The time of a server's latest response, by incarnation. A read may wait long for its state
 * machine, and the responses of a new disk must not hide those that have confirmed it.
 */
type Responses = Map<string | undefined, number>;

export const clientCheckers: Checkers = {
  // An acknowledged write is committed exactly once, at the acknowledged position. A rejected write
  // is never committed.
  "acknowledged writes": ({ committed, report }) => {
    const committedAt = new Map<Uint8Array, number>();
    const rejected = new Map<Uint8Array, ClientCommand>();
    const describe = ({ operation, client }: ClientCommand): string =>
      `operation ${operation} of client ${client}`;
    const expectNotBoth = (command: ClientCommand | undefined, index: number | undefined): void => {
      if (command === undefined || index === undefined) return;
      report(`${describe(command)} was rejected as having no effect, but is committed at ${index}`);
    };
    return {
      onCommit: (_node, { index, data, kind }) => {
        if (kind !== "command") return;
        const earlier = getOrInsert(committedAt, asProposed(data), index);
        if (earlier !== index) {
          report(`one command is committed twice: at index ${earlier} and at index ${index}`);
        }
        expectNotBoth(rejected.get(asProposed(data)), index);
      },
      onAcknowledged: (command, { index, term }) => {
        const entry = committed.get(index)?.entry;
        if (entry?.term === term && asProposed(entry.data) === command.data) return;
        report(
          `${describe(command)} was acknowledged at ${index}:${term}, ` +
            "but is not the committed entry at that index",
        );
      },
      onRejected: (command) => {
        rejected.set(command.data, command);
        expectNotBoth(command, committedAt.get(command.data));
      },
    };
  },

  // A retried operation takes effect once. Every retry gets the same result on every server,
  // until the client has received the result or its session expires. Thesis 6.3.
  "exactly once": ({ report }) => {
    const attempts = new Map<Uint8Array, ClientCommand>();
    const firstTexts = new Map<number, string>();
    /** The log index at which an operation was rejected because its session had expired. */
    const expiredAt = new Map<number, number>();
    return {
      onAttempt: (command) => {
        if (command.retryable !== undefined) attempts.set(command.data, command);
      },
      onApply: ({ id }, { index, data }, result) => {
        const command = attempts.get(asProposed(data));
        if (command?.retryable === undefined) return;
        const { operation, retryable, isOver } = command;
        const expired = Math.min(index, expiredAt.get(operation) ?? index);
        if (retryable.isExpired?.(result)) {
          expiredAt.set(operation, expired);
          return;
        }
        const what = `operation ${operation}`;
        const text = retryable.resultText(result);
        if (text === undefined) {
          if (!isOver()) report(`${id} discarded the result of ${what} while its client waits`);
          return;
        }
        if (expired < index) {
          report(
            `${what} was rejected at index ${expired} because its session had expired, ` +
              `but ${id} responded to it at index ${index}`,
          );
        }
        const first = getOrInsert(firstTexts, operation, text);
        if (first === text) return;
        report(
          `${what} first returned ${first}, ` +
            `but ${id} responded to it with ${text} at index ${index}`,
        );
      },
    };
  },

  // A linearizable read sees every write that was acknowledged, and every state that was read,
  // before the read began. A majority must also respond to the leader after the read arrived,
  // because only that proves that the leader was not deposed. Thesis 6.4. The only exception is in
  // read-requests.ts.
  "fresh reads": ({ nodes, nowMs, report }) => {
    /** The responses of each follower, by receiver and then by sender. */
    const responses = new Map(nodes.map(({ id }) => [id, new Map<NodeId, Responses>()]));
    /** The recent configurations of each node, with the time at which each was replaced. */
    const used = new Map<NodeId, { readonly configuration: Configuration; untilMs: number }[]>();
    /** The latest heartbeat round of each term. */
    const rounds = new Map<number, number>();
    const requests = new ReadRequests();
    /** Returns true if a majority, counting the leader, has responded to it since `sinceMs`. */
    const isConfirmed = (leader: ObservedNode, sinceMs: number): boolean => {
      // Earlier configurations count too. The read may have been confirmed under one of them, and
      // then have waited for the state machine to catch up.
      const inUse = (used.get(leader.id) ?? []).filter(({ untilMs }) => untilMs >= sinceMs);
      return [leader, ...inUse].some(({ configuration }) =>
        isQuorum(configuration, (voter) => {
          if (voter === leader.id) return true;
          const latest = responses.get(leader.id)?.get(voter) ?? [];
          return [...latest].some(
            ([incarnation, atMs]) =>
              atMs >= sinceMs && isCurrent(configuration, voter, incarnation),
          );
        }),
      );
    };
    return {
      onSend: (node, message) => {
        const { id, incarnation } = node;
        const { type, to, term } = message;
        if (type === "readIndexRequest") requests.onRequest(node, message, nowMs());
        if (type === "readIndexResponse") requests.onResponse(node, message);
        if (type === "heartbeatRequest") {
          rounds.set(term, Math.max(message.round, rounds.get(term) ?? 0));
        }
        if (type === "heartbeatResponse" && message.round > (rounds.get(term) ?? message.round)) {
          report(
            `${id} confirmed round ${message.round} of term ${term} before any leader sent it`,
          );
        }
        if (type !== "heartbeatResponse" && type !== "appendResponse") return;
        const received = responses.get(to);
        if (received !== undefined) getOrInsert(received, id, new Map()).set(incarnation, nowMs());
      },
      onTurn: ({ id, configuration }) => {
        const history = used.get(id) ?? [];
        const last = history.at(-1);
        if (last?.configuration === configuration) return;
        if (last !== undefined) last.untilMs = nowMs();
        used.set(id, [
          ...history.slice(-REMEMBERED_CONFIGURATIONS),
          { configuration, untilMs: Infinity },
        ]);
      },
      onRead: (node, { client, consistency, isForwarded, arrivedMs, index, seenBefore }) => {
        if (index < seenBefore) {
          report(
            `client ${client} read the state at index ${index}, ` +
              `but a client had already seen index ${seenBefore}`,
          );
        }
        // A lease read needs no messages. leases.ts checks its lease.
        if (consistency !== "linearizable") return;
        if (requests.confirms(node, arrivedMs)) return;
        if ((isForwarded ? nodes : [node]).some((leader) => isConfirmed(leader, arrivedMs))) return;
        report(
          `${node.id} served a read of client ${client}, ` +
            "but no majority has responded to a leader since the read arrived",
        );
      },
    };
  },

  // Every server computes the same result for the same command. A state machine violates this if it
  // depends on anything but its state and the command, such as a clock or a random number.
  "same results": ({ report }) => {
    const results = new Map<number, { readonly text: string; readonly id: NodeId }>();
    return {
      onApply: ({ id }, { index }, result) => {
        const text = JSON.stringify(result) ?? "undefined";
        const first = getOrInsert(results, index, { text, id });
        if (first.text !== text) {
          report(`index ${index} returned ${first.text} on ${first.id}, but ${text} on ${id}`);
        }
      },
    };
  },
};
