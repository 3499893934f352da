// Lets a node recognize other nodes in its own process, whichever thread they run in.

import { hostname } from "node:os";

/**
 * Returns an ID that's the same in every thread of this process. It includes the process's start
 * time, because containers can have the same hostname and process ID.
 */
export function ownProcess(): string {
  return `${hostname()} ${process.pid} ${performance.timeOrigin}`;
}
