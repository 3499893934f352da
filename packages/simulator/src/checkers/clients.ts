// Checks the guarantees that clients rely on for their reads and writes.

import type { Configuration, NodeId } from "@quorate/contracts";
import type { Checkers, ClientCommand, ObservedNode } from "./checker.ts";
import { asProposed } from "./command-identity.ts";
import { isCurrent, isQuorum } from "./configurations.ts";
import { ReadRequests } from "./read-requests.ts";

const REMEMBERED_CONFIGURATIONS = 10;

/**
 * When a server last responded, keyed by incarnation. A read can wait a long time for the state
 * machine, and in the meantime responses from a replacement disk mustn't overwrite the ones that
 * confirmed the read.
 */
type Responses = Map<string | undefined, number>;

export const clientCheckers: Checkers = {
  // An acknowledged write is committed exactly once, at the position reported to the client. A
  // rejected write is never committed.
  "acknowledged writes": ({ committed, report }) => {
    const committedAt = new Map<Uint8Array, number>();
    const rejected = new Map<Uint8Array, ClientCommand>();
    const describe = ({ operation, client }: ClientCommand): string =>
      `operation ${operation} from client ${client}`;
    const expectNotBoth = (command: ClientCommand | undefined, index: number | undefined): void => {
      if (command === undefined || index === undefined) return;
      report(
        `${describe(command)} was rejected as having no effect, but was committed at ` +
          `index ${index}`,
      );
    };
    return {
      onCommit: (_node, { index, data, kind }) => {
        if (kind !== "command") return;
        const earlier = committedAt.getOrInsert(asProposed(data), index);
        if (earlier !== index) {
          report(`the same command was committed twice, at indexes ${earlier} and ${index}`);
        }
        expectNotBoth(rejected.get(asProposed(data)), index);
      },
      onAcknowledged: (command, { index, term }) => {
        const entry = committed.get(index)?.entry;
        if (entry?.term === term && asProposed(entry.data) === command.data) return;
        report(
          `${describe(command)} was acknowledged at ${index}:${term}, but isn't the entry ` +
            "committed at that index",
        );
      },
      onRejected: (command) => {
        rejected.set(command.data, command);
        expectNotBoth(command, committedAt.get(command.data));
      },
    };
  },

  // A retried operation takes effect only once. Until the client receives the result or its session
  // expires, every retry returns the same result on every server (thesis 6.3).
  "exactly once": ({ report }) => {
    const attempts = new Map<Uint8Array, ClientCommand>();
    const firstTexts = new Map<number, string>();
    /**
     * For each operation that was rejected because its session had expired, the log index at which
     * that happened.
     */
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
          if (!isOver()) {
            report(
              `node "${id}" discarded the result of ${what} while the client was still waiting ` +
                "for it",
            );
          }
          return;
        }
        if (expired < index) {
          report(
            `${what} was rejected at index ${expired} because its session had expired, but ` +
              `node "${id}" returned a result for it at index ${index}`,
          );
        }
        const first = firstTexts.getOrInsert(operation, text);
        if (first === text) return;
        report(
          `${what} first returned ${first}, but node "${id}" returned ${text} for it at ` +
            `index ${index}`,
        );
      },
    };
  },

  // A linearizable read reflects every write that was acknowledged, and every state that was read,
  // before it started. A majority must also respond to the leader after the read arrives, since
  // that's the only proof that the leader hasn't been deposed (thesis 6.4). See read-requests.ts
  // for the one exception.
  "fresh reads": ({ nodes, nowMs, report }) => {
    /** Follower responses, keyed by receiver and then by sender. */
    const responses = new Map(nodes.map(({ id }) => [id, new Map<NodeId, Responses>()]));
    /** Each node's recent configurations, and when each one was replaced. */
    const used = new Map<NodeId, { readonly configuration: Configuration; untilMs: number }[]>();
    /** The latest heartbeat round in each term. */
    const rounds = new Map<number, number>();
    const requests = new ReadRequests();
    /** Returns true if a majority, counting the leader, has responded to it since `sinceMs`. */
    const isConfirmed = (leader: ObservedNode, sinceMs: number): boolean => {
      // Check earlier configurations too, because the read could have been confirmed under one of
      // them and then had to wait for the state machine to catch up.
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
            `node "${id}" acknowledged heartbeat round ${message.round} of term ${term} before ` +
              "any leader had sent it",
          );
        }
        if (type !== "heartbeatResponse" && type !== "appendResponse") return;
        const received = responses.get(to);
        if (received !== undefined) received.getOrInsert(id, new Map()).set(incarnation, nowMs());
      },
      onTurn: ({ id, configuration }) => {
        const history = used.get(id) ?? [];
        const last = history.at(-1);
        if (last?.configuration === configuration) return;
        if (last !== undefined) last.untilMs = nowMs();
        const recent = history.slice(-REMEMBERED_CONFIGURATIONS);
        used.set(id, [...recent, { configuration, untilMs: Infinity }]);
      },
      onRead: (node, { client, consistency, isForwarded, arrivedMs, index, seenBefore }) => {
        if (index < seenBefore) {
          report(
            `client ${client} read the state at index ${index}, ` +
              `but a client had already seen index ${seenBefore}`,
          );
        }
        // Lease reads don't require any messages, so they're checked in leases.ts instead.
        if (consistency !== "linearizable") return;
        if (requests.confirms(node, arrivedMs)) return;
        if ((isForwarded ? nodes : [node]).some((leader) => isConfirmed(leader, arrivedMs))) return;
        report(
          `node "${node.id}" served a read for client ${client}, but no leader has heard from ` +
            "a majority since the read arrived",
        );
      },
    };
  },

  // Every server computes the same result for a given command. A state machine breaks this property
  // if it depends on anything other than its state and the command, such as a clock or a random
  // number.
  "same results": ({ report }) => {
    const results = new Map<number, { readonly text: string; readonly id: NodeId }>();
    return {
      onApply: ({ id }, { index }, result) => {
        const text = JSON.stringify(result) ?? "undefined";
        const first = results.getOrInsert(index, { text, id });
        if (first.text !== text) {
          report(
            `index ${index} returned ${first.text} on node "${first.id}", but ${text} on node ` +
              `"${id}"`,
          );
        }
      },
    };
  },
};
