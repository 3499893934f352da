// Models read leases (packages/core/src/additions/read-leases.ts) in a two-node cluster with a
// witness, building on the rules in pair.h.
//
// In addition to the properties in pair.pml, this checks that a lease read sees every committed
// entry, even though the ticket's winner can commit without the lease holder. It checks the same
// for reads served by a sole voter.
//
// In addition to the assumptions in pair.pml, we assume that a lease requested before a leader
// starts waiting has expired by the time the wait ends. leases.pml verifies this with drifting
// clocks. In this model, a lease can expire at any moment, which immediately ends every wait for
// it.
//
// The bounds are the same as in pair.pml. Only one lease exists at a time, because additional
// leases could only delay commits.

#define SERVERS 2

mtype = { requested, received, granted, held }
mtype lease; // 0 if there's no lease
byte holder, grantor, leaseTerm, leaseEntry;
byte confirmations; // bit 2 * id + store: that store confirmed the grantor's term after the request
byte newLeaders; // the servers elected since the lease was requested

// Rules 2 and 3 in read-leases.ts.
#define waitsAsNewLeader (has(newLeaders, s) && !(planted(WINNER_DOES_NOT_WAIT) && won[s] != 0))
#define hasGranted ((lease == granted || lease == held) && leaseTerm == term[s] && holder != s)
#define waitsForHolder (hasGranted && response(s, holder, has(wiped, holder)) < choice \
  && !(planted(WINNER_COMMITS_WITHOUT_HOLDER) && won[s] != 0))
#define leasesAllowCommit (!waitsAsNewLeader && !waitsForHolder)

#define onElected() when(lease != 0, newLeaders = newLeaders | only(s))
#define onRoleEnds() \
  newLeaders = newLeaders & ~only(s); \
  when((lease == held && holder == s) || (lease == received && grantor == s), endLease())

inline endLease() {
  printf("S%d's lease ends\n", holder);
  lease = 0;
  holder = 0;
  grantor = 0;
  leaseTerm = 0;
  leaseEntry = 0;
  confirmations = 0;
  newLeaders = 0
}

#include "pair.h"

#define thisStore only(2 * s + has(wiped, s))
#define hasConfirmed(id) has(confirmations, 2 * (id) + has(storesIn(latest), id))

inline request() {
  printf("S%d requests a lease\n", s);
  lease = requested;
  holder = s;
  leaseTerm = term[s];
  confirmations = thisStore
}

// See rules/reads.ts. A request sent in the leader's term also counts as a confirmation.
inline receiveRequest() {
  printf("S%d receives the request\n", s);
  lease = received;
  grantor = s;
  confirmations = (leaseTerm == term[s] -> confirmations : 0) | thisStore;
  leaseTerm = term[s]
}

inline confirm() {
  printf("S%d responds to a heartbeat in term %d\n", s, leaseTerm);
  follow(leaseTerm);
  confirmations = confirmations | thisStore
}

inline grant() {
  printf("S%d grants the lease\n", s);
  lease = (holder == s -> held : granted);
  leaseEntry = commit[s];
  confirmations = 0
}

inline take() {
  printf("S%d receives the lease\n", s);
  lease = held
}

inline leaseStep() {
  if
  :: action(lease == 0 && role[s] != candidate, request())
  :: action(lease == requested && commit[s] != 0, receiveRequest())
  :: action(lease == received && mayFollow(leaseTerm), confirm())
  :: action(lease == received && grantor == s && isQuorum(hasConfirmed(0) | hasConfirmed(1) << 1),
       grant())
  :: action(lease == granted && holder == s && term[s] == leaseTerm, take())
  :: action(lease != 0 && holder == s, endLease())
  fi
}

// Rule 4 in read-leases.ts: the holder must apply entries up to this one before serving a read.
#define applied (role[holder] == leader -> commit[holder] : last[holder])
#define isOnlyVoter \
  (role[s] == leader && votersIn(latest) == only(s) && outgoingIn(latest) == 0 \
    && commit[s] == last[s])

inline checkReads() {
  when(lease != 0 && term[holder] == 0, endLease()); // Losing the disk also cancels the request.
  check(lease_read_is_current,
    lease != held || committed <= leaseEntry || isInLog(committed, applied));
  for (s : 0 .. 1) {
    check(only_voter_is_current, !isOnlyVoter || commit[s] == committed);
    when(lease == held && role[s] == leader && won[s] != 0 && votersIn(latest) == only(s),
      goal(old_leader_reads_beside_the_winner, holder != s && role[holder] == leader);
      goal(demoted_follower_reads, hasGranted && commit[s] < last[s]);
      goal(winner_reads, holder == s))
  }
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
       if :: step() :: leaseStep() fi;
       d_step { checkReads(); s = 0; other = 0; choice = 0 }
     }
  od
}
