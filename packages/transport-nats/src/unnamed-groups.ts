// Stops two Raft groups with random node IDs from merging when neither sets a cluster name. See
// inbox-claim.ts for groups with fixed IDs.
//
// Two such nodes in one process could legitimately belong to the same cluster, but only in a test
// or demo that runs the whole cluster in that process. We therefore start with a warning, and only
// fail if we also find a node in another process.

import type { Incident, QuorateError, TransportIdentity } from "@quorate/contracts";
import { invalidOption, printable } from "@quorate/contracts/adapter-kit";
import type { Announcement } from "./announcement.ts";
import type { BrokerLink } from "./broker-link.ts";

/** The name that a node uses if its `cluster` option isn't set. */
const DEFAULT_CLUSTER = "quorate";

type Node = {
  readonly identity: TransportIdentity;
  readonly link: BrokerLink;
  readonly onIncident: (incident: Incident) => void;
};

export class UnnamedGroups {
  /** Describes another node in this process, once we've heard from one. */
  #neighbour: string | undefined;
  #hasFoundOtherProcess = false;

  onAnnouncement(sender: Announcement, own: Announcement, node: Node): void {
    if (node.identity.clusterName !== DEFAULT_CLUSTER || sender.nodeId === own.nodeId) return;
    if (sender.process !== own.process) {
      this.#hasFoundOtherProcess = true;
    } else if (this.#neighbour === undefined) {
      this.#neighbour =
        `node "${printable(sender.nodeId)}" in this process also uses the default cluster name ` +
        "on the same NATS subjects";
      const detail = `${this.#neighbour}, so the two nodes are treated as members of one cluster`;
      if (!this.#hasFoundOtherProcess) node.onIncident({ code: "QUORATE_CLUSTER_UNNAMED", detail });
    }
    if (this.#neighbour === undefined || !this.#hasFoundOtherProcess) return;
    node.link.failPermanently(groupsWouldMerge(this.#neighbour));
  }
}

function groupsWouldMerge(cause: string): QuorateError {
  const message = `${cause}, so the two Raft groups would merge`;
  const hint =
    "give each group its own `cluster` option and new data directories, because a directory " +
    "keeps the name it was created with. If only one group already has data, it can keep the " +
    "default name";
  return invalidOption(message, hint, "cluster");
}
