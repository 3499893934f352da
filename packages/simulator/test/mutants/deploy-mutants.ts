// Mistakes in the rules by which instances without names bootstrap a cluster, join it and leave it.
import type { Edit, Mutant } from "./mutant.ts";

function inRaft(file: string, find: string, replace: string): Edit {
  return { package: "raft", file, find, replace };
}

const inPolicy = (find: string, replace: string) =>
  inRaft("members/changes/policy.ts", find, replace);

const mistakes: readonly Mutant[] = [
  {
    name: "bootstraps a cluster although some addresses do not respond",
    edits: [
      inRaft("members/peers/peer-discovery.ts", "problem: this.#problem(),", "problem: undefined,"),
    ],
    deploys: { steps: ["partition"], voters: 3 },
  },
  {
    name: "bootstraps a cluster on the first DNS response",
    edits: [
      inRaft("members/bootstrap/initial-voters.ts", "STABLE_DNS_MS = 5000", "STABLE_DNS_MS = 0"),
    ],
    deploys: { steps: [], voters: 1 },
  },
  {
    name: "bootstraps a cluster on one half of a split broker after bootstrapUntil",
    edits: [
      inRaft(
        "members/identity/identity.ts",
        'if (deployment.isAlone) return "granted";',
        'if (deployment.isAlone || deployment.discovered?.usesBroker) return "granted";',
      ),
    ],
    deploys: { steps: ["splitBroker"], voters: 3, broker: true },
  },
  {
    name: "takes the responses through a broker for a complete list",
    edits: [
      inRaft(
        "members/bootstrap/initial-voters.ts",
        "return isDns &&",
        "return isDns && !discovered.usesBroker &&",
      ),
    ],
    deploys: { steps: [], voters: 1, broker: true },
  },
  {
    name: "keeps the initial voters of an interrupted first start for ever",
    edits: [
      inRaft(
        "members/bootstrap/initial-voters.ts",
        "FIRST_ELECTION_MS = 20_000",
        "FIRST_ELECTION_MS = 1e12",
      ),
    ],
    deploys: { steps: [], voters: 3 },
  },
  {
    name: "takes the addresses of members only from the log",
    edits: [
      inRaft(
        "members/peers/route.ts",
        "    this.#known.set(source, address);\n",
        "    this.#known.set(source, address);\n" +
          '    if (source === "logged") this.#address = address;\n',
      ),
      inRaft(
        "members/peers/route.ts",
        "    this.#tried.add(this.#address);\n",
        '    if (this.#known.get("logged") !== undefined) return;\n',
      ),
    ],
    deploys: { steps: ["restartAll"], voters: 3 },
  },
  {
    name: "adds only empty nodes as learners",
    edits: [
      inRaft(
        "members/changes/cluster-view.ts",
        "!members.includes(nodeId) &&",
        '!members.includes(nodeId) && announcement.stage !== "member" &&',
      ),
    ],
    deploys: { steps: ["lateReturn"], voters: 3 },
  },
  {
    name: "waits 30 s before it replaces a silent voter",
    edits: [inPolicy("MIN_VOTER_SILENCE_MS = 2000", "MIN_VOTER_SILENCE_MS = 30_000")],
    deploys: { steps: ["crashes"], voters: 3 },
  },
  {
    name: "demotes a voter that has no replacement",
    edits: [
      inPolicy(
        "const demoted = ranking.slice(votes).filter(({ isVoter }) => isVoter);",
        "const demoted = ranking.filter((each, at) => " +
          "each.isVoter && (at >= votes || leavingOrSilent.includes(each)));",
      ),
    ],
    deploys: { steps: ["restartAll"], voters: 3 },
  },
  {
    name: "closes without waiting for its replacement",
    edits: [
      inPolicy("return hasReplacement || 2 * remaining.length <= voters.length;", "return false;"),
    ],
    deploys: { steps: ["blueGreen"], voters: 3 },
  },
  {
    name: "is ready as a learner while a voter is missing",
    edits: [
      inRaft("members/changes/readiness.ts", "if (status.isAwaitingVoters) return false;", ""),
    ],
    deploys: { steps: ["stopFirst", "restartAll"], voters: 3 },
  },
];

export const deployMutants: readonly Mutant[] = mistakes.map((mistake) => ({
  ...mistake,
  deploys: { broker: false, ...mistake.deploys },
  workload: "deploys",
}));
