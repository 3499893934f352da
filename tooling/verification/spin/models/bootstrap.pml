// The first election: packages/core/src/additions/bootstrap.ts, rule 1, and the comparisons of
// stores. Three empty initial voters run the rules of stores.h.
//
// Properties, although initial voters lose their disks at any moment, the first leader too:
// - While a majority of the initial voters keep their disks, a term has at most one leader, and no
//   committed entry is lost.
// - If a majority lose their disks, they may bootstrap a new cluster. Once it has committed, the
//   old cluster never commits again.
//
// Assumptions:
// - The initial voters list each other. initial-voters.pml has other lists.
// - Two clusters do not use the same term. After a majority have lost their disks, they can. Only
//   the cluster id of the node tells their entries apart then, and it is not modelled.
// - The caller never forbids the first election (rule 2), which could only remove states.
//
// Bounds: three servers, MAX_TERM terms, MAX_WIPES lost disks, and MAX_PROPOSALS commands and
// changes, besides the first entry of each term.

#define MAY_BOOTSTRAP true
#include "stores.h"

// A candidate with an empty log needs the vote of every initial voter, from the store of its
// pre-vote.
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
