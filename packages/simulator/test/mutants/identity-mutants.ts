// Mistakes about the identity of a cluster, its bootstrapping, and the stores that belong to it.
import type { Mutant } from "./mutant.ts";

export const identityMutants: readonly Mutant[] = [
  {
    name: "identifies its cluster only by its name",
    isFast: true,
    edits: [
      {
        package: "raft",
        file: "members/conditions/other-clusters.ts",
        find: 'return announcement.stage === "member" && announcement.clusterId !== clusterId;',
        replace: "return false;",
      },
      {
        package: "raft",
        file: "members/announcements/admission.ts",
        find: "sender.announcement.clusterId !== clusterId &&",
        replace: "!identity.hasData && sender.announcement.clusterId !== clusterId &&",
      },
    ],
  },
  {
    name: "lets a cluster outgrow the list of its initial voter",
    edits: [
      {
        file: "additions/bootstrap.ts",
        find: "if (keepsVoters) return [];",
        replace: "return [];",
      },
    ],
  },
  {
    name: "bootstraps a cluster after bootstrapUntil",
    edits: [
      {
        package: "raft",
        file: "members/bootstrap/bootstrap.ts",
        find: 'return node.permission === "granted" ? undefined : { type: "notPermitted" };',
        replace: "return undefined;",
      },
    ],
  },
  {
    name: "trusts a peer that was set back with its memory",
    edits: [
      {
        package: "raft",
        file: "members/announcements/contacts.ts",
        find: "if (contact.stamp === stamp) return contact;",
        replace: "if (stamp !== undefined) return contact;",
      },
      {
        package: "raft",
        file: "members/members.ts",
        find: "this.#peers.get(event.peer)?.announcementTimer.sendNow(nowMs);",
        replace: "",
      },
    ],
    faults: { revert: 60, crash: 10, loss: 0.05 },
  },
  {
    name: "keeps admitting an idle leader's previous stamp",
    isFast: true,
    edits: [
      {
        package: "raft",
        file: "members/members.ts",
        find: "if (isNewGeneration) this.#loop.raft.probePeers(this.#loop.clock.now());",
        replace: "",
      },
    ],
    faults: { crash: 30 },
    revertsLeader: true,
  },
];
