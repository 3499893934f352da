// Tracks the order in which a client tries its endpoints.

export class Endpoints {
  /** The configured endpoints, with recently failed ones at the end. Never empty. */
  order: readonly string[];
  /**
   * The endpoint of the last known leader. It may have come from a redirect, so it isn't
   * necessarily in `order`.
   */
  leader: string | undefined;

  constructor(configured: readonly string[]) {
    this.order = configured;
  }

  /** Returns the endpoint that a request should try first. */
  first(needsLeader: boolean): string {
    if (needsLeader && this.leader !== undefined) return this.leader;
    return this.order[0] ?? "";
  }

  /**
   * Moves a configured endpoint to the back of the list, either because it failed or to spread load
   * across nodes.
   */
  putLast(endpoint: string): void {
    if (!this.order.includes(endpoint)) return;
    this.order = [...this.order.filter((other) => other !== endpoint), endpoint];
  }
}
