// Raft with tickets: packages/core/src/additions/witness.ts. The models pair.pml, pair-leases.pml
// and pair-and-third.pml run these rules on SERVERS servers.
//
// The network is not a queue. Every beginning of a leader's log, every acknowledgement and every
// vote may arrive at any later time, repeatedly, or never, also after its sender has restarted or
// lost its disk. A vote request arrives only while its candidate campaigns, because a later request
// could only waste a vote. A leader sends entries before they are on its own disk. Other writes are
// durable at once, because their responses wait for the disk.
//
// At most one process wins a ticket: claims.pml checks that. Here a process wins at the moment of
// the first use. An earlier win, or a failing archive, could only hold a server back.
//
// The rules that only hold an action back are left out: when to claim, when to promote, pre-votes,
// the leader lease and CheckQuorum. So are commands, and changes that affect only learners: every
// entry counts as a write, and every server that is not a voter is a learner.

#include "common.h"

// pair-leases.pml defines these three.
#ifndef leasesAllowCommit
#define leasesAllowCommit true
#define onRoleEnds() skip
#define onElected() skip
#endif

// A configuration has voters, outgoing voters, the voters that are recorded with their second
// store, and a ticket. Tickets are numbered from 1.
#define configuration(voters, outgoing, stores, ticket) \
  ((voters) | (outgoing) << 3 | ((stores) & ((voters) | (outgoing))) << 6 | (ticket) << 9)
#define votersIn(c) ((c) & 7)
#define outgoingIn(c) ((c) >> 3 & 7)
#define storesIn(c) ((c) >> 6 & 7)
#define ticketIn(c) ((c) >> 9)
#define isVotingStore(c) \
  (has(votersIn(c) | outgoingIn(c), s) && has(storesIn(c), s) == has(wiped, s))

#define size(set) (has(set, 0) + has(set, 1) + has(set, 2))
#define isMajority(set, voters) (2 * size((set) & (voters)) > size(voters))

// Entries are numbered from 1 in the order of their terms, so the more up-to-date of two logs has
// the greater last entry. The numbers suffice for 4 terms and 6 changes.
#define PER_TERM 7
#define firstEntryOf(t) (PER_TERM * ((t) - 1) + 1)
#define termOfEntry(entry) (((entry) + PER_TERM - 1) / PER_TERM)
#define isInLog(entry, end) ((entry) <= (end) && has(logOfTerm[termOfEntry(end)], entry))
int logOfTerm[5]; // the set of entries that the leader of each term has sent
short configurationAt[29];

byte wiped; // the servers that run on their second store
byte term[SERVERS];
byte votedFor[SERVERS] = NOBODY;
byte last[SERVERS];
mtype role[SERVERS] = follower;
byte unwritten[SERVERS]; // of a leader: how many entries are not on its disk yet
byte commit[SERVERS]; // of a leader: the last entry that it has committed
#define latest configurationAt[last[s]]

// The responses that each store has sent to a server in its present role: 1 for a vote, or the
// last entry that it has acknowledged.
byte responses[2 * SERVERS * SERVERS];
#define response(to, from, store) responses[2 * (SERVERS * (to) + (from)) + (store)]

byte tickets; // how many the leaders have created
byte taken; // the tickets that a process has won
byte won[SERVERS]; // not persisted

byte committed; // the last entry that any leader has committed
byte changes;

byte s, other, choice; // the arguments of the action
hidden byte i, senders, mayCampaign, ticket, outgoing;
hidden short next;

#define choose(variable, limit) do :: variable < (limit) -> variable++ :: break od; skip

// S0 leads term 1, and all servers have its first entry.
inline begin(firstVoters, firstTicket) {
  readSettings();
  printf("the voters are the set %d, with ticket %d\n", firstVoters, firstTicket);
  configurationAt[1] = configuration(firstVoters, 0, 0, firstTicket);
  tickets = firstTicket;
  logOfTerm[1] = only(1);
  for (i : 0 .. SERVERS - 1) { term[i] = 1; last[i] = 1 }
  role[0] = leader;
  commit[0] = 1;
  committed = 1
}

inline endRole() {
  onRoleEnds();
  for (i : 0 .. SERVERS - 1) { response(s, i, 0) = 0; response(s, i, 1) = 0 }
  unwritten[s] = 0;
  commit[s] = 0;
  role[s] = follower
}

inline follow(newTerm) {
  when(newTerm != term[s] || role[s] != follower, endRole());
  when(newTerm != term[s], term[s] = newTerm; votedFor[s] = NOBODY)
}

inline write() {
  printf("S%d writes an entry to its disk\n", s);
  unwritten[s]--
}

inline restart() {
  printf("S%d restarts without its last %d entries\n", s, unwritten[s]);
  do
  :: unwritten[s] > 0 -> last[s]--; when(has(logOfTerm[term[s]], last[s]), unwritten[s]--)
  :: else -> break
  od;
  won[s] = 0;
  endRole()
}

inline wipe() {
  printf("S%d loses its disk\n", s);
  wiped = wiped | only(s);
  last[s] = 0;
  won[s] = 0;
  follow(0)
}

// Quorums

// Sets `senders` to the peers whose recorded store has sent S a response of at least `least`.
inline receiveResponses(least) {
  senders = 0;
  for (i : 0 .. SERVERS - 1) {
    when(response(s, i, has(storesIn(latest), i)) >= least, senders = senders | only(i))
  }
}

#define isQuorum(set) (isMajority(set, votersIn(latest)) \
  && (outgoingIn(latest) == 0 || isMajority(set, outgoingIn(latest))))

// Rule 2. In a joint configuration, only a voter of both halves may use the ticket.
#define mayUseTicket(c) (ticketIn(c) != 0 && isVotingStore(c) \
  && (outgoingIn(c) == 0 || has(votersIn(c) & outgoingIn(c), s) \
    || (planted(NEW_VOTER_USES_TICKET) && size(outgoingIn(c)) == 1) \
    || (planted(LEAVING_VOTER_USES_TICKET) && size(votersIn(c)) == 1) \
    || (planted(REPLACEMENT_KEEPS_TICKET) && (votersIn(c) | outgoingIn(c)) == 7)))

// Rule 5. Sets `ticket` to the ticket with which S is a quorum alone, or to 0.
inline claim() {
  ticket = 0;
  for (i : (planted(USES_EARLIER_TICKET) -> 1 : last[s]) .. last[s]) {
    next = configurationAt[i];
    when(isInLog(i, last[s]) && mayUseTicket(next), ticket = ticketIn(next))
  }
  when(ticket != 0 && !has(taken, ticket),
    printf("S%d wins ticket %d\n", s, ticket);
    taken = taken | only(ticket);
    won[s] = ticket);
  when(won[s] != ticket && !(planted(KEEPS_WIN_FOR_NEXT_TICKET) && won[s] != 0), ticket = 0)
}

// Elections: rules/election.ts

// `Server.mayCampaign`. A restart resets the commit index, so any configuration may be in use.
inline campaign() {
  mayCampaign = false;
  for (i : 1 .. last[s]) {
    when(isInLog(i, last[s]) && isVotingStore(configurationAt[i]), mayCampaign = true)
  }
  when(mayCampaign && (isVotingStore(latest) || !has(votersIn(latest) | outgoingIn(latest), s)),
    follow(term[s] + 1);
    printf("S%d campaigns in term %d\n", s, term[s]);
    votedFor[s] = s;
    role[s] = candidate)
}

#define mayVote (other != s && role[other] == candidate && last[other] >= last[s] \
  && (term[other] > term[s] \
    || (term[other] == term[s] && (votedFor[s] == NOBODY || votedFor[s] == other))))

inline grantVote() {
  printf("S%d votes for S%d in term %d\n", s, other, term[other]);
  follow(term[other]);
  votedFor[s] = other;
  response(other, s, has(wiped, s)) = 1
}

inline becomeLeader() {
  printf("S%d leads term %d\n", s, term[s]);
  check(one_leader_in_a_term, logOfTerm[term[s]] == 0);
  check(leader_has_all_committed_entries,
    isInLog(committed, last[s]) || termOfEntry(committed) > term[s]);
  endRole();
  role[s] = leader;
  onElected();
  logOfTerm[term[s]] = logOfTerm[termOfEntry(last[s])] & (only(last[s] + 1) - 1);
  next = latest;
  append(firstEntryOf(term[s]))
}

// Replication: rules/replication.ts and rules/commit.ts

// Appends an entry with the configuration `next`.
inline append(newEntry) {
  last[s] = newEntry;
  latest = next;
  logOfTerm[term[s]] = logOfTerm[term[s]] | only(last[s]);
  unwritten[s]++
}

#define mayFollow(t) \
  (logOfTerm[t] != 0 && ((t) > term[s] || ((t) == term[s] && role[s] != leader)))

// S receives the log of the leader of term `other`, up to the entry `choice`. An acknowledgement
// matters only for an entry of that term that is not committed yet.
inline receiveEntries() {
  printf("S%d receives the log of term %d up to entry %d\n", s, other, choice);
  follow(other);
  when(!isInLog(choice, last[s]), last[s] = choice);
  for (i : 0 .. SERVERS - 1) {
    when(role[i] == leader && term[i] == other && termOfEntry(choice) == other
      && choice > max(commit[i], response(i, s, has(wiped, s))),
      response(i, s, has(wiped, s)) = choice)
  }
}

// The leader S receives the acknowledgements of the entry `choice`.
inline advanceCommit() {
  receiveResponses(choice);
  when(choice <= last[s] - unwritten[s], senders = senders | only(s));
  if
  :: isQuorum(senders) && leasesAllowCommit ->
    printf("S%d commits entry %d\n", s, choice);
    check(no_committed_entry_is_lost, isInLog(committed, choice) || isInLog(choice, committed));
    commit[s] = choice;
    committed = max(committed, choice);
    for (i : 2 * SERVERS * s .. 2 * SERVERS * (s + 1) - 1) {
      when(responses[i] <= choice, responses[i] = 0)
    }
  :: else
  fi
}

// Changes: rules/membership.ts

#define mayAppend (role[s] == leader && changes < MAX_CHANGES)
#define isSettled (mayAppend && commit[s] == last[s])
#define mayChange (isSettled && outgoingIn(latest) == 0 && has(votersIn(latest), s))

inline change() {
  changes++;
  append(last[s] + 1);
  printf("S%d appends entry %d: the sets of voters %d and outgoing voters %d, with ticket %d\n",
    s, last[s], votersIn(latest), outgoingIn(latest), ticketIn(latest))
}

// The winner waits for no commit.
inline continueAlone() {
  goal(winner_leaves_a_shrinking_joint_configuration, votersIn(latest) == only(s));
  goal(winner_has_not_written_the_ticket, term[s] == 1 && unwritten[s] > 0);
  goal(winner_and_old_leader_both_lead, role[0] == leader && role[1] == leader);
  next = configuration(only(s), 0, storesIn(latest), 0);
  change()
}

// Rule 4.
#define mayAddTicket (size(votersIn(latest)) == 2 \
  && (ticketIn(latest) == 0 || planted(REPLACES_TICKET)))

inline setTicket(number) {
  next = configuration(votersIn(latest), 0, storesIn(latest), number);
  change()
}

// A new voter is recorded with its present store, which includes its readmission. After a late
// response (`other` is 1), it is recorded with the store that it has lost.
#define storesAfterChange (storesIn(latest) | (other -> 0 : wiped & ~votersIn(latest)))

// Rule 1. The voters become the set `choice`.
#define becomesPair (votersIn(latest) == only(s) && size(choice) == 2 && has(choice, s))

inline growWithTicket() {
  tickets++;
  outgoing = (planted(GROWS_IN_ONE_STEP) -> 0 : only(s));
  next = configuration(choice, outgoing, storesAfterChange, tickets);
  change()
}

// Rule 3. The voters become the set `choice`.
inline changeVoters() {
  outgoing = (size(choice ^ votersIn(latest)) > 1 || ticketIn(latest) != 0 -> votersIn(latest) : 0);
  ticket = (isSubset(choice, votersIn(latest)) -> ticketIn(latest) : 0);
  when(planted(SHRINKS_IN_ONE_STEP) && ticket != 0, outgoing = 0; ticket = 0);
  when(planted(ADDS_THIRD_IN_ONE_STEP) && size(choice) == 3 && ticketIn(latest) != 0, outgoing = 0);
  when(planted(REPLACEMENT_KEEPS_TICKET) && size(choice) == 2, ticket = ticketIn(latest));
  next = configuration(choice, outgoing, storesAfterChange, ticket);
  change()
}

inline leaveJoint() {
  ticket = (size(votersIn(latest)) == 2 -> ticketIn(latest) : 0);
  setTicket(ticket)
}

// One step of server S.
inline step() {
  if
  :: action(role[s] == candidate, claim(); when(ticket != 0, becomeLeader()))
  :: action(mayAppend, claim(); when(ticket != 0, continueAlone()))
  :: action(role[s] == candidate,
       receiveResponses(1); when(isQuorum(senders | only(s)), becomeLeader()))
  :: action(unwritten[s] > 0, write())
  :: role[s] == leader && commit[s] < last[s] ->
     choice = max(commit[s] + 1, firstEntryOf(term[s]));
     choose(choice, last[s]);
     d_step { advanceCommit(); skip }
  :: action(isSettled && outgoingIn(latest) != 0, leaveJoint())
  :: action(mayChange && mayAddTicket, tickets++; setTicket(tickets))
  :: action(mayChange && ticketIn(latest) != 0, setTicket(0))
  :: mayChange ->
     choice = 1;
     choose(choice, only(SERVERS) - 1);
     choose(other, wiped != 0);
     if
     :: action(becomesPair, growWithTicket())
     :: action(choice != votersIn(latest), changeVoters())
     :: else
     fi
  :: other = term[s];
     choose(other, MAX_TERM);
     if
     :: mayFollow(other) ->
        do // Chooses an entry of that leader.
        :: has(logOfTerm[other], choice) -> break
        :: logOfTerm[other] >= only(choice + 1) -> choice++
        od;
        skip; // SPIN allows no jump into a d_step.
        d_step { receiveEntries(); skip }
     :: else
     fi
  :: choose(other, SERVERS - 1); d_step { when(mayVote, grantVote()) }
  :: action(term[s] < MAX_TERM, campaign())
  :: action(role[s] != follower || won[s] != 0, restart())
  :: action(size(wiped) < MAX_WIPES && !has(wiped, s), wipe())
  fi
}
