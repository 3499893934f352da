// A leader has received the votes of a majority in its term. Votes of other terms, of learners or of other incarnations do
// not count, and each voter counts once. Thesis 3.4.

import type { Configuration, NodeId } from "@quorate/contracts";
import type { CheckerFactory } from "./checker.ts";
import { describeConfiguration, isQuorum, isCurrentIncarnation } from "./configurations.ts";

export const electedByMajority: CheckerFactory = ({ report }) => {
  /** By candidate and term: who voted, from which stores. */
  const votersFor = new Map<string, Map<NodeId, Set<string | undefined>>>();
  /** The term in which each running process was last elected. After a pause, a leader may report its role again. */
  const electedIn = new Map<NodeId, number>();
  return {
    property: "elected by a majority",
    onStart: ({ id }) => void electedIn.delete(id),
    onSend: ({ id, incarnation }, message) => {
      if (message.type !== "voteResponse" || !message.granted) return;
      const campaign = `${message.to} ${message.term}`;
      const votes = votersFor.get(campaign) ?? new Map<NodeId, Set<string | undefined>>();
      votersFor.set(campaign, votes.set(id, (votes.get(id) ?? new Set()).add(incarnation)));
    },
    onTurn: (node, { role, term }) => {
      const { id, incarnation, configuration, configurationBefore } = node;
      if (role !== "leader" || electedIn.get(id) === term) return;
      electedIn.set(id, term);
      const votes = new Map([...(votersFor.get(`${id} ${term}`) ?? []), [id, new Set([incarnation])] as const]);
      const isElectedBy = (voters: Configuration): boolean =>
        isQuorum(voters, (voter) =>
          [...(votes.get(voter) ?? [])].some((store) => isCurrentIncarnation(voters, voter, store)),
        );
      if (isElectedBy(configuration) || isElectedBy(configurationBefore)) return;
      const among = describeConfiguration(configuration);
      report(`${id} leads term ${term} with the votes of ${[...votes.keys()].join(", ")} only, among ${among}`);
    },
  };
};
