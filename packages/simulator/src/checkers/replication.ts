// Checks the properties of the replicated log, covering how entries are stored, committed and
// applied.

import type { Configuration, Entry, NodeId } from "@quorate/contracts";
import { candidateOf, type Checkers, isElected, isSameBytes } from "./checker.ts";
import { describeConfiguration, isCurrent, isQuorum } from "./configurations.ts";

/** The replication progress that a leader reported in its latest turn. */
type Leadership = {
  term: number;
  configuration: Configuration;
  match: Map<NodeId, number>;
  /**
   * Followers that have lost their disk during this term, whose matchIndex is therefore allowed to
   * decrease.
   */
  wiped: Set<NodeId>;
};

export const replicationCheckers: Checkers = {
  // A server persists a vote or an entry before sending the message that grants or acknowledges it.
  // Every entry up to the server's `durableIndex` is also on disk (thesis 3.8).
  "durable promises": ({ report }) => ({
    onTurn: ({ id, log, durable }, { durableIndex }) => {
      if (durableIndex <= log.base.index) return;
      if (durable.termAt(durableIndex) === log.termAt(durableIndex)) return;
      report(
        `node "${id}" reported index ${durableIndex} as durable, but that entry isn't on its disk`,
      );
    },
    onSend: ({ id, log, durable }, message) => {
      const candidate = candidateOf(id, message);
      const { term, votedFor } = durable.hardState;
      // Having a later term on disk is also safe, since the server can then never vote in the
      // earlier term again.
      const isKept = term > message.term || (term === message.term && votedFor === candidate);
      if (candidate !== undefined && !isKept) {
        report(
          `node "${id}" voted for "${candidate}" in term ${message.term}, but its disk records ` +
            `term ${term} and a vote for ${votedFor ?? "no server"}`,
        );
      }
      if (message.type !== "appendResponse" || !message.accepted) return;
      // Skip delayed responses from earlier terms, which may refer to entries that a newer leader
      // has since replaced.
      if (message.term !== log.hardState.term) return;
      const { matchIndex } = message;
      if (matchIndex < log.base.index || durable.holds(matchIndex, log.termAt(matchIndex) ?? -1)) {
        return;
      }
      report(
        `node "${id}" acknowledged index ${matchIndex}, but that entry isn't on its disk; the ` +
          `durable log ends at index ${durable.lastIndex}`,
      );
    },
  }),

  // After every turn, a server's in-memory log has the same first and last entries as the log it
  // has submitted to disk.
  "log as stored": ({ report }) => ({
    onTurn: ({ id, log, hasDiskFailed }, { lastIndex, lastTerm, firstIndex, state }) => {
      // Skip nodes that have just failed, since they may have stopped partway through a turn.
      if (state !== "running") return;
      // A failed disk doesn't reflect the writes that the node has submitted, so there's nothing to
      // compare.
      if (hasDiskFailed) return;
      if (lastIndex !== log.lastIndex || lastTerm !== log.lastTerm) {
        const stored = `${log.lastIndex}:${log.lastTerm}`;
        report(
          `the log on node "${id}" ends at ${lastIndex}:${lastTerm}, but its stored log ends ` +
            `at ${stored}`,
        );
      }
      if (firstIndex === log.base.index + 1) return;
      report(
        `the log on node "${id}" starts at index ${firstIndex}, but its stored log starts at ` +
          `index ${log.base.index + 1}`,
      );
    },
  }),

  // A leader never overwrites or deletes entries in its own log (thesis figure 3.2).
  "leader append-only": ({ report }) => ({
    onWrite: ({ id, log, status }, { hardState, truncateFrom, entries }) => {
      if (status?.role !== "leader" || truncateFrom === undefined || truncateFrom > log.lastIndex) {
        return;
      }
      // A leader can step down and start following a later term within a single turn, in which case
      // it's allowed to truncate its log.
      const isDeposed = [hardState ?? log.hardState, ...entries].some(
        ({ term }) => term > status.term,
      );
      if (!isDeposed) {
        report(
          `node "${id}" truncated its log from index ${truncateFrom} while it was leader in ` +
            `term ${status.term}`,
        );
      }
    },
  }),

  // If two logs contain an entry with the same index and term, then they're identical up to that
  // entry (thesis figure 3.2).
  //
  // This is checked by induction: the entry must have the same contents in every log, and the
  // preceding entry must have the same term.
  "log matching": ({ report }) => {
    const known = new Map<string, { entry: Entry; previousTerm: number | undefined; id: NodeId }>();
    return {
      onWrite: ({ id, log }, { entries }) => {
        for (const [position, entry] of entries.entries()) {
          const previousTerm = entries[position - 1]?.term ?? log.termAt(entry.index - 1);
          const name = `${entry.index}:${entry.term}`;
          const first = known.getOrInsert(name, { entry, previousTerm, id });
          if (!isSameEntry(first.entry, entry)) {
            report(`entry ${name} has different contents on nodes "${first.id}" and "${id}"`);
          }
          if (first.previousTerm === previousTerm) continue;
          report(
            `the entry before ${name} has term ${first.previousTerm} on node "${first.id}", ` +
              `but term ${previousTerm} on node "${id}"`,
          );
        }
      },
    };
  },

  // If an entry is committed in a given term, it's present in the log of every leader in a later
  // term (thesis figure 3.2).
  //
  // What matters is the term in which the entry was committed, not the entry's own term. A leader
  // elected between those two terms may not have the entry.
  "leader completeness": ({ committed, report }) => ({
    onTurn: (node, status) => {
      if (!isElected(node, status)) return;
      const { id, log } = node;
      for (const { entry, inTerm } of committed.values()) {
        if (inTerm >= status.term || entry.index <= log.base.index) continue;
        if (log.termAt(entry.index) === entry.term) continue;
        report(
          `node "${id}" became leader in term ${status.term} without entry ` +
            `${entry.index}:${entry.term}, which was committed in term ${inTerm}`,
        );
      }
    },
  }),

  // No two servers commit or apply different entries at the same index, and no server skips an
  // index (thesis figure 3.2).
  "state machine safety": ({ committed, report }) => {
    const appliedUpTo = new Map<NodeId, number>();
    return {
      onStart: ({ id }) => appliedUpTo.set(id, 0),
      onRestore: ({ id }, appliedIndex) => appliedUpTo.set(id, appliedIndex),
      onCommit: ({ id }, entry) => {
        const first = committed.get(entry.index)?.entry;
        if (first === undefined || isSameEntry(first, entry)) return;
        report(
          `node "${id}" committed ${entry.index}:${entry.term}, but a different entry from ` +
            `term ${first.term} was already committed at that index`,
        );
      },
      onApply: ({ id }, { index, term, data }) => {
        const last = appliedUpTo.get(id) ?? 0;
        if (index <= last) report(`node "${id}" applied index ${index} after index ${last}`);
        for (let skipped = last + 1; skipped < index; skipped++) {
          if (committed.get(skipped)?.entry.kind === "command") {
            report(`node "${id}" never applied index ${skipped}`);
          }
        }
        appliedUpTo.set(id, index);
        const entry = committed.get(index)?.entry;
        if (entry === undefined || (entry.term === term && entry.data === data)) return;
        report(
          `node "${id}" applied a command at index ${index} that differs from the committed ` +
            "command",
        );
      },
    };
  },

  // An entry is durable on a majority before the leader commits it, since otherwise a crash could
  // lose it (thesis 3.5).
  "durable commitment": ({ nodes, report }) => ({
    onCommit: ({ id, configuration, configurationBefore }, { index, term }, status) => {
      // Only check leaders, because followers just copy the leader's commit index. Log matching
      // means that checking the last entry also covers all the earlier ones.
      if (status.role !== "leader" || index !== status.commitIndex || term !== status.term) return;
      // Include wiped disks, because they held the entry at the time the server acknowledged it.
      const holders = new Map(
        nodes.map((node) => [node.id, node.stores.filter((store) => store.holds(index, term))]),
      );
      const isHeldBy = (among: Configuration): boolean =>
        isQuorum(among, (voter) =>
          (holders.get(voter) ?? []).some(({ identity }) =>
            isCurrent(among, voter, identity?.incarnation),
          ),
        );
      // Accept the previous configuration too, because the leader may have committed the entry and
      // then appended a new configuration in the same turn.
      if (isHeldBy(configuration) || isHeldBy(configurationBefore)) return;
      const names = [...holders]
        .flatMap(([holder, stores]) => (stores.length > 0 ? [holder] : []))
        .join(", ");
      report(
        `node "${id}" committed ${index}:${term}, but the entry is only durable on [${names}], ` +
          `which isn't a quorum of ${describeConfiguration(configuration)}`,
      );
    },
  }),

  // A leader only commits entries from its own term by counting replicas. Earlier entries are
  // committed indirectly, because they can still be overwritten even after reaching a majority
  // (thesis 3.6.2, figure 3.7).
  "own-term commitment": ({ report }) => ({
    onTurn: ({ id, log, status: before }, { role, term, commitIndex }) => {
      const hasLed = role === "leader" && before?.role === "leader" && before.term === term;
      const committedTerm = log.termAt(commitIndex);
      if (!hasLed || commitIndex <= before.commitIndex || committedTerm === term) return;
      report(
        `node "${id}", the leader in term ${term}, advanced its commit index to ` +
          `${commitIndex}, which is an entry from term ${committedTerm}`,
      );
    },
  }),

  // A follower's matchIndex never decreases, and never exceeds what the follower has acknowledged
  // in the current term. Entries up to matchIndex are durable on the follower, unless a later
  // leader has replaced them (thesis 3.5).
  "true progress": ({ nodes, report }) => {
    const leaderships = new Map<NodeId, Leadership>();
    const acknowledged = new Map<string, number>();
    return {
      onWipe: ({ id }) => leaderships.forEach(({ wiped }) => wiped.add(id)),
      onSend: (_node, message) => {
        if (message.type !== "appendResponse" || !message.accepted) return;
        const channel = `${message.from} ${message.to} ${message.term}`;
        acknowledged.set(channel, Math.max(acknowledged.get(channel) ?? 0, message.matchIndex));
      },
      onTurn: ({ id, log }, { role, term, peers, configuration }) => {
        if (role !== "leader") return;
        const known = leaderships.get(id);
        const leadership: Leadership =
          known?.term === term
            ? known
            : { term, configuration, match: new Map(), wiped: new Set() };
        leaderships.set(id, leadership);
        const { match, wiped } = leadership;
        // A server that's removed and then added back is treated as a new peer, so its matchIndex
        // starts again from 0.
        if (leadership.configuration !== configuration) {
          leadership.configuration = configuration;
          for (const peerId of match.keys()) {
            if (!peers.some((peer) => peer.id === peerId)) match.delete(peerId);
          }
        }
        for (const { id: peerId, matchIndex } of peers) {
          const before = match.get(peerId) ?? 0;
          if (matchIndex === before) continue;
          if (matchIndex < before && !wiped.has(peerId)) {
            report(
              `node "${id}" lowered the matchIndex for peer "${peerId}" from ${before} ` +
                `to ${matchIndex}`,
            );
          }
          match.set(peerId, matchIndex);
          const knownIndex = acknowledged.get(`${peerId} ${id} ${term}`) ?? 0;
          if (matchIndex > knownIndex) {
            report(
              `node "${id}" has matchIndex ${matchIndex} for peer "${peerId}", but that peer ` +
                `only acknowledged index ${knownIndex} in term ${term}`,
            );
          }
          const peer = nodes.find((node) => node.id === peerId);
          const own = log.termAt(matchIndex);
          if (peer?.durable.hardState.term !== term || own === undefined) continue;
          // Check earlier disks too, because an acknowledgement was still valid if the disk was
          // only wiped afterwards.
          if (peer.stores.some((store) => store.holds(matchIndex, own))) continue;
          const held = peer.durable.termAt(matchIndex);
          const what = held === undefined ? "nothing" : `an entry from term ${held}`;
          report(
            `node "${id}" considers entry ${matchIndex}:${own} replicated to peer "${peerId}", ` +
              `which has ${what} at that index`,
          );
        }
      },
    };
  },
};

function isSameEntry(a: Entry, b: Entry): boolean {
  return a.term === b.term && a.kind === b.kind && isSameBytes(a.data, b.data);
}
