// Models incarnations and readmission (packages/core/src/additions/incarnations.ts), using the
// rules in stores.h.
//
// Properties, given that servers can lose their disks along with their term, vote and log:
// - Each term has at most one leader.
// - A new leader has every committed entry, and no leader commits different entries in their place.
// - Followers only apply committed entries.
//
// Assumptions:
// - Every new store gets a new incarnation, and the old store is never used again.
// - The cluster has already bootstrapped, and all three servers have the first entry.
// - The only membership changes are readmissions and promotions.
//
// Bounds: three servers, MAX_TERM terms, MAX_WIPES lost disks, and MAX_PROPOSALS commands and
// membership changes, not counting the first entry of each term.

// A server with an empty log would need all three votes, and bootstrap.pml covers that case.
#define MAY_BOOTSTRAP false
#include "stores.h"

#define isNewVoter(entry, id) (has(votersAt[entry], id) && recorded(entry, id) > 0)

active proctype cluster() {
  d_step {
    readSettings();
    votersAt[0] = ALL;
    for (i : 0 .. 2) {
      term[i] = 1;
      votedFor[i] = 0;
      log[i] = 1;
      match(1, i) = 1
    }
    role[0] = leader;
    logOfTerm[1] = 1;
    commitOfTerm[1] = 1;
    committed = 1
  }
  do
  :: atomic {
    chooseOfThree(s);
    step();
    d_step {
      goal(a_readmitted_server_leads,
        (role[s] == leader && isNewVoter(last[s], s)) || MAX_PROPOSALS < 2);
      goal(a_wiped_server_follows_a_deposed_leader,
        store[s] > 0 && term[s] == 1 && log[s] > 1 && commitOfTerm[2] != 0);
      goal(a_deposed_leader_readmits,
        role[s] == leader && term[s] == 1 && (log[s] & changes) != 0 && logOfTerm[2] != 0);
      goal(a_candidate_has_the_vote_of_a_new_store,
        role[s] == candidate && log[s] != 0 && votes(term[s], s) >= vote(0, 1));
      s = 0; other = 0; choice = 0
    }
  }
  od
}
