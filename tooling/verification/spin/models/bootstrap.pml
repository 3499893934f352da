// Models a cluster's first election, covering rule 1 and the incarnation checks in
// packages/core/src/additions/bootstrap.ts. Three initial voters start with empty disks and follow
// the rules in stores.h.
//
// Properties, given that any initial voter (including the first leader) can lose its disk at any
// time:
// - As long as a majority of the initial voters keep their disks, each term has at most one leader
//   and committed entries are never lost.
// - If a majority lose their disks, they may bootstrap a new cluster. Once the new cluster has
//   committed an entry, the old one never commits again.
//
// Assumptions:
// - The initial voters all list each other. See initial-voters.pml for other cases.
// - Two clusters never use the same term. In reality they can after a majority lose their disks,
//   and then only the cluster ID (which isn't modelled) distinguishes their entries.
// - The caller never forbids the first election (rule 2), since that could only remove states.
//
// Bounds: three servers, MAX_TERM terms, MAX_WIPES lost disks, and MAX_PROPOSALS commands and
// membership changes, not counting the first entry of each term.

#define MAY_BOOTSTRAP true
#include "stores.h"

// A candidate with an empty log needs a vote from every initial voter, and each vote must come from
// the same incarnation that granted the pre-vote.
#define hasInitialVoter(id) \
  (id == s || (votes(term[s], s) & vote(id, storeIn(initialVoterStores[s], id))) != 0)
#define hasAllInitialVoters \
  (hasInitialVoter(0) + hasInitialVoter(1) + hasInitialVoter(2) >= (planted(MAJORITY_BOOTSTRAPS) -> 2 : 3))

inline bootstrap() {
  goal(a_wiped_initial_voter_bootstraps_again, store[s] > 0 && logOfTerm[1] != 0);
  goal(a_lost_store_is_recorded, storeIn(initialVoterStores[s], 0) < store[0]);
  choice = initialVoterStores[s];
  becomeLeader(ALL, choice)
}

active proctype cluster() {
  readSettings();
  do
  :: atomic {
    chooseOfThree(s);
    if
    :: step()
    :: action(role[s] == candidate && log[s] == 0 && hasAllInitialVoters && !reusesTermOfOtherCluster,
         bootstrap())
    fi;
    d_step {
      goal(a_new_cluster_replaces_one_that_has_committed, replaced != 0 || MAX_WIPES < 2);
      s = 0; other = 0; choice = 0
    }
  }
  od
}
