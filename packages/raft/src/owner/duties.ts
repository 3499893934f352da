// Lists the jobs that a node does for an application, but leaves to `@quorate/node` when that
// package runs it. Code that behaves differently for the two owners reads a field from here.

import type { DataOwner } from "./owner.ts";

type Duties = {
  /**
   * Whether a read waits for an expected leader and tries again. `@quorate/node` does its own
   * retries, and its health probes need a quick response.
   */
  readonly retriesReads: boolean;
  /**
   * Whether `close` gives up after its timeout. `@quorate/node` releases its resources as soon as
   * `close` settles, so the node must not give up while they're still in use.
   */
  readonly limitsClose: boolean;
  /**
   * Whether a leader with a stalled state machine hands over. `@quorate/node` has its own watchdog,
   * which can tell a long SQL statement from a hang.
   */
  readonly handsOverIfStalled: boolean;
  /**
   * Whether errors give advice about this node's leader and `apply`. In `@quorate/node`, callers
   * may be remote clients that move on to another node, and users don't write their own `apply`.
   */
  readonly explainsLocalCauses: boolean;
};

const duties: Readonly<Record<DataOwner, Duties>> = {
  application: {
    retriesReads: true,
    limitsClose: true,
    handsOverIfStalled: true,
    explainsLocalCauses: true,
  },
  quorate: {
    retriesReads: false,
    limitsClose: false,
    handsOverIfStalled: false,
    explainsLocalCauses: false,
  },
};

export function dutiesOf(owner: DataOwner | undefined): Duties {
  return owner === "quorate" ? duties.quorate : duties.application;
}
