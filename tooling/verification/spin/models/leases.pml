// Promised leases: packages/core/src/state/lease.ts, the leader lease in rules/election.ts,
// rules/transfer.ts, and packages/raft/src/driver/vote-promise.ts.
//
// Property: while a leader holds a lease, no leader of a later term has been elected. So no other
// leader has committed anything that a lease read would miss.
//
// Assumptions:
// - While a leader's clock advances by one tick, no other clock advances by more than two. That is
//   a `maxClockDrift` of 0.5.
// - A follower does not campaign before its promise ends. timing.pml checks that.
// - The members do not change. Every log is up to date, so no vote is rejected because of a log.
//
// Each server has a minimum election timeout of 2 or 4 ticks, and may restart with the other one.
// Heartbeats, responses, vote requests and `timeoutNow` take any time. A leader may vote although
// it hears its followers, and CheckQuorum is off.
//
// Bounds: three servers, MAX_TERM terms, MAX_RESTARTS restarts and MAX_TRANSFERS transfers. The
// search follows one leadership, and one of its heartbeat rounds at a time. Time has no bound.

#include "common.h"

#define SHORT 2
#define LONG 4

byte term[3];
mtype role[3] = follower;
bit hasVoted[3];
byte timeoutOf[3];
byte promiseLeft[3]; // the ticks on its own clock until `Server.promiseEnd`
bit isTransfer[3]; // this candidate campaigns because of `timeoutNow`
byte toldIn[3]; // the term of a `timeoutNow` to this server, which can arrive at any time
byte latestLeaderTerm;

// The leadership that the search follows. The servers are alike, so it is one of S0.
byte holder = NOBODY;
byte holderTerm;
byte leaseLeft; // the ticks on the holder's clock
bit isForfeited;
#define isHolding (holder != NOBODY && role[holder] == leader && term[holder] == holderTerm)
#define hasEnded (holder != NOBODY && !isHolding)

// Its latest round: the ticks since it was sent, and the promise in each response.
#define OVER (LONG / 2)
byte roundAge = OVER;
byte response[3];

byte restarts, transfers;
byte s, other; // the arguments of the action
hidden byte i, promised;

#define countDown(ticks, by) ticks = (ticks > by -> ticks - by : 0)

inline setTerm(newTerm) {
  when(planted(NEW_TERM_ENDS_PROMISE), promiseLeft[s] = 0);
  term[s] = newTerm;
  hasVoted[s] = false;
  endRole()
}

inline endRole() {
  role[s] = follower;
  isTransfer[s] = false
}

// One tick of the holder's clock. The other clocks advance as far as they can: a server whose
// promise ends earlier can only do more.
inline tick() {
  printf("a tick passes\n");
  countDown(leaseLeft, 1);
  roundAge = min(roundAge + 1, OVER);
  for (i : 0 .. 2) { countDown(promiseLeft[i], 2) }
}

// Elections

inline campaign(isTold) {
  setTerm(term[s] + 1);
  printf("S%d campaigns in term %d\n", s, term[s]);
  role[s] = candidate;
  hasVoted[s] = true;
  isTransfer[s] = isTold
}

#define isBound (promiseLeft[s] > 0 && !isTransfer[other] && !planted(VOTES_DESPITE_PROMISE))
#define mayVote (role[other] == candidate && !isBound \
  && (term[other] > term[s] || (term[other] == term[s] && !hasVoted[s])))

// One vote makes a majority. It arrives at once: a leader that is elected later can only do less.
inline elect() {
  printf("S%d votes for S%d, which leads term %d\n", s, other, term[other]);
  witness(a_transfer_overrides_a_promise, promiseLeft[s] > 0);
  setTerm(term[other]);
  hasVoted[s] = true;
  role[other] = leader;
  isTransfer[other] = false;
  latestLeaderTerm = max(latestLeaderTerm, term[other])
}

// Any message of a leader renews the promise: `recognizeLeader`.
inline hearLeader(leaderTerm) {
  printf("S%d hears the leader of term %d\n", s, leaderTerm);
  when(leaderTerm > term[s], setTerm(leaderTerm));
  endRole();
  promiseLeft[s] = timeoutOf[s]
}

// The lease

inline startRound() {
  printf("S%d sends heartbeats\n", s);
  roundAge = 0;
  for (i : 0 .. 2) { response[i] = 0 }
}

inline respond() {
  hearLeader(holderTerm);
  response[s] = timeoutOf[s]
}

// With the leader's own promise, one response is a majority. `ReadLease.promised`
inline receiveResponse() {
  printf("S%d receives the promise of S%d for %d ticks\n", holder, s, response[s]);
  promised = min(response[s], timeoutOf[holder]);
  when(planted(ASSUMES_EQUAL_TIMEOUTS), promised = timeoutOf[holder]);
  when(!planted(IGNORES_DRIFT), promised = promised / 2);
  when(!planted(COUNTS_FROM_RESPONSE), countDown(promised, roundAge));
  witness(a_late_response_gives_a_lease, roundAge > 0 && promised > 0);
  witness(a_shorter_promise_gives_a_lease, response[s] < timeoutOf[holder] && promised > 0);
  leaseLeft = max(leaseLeft, promised)
}

// Transfers and restarts

inline sendTimeoutNow() {
  printf("S%d sends timeoutNow to S%d\n", other, s);
  transfers++;
  toldIn[s] = term[other];
  when(other == holder && term[other] == holderTerm && !planted(TRANSFER_KEEPS_LEASE),
    leaseLeft = 0;
    isForfeited = !planted(RENEWS_AFTER_TRANSFER))
}

#define obeysTimeoutNow (toldIn[s] > 0 && toldIn[s] < MAX_TERM && role[s] != leader \
  && (toldIn[s] >= term[s] || (planted(OBEYS_OLD_TIMEOUT_NOW) && term[s] < MAX_TERM)))

// The core rejects votes for its present timeout, and the node first waits for the rest of the
// earlier one. It hears no leader during that wait.
#define isRunning (promiseLeft[s] <= timeoutOf[s])

inline restart(newTimeout) {
  printf("S%d restarts with a timeout of %d ticks\n", s, newTimeout);
  witness(a_server_restarts_under_a_lease, leaseLeft > 0 && s != holder && response[s] > 0);
  restarts++;
  endRole();
  promiseLeft[s] = max(promiseLeft[s], max(timeoutOf[s], newTimeout));
  when(planted(RESTART_SHORTENS_PROMISE), promiseLeft[s] = newTimeout);
  when(planted(RESTART_ENDS_PROMISE), promiseLeft[s] = 0);
  timeoutOf[s] = newTimeout
}

active proctype cluster() {
  atomic {
    readSettings();
    if :: timeoutOf[0] = SHORT :: timeoutOf[0] = LONG fi;
    if :: timeoutOf[1] = SHORT :: timeoutOf[1] = LONG fi;
    if :: timeoutOf[2] = timeoutOf[1] :: timeoutOf[2] = LONG fi;
    printf("the timeouts are %d, %d and %d ticks\n", timeoutOf[0], timeoutOf[1], timeoutOf[2])
  }
end:
  do
  :: atomic {
    !hasEnded; // After that, nothing can violate the property.
    if
    :: action(true, tick())
    :: chooseOfThree(s);
       if
       :: action(role[s] != leader && promiseLeft[s] == 0 && term[s] < MAX_TERM, campaign(false))
       :: action(obeysTimeoutNow, term[s] = max(term[s], toldIn[s]); campaign(true))
       :: action(s == holder, startRound())
       :: action(isHolding && s != holder && holderTerm >= term[s] && isRunning, respond())
       :: action(isHolding && response[s] > 0 && !isForfeited, receiveResponse())
       :: action(restarts < MAX_RESTARTS, restart(SHORT))
       :: action(restarts < MAX_RESTARTS, restart(LONG))
       :: chooseOfThree(other);
          if
          :: action(other != s && mayVote, elect())
          :: action(other != s && mayVote && other == 0 && holder == NOBODY,
               elect(); holder = 0; holderTerm = term[0])
          :: action(term[other] > term[s],
               printf("S%d adopts term %d\n", s, term[other]); setTerm(term[other]))
          :: action(other != s && role[other] == leader && term[other] >= term[s] && isRunning,
               hearLeader(term[other]))
          :: action(other != s && role[other] == leader && transfers < MAX_TRANSFERS,
               sendTimeoutNow())
          :: else
          fi
       fi
    fi;
    d_step {
      check(no_later_leader_during_a_lease,
        !isHolding || leaseLeft == 0 || latestLeaderTerm == holderTerm);
      witness(a_deposed_leader_still_leads, isHolding && latestLeaderTerm > holderTerm);
      s = 0; other = 0
    }
  }
  od
}
