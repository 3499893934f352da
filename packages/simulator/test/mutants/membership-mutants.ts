// Mistakes about membership changes and quorums. Thesis chapter 4.
import type { Mutant } from "./mutant.ts";

export const membershipMutants: readonly Mutant[] = [
  {
    name: "counts learners in a quorum",
    edits: [
      {
        file: "data/quorum.ts",
        find: "function reachedByMajority(\n  { voters, outgoing }",
        replace: "function reachedByMajority(\n  { voters: members, learners, outgoing }",
      },
      {
        file: "data/quorum.ts",
        find: "const reached = reachedBy(voters, valueOf);",
        replace:
          "const voters = [...members, ...learners];\n" +
          "  const reached = reachedBy(voters, valueOf);",
      },
    ],
  },
  {
    name: "needs only the new majority in a joint configuration",
    edits: [
      {
        file: "data/quorum.ts",
        find:
          "return outgoing === undefined ? reached : " +
          "Math.min(reached, reachedBy(outgoing, valueOf));",
        replace: "return reached;",
      },
      {
        file: "data/quorum.ts",
        find: 'if (outgoing === undefined || verdict === "lost") return verdict;',
        replace: "return verdict;",
      },
    ],
  },
  {
    name: "takes one majority of all voters of a joint configuration",
    edits: [
      {
        file: "data/quorum.ts",
        find: "const reached = reachedBy(voters, valueOf);",
        replace:
          "const reached = reachedBy([...new Set([...voters, ...(outgoing ?? [])])], " +
          "valueOf);\n  if (reached >= 0) return reached;",
      },
      {
        file: "data/quorum.ts",
        find: "const verdict = tallyOf(voters, votes);",
        replace:
          "const verdict = tallyOf([...new Set([...voters, ...(outgoing ?? [])])], votes);\n" +
          "  if (verdict !== undefined) return verdict;",
      },
    ],
  },
  {
    name: "begins a change while another one is not committed",
    edits: [
      {
        file: "rules/membership.ts",
        find: "if (index > server.commitIndex || isJoint(configuration))",
        replace: "if (false)",
      },
    ],
  },
  {
    name: "begins a change before it has committed in its own term",
    edits: [
      {
        file: "rules/membership.ts",
        find: "if (server.commitIndex < leader.termStartIndex)",
        replace: "if (false)",
      },
    ],
  },
  {
    name: "uses a configuration only when it is applied",
    isFast: true,
    edits: [
      {
        file: "state/server.ts",
        find: "return this.configurations.current.configuration;",
        replace: "return this.configurations.asOf(this.lastApplied).configuration;",
      },
    ],
  },
  {
    name: "keeps a configuration that was truncated from its log",
    edits: [
      {
        file: "state/server.ts",
        find: "    this.configurations.truncateFrom(index);\n",
        replace: "",
      },
    ],
  },
  {
    name: "counts the responses of a server that has lost its disk",
    isFast: true,
    edits: [
      {
        file: "additions/incarnations.ts",
        find: "return expected === undefined || expected === incarnation;",
        replace: "return true;",
      },
    ],
  },
];
