// Two servers and a witness. The rules are in pair.h.
//
// Properties, although servers restart, lose their disks, and change between one and two voters:
// - A term has at most one leader.
// - A new leader has all committed entries, and no leader commits other entries in their place.
//
// Assumptions:
// - At most one process wins a ticket.
// - A new store has a new incarnation. No server runs on an older copy of its store.
// - The cluster has bootstrapped. It begins with one voter, or as a pair with or without a ticket.
//
// Bounds: MAX_TERM terms, MAX_WIPES servers that lose their disk once, and MAX_CHANGES entries with
// a configuration. A change through a joint configuration takes two. Restarts are not limited.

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
