// The properties that clients rely on: the results of their writes and reads.

import type { Configuration, NodeId } from "@quorate/contracts";
import { type Checkers, type ClientCommand, getOrInsert, type ObservedNode } from "./checker.ts";
import { isCurrent, isQuorum } from "./configurations.ts";

const REMEMBERED_CONFIGURATIONS = 10;

type Response = { readonly atMs: number; readonly incarnation: string | undefined };

export const clientCheckers: Checkers = {
  // An acknowledged write is committed exactly once, at the acknowledged position. A refused write is never committed.
  "acknowledged writes": ({ committed, report }) => {
    const committedAt = new Map<Uint8Array, number>();
    const refused = new Map<Uint8Array, ClientCommand>();
    const describe = ({ operation, client }: ClientCommand): string =>
      `operation ${operation} of client ${client}`;
    const expectNotBoth = (command: ClientCommand | undefined, index: number | undefined): void => {
      if (command === undefined || index === undefined) return;
      report(`${describe(command)} was refused for certain, and is committed at ${index}`);
    };
    return {
      onCommit: (_node, { index, data, kind }) => {
        if (kind !== "command") return;
        const earlier = getOrInsert(committedAt, data, index);
        if (earlier !== index)
          report(`one command is committed twice: at index ${earlier} and at index ${index}`);
        expectNotBoth(refused.get(data), index);
      },
      onAcknowledged: (command, { index, term }) => {
        const entry = committed.get(index)?.entry;
        if (entry?.data === command.data && entry.term === term) return;
        report(
          `${describe(command)} was acknowledged at ${index}:${term}, where something else is committed`,
        );
      },
      onRefused: (command) => {
        refused.set(command.data, command);
        expectNotBoth(command, committedAt.get(command.data));
      },
    };
  },

  // A repeated operation takes effect once. Every repetition gets the same answer on every server, until the client has
  // received it or its session expires. Thesis 6.3.
  "exactly once": ({ report }) => {
    const attempts = new Map<Uint8Array, ClientCommand>();
    const answers = new Map<number, string>();
    /** The log index at which an operation was rejected because its session had expired. */
    const expiredAt = new Map<number, number>();
    return {
      onAttempt: (command) => {
        if (command.repeatable !== undefined) attempts.set(command.data, command);
      },
      onApply: ({ id }, { index, data }, result) => {
        const command = attempts.get(data);
        if (command?.repeatable === undefined) return;
        const { operation, repeatable, isOver } = command;
        const expired = Math.min(index, expiredAt.get(operation) ?? index);
        if (repeatable.isExpired?.(result)) {
          expiredAt.set(operation, expired);
          return;
        }
        const what = `operation ${operation}`;
        const answer = repeatable.answer(result);
        if (answer === undefined) {
          if (!isOver()) report(`${id} has forgotten the answer to ${what}, which waits for it`);
          return;
        }
        if (expired < index) {
          report(
            `${what} was refused at ${expired} because its client is unknown, and ${id} answers at ${index}`,
          );
        }
        const first = getOrInsert(answers, operation, answer);
        if (first === answer) return;
        report(
          `${what} was answered with ${first} before, and with ${answer} at index ${index} at ${id}`,
        );
      },
    };
  },

  // A linearizable read sees every write that was acknowledged, and every state that was read, before it began. The leader
  // received messages of a majority after the read arrived, because only that proves that it still leads. Thesis 6.4.
  "fresh reads": ({ nodes, nowMs, report }) => {
    /** Time and incarnation of the latest message that a node sent as a follower, by receiver and sender. */
    const responses = new Map(nodes.map(({ id }) => [id, new Map<NodeId, Response>()]));
    /** The configurations that a node has used lately, and until when; the last one is in use. */
    const used = new Map<NodeId, { readonly configuration: Configuration; untilMs: number }[]>();
    /** The latest heartbeat round of each term. */
    const rounds = new Map<number, number>();
    /** Whether a majority, this node included, has responded to it since then. */
    const isConfirmed = (leader: ObservedNode, sinceMs: number): boolean => {
      // It may have been confirmed a while ago, and have waited since for the state machine to catch up.
      const inUse = (used.get(leader.id) ?? []).filter(({ untilMs }) => untilMs >= sinceMs);
      return [leader, ...inUse].some(({ configuration }) =>
        isQuorum(configuration, (voter) => {
          if (voter === leader.id) return true;
          const latest = responses.get(leader.id)?.get(voter);
          return (
            latest !== undefined &&
            latest.atMs >= sinceMs &&
            isCurrent(configuration, voter, latest.incarnation)
          );
        }),
      );
    };
    return {
      onSend: ({ id, incarnation }, message) => {
        const { type, to, term } = message;
        if (type === "heartbeatRequest")
          rounds.set(term, Math.max(message.round, rounds.get(term) ?? 0));
        if (type === "heartbeatResponse" && message.round > (rounds.get(term) ?? message.round)) {
          report(`${id} confirmed round ${message.round} of term ${term} before it began`);
        }
        if (type !== "heartbeatResponse" && type !== "appendResponse") return;
        responses.get(to)?.set(id, { atMs: nowMs(), incarnation });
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
            `client ${client} read the state of index ${index} after index ${seenBefore} was known`,
          );
        }
        // A lease read needs no messages; its freshness was checked above.
        if (consistency !== "linearizable") return;
        if ((isForwarded ? nodes : [node]).some((leader) => isConfirmed(leader, arrivedMs))) return;
        report(
          `${node.id} answered a read of client ${client}, which no majority can have confirmed since it came`,
        );
      },
    };
  },

  // A leader answers a lease read only while a majority has promised not to vote. A stale answer
  // also needs an election and a write in the remaining time, which is too rare to wait for. Thesis
  // 6.4.1.
  "promised leases": ({ nowMs, fastestClockRate, report }) => {
    /** The end of the latest promise, by the leader and the voter. */
    const promisedUntilMs = new Map<string, number>();
    return {
      onSend: ({ id }, message) => {
        if (message.type !== "heartbeatResponse" || message.promiseMs === undefined) return;
        const key = `${message.to} ${id}`;
        const untilMs = nowMs() + message.promiseMs / fastestClockRate;
        promisedUntilMs.set(key, Math.max(untilMs, promisedUntilMs.get(key) ?? 0));
      },
      onRead: ({ id, configuration }, { consistency, arrivedMs }) => {
        const hasPromised = (voter: NodeId): boolean =>
          voter === id || arrivedMs <= (promisedUntilMs.get(`${id} ${voter}`) ?? 0);
        if (consistency !== "lease" || isQuorum(configuration, hasPromised)) return;
        report(`${id} answered a lease read while a majority was free to vote`);
      },
    };
  },

  // Every server computes the same result from the same command. It fails when a state machine depends on anything besides its
  // state and the command: a clock, chance, the order of a set.
  "same results": ({ report }) => {
    const results = new Map<number, { readonly text: string; readonly id: NodeId }>();
    return {
      onApply: ({ id }, { index }, result) => {
        const text = JSON.stringify(result) ?? "undefined";
        const first = getOrInsert(results, index, { text, id });
        if (first.text !== text)
          report(`index ${index} gave ${first.text} at ${first.id} and ${text} at ${id}`);
      },
    };
  },
};
