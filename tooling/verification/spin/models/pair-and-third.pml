// Models a two-node cluster with a witness, plus a third server. The rules are defined in pair.h.
//
// The properties, assumptions and bounds are the same as in pair.pml. The leader can change the
// voters to any subset of the three servers, which covers growing from two voters to three,
// shrinking from three to two, and replacing a voter. The cluster starts either as a pair with a
// ticket or with three voters.

#define SERVERS 3
#include "pair.h"

inline noteGoals() {
  goal(pair_becomes_three, ticketIn(configurationAt[1]) != 0 && configurationAt[committed] == 7);
  goal(three_become_a_pair_with_a_winner, configurationAt[1] == 7 && won[s] != 0);
  goal(voter_is_replaced, ticketIn(configurationAt[1]) != 0 && configurationAt[committed] == 5);
  goal(winner_has_missed_a_change, won[1] != 0 && has(votersIn(configurationAt[last[0]]), 2))
}

active proctype cluster() {
  if
  :: d_step { begin(only(0) | only(1), 1) }
  :: d_step { begin(only(0) | only(1) | only(2), 0) }
  fi;
  do
  :: atomic {
       choose(s, SERVERS - 1);
       step();
       d_step { noteGoals(); s = 0; other = 0; choice = 0 }
     }
  od
}
