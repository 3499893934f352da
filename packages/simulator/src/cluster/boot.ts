// What the simulator knows about a single process on a host, from when it starts until it exits.

import type { SimulatedNode } from "../builds/build.ts";
import type { ProcessClock } from "../ports/clock.ts";
import type { Disk } from "../ports/disk.ts";
import type { Process } from "../ports/process.ts";
import type { WatchedStateMachine } from "./watched-state-machine.ts";

export type Boot = {
  readonly clusterName: string;
  readonly process: Process;
  readonly clock: ProcessClock;
  readonly stateMachine: WatchedStateMachine;
  readonly disk: Disk;
  /** Undefined until the node has started. */
  node?: SimulatedNode<unknown, unknown, unknown>;
  hasStartFailed?: true;
  /**
   * Set if the node has a legitimate reason to stop, such as an injected error or a store that it
   * must reject.
   */
  mayStop?: true;
  /**
   * Set if the node stopped because most of the servers in its member list belong to a different
   * cluster.
   */
  isOutvoted?: true;
  /** Set if the process was resumed from a VM snapshot. */
  isReverted?: true;
  /** Set once the node has started to close its storage, which is the last step of `close()`. */
  isClosingStorage?: true;
};
