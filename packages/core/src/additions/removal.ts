// Lets a server find out that it has been removed from the cluster. This extension isn't part of
// the Raft thesis, where removed servers are never told.
//
// A server learns of its removal either from a committed configuration in its own log or from a
// peer's report. It then shows the removal in its status and emits an event. A removed server can
// still campaign, but always uses pre-vote.

import { membersOf } from "../data/configuration.ts";
import type { ServerView } from "./server-view.ts";

/** Tracks whether this server has been removed from its cluster. */
export class Removal {
  /**
   * How this server learned of its removal. A peer's report only counts until a leader is known.
   */
  #source: "committed" | "reported" | undefined;
  /** The highest log index at which a peer has reported that this server isn't a member. */
  #reportedIndex = 0;

  constructor({ isCommitted }: { readonly isCommitted: boolean }) {
    this.#source = isCommitted ? "committed" : undefined;
  }

  /** True if this server was removed and, as far as it knows, hasn't been added back. */
  get isRemoved(): boolean {
    return this.#source !== undefined;
  }

  /**
   * Records a peer's report that this server was removed. Takes effect at the next election
   * timeout.
   */
  report(index: number): void {
    this.#reportedIndex = Math.max(this.#reportedIndex, index);
  }

  onConfigurationCommitted(server: ServerView): void {
    const { id, configurations, commitIndex } = server;
    const { index, configuration } = configurations.asOf(commitIndex);
    const wasRemoved = this.isRemoved;
    // Keep an earlier removal, because log compaction may have discarded the configurations that
    // included this server.
    const hasLeft =
      !membersOf(configuration).includes(id) &&
      (wasRemoved || configurations.hasRemoved(id, commitIndex));
    this.#source = hasLeft ? "committed" : undefined;
    if (hasLeft && !wasRemoved) server.emit({ type: "removed", index });
  }

  /**
   * Acts on any removal reports now that an election timeout has passed without a leader. Reports
   * aren't trusted sooner because a lagging peer may not know that this server was added back, in
   * which case the leader would have been in touch.
   */
  onElectionTimeout(server: ServerView): void {
    // A server with an empty log may appear in its own initial configuration without ever having
    // joined the cluster, so it can't have been removed.
    if (this.isRemoved || server.log.lastIndex === 0 || this.#reportedIndex === 0) return;
    const memberIndex = server.configurations.lastIndexWith(server.id);
    // Ignore reports that predate this server's membership. An equal index does count, because it
    // means that the peer committed a different configuration from the one in the local log.
    if (memberIndex === undefined || this.#reportedIndex < memberIndex) return;
    this.#source = "reported";
    server.emit({ type: "removed", index: this.#reportedIndex });
  }

  onRoleChanged(server: ServerView): void {
    if (server.leaderId !== undefined && this.#source === "reported") this.#source = undefined;
  }
}
