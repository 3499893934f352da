// The order in which a client tries its nodes.

export class Endpoints {
  /** The configured endpoints, never empty. Endpoints that have failed come last. */
  order: readonly string[];
  /** The node that last responded as the leader. It may be missing from `order`. */
  leader: string | undefined;

  constructor(configured: readonly string[]) {
    this.order = configured;
  }

  /** Returns the endpoint for the first attempt of a request. */
  first(needsLeader: boolean): string {
    if (needsLeader && this.leader !== undefined) return this.leader;
    return this.order[0] ?? "";
  }

  /** Moves a configured endpoint to the end, after a failure or to spread the load. */
  putLast(endpoint: string): void {
    if (!this.order.includes(endpoint)) return;
    this.order = [...this.order.filter((other) => other !== endpoint), endpoint];
  }
}
