// Incarnations and readmission: packages/core/src/additions/incarnations.ts. The rules are in
// stores.h.
//
// Properties, although servers lose their disks, and with them their terms, votes and entries:
// - A term has at most one leader.
// - A new leader has all committed entries, and no leader commits other entries in their place.
// - A follower applies only committed entries.
//
// Assumptions:
// - A new store has a new incarnation, and the old store never runs again.
// - The cluster has bootstrapped: all three servers have the first entry.
// - The only changes of the members are readmissions and promotions.
//
// Bounds: three servers, MAX_TERM terms, MAX_WIPES lost disks, and MAX_PROPOSALS commands and
// changes, besides the first entry of each term.

// A server with an empty log would need the votes of all three. bootstrap.pml covers that.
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
