// Checks the properties of each server's state: its configuration, snapshots, term and indexes.

import type { Configuration, Entry, NodeId } from "@quorate/contracts";
import { type Checkers, isSameBytes } from "./checker.ts";
import {
  configurationOf,
  describeConfiguration,
  isSameConfiguration,
  mayUseTicket,
  quorumsOverlap,
} from "./configurations.ts";

export const serverCheckers: Checkers = {
  // A server always uses the latest configuration in its log, whether or not it's committed. If
  // that entry is truncated, the server falls back to the previous configuration (thesis 4.1).
  "configuration in use": ({ report }) => {
    const compared = new Map<
      NodeId,
      { readonly stored: Configuration; readonly used: Configuration }
    >();
    return {
      onTurn: ({ id, configuration: stored }, { configuration: used, state }) => {
        const before = compared.get(id);
        // Skip nodes that have stopped (after a failed write, for example), since they aren't using
        // any configuration.
        if (state !== "running" || (before?.stored === stored && before.used === used)) return;
        compared.set(id, { stored, used });
        if (isSameConfiguration(stored, used)) return;
        const [inUse, inLog] = [used, stored].map(describeConfiguration);
        report(
          `node "${id}" is using configuration ${inUse}, but the latest one in its log is ${inLog}`,
        );
      },
    };
  },

  // Quorums in consecutive configurations overlap. A leader only starts a membership change once
  // the previous change has committed and it has committed an entry from its own term. See thesis
  // 4.1 and 4.3, and Ongaro's 2015 correction.
  "configuration overlap": ({ committed, report }) => {
    const begun = new Map<NodeId, { entry: Entry; before: Configuration; beforeIndex: number }[]>();
    const committedTerms = new Set<number>();
    return {
      onWrite: ({ id, log, configuration }, { truncateFrom, entries }) => {
        // Only followers truncate their logs, and the entries they receive have already been
        // checked on the leader.
        if (truncateFrom !== undefined && truncateFrom <= log.lastIndex) return;
        let previous = { before: configuration, beforeIndex: log.configuration?.index ?? 0 };
        for (const entry of entries.filter(({ kind }) => kind === "configuration")) {
          begun.getOrInsert(id, []).push({ entry, ...previous });
          previous = { before: configurationOf(entry), beforeIndex: entry.index };
        }
      },
      onCommit: (_node, { term }) => committedTerms.add(term),
      // Wait until the end of the turn to check, because a single turn can commit one change and
      // start the next.
      onTurn: (node, { role, term }) => {
        const { id } = node;
        for (const { entry, before, beforeIndex } of begun.get(id) ?? []) {
          if (role !== "leader" || entry.term !== term) continue;
          const after = configurationOf(entry);
          // A ticket winner is already a quorum by itself, so making it the only voter doesn't
          // change the quorum.
          const isAlone = after.voters.join() === id && after.outgoing === undefined;
          if (isAlone && node.hasWon(before) && mayUseTicket(before, id)) continue;
          const [from, to] = [before, after].map(describeConfiguration);
          // The first entry isn't a real change, since it only records the initial voters'
          // incarnations.
          if (entry.index === 1 && from === to) continue;
          const change =
            `node "${id}" changed the configuration from ${from} (index ${beforeIndex}) to ` +
            `${to} (entry ${entry.index}:${term})`;
          if (!quorumsOverlap(before, after)) report(`${change}, but their quorums don't overlap`);
          if (beforeIndex > 0 && !committed.has(beforeIndex)) {
            report(`${change} before the previous configuration was committed`);
          }
          if (!committedTerms.has(term)) {
            report(`${change} before committing an entry from its own term`);
          }
        }
        begun.delete(id);
      },
    };
  },

  // A snapshot has the correct term, configuration and state for its index, and is identical on
  // every server. It's durable before the entries it covers are discarded from the log (thesis
  // chapter 5).
  "true snapshots": ({ committed, initialVoters, report }) => {
    const contents = new Map<number, { readonly content: Uint8Array; readonly id: NodeId }>();
    const lastOfKind = (kind: Entry["kind"], upTo: number): Entry | undefined => {
      let index = upTo;
      while (index > 0 && committed.get(index)?.entry.kind !== kind) index--;
      return committed.get(index)?.entry;
    };
    return {
      onSnapshot: ({ id }, { stored: { index, term, configuration }, appliedIndex, content }) => {
        const what = `the snapshot at ${index}:${term} on node "${id}"`;
        const entry = committed.get(index)?.entry;
        if (entry !== undefined && entry.term !== term) {
          report(`${what} conflicts with committed entry ${index}:${entry.term}`);
        }
        // Only commands modify the state, so the snapshot should reflect the last command at or
        // before its index.
        const lastCommand = lastOfKind("command", index)?.index ?? 0;
        if (appliedIndex !== lastCommand) {
          report(`${what} contains the state as of index ${appliedIndex}`);
        }
        const change = lastOfKind("configuration", index);
        const expected = change === undefined ? initialVoters : configurationOf(change);
        if (!isSameConfiguration(configuration, expected)) {
          const [stated, actual] = [configuration, expected].map(describeConfiguration);
          report(
            `${what} has configuration ${stated}, but the configuration at that index ` +
              `was ${actual}`,
          );
        }
        const first = contents.getOrInsert(index, { content, id });
        if (!isSameBytes(first.content, content)) {
          report(`${what} differs from the snapshot at the same index on node "${first.id}"`);
        }
      },
      onCompact: ({ id, durable }, { index }) => {
        const saved = durable.snapshot?.stored.index ?? 0;
        if (saved < index) {
          report(
            `node "${id}" is discarding its log up to index ${index}, but its durable snapshot ` +
              `ends at index ${saved}`,
          );
        }
      },
    };
  },

  // A server's term never decreases, even across restarts, and its commit index and applied index
  // never decrease while it's running. Every applied entry is committed, and every committed entry
  // is in the log (thesis figure 3.1).
  "monotonic state": ({ report }) => {
    const promisedTerm = new Map<NodeId, number>();
    return {
      onWipe: ({ id }) => promisedTerm.delete(id),
      onSend: ({ id }, { term, type }) => {
        const before = promisedTerm.get(id) ?? 0;
        // Only these message types prove that the sender has persisted its term. Any other term
        // could be lost in a crash.
        if (type === "voteRequest" || type === "appendResponse") {
          promisedTerm.set(id, Math.max(before, term));
          return;
        }
        // Vote responses are exempt, because a vote that was waiting on a disk write is sent with
        // the term it was granted in.
        if (term < before && type !== "voteResponse") {
          report(
            `node "${id}" sent a message with term ${term} after sending one with term ${before}`,
          );
        }
      },
      onTurn: ({ id, status: before, log }, { term, commitIndex, lastApplied, state }) => {
        if (term < (before?.term ?? promisedTerm.get(id) ?? 0)) {
          report(`the term on node "${id}" decreased to ${term}`);
        }
        if (commitIndex < (before?.commitIndex ?? 0)) {
          report(`the commit index on node "${id}" decreased to ${commitIndex}`);
        }
        if (lastApplied < (before?.lastApplied ?? 0)) {
          report(`the applied index on node "${id}" decreased to ${lastApplied}`);
        }
        if (lastApplied > commitIndex) {
          report(
            `node "${id}" applied index ${lastApplied}, but has only committed up ` +
              `to ${commitIndex}`,
          );
        }
        // Skip nodes that have just failed, since they may not have stored the entries they
        // received.
        if (state !== "running" || commitIndex <= log.lastIndex) return;
        report(`node "${id}" committed index ${commitIndex}, but its log ends at ${log.lastIndex}`);
      },
    };
  },
};
