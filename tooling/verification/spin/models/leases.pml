// Models read leases (packages/core/src/additions/read-leases.ts) and read confirmation
// (rules/reads.ts). Rule numbers refer to read-leases.ts.
//
// Property: a read served under a lease sees every committed entry, no matter which leader
// committed it.
//
// The model follows a single term led by S0, with a single leaseholder that's either S0 itself or
// the follower S1. Additional holders could only delay commits. Entry 1 is the first entry of S0's
// term, and also stands in for everything committed by earlier leaders.
//
// Assumptions:
// - No clock advances by more than two ticks for each tick of the holder's clock, which corresponds
//   to a `maxClockDrift` of 0.5.
// - Two processes never pick the same `holderId` or request number.
// - A cloned node never votes or completes a majority, since that would break Raft itself.
// - A cluster's sole initial voter never loses its disk, since it would bootstrap a new cluster.
//
// The model is more permissive than the implementation. Any server can campaign or vote at any
// time, which covers leadership transfers and elections after a restart. Slow and distant followers
// can get leases too, and messages can be delayed, duplicated or lost. A second process with the ID
// S1 can request a lease or acknowledge any entry at any time. It represents either a clone, or the
// process that was running before a restart or disk loss.
//
// Bounds: three servers, MAX_ENTRIES entries from S0 (including up to MAX_CHANGES membership
// changes), and MAX_WIPES lost disks. S0 persists its entries immediately, and a server that loses
// its disk never votes again after the first election. Time, restarts and later elections are
// unbounded.

#include "common.h"

#define LEASE 4 // how long a leader waits for a lease to expire, in ticks
#define USABLE (planted(IGNORES_DRIFT) -> LEASE : LEASE / 2)
#define ALL 7

// S0's log, along with the configuration at each index. Index 0 holds the initial voters.
byte lastIndex = 1, commitIndex, configurationIndex;
byte voters[6], outgoing[6];
bit isRemoved; // S1 is neither a voter nor a learner
bit isLeading = true;

byte stored[3]; // how much of S0's log is on each server's current disk
byte acknowledged[3]; // likewise for the disk that's recorded in the configuration
byte inLaterTerm, lost; // sets of servers

// The leaseholder and its latest request.
byte holder;
bit isHolderElected; // the holder has become leader in a later term
byte leaseLeft, leaseIndex;
bit isAsking;
byte requestAge;
byte confirmers; // the servers that were still in S0's term after the request was made
byte response; // the response's `leaseIndex`, or 0 if there's no response yet

// S0's record of the lease that it granted to node ID S1.
byte grantLeft, grantIndex;
bit isGrantForHolder; // the grant's `holderId` matches the holder's

// Of the leaders in later terms, the one that finishes waiting first.
bit hasSuccessor, hasSuccessorCommitted;
byte waitLeft;

byte changes, wipes;
byte s, index, set; // the current action's arguments

#define countDown(ticks, by) ticks = (ticks > by -> ticks - by : 0)
#define sizeOf(set) (has(set, 0) + has(set, 1) + has(set, 2))
#define isMajority(set, of) (2 * sizeOf((set) & (of)) > sizeOf(of))
#define isQuorum(set, at) \
  (isMajority(set, voters[at]) && (outgoing[at] == 0 || isMajority(set, outgoing[at])))
#define isJoint (outgoing[lastIndex] != 0)
#define isVoter(server, at) has(voters[at] | outgoing[at], server)
#define isLearner (!isRemoved && !isVoter(1, lastIndex))

// Advances the holder's clock by one tick. The other clocks run as fast as possible, which is the
// worst case because a leader that stops waiting sooner can only do more.
inline tick() {
  printf("a tick passes\n");
  countDown(leaseLeft, 1);
  countDown(grantLeft, 2);
  countDown(waitLeft, 2);
  when(isAsking && !planted(COUNTS_FROM_RESPONSE), requestAge++);
  when(requestAge == USABLE, closeRequest())
}

// The leaseholder

inline ask() {
  printf("S%d asks for a lease\n", holder);
  closeRequest();
  isAsking = true;
  confirmers = ALL & ~inLaterTerm;
  when(!planted(LOST_DISK_CONFIRMS), confirmers = confirmers & ~lost)
}

inline closeRequest() {
  isAsking = false;
  requestAge = 0;
  confirmers = 0;
  response = 0
}

// Models `HeldLease.take` (rule 1).
inline takeLease() {
  printf("S%d takes a lease with index %d\n", holder, response);
  goal(a_late_response_gives_a_lease, requestAge > 0);
  leaseLeft = USABLE - requestAge;
  leaseIndex = response;
  closeRequest()
}

#define mayTakeLease (response > 0 \
  && (!has(inLaterTerm, holder) || planted(TAKES_LEASE_OF_EARLIER_TERM)))

// Models `HeldLease.current` (rule 4). A follower might not know any commit index at all.
#define ownIndex (holder == 0 -> commitIndex : \
  (isHolderElected || planted(IGNORES_STORED_ENTRIES) -> 0 : stored[1]))

// Models `isOnlyVoter`.
#define isSettled (!isJoint && configurationIndex <= commitIndex)
#define hasEndlessLease (holder == 0 && isLeading && voters[lastIndex] == only(0) \
  && (isSettled || planted(ENDLESS_DURING_CHANGE)) \
  && (commitIndex > 0 || planted(ENDLESS_BEFORE_FIRST_COMMIT)))

// The leader

// Leadership is confirmed either by a heartbeat round or by `isConfirmedByRequest`.
#define isConfirmed (isAsking && commitIndex > 0 && (isQuorum(confirmers, lastIndex) \
  || (planted(NEW_VOTERS_CONFIRM) && isMajority(confirmers, voters[lastIndex]))))

#define mayGrant(isForHolder) (holder == 1 && commitIndex > 0 && !isRemoved \
  && (grantLeft == 0 || isGrantForHolder == isForHolder || planted(GRANTS_TO_TWO_PROCESSES)))

// Models `GrantedLeases.grant`. `index` is S1's matchIndex, which could have been advanced by any
// process using that ID.
inline grant(isForHolder) {
  printf("S0 grants a lease at matchIndex %d (to the holder: %d)\n", index, isForHolder);
  when(grantLeft == 0, grantIndex = index);
  isGrantForHolder = isForHolder;
  grantLeft = LEASE
}

inline respond() {
  grant(true);
  goal(a_lease_is_granted_in_a_joint_configuration, isJoint);
  goal(a_new_disk_is_granted_a_lease, has(lost, 1));
  goal(the_match_of_another_process_raises_a_lease, grantIndex > max(commitIndex, stored[1]));
  response = (planted(LEASE_OMITS_MATCH) -> commitIndex : max(commitIndex, grantIndex))
}

// Models `GrantedLeases.onAcknowledged`.
inline onAcknowledged(isFromHolder) {
  printf("S0 receives an acknowledgement of %d (from the holder: %d)\n", index, isFromHolder);
  goal(a_clone_acknowledges_what_the_holder_lacks,
    !isFromHolder && leaseLeft > 0 && index > stored[1]);
  when(isGrantForHolder == isFromHolder || planted(COUNTS_CLONE), grantIndex = index)
}

#define hasAcknowledged(server) (acknowledged[server] >= index -> only(server) : 0)
#define isOnMajority \
  isQuorum(hasAcknowledged(0) | hasAcknowledged(1) | hasAcknowledged(2), lastIndex)

// Models `GrantedLeases.limitCommit` (rule 3).
#define waitsForHolder (grantLeft > 0 && grantIndex < index \
  && !(planted(WAITS_ONLY_FOR_VOTERS) && isLearner))

inline commit() {
  if
  :: waitsForHolder && !planted(COMMITS_WITHOUT_HOLDER) ->
    goal(a_commit_waits_for_a_voter, leaseLeft > 0 && isVoter(1, lastIndex));
    goal(a_commit_waits_for_a_learner, leaseLeft > 0 && isLearner);
    goal(a_commit_waits_for_a_removed_member, leaseLeft > 0 && isRemoved)
  :: else ->
    printf("S0 commits entry %d\n", index);
    goal(an_entry_is_committed_under_a_lease, leaseLeft > 0 && holder == 1);
    commitIndex = index
  fi
}

inline append() {
  lastIndex++;
  printf("S0 appends entry %d\n", lastIndex);
  voters[lastIndex] = voters[lastIndex - 1];
  outgoing[lastIndex] = outgoing[lastIndex - 1];
  stored[0] = lastIndex;
  acknowledged[0] = lastIndex
}

#define mayAppend (isLeading && lastIndex < MAX_ENTRIES)
#define isCommittedConfiguration (commitIndex > 0 && configurationIndex <= commitIndex)
#define mayChange (mayAppend && isCommittedConfiguration && !isJoint && changes < MAX_CHANGES)

// Changes the voters to `set`. If that doesn't include S1, it either becomes a learner or is
// removed.
inline changeMembers(removes) {
  changes++;
  append();
  printf("it makes the set %d the voters\n", set);
  when(sizeOf(set ^ voters[lastIndex]) > 1, outgoing[lastIndex] = voters[lastIndex]);
  voters[lastIndex] = set;
  configurationIndex = lastIndex;
  isRemoved = removes;
  when(isRemoved, printf("S1 is removed\n"));
  when(isRemoved && planted(REMOVAL_DROPS_GRANT), grantLeft = 0)
}

inline leaveJoint() {
  append();
  printf("it ends the joint configuration\n");
  outgoing[lastIndex] = 0;
  configurationIndex = lastIndex
}

inline store() {
  stored[s]++;
  printf("S%d stores entry %d\n", s, stored[s]);
  when(!has(lost, s), acknowledged[s] = stored[s])
}

// Later leaders

inline adoptTerm() {
  printf("S%d adopts a later term\n", s);
  inLaterTerm = inLaterTerm | only(s);
  when(s == 0, isLeading = false);
  when(s == holder && !planted(KEEPS_LEASE_IN_NEW_ROLE), leaseLeft = 0)
}

// A candidate with an empty log needs a vote from every initial voter, and can't tell which disks
// have been replaced.
#define voteOf(server) (stored[server] <= stored[s] -> only(server) : 0)
#define votes (inLaterTerm & (voteOf(0) | voteOf(1) | voteOf(2)))
#define winsFirstElection (isSubset(voters[0], votes) \
  || (planted(MAJORITY_BOOTSTRAPS) && isMajority(votes, voters[0])))
#define wins (has(inLaterTerm, s) && (stored[s] == 0 -> winsFirstElection : \
  !has(lost, s) && isQuorum(votes & ~lost, stored[s])))

// Models the `GrantedLeases` constructor (rule 2).
inline elect() {
  printf("S%d is elected with %d entries\n", s, stored[s]);
  goal(a_leader_is_elected_during_the_lease_of_a_leader, leaseLeft > 0 && holder == 0);
  goal(a_leader_is_elected_during_the_lease_of_a_follower, leaseLeft > 0 && holder == 1);
  goal(a_leader_is_elected_again_during_a_lease, leaseLeft > 0 && s == 0);
  goal(a_joint_configuration_elects_during_a_lease, leaseLeft > 0 && outgoing[stored[s]] != 0);
  goal(a_first_leader_does_not_wait, stored[s] == 0);
  when(!hasSuccessor, waitLeft = LEASE);
  when(stored[s] == 0 || planted(NEW_LEADER_DOES_NOT_WAIT), waitLeft = 0);
  when(s == 0 && planted(SAME_LEADER_DOES_NOT_WAIT), waitLeft = 0);
  hasSuccessor = true;
  when(s == holder, isHolderElected = true)
}

// Restarts and lost disks

inline restart() {
  printf("S%d restarts\n", s);
  goal(a_leader_forgets_a_running_grant, s == 0 && isLeading && holder == 1 && leaseLeft > 0);
  when(s == 0, isLeading = false);
  when(s == holder,
    leaseLeft = 0; closeRequest(); isGrantForHolder = false; isHolderElected = false)
}

inline wipe() {
  printf("S%d loses its disk\n", s);
  wipes++;
  lost = lost | only(s);
  stored[s] = 0;
  inLaterTerm = inLaterTerm & ~only(s);
  restart()
}

#define isCurrent(readIndex) (readIndex >= max(1, commitIndex) && !hasSuccessorCommitted)

inline checkReads() {
  check(a_lease_read_is_current, leaseLeft == 0 || isCurrent(max(leaseIndex, ownIndex)));
  check(a_read_of_the_only_voter_is_current, !hasEndlessLease || isCurrent(commitIndex));
  goal(a_change_leaves_an_only_voter, hasEndlessLease && voters[0] != only(0));
  goal(a_deposed_leader_still_leads, isLeading && hasSuccessorCommitted)
}

// Resets values that will never be read again, so that SPIN treats equivalent states as one.
inline forgetUnused() {
  when(!isLeading, grantLeft = 0; confirmers = 0);
  when(grantLeft == 0, grantIndex = 0; isGrantForHolder = false);
  when(leaseLeft == 0, leaseIndex = 0);
  when(response > 0, confirmers = 0);
  s = 0; index = 0; set = 0
}

active proctype cluster() {
  atomic {
    readSettings();
    if :: holder = 0 :: holder = 1 fi;
    if :: voters[0] = ALL :: voters[0] = only(0) | only(2) :: voters[0] = only(0) fi;
    voters[1] = voters[0];
    stored[0] = 1;
    acknowledged[0] = 1;
    printf("the holder is S%d, and the set of voters is %d\n", holder, voters[0])
  }
  do
  :: atomic {
    if
    :: action(true, tick())
    :: action(isLeading && !has(inLaterTerm, holder), ask())
    :: action(mayTakeLease, takeLease())
    :: action(isLeading && holder == 0 && isConfirmed, response = commitIndex; takeLease())
    :: action(mayAppend, append())
    :: action(mayAppend && isJoint && isCommittedConfiguration, leaveJoint())
    :: action(hasSuccessor && waitLeft == 0,
         printf("a later leader commits\n"); hasSuccessorCommitted = true)
    :: mayChange -> select(set : 1 .. 7);
       if
       :: action(true, changeMembers(false))
       :: action(!has(set, 1), changeMembers(true))
       fi
    :: isLeading -> select(index : 0 .. lastIndex);
       if
       :: action(index > commitIndex && isOnMajority, commit())
       :: action(isConfirmed && mayGrant(true), respond())
       :: action(mayGrant(true), grant(true)) // in response to a delayed duplicate request
       :: action(mayGrant(false), grant(false))
       :: action(grantLeft > 0 && index > grantIndex && index <= stored[1], onAcknowledged(true))
       :: action(grantLeft > 0 && index > grantIndex, onAcknowledged(false))
       :: else
       fi
    :: chooseOfThree(s);
       if
       :: action(s != 0 && stored[s] < lastIndex && !has(inLaterTerm, s), store())
       :: action(!has(inLaterTerm, s), adoptTerm())
       :: action(wins, elect())
       :: action(true, restart())
       :: action(wipes < MAX_WIPES && voters[0] != only(s), wipe())
       fi
    fi;
    d_step { checkReads(); forgetUnused() }
  }
  od
}
