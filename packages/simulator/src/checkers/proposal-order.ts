// Checks that the proposals a process makes with the `forward` option take effect in the order they
// were made, even if some of them are retried.
//
// That's only guaranteed on a network that doesn't reorder or duplicate messages, and the simulated
// network does both. So two proposals may swap places if, and only if, the process sent them in the
// right order and the leader received them in the wrong one.

import type { Checkers, ClientCommand } from "./checker.ts";
import { asProposed } from "./command-identity.ts";

/** When a request was sent and when its copies arrived, expressed as event sequence numbers. */
type Journey = { readonly sent: number; firstArrival?: number; lastArrival?: number };

type Proposal = { readonly command: ClientCommand; readonly made: number };

/** `journey` is undefined if the proposal was made on the leader. */
type Committed = Proposal & { readonly index: number; readonly journey: Journey | undefined };

/** A process's committed proposals, and the sequence number of the one that it made last. */
type Forwarder = { readonly committed: Committed[]; lastMade: number };

export const orderCheckers: Checkers = {
  "proposal order": ({ committed, report }) => {
    let position = 0;
    const proposals = new Map<Uint8Array, Proposal>();
    const forwarders = new WeakMap<object, Forwarder>();
    /** Keyed by the request's buffer, since a forwarded entry's data is a view into that buffer. */
    const journeys = new WeakMap<ArrayBufferLike, Journey>();
    const checkOvertaken = (earlier: Committed, others: readonly Committed[]): void => {
      for (const later of others) {
        if (later.made <= earlier.made || later.index > earlier.index) continue;
        if (wasOvertakenInTransit({ earlier: earlier.journey, later: later.journey })) continue;
        report(
          `operation ${earlier.command.operation} was proposed before operation ` +
            `${later.command.operation} by the same process, but they were committed at indexes ` +
            `${earlier.index} and ${later.index}`,
        );
      }
    };
    return {
      onAttempt: (command) => {
        if (command.forwarder === undefined) return;
        position += 1;
        proposals.set(command.data, { command, made: position });
      },
      onCall: (_node, request) => {
        position += 1;
        journeys.set(request.buffer, { sent: position });
      },
      onReceive: (_node, message) => {
        if (message.type !== "callRequest") return;
        const journey = journeys.get(message.data.buffer);
        if (journey === undefined) return;
        position += 1;
        journey.firstArrival ??= position;
        journey.lastArrival = position;
      },
      onCommit: (_node, { index, data }) => {
        const proposal = committed.has(index) ? undefined : proposals.get(asProposed(data));
        const process = proposal?.command.forwarder;
        if (proposal === undefined || process === undefined) return;
        const forwarder = forwarders.getOrInsert(process, { committed: [], lastMade: 0 });
        const latest = { ...proposal, index, journey: journeys.get(data.buffer) };
        if (latest.made < forwarder.lastMade) checkOvertaken(latest, forwarder.committed);
        forwarder.committed.push(latest);
        forwarder.lastMade = Math.max(forwarder.lastMade, latest.made);
      },
    };
  },
};

function wasOvertakenInTransit({
  earlier,
  later,
}: Record<"earlier" | "later", Journey | undefined>): boolean {
  if (earlier?.lastArrival === undefined || later?.firstArrival === undefined) return false;
  return earlier.sent < later.sent && later.firstArrival < earlier.lastArrival;
}
