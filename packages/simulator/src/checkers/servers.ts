// The properties of the state of a server: its configuration, its snapshots, its term and its
// indexes.

import type { Configuration, Entry, NodeId } from "@quorate/contracts";
import { getOrInsert } from "../world/get-or-insert.ts";
import { type Checkers, isSameBytes } from "./checker.ts";
import {
  configurationOf,
  describeConfiguration,
  isSameConfiguration,
  mayUseTicket,
  quorumsOverlap,
} from "./configurations.ts";

export const serverCheckers: Checkers = {
  // A server uses the newest configuration in its log, even before that is committed. After a
  // truncation, it returns to the previous configuration. Thesis 4.1.
  "configuration in use": ({ report }) => {
    const compared = new Map<
      NodeId,
      { readonly stored: Configuration; readonly used: Configuration }
    >();
    return {
      onTurn: ({ id, configuration: stored }, { configuration: used, state }) => {
        const before = compared.get(id);
        // A stopped node, for example after a failed write, uses no configuration.
        if (state !== "running" || (before?.stored === stored && before.used === used)) return;
        compared.set(id, { stored, used });
        if (isSameConfiguration(stored, used)) return;
        const [inUse, inLog] = [used, stored].map(describeConfiguration);
        report(`${id} uses the configuration ${inUse}, but its log has ${inLog}`);
      },
    };
  },

  // The quorums of two consecutive configurations overlap. A change starts only after the previous
  // change is committed, and after the leader has committed an entry of its own term. Thesis 4.1
  // and 4.3, and Ongaro's correction of 2015.
  "configuration overlap": ({ committed, report }) => {
    const begun = new Map<NodeId, { entry: Entry; before: Configuration; beforeIndex: number }[]>();
    const committedTerms = new Set<number>();
    return {
      onWrite: ({ id, log, configuration }, { truncateFrom, entries }) => {
        // Only followers truncate. The entries that they receive were checked on their leader.
        if (truncateFrom !== undefined && truncateFrom <= log.lastIndex) return;
        let previous = { before: configuration, beforeIndex: log.configuration?.index ?? 0 };
        for (const entry of entries.filter(({ kind }) => kind === "configuration")) {
          getOrInsert(begun, id, []).push({ entry, ...previous });
          previous = { before: configurationOf(entry), beforeIndex: entry.index };
        }
      },
      onCommit: (_node, { term }) => committedTerms.add(term),
      // Check at the end of the turn, because one turn may commit a change and start the next.
      onTurn: (node, { role, term }) => {
        const { id } = node;
        for (const { entry, before, beforeIndex } of begun.get(id) ?? []) {
          if (role !== "leader" || entry.term !== term) continue;
          const after = configurationOf(entry);
          // The winner of a ticket is a quorum alone already, so this changes no quorum.
          const isAlone = after.voters.join() === id && after.outgoing === undefined;
          if (isAlone && node.hasWon(before) && mayUseTicket(before, id)) continue;
          const [from, to] = [before, after].map(describeConfiguration);
          // The first entry only records the incarnations of the initial voters.
          if (entry.index === 1 && from === to) continue;
          const change =
            `${id} changed the configuration from ${from} (index ${beforeIndex}) ` +
            `to ${to} (entry ${entry.index}:${term})`;
          if (!quorumsOverlap(before, after)) report(`${change}, but their quorums do not overlap`);
          if (beforeIndex > 0 && !committed.has(beforeIndex)) {
            report(`${change} before the previous configuration was committed`);
          }
          if (!committedTerms.has(term)) {
            report(`${change} before it committed an entry of its own term`);
          }
        }
        begun.delete(id);
      },
    };
  },

  // A snapshot has the term, the configuration and the state of its index, and is equal on all
  // servers. It is durable before the log discards the entries that it covers. Thesis chapter 5.
  "true snapshots": ({ committed, initialVoters, report }) => {
    const contents = new Map<number, { readonly content: Uint8Array; readonly id: NodeId }>();
    const lastOfKind = (kind: Entry["kind"], upTo: number): Entry | undefined => {
      let index = upTo;
      while (index > 0 && committed.get(index)?.entry.kind !== kind) index--;
      return committed.get(index)?.entry;
    };
    return {
      onSnapshot: ({ id }, { stored: { index, term, configuration }, appliedIndex, content }) => {
        const what = `the snapshot of ${id} at ${index}:${term}`;
        const entry = committed.get(index)?.entry;
        if (entry !== undefined && entry.term !== term) {
          report(`${what} conflicts with the committed entry ${index}:${entry.term}`);
        }
        // Only commands change the state.
        const lastCommand = lastOfKind("command", index)?.index ?? 0;
        if (appliedIndex !== lastCommand) {
          report(`${what} holds the state of index ${appliedIndex}`);
        }
        const change = lastOfKind("configuration", index);
        const expected = change === undefined ? initialVoters : configurationOf(change);
        if (!isSameConfiguration(configuration, expected)) {
          const [stated, actual] = [configuration, expected].map(describeConfiguration);
          report(`${what} has the configuration ${stated}, but at its index it was ${actual}`);
        }
        const first = getOrInsert(contents, index, { content, id });
        if (!isSameBytes(first.content, content)) {
          report(`${what} differs from the snapshot of ${first.id} at that index`);
        }
      },
      onCompact: ({ id, durable }, { index }) => {
        const saved = durable.snapshot?.stored.index ?? 0;
        if (saved < index) {
          report(
            `${id} discards its log up to ${index}, but its durable snapshot ends at ${saved}`,
          );
        }
      },
    };
  },

  // A server's term never decreases, even across a restart. Its commit index and applied index
  // never decrease while its process runs. Applied entries are committed, and committed entries are
  // in the log. Thesis figure 3.1.
  "monotonic state": ({ report }) => {
    const promisedTerm = new Map<NodeId, number>();
    return {
      onWipe: ({ id }) => promisedTerm.delete(id),
      onSend: ({ id }, { term, type }) => {
        const before = promisedTerm.get(id) ?? 0;
        // Only these messages prove that their term is durable. A crash may lose any other term.
        if (type === "voteRequest" || type === "appendResponse") {
          promisedTerm.set(id, Math.max(before, term));
          return;
        }
        // A vote that waited for the disk keeps the term in which it was granted.
        if (term < before && type !== "voteResponse") {
          report(`${id} sent a message of term ${term} after a message of term ${before}`);
        }
      },
      onTurn: ({ id, status: before, log }, { term, commitIndex, lastApplied, state }) => {
        if (term < (before?.term ?? promisedTerm.get(id) ?? 0)) {
          report(`the term of ${id} decreased to ${term}`);
        }
        if (commitIndex < (before?.commitIndex ?? 0)) {
          report(`the commit index of ${id} decreased to ${commitIndex}`);
        }
        if (lastApplied < (before?.lastApplied ?? 0)) {
          report(`the applied index of ${id} decreased to ${lastApplied}`);
        }
        if (lastApplied > commitIndex) {
          report(`${id} applied ${lastApplied}, but committed only ${commitIndex}`);
        }
        // A node that has just failed may not have stored the entries that it received.
        if (state !== "running" || commitIndex <= log.lastIndex) return;
        report(`${id} committed ${commitIndex}, but its log ends at ${log.lastIndex}`);
      },
    };
  },
};
