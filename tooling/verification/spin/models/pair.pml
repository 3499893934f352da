// Models a two-node cluster with a witness. The rules are defined in pair.h.
//
// These properties must hold even when servers restart or lose their disks, and when the cluster
// switches between one and two voters:
// - There's at most one leader per term.
// - A new leader has every committed entry, and no leader commits different entries in their place.
//
// Assumptions:
// - At most one process wins each ticket.
// - A new store always gets a new incarnation, and no server runs on an older copy of its store.
// - The cluster has already bootstrapped. It starts either with one voter, or as a pair with or
//   without a ticket.
//
// Bounds: MAX_TERM terms, MAX_WIPES servers that each lose their disk once, and MAX_CHANGES
// configuration entries. A change that goes through a joint configuration uses two entries. The
// number of restarts is unlimited.

#define SERVERS 2
#include "pair.h"

inline noteGoals() {
  goal(old_voter_wins_in_a_joint_configuration,
    won[s] != 0 && won[s] == ticketIn(latest) && outgoingIn(latest) == only(s));
  goal(second_ticket_is_won_too, has(taken, 1) && has(taken, 2));
  goal(readmitted_server_wins, has(wiped, s) && won[s] != 0);
  goal(restart_loses_a_win, has(taken, ticketIn(latest)) && won[0] + won[1] == 0 && wiped == 0);
  goal(winner_commits_after_the_leader_lost_its_disk, wiped == 1 && won[1] != 0 && commit[1] != 0)
}

active proctype cluster() {
  if
  :: d_step { begin(only(0), 0) }
  :: d_step { begin(only(0) | only(1), 1) }
  :: d_step { begin(only(0) | only(1), 0) }
  fi;
  do
  :: atomic {
       choose(s, SERVERS - 1);
       step();
       d_step { noteGoals(); s = 0; other = 0; choice = 0 }
     }
  od
}
