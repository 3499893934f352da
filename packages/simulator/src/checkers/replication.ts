// The properties of the replicated log: what is stored, what is committed, and what is applied.

import type { Configuration, Entry, NodeId } from "@quorate/contracts";
import { candidateOf, type Checkers, getOrInsert, isElected, isSameBytes } from "./checker.ts";
import { describeConfiguration, isCurrent, isQuorum } from "./configurations.ts";

/** As of a leader's latest turn. `wiped`: followers that lost their disk in this term, whose matchIndex may be lowered. */
type Leadership = {
  term: number;
  configuration: Configuration;
  match: Map<NodeId, number>;
  wiped: Set<NodeId>;
};

export const replicationCheckers: Checkers = {
  // Votes and acknowledged entries are durable before the message is sent, and so is everything up to a server's
  // `durableIndex`. Thesis 3.8.
  "durable promises": ({ report }) => ({
    onTurn: ({ id, log, durable }, { durableIndex }) => {
      if (
        durableIndex <= log.base.index ||
        durable.termAt(durableIndex) === log.termAt(durableIndex)
      )
        return;
      report(
        `${id} takes its log up to ${durableIndex} for durable, but its disk has something else there`,
      );
    },
    onSend: ({ id, log, durable }, message) => {
      const candidate = candidateOf(id, message);
      const { term, votedFor } = durable.hardState;
      // A later term on the disk means that the vote was there and has been overwritten; it can never be given again.
      const isKept = term > message.term || (term === message.term && votedFor === candidate);
      if (candidate !== undefined && !isKept) {
        const stored = `term ${term} with the vote ${votedFor ?? "not given"}`;
        report(
          `${id} gave ${candidate} its vote of term ${message.term}, but its disk has ${stored}`,
        );
      }
      // A delayed response may refer to entries that a later leader replaced; its term shows that.
      if (
        message.type !== "appendResponse" ||
        !message.accepted ||
        message.term !== log.hardState.term
      )
        return;
      const { matchIndex } = message;
      if (matchIndex < log.base.index || durable.holds(matchIndex, log.termAt(matchIndex) ?? -1))
        return;
      report(
        `${id} acknowledged entries up to ${matchIndex}, but its disk has them up to ${durable.lastIndex}`,
      );
    },
  }),

  // After every turn, the log of a server begins and ends at the same entries as the one that it has handed to its disk.
  "log as stored": ({ report }) => ({
    onTurn: ({ id, log, hasDiskFailed }, { lastIndex, lastTerm, firstIndex, state }) => {
      // A node that has just failed may have been stopped in the middle of a turn.
      if (state !== "running") return;
      // The node may have handed over a write, but a failed disk does not show it.
      if (hasDiskFailed) return;
      if (lastIndex !== log.lastIndex || lastTerm !== log.lastTerm) {
        const stored = `${log.lastIndex}:${log.lastTerm}`;
        report(
          `${id} has a log up to ${lastIndex}:${lastTerm}, and gave its disk one up to ${stored}`,
        );
      }
      if (firstIndex === log.base.index + 1) return;
      report(
        `${id} has a log from ${firstIndex} on, and its disk one from ${log.base.index + 1} on`,
      );
    },
  }),

  // A leader never overwrites or deletes entries of its own log. Thesis figure 3.2.
  "leader append-only": ({ report }) => ({
    onWrite: ({ id, log, status }, { hardState, truncateFrom, entries }) => {
      if (status?.role !== "leader" || truncateFrom === undefined || truncateFrom > log.lastIndex)
        return;
      // A turn may begin as leader and end as follower of a later term, whose leader then decides what stays.
      const isDeposed = [hardState ?? log.hardState, ...entries].some(
        ({ term }) => term > status.term,
      );
      if (!isDeposed)
        report(`${id} leads term ${status.term} and deletes its log from ${truncateFrom} on`);
    },
  }),

  // If two logs have an entry with the same index and term, the logs are identical up to it. Thesis figure 3.2. Checked by
  // induction: such an entry has everywhere the same content, and everywhere the same entry before it.
  "log matching": ({ report }) => {
    const known = new Map<string, { entry: Entry; previousTerm: number | undefined; id: NodeId }>();
    return {
      onWrite: ({ id, log }, { entries }) => {
        for (const [position, entry] of entries.entries()) {
          const previousTerm = entries[position - 1]?.term ?? log.termAt(entry.index - 1);
          const name = `${entry.index}:${entry.term}`;
          const first = getOrInsert(known, name, { entry, previousTerm, id });
          if (!isSameEntry(first.entry, entry))
            report(`entry ${name} has another content at ${id} than at ${first.id}`);
          if (first.previousTerm === previousTerm) continue;
          report(
            `before ${name}, ${first.id} has term ${first.previousTerm} and ${id} has term ${previousTerm}`,
          );
        }
      },
    };
  },

  // An entry that was committed in a term is in the logs of the leaders of all later terms. Thesis figure 3.2. A deposed leader
  // of an older term may well lack it, so the term of the commitment counts, not the term of the entry.
  "leader completeness": ({ committed, report }) => ({
    onTurn: (node, status) => {
      if (!isElected(node, status)) return;
      const { id, log } = node;
      for (const { entry, inTerm } of committed.values()) {
        if (
          inTerm >= status.term ||
          entry.index <= log.base.index ||
          log.termAt(entry.index) === entry.term
        )
          continue;
        report(
          `${id} leads term ${status.term} without entry ${entry.index}:${entry.term}, committed in term ${inTerm}`,
        );
      }
    },
  }),

  // No two servers ever commit or apply different entries at one index, and none skips one. Thesis figure 3.2.
  "state machine safety": ({ committed, report }) => {
    const appliedUpTo = new Map<NodeId, number>();
    return {
      onStart: ({ id }) => appliedUpTo.set(id, 0),
      onRestore: ({ id }, appliedIndex) => appliedUpTo.set(id, appliedIndex),
      onCommit: ({ id }, entry) => {
        const first = committed.get(entry.index)?.entry;
        if (first === undefined || isSameEntry(first, entry)) return;
        report(
          `${id} committed ${entry.index}:${entry.term}, where ${first.index}:${first.term} is committed`,
        );
      },
      onApply: ({ id }, { index, term, data }) => {
        const last = appliedUpTo.get(id) ?? 0;
        if (index <= last) report(`${id} applied index ${index} after index ${last}`);
        for (let skipped = last + 1; skipped < index; skipped++) {
          if (committed.get(skipped)?.entry.kind === "command")
            report(`${id} did not apply index ${skipped}`);
        }
        appliedUpTo.set(id, index);
        const entry = committed.get(index)?.entry;
        if (entry === undefined || (entry.term === term && entry.data === data)) return;
        report(`${id} applied another command at index ${index} than was committed there`);
      },
    };
  },

  // An entry is durable on a majority when the leader commits it. Otherwise a crash could lose it. Thesis 3.5.
  "durable commitment": ({ nodes, report }) => ({
    onCommit: ({ id, configuration, configurationBefore }, { index, term }, status) => {
      // Followers only repeat what a leader has decided; earlier entries are covered by the last one (log matching).
      if (status.role !== "leader" || index !== status.commitIndex || term !== status.term) return;
      // A wiped disk counts: it held the entry, and a quorum without it needs another voter.
      const holders = new Map(
        nodes.map((node) => [node.id, node.stores.filter((store) => store.holds(index, term))]),
      );
      const isHeldBy = (among: Configuration): boolean =>
        isQuorum(among, (voter) =>
          (holders.get(voter) ?? []).some(({ identity }) =>
            isCurrent(among, voter, identity?.incarnation),
          ),
        );
      // A change that was proposed after the commitment counts from its proposal on, and both fall into one turn.
      if (isHeldBy(configuration) || isHeldBy(configurationBefore)) return;
      const names = [...holders]
        .flatMap(([holder, stores]) => (stores.length > 0 ? [holder] : []))
        .join(", ");
      const among = describeConfiguration(configuration);
      report(`${id} committed ${index}:${term}, which is durable on ${names} only, among ${among}`);
    },
  }),

  // A leader commits by counting only entries of its own term; earlier ones are committed by committing one after them. Thesis
  // 3.6.2, figure 3.7: an old entry on a majority can still be overwritten.
  "own-term commitment": ({ report }) => ({
    onTurn: ({ id, log, status: before }, { role, term, commitIndex }) => {
      const hasLed = role === "leader" && before?.role === "leader" && before.term === term;
      const committedTerm = log.termAt(commitIndex);
      if (!hasLed || commitIndex <= before.commitIndex || committedTerm === term) return;
      report(
        `${id} leads term ${term} and committed up to index ${commitIndex}, which is of term ${committedTerm}`,
      );
    },
  }),

  // The matchIndex of a follower (thesis 3.5) is the index that it acknowledged in this term. The entries up to there are
  // durable at the follower with the same content, unless a later leader replaced them. A matchIndex never decreases.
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
        // A server that was taken out and comes back is a new peer.
        if (leadership.configuration !== configuration) {
          leadership.configuration = configuration;
          for (const peerId of match.keys())
            if (!peers.some((peer) => peer.id === peerId)) match.delete(peerId);
        }
        for (const { id: peerId, matchIndex } of peers) {
          const before = match.get(peerId) ?? 0;
          if (matchIndex === before) continue;
          if (matchIndex < before && !wiped.has(peerId)) {
            report(`${id} lowered the matchIndex of ${peerId} from ${before} to ${matchIndex}`);
          }
          match.set(peerId, matchIndex);
          const knownIndex = acknowledged.get(`${peerId} ${id} ${term}`) ?? 0;
          if (matchIndex > knownIndex) {
            report(
              `${id} records ${matchIndex} for ${peerId}, which acknowledged ${knownIndex} in term ${term}`,
            );
          }
          const peer = nodes.find((node) => node.id === peerId);
          const own = log.termAt(matchIndex);
          if (peer?.durable.hardState.term !== term || own === undefined) continue;
          // An acknowledgement from a disk that was wiped since was correct.
          if (peer.stores.some((store) => store.holds(matchIndex, own))) continue;
          const held = peer.durable.termAt(matchIndex);
          const what = held === undefined ? "nothing" : `an entry of term ${held}`;
          report(`${id} records ${matchIndex}:${own} for ${peerId}, which has ${what} there`);
        }
      },
    };
  },
};

function isSameEntry(a: Entry, b: Entry): boolean {
  return a.term === b.term && a.kind === b.kind && isSameBytes(a.data, b.data);
}
