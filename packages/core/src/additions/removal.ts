// How a server learns that it was removed. Not in the thesis, where a removed server is not
// informed.
//
// The server finds its removal in a committed configuration of its own log, or a peer reports it.
// The result appears in the status and in an event. The server still campaigns, but with pre-votes.

import { membersOf } from "../data/configuration.ts";
import type { ServerView } from "./server-view.ts";

/** Tracks whether one server was removed from its cluster. */
export class Removal {
  /** The source of the information. The report of a peer counts only until a leader is known. */
  #source: "committed" | "reported" | undefined;
  /** The highest log index as of which a peer has reported that this server is not a member. */
  #reportedIndex = 0;

  constructor({ isCommitted }: { readonly isCommitted: boolean }) {
    this.#source = isCommitted ? "committed" : undefined;
  }

  /** True if this server was removed and, as far as it can tell, not added again. */
  get isRemoved(): boolean {
    return this.#source !== undefined;
  }

  /** Records the report of a peer. It takes effect at the next election timeout. */
  report(index: number): void {
    this.#reportedIndex = Math.max(this.#reportedIndex, index);
  }

  onConfigurationCommitted(server: ServerView): void {
    const { id, configurations, commitIndex } = server;
    const { index, configuration } = configurations.asOf(commitIndex);
    const wasRemoved = this.isRemoved;
    // Compaction may have dropped the configurations that contained this server.
    const hasLeft =
      !membersOf(configuration).includes(id) &&
      (wasRemoved || configurations.hasRemoved(id, commitIndex));
    this.#source = hasLeft ? "committed" : undefined;
    if (hasLeft && !wasRemoved) server.emit({ type: "removed", index });
  }

  /**
   * Accepts the reports of peers, because no leader has contacted this server. A lagging peer may
   * report a server that was added again, but a leader would contact that server.
   */
  onElectionTimeout(server: ServerView): void {
    // The initial configuration of an empty server may name it although it was never added.
    if (this.isRemoved || server.log.lastIndex === 0 || this.#reportedIndex === 0) return;
    const memberIndex = server.configurations.lastIndexWith(server.id);
    // At an equal index, the peer has committed another configuration than the one in this log.
    if (memberIndex === undefined || this.#reportedIndex < memberIndex) return;
    this.#source = "reported";
    server.emit({ type: "removed", index: this.#reportedIndex });
  }

  onRoleChanged(server: ServerView): void {
    if (server.leaderId !== undefined && this.#source === "reported") this.#source = undefined;
  }
}
