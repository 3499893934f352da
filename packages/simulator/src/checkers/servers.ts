// The properties of the state of a server: its configuration, its snapshots, its term and its indexes.

import type { Configuration, Entry, NodeId } from "@quorate/contracts";
import { type Checkers, getOrInsert, isSameBytes } from "./checker.ts";
import {
  configurationOf,
  describeConfiguration,
  isSameConfiguration,
  quorumsOverlap,
} from "./configurations.ts";

export const serverCheckers: Checkers = {
  // A server uses the newest configuration in its log as soon as it is there, and the one before it as soon as it is cut off.
  // Thesis 4.1. The checker derives the configuration from the log independently.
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

  // Two configurations of which one follows the other never have majorities that do not meet, and a change begins only when the
  // one before it is committed and the leader has committed an entry of its own term. Thesis 4.1, 4.3, and the correction of 2015.
  "configuration overlap": ({ committed, report }) => {
    const begun = new Map<NodeId, { entry: Entry; before: Configuration; beforeIndex: number }[]>();
    const committedTerms = new Set<number>();
    return {
      onWrite: ({ id, log, configuration }, { truncateFrom, entries }) => {
        // Entries of a follower were checked at their leader; after a truncation they have the order of the leader's log.
        if (truncateFrom !== undefined && truncateFrom <= log.lastIndex) return;
        let previous = { before: configuration, beforeIndex: log.configuration?.index ?? 0 };
        for (const entry of entries.filter(({ kind }) => kind === "configuration")) {
          getOrInsert(begun, id, []).push({ entry, ...previous });
          previous = { before: configurationOf(entry), beforeIndex: entry.index };
        }
      },
      onCommit: (_node, { term }) => committedTerms.add(term),
      // At the end of the turn, because a commitment and the change that follows it may fall into one.
      onTurn: ({ id }, { role, term }) => {
        for (const { entry, before, beforeIndex } of begun.get(id) ?? []) {
          if (role !== "leader" || entry.term !== term) continue;
          const after = configurationOf(entry);
          const [from, to] = [before, after].map(describeConfiguration);
          // The first entry records the incarnations of the stores; roles stay the same.
          if (entry.index === 1 && from === to) continue;
          const change = `${id} changes ${from} at ${beforeIndex} to ${to} at ${entry.index}:${term}`;
          if (!quorumsOverlap(before, after))
            report(`${change}: they have majorities that do not meet`);
          if (beforeIndex > 0 && !committed.has(beforeIndex))
            report(`${change}, before the first of them is committed`);
          if (!committedTerms.has(term))
            report(`${change}, before anything of its own term is committed`);
        }
        begun.delete(id);
      },
    };
  },

  // A snapshot contains exactly the entries up to its index, the state that every server reaches there, and the configuration
  // as of there. It is durable before the log discards these entries. Thesis chapter 5.
  "true snapshots": ({ committed, founders, report }) => {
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
        if (entry !== undefined && entry.term !== term)
          report(`${what} is where ${index}:${entry.term} is committed`);
        // Entries that are no commands leave the state as it is.
        const lastCommand = lastOfKind("command", index)?.index ?? 0;
        if (appliedIndex !== lastCommand)
          report(`${what} holds the state of index ${appliedIndex}`);
        const change = lastOfKind("configuration", index);
        const expected = change === undefined ? founders : configurationOf(change);
        if (!isSameConfiguration(configuration, expected)) {
          const [stated, actual] = [configuration, expected].map(describeConfiguration);
          report(`${what} has the configuration ${stated}, but at its index it was ${actual}`);
        }
        const first = getOrInsert(contents, index, { content, id });
        if (!isSameBytes(first.content, content))
          report(`${what} has another content than that of ${first.id}`);
      },
      onCompact: ({ id, durable }, { index }) => {
        const saved = durable.snapshot?.stored.index ?? 0;
        if (saved < index)
          report(
            `${id} forgets its log up to ${index}, and its disk has a snapshot up to ${saved}`,
          );
      },
    };
  },

  // Terms never fall, also not across a restart; commit and applied index never fall while a process lives; and what is
  // applied is committed, what is committed is in the log. Thesis figure 3.1.
  "monotonic state": ({ report }) => {
    const promisedTerm = new Map<NodeId, number>();
    return {
      onWipe: ({ id }) => promisedTerm.delete(id),
      onSend: ({ id }, { term, type }) => {
        const before = promisedTerm.get(id) ?? 0;
        // Without a promise in it, a message may name a term that is not durable yet and may be forgotten in a crash.
        if (type === "voteRequest" || type === "appendResponse")
          promisedTerm.set(id, Math.max(before, term));
        // These messages and a vote may have waited for the disk, and keep the term in which they were created.
        else if (term < before && type !== "voteResponse") {
          report(`${id} sent a message of term ${term} after one of term ${before}`);
        }
      },
      onTurn: ({ id, status: before, log }, { term, commitIndex, lastApplied, state }) => {
        if (term < (before?.term ?? promisedTerm.get(id) ?? 0))
          report(`${id} fell back to term ${term}`);
        if (commitIndex < (before?.commitIndex ?? 0))
          report(`${id} took its commit index back to ${commitIndex}`);
        if (lastApplied < (before?.lastApplied ?? 0))
          report(`${id} took its applied index back to ${lastApplied}`);
        if (lastApplied > commitIndex)
          report(`${id} applied ${lastApplied}, but committed only ${commitIndex}`);
        // A node that has just failed may not have stored the entries that it received.
        if (state !== "running" || commitIndex <= log.lastIndex) return;
        report(`${id} committed ${commitIndex}, but its log ends at ${log.lastIndex}`);
      },
    };
  },
};
