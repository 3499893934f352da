// Raft on the three servers S0, S1 and S2, whose disks can be wiped. The models incarnations.pml
// and bootstrap.pml run these rules from different beginnings.
//
// The network is not a queue. Every beginning of a leader's log, every heartbeat and every vote may
// arrive at any later time, repeatedly, or never, also after its sender or receiver was wiped. An
// acknowledgement arrives at once, because a later one could only postpone a commit. A vote request
// arrives only while its candidate campaigns, because a later one could only waste a vote.
//
// Time is left out. So are the rules that only hold an action back: pre-votes, the leader lease,
// CheckQuorum, and the waits before a readmission and a promotion. A write is durable at once.

#include "common.h"

// A log is a set of entries, and entry 5 * (t - 1) + k is the k-th entry of term t. So a beginning
// of a log is a subset, and the more up-to-date of two logs is the greater number.
#define PER_TERM 5
#define ENTRIES 15
#define firstEntryOf(t) (PER_TERM * ((t) - 1))
#define termOfEntry(entry) ((entry) / PER_TERM + 1)
#define oldestOf(entries) ((entries) & -(entries))

// The configuration as of each entry: the voters, and two bits for the store of each member. A
// member that is not a voter is a learner.
byte votersAt[ENTRIES];
byte storesAt[ENTRIES];
#define ALL 7
#define storeIn(stores, id) (((stores) >> (2 * (id))) & 3)
#define withStore(stores, id, new) ((stores) & ~(3 << (2 * (id))) | (new) << (2 * (id)))
#define recorded(entry, id) storeIn(storesAt[entry], id)
#define size(set) (has(set, 0) + has(set, 1) + has(set, 2))
#define isMajority(set, voters) (2 * size((set) & (voters)) > size(voters))

// The servers. The stores of a server have the incarnations 0, 1 and 2.
byte store[3];
byte term[3];
byte votedFor[3] = NOBODY;
byte votedForStore[3] = NOBODY; // not persisted, and only needed while the log is empty
byte initialVoterStores[3]; // of a candidate with an empty log: the stores in its pre-votes
short log[3];
byte last[3]; // the last entry of a log that is not empty
mtype role[3] = follower;

// What the leader of each term has sent, committed, and received from each peer.
short logOfTerm[4];
short commitOfTerm[4];
short matches[12];
#define match(t, peer) matches[3 * (t) + (peer)]

// The votes for each candidate in each term, with the store of each voter.
short grants[12];
#define votes(t, id) grants[3 * (t) + (id)]
#define vote(voter, incarnation) only(3 * (incarnation) + (voter))
#define anyVote(voter) (vote(voter, 0) | vote(voter, 1) | vote(voter, 2))

short committed; // the longest log that a leader has committed
byte wipes, proposals;

// A cluster is known by its first entry. After a majority have lost their disks, they may bootstrap
// another one. The search ends where that cluster would use a term of the old one again.
short replaced; // the first entries of clusters after which another cluster has committed
#define hasLostMajority ((store[0] > 0) + (store[1] > 0) + (store[2] > 0) >= 2)
#define mayBeOtherCluster(a, b) (hasLostMajority && oldestOf(a) != oldestOf(b))
#define reusesTermOfOtherCluster \
  (logOfTerm[term[s]] != 0 && mayBeOtherCluster(log[s], logOfTerm[term[s]]))

byte s, other, choice; // the arguments of the action
hidden byte i, entry, mayCampaign;
hidden short part, rest;

// A vote names the store of its candidate, so it is useless once that store has stopped
// campaigning. The match of a former leader matters only for the heartbeats that it has sent.
inline endRole() {
  when(!planted(COUNTS_VOTE_FOR_OLD_STORE), votes(term[s], s) = 0);
  when(role[s] == leader,
    for (i : 0 .. 2) { match(term[s], i) = match(term[s], i) & commitOfTerm[term[s]] });
  initialVoterStores[s] = 0;
  role[s] = follower
}

inline setTerm(newTerm) {
  endRole();
  term[s] = newTerm;
  votedFor[s] = NOBODY;
  votedForStore[s] = NOBODY
}

inline wipe() {
  printf("S%d loses its disk\n", s);
  wipes++;
  store[s]++;
  setTerm(0);
  log[s] = 0;
  last[s] = 0
}

inline restart() {
  printf("S%d restarts\n", s);
  votedForStore[s] = NOBODY
}

// Elections: rules/election.ts

// `Server.mayCampaign`. A restart resets the commit index, so any configuration of the log may be
// in use. A server with an empty log uses the initial voters, and learns their stores from pre-votes.
inline campaign() {
  mayCampaign = log[s] == 0;
  for (i : 0 .. last[s]) {
    when(has(log[s], i) && has(votersAt[i], s)
      && (recorded(i, s) == store[s] || planted(CAMPAIGNS_FOR_OLD_STORE)), mayCampaign = true)
  }
  when(mayCampaign && (log[s] == 0 || recorded(last[s], s) == store[s]),
    setTerm(term[s] + 1);
    printf("S%d (store %d) campaigns in term %d\n", s, store[s], term[s]);
    votedFor[s] = s;
    when(log[s] == 0, initialVoterStores[s] = store[0] | store[1] << 2 | store[2] << 4);
    role[s] = candidate)
}

// A voter compares the stores of a candidate only while its own log is empty.
#define isSameStore (log[s] != 0 || votedForStore[s] == store[other] \
  || planted(VOTES_FOR_BOTH_STORES) \
  || (planted(RESTART_FREES_THE_VOTE) && votedForStore[s] == NOBODY))
#define isFreeToVote (votedFor[s] == NOBODY || (votedFor[s] == other && isSameStore))
#define mayVote (other != s && role[other] == candidate && log[other] >= log[s] \
  && (term[other] > term[s] || (term[other] == term[s] && isFreeToVote)))

inline grantVote() {
  printf("S%d (store %d) votes for S%d in term %d\n", s, store[s], other, term[other]);
  when(term[other] > term[s], setTerm(term[other]));
  when(votedFor[s] == NOBODY && log[s] == 0, votedForStore[s] = store[other]);
  votedFor[s] = other;
  when(planted(BOOTSTRAPS_WITH_NEWER_STORE) && log[other] == 0,
    initialVoterStores[other] = withStore(initialVoterStores[other], s, store[s]));
  votes(term[s], other) = votes(term[s], other) | vote(s, store[s])
}

// A candidate judges the stores of the voters by its own configuration, however old that is.
#define countedVotes(id) \
  (planted(COUNTS_VOTE_OF_ANY_STORE) -> anyVote(id) : vote(id, recorded(last[s], id)))
#define hasVote(id) (id == s || (votes(term[s], s) & countedVotes(id)) != 0)
#define hasWon isMajority(hasVote(0) | hasVote(1) << 1 | hasVote(2) << 2, votersAt[last[s]])

inline becomeLeader(firstVoters, firstStores) {
  printf("S%d (store %d) leads term %d\n", s, store[s], term[s]);
  check(one_leader_in_a_term, logOfTerm[term[s]] == 0);
  check(leader_has_all_committed_entries, isSubset(committed, log[s])
    || committed >= only(firstEntryOf(term[s])) || mayBeOtherCluster(log[s], committed));
  endRole();
  role[s] = leader;
  append(firstEntryOf(term[s]), firstVoters, firstStores)
}

// Replication: rules/replication.ts and rules/commit.ts

inline append(newEntry, voters, stores) {
  entry = newEntry;
  votersAt[entry] = voters;
  storesAt[entry] = stores;
  log[s] = log[s] | only(entry);
  last[s] = entry;
  logOfTerm[term[s]] = log[s];
  match(term[s], s) = log[s];
  advanceCommit(s)
}

// S receives the log of the leader of term `other`, up to the entry `choice`.
inline receiveEntries() {
  printf("S%d (store %d) receives the log of term %d up to entry %d.%d\n",
    s, store[s], other, termOfEntry(choice), choice % PER_TERM);
  when(other > term[s], setTerm(other));
  endRole();
  votedForStore[s] = NOBODY;
  part = logOfTerm[other] & (only(choice + 1) - 1);
  when(!isSubset(part, log[s]), log[s] = part; last[s] = choice)
}

// The leader keeps the progress of a readmitted peer. The core forgets it, and so commits less.
#define countsAcknowledgement(id) (role[id] == leader && term[id] == other \
  && (recorded(last[id], s) == store[s] || planted(COUNTS_ENTRIES_OF_ANY_STORE)))

inline acknowledge(to) {
  match(other, s) = match(other, s) | part;
  advanceCommit(to)
}

#define holders(t, e) (has(match(t, 0), e) | has(match(t, 1), e) << 1 | has(match(t, 2), e) << 2)

inline advanceCommit(id) {
  part = commitOfTerm[term[id]];
  for (i : firstEntryOf(term[id]) .. last[id]) {
    when(isMajority(holders(term[id], i), votersAt[last[id]]), part = log[id] & (only(i + 1) - 1))
  }
  if
  :: part != commitOfTerm[term[id]] ->
    printf("S%d commits\n", id);
    commitOfTerm[term[id]] = part;
    check(no_committed_entry_is_lost,
      isSubset(part, committed) || isSubset(committed, part) || mayBeOtherCluster(part, committed));
    check(a_replaced_cluster_never_commits, (oldestOf(part) & replaced) == 0);
    when(oldestOf(part) != oldestOf(committed), replaced = replaced | oldestOf(committed));
    when(!isSubset(part, committed), committed = part)
  :: else
  fi
}

// rules/heartbeats.ts. A heartbeat of term `other` carries a commit index, but no entry to compare.
// The leader limits the index to the match of the peer, which may be that of an earlier store.
#define trustsHeartbeat (termOfEntry(last[s]) == other || planted(COMMITS_UNCHECKED_ENTRIES))

inline commitByHeartbeat() {
  part = commitOfTerm[other] & match(other, s);
  rest = log[s];
  do // Removes as many entries from `rest` as `part` has.
  :: part != 0 -> part = part - oldestOf(part); rest = rest - oldestOf(rest)
  :: else -> break
  od;
  printf("S%d (store %d) commits by a heartbeat of term %d\n", s, store[s], other);
  check(only_committed_entries_are_applied, isSubset(log[s] - rest, commitOfTerm[other]))
}

// Proposals: rules/membership.ts and data/membership-change.ts

#define mayPropose (role[s] == leader && proposals < MAX_PROPOSALS)

// The leader has committed an entry of its term, and the last change.
#define mayChange (mayPropose && other != s && commitOfTerm[term[s]] != 0 && isChangeCommitted)
#define isChangeCommitted (isSubset(log[s] & changes, commitOfTerm[term[s]]) \
  || planted(CHANGES_OVERLAP))
short changes; // the entries that change the configuration

inline proposeCommand() {
  printf("S%d appends a command\n", s);
  proposals++;
  append(last[s] + 1, votersAt[last[s]], storesAt[last[s]])
}

inline proposeChange(newVoters, newStores) {
  proposals++;
  changes = changes | only(last[s] + 1);
  append(last[s] + 1, newVoters, newStores)
}

// A late response may make the leader readmit a store that is gone too.
#define mayReadmit (mayChange && choice <= store[other] && choice != recorded(last[s], other))

#define votersAfterReadmission (votersAt[last[s]] & ~(only(other) * !planted(READMITS_AS_VOTER)))
#define storesAfterReadmission withStore(storesAt[last[s]], other, choice)

inline readmit() {
  printf("S%d readmits S%d with store %d as a learner\n", s, other, choice);
  proposeChange(votersAfterReadmission, storesAfterReadmission)
}

inline promote() {
  printf("S%d promotes S%d\n", s, other);
  proposeChange(votersAt[last[s]] | only(other), storesAt[last[s]])
}

#define mayFollow(t) \
  (logOfTerm[t] != 0 && ((t) > term[s] || ((t) == term[s] && role[s] != leader)))

// S receives a message from the leader of term `other`.
inline follow() {
  if
  :: action(log[s] != 0 && trustsHeartbeat, commitByHeartbeat())
  :: do // Chooses an entry of that leader.
     :: has(logOfTerm[other], choice) -> break
     :: logOfTerm[other] >= only(choice + 1) -> choice++
     od;
     skip; // SPIN allows no jump into a d_step.
     d_step { receiveEntries() };
     if
     :: action(countsAcknowledgement(0), acknowledge(0))
     :: action(countsAcknowledgement(1), acknowledge(1))
     :: action(countsAcknowledgement(2), acknowledge(2))
     :: else
     fi
  fi
}

// One step of server S, other than a first election.
inline step() {
  if
  :: action(wipes < MAX_WIPES && (wipes > 0 || s != 1), wipe()) // S1 and S2 are alike at first.
  :: action(votedForStore[s] != NOBODY, restart())
  :: action(term[s] < MAX_TERM && (log[s] != 0 || MAY_BOOTSTRAP), campaign())
  :: action(role[s] == candidate && log[s] != 0 && hasWon && !reusesTermOfOtherCluster,
       becomeLeader(votersAt[last[s]], storesAt[last[s]]))
  :: action(mayPropose, proposeCommand())
  :: chooseOfThree(other);
     if
     :: action(mayVote, grantVote())
     :: action(mayChange && !has(votersAt[last[s]], other), promote())
     :: mayChange -> chooseOfThree(choice); when(mayReadmit, d_step { readmit() })
     :: mayFollow(other + 1) -> other++; follow()
     :: else
     fi
  fi
}
