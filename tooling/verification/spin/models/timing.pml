// Adaptive timing: packages/core/src/additions/adaptive-timeouts.ts, and every other rule that
// moves the election deadline of a follower or candidate.
//
// Properties of one server, whatever the others send and whenever its timer fires:
// - It never campaigns or votes within the minimum election timeout after a message of a leader,
//   except in a transfer or after a restart. This promise keeps a working leader in office.
// - While it follows a leader and stays connected, its timer does not end a pause that the leader
//   has announced.
//
// Assumptions:
// - The clock is monotonic, and the leader lease is on.
// - The measured delays and the backoff may have any value up to their bound at any time, so the
//   model does not say how they are measured.
//
// Bounds: a heartbeat interval of one tick, election timeouts from MIN_TIMEOUT ticks to twice as
// many, and announced pauses and extensions up to MAX_EXTENSION ticks. Time has no bound.

#include "common.h"

#define HEARTBEAT 1
#define MAX_TIMEOUT (2 * MIN_TIMEOUT)
// All times are relative to now. Longer times than these make no difference to any rule.
#define LONG_AGO (MAX_TIMEOUT + MAX_EXTENSION)
#define VERY_LATE (HEARTBEAT + 1)

byte silence; // the ticks since `leaderContactAt`
short deadline; // the ticks until `electionDeadline`
bit hasLeader;
bit isTimerFromContact; // `electionTimerStarted` equals `leaderContactAt`
byte announced;
bit isDisconnected, hasResumed, hasYielded;
bit isCandidate;
bit isTold; // the caller has asked for a campaign since the timer started

byte drawn, extension; // the arguments of the action

#define promiseLeft (MIN_TIMEOUT - silence)
#define announcedGrace (isDisconnected -> 0 : announced)
#define grace (hasLeader -> announcedGrace : 0)

// `Server.restartElectionTimer` and `AdaptiveTimeouts.extend`. `extension` stands for the measured
// delays, the backoff and the server's turn.
inline restartTimer() {
  deadline = (grace > 0 -> MIN_TIMEOUT : drawn) + extension;
  when(!planted(IGNORES_ANNOUNCEMENT), deadline = deadline + grace);
  when(planted(SHORTENS_WHEN_FAST) && extension == 0, deadline--);
  isTimerFromContact = silence == 0;
  isTold = false
}

inline hearLeader(pause) {
  announced = pause;
  printf("it hears a leader, with an announced pause of %d ticks\n", announced);
  silence = 0;
  hasLeader = true;
  isDisconnected = false;
  hasResumed = false;
  endCampaign();
  restartTimer()
}

inline endCampaign() {
  isCandidate = false;
  hasYielded = false
}

// `Server.adoptTerm` leaves the timer alone.
inline adoptTerm() {
  printf("it adopts a later term\n");
  hasLeader = false;
  endCampaign()
}

inline becomeCandidate() {
  hasLeader = false;
  isCandidate = true;
  hasYielded = false;
  restartTimer()
}

inline campaign() {
  printf("it campaigns after a silence of %d ticks\n", silence);
  check(promise_is_kept, promiseLeft <= 0);
  becomeCandidate()
}

// `onTick` and `tryDeferElection`
inline onTimer() {
  if
  :: -deadline > HEARTBEAT && hasLeader && !hasResumed && !isDisconnected ->
    printf("its timer is late, so it waits again\n");
    goal(a_paused_server_waits_again, true);
    hasResumed = true;
    restartTimer()
  :: else ->
    check(announced_pause_is_respected, silence >= MIN_TIMEOUT + grace || grace == 0 || isTold);
    goal(a_disconnect_ends_an_announced_pause,
      hasLeader && isDisconnected && silence < MIN_TIMEOUT + announced);
    campaign()
  fi
}

// `campaignEarly`. The caller's wish overrides an announced pause.
inline campaignEarly() {
  printf("it is told to campaign\n");
  if
  :: promiseLeft > 0 && !planted(CAMPAIGNS_WHEN_TOLD) ->
    deadline = promiseLeft;
    isTold = true
  :: else -> campaign()
  fi
}

// `onLeaderDisconnected`. The first turn is a fraction of a tick, which is rounded down.
inline onDisconnect() {
  printf("the connection to the leader closes\n");
  isDisconnected = true;
  deadline = 2 * HEARTBEAT;
  goal(the_promise_delays_an_early_campaign, promiseLeft > deadline);
  when(!planted(DISCONNECT_ENDS_PROMISE), deadline = max(deadline, promiseLeft));
  deadline = deadline + extension
}

// `onCandidateBehind`
#define usualTimeout (planted(BEHIND_ENDS_PROMISE) -> 0 : MAX_TIMEOUT)
#define usualLeft (usualTimeout + (planted(BEHIND_ENDS_PAUSE) -> 0 : announcedGrace) - silence)

inline onCandidateBehind() {
  printf("it rejects a candidate whose log is behind\n");
  goal(an_extension_is_dropped, deadline > max(0, usualLeft));
  deadline = min(deadline, max(0, usualLeft))
}

// `hasActiveLeader` and `grantVote`
#define rejectsVotes (planted(DISCONNECT_FREES_THE_VOTE) && isDisconnected -> false : \
  promiseLeft + grace > 0)

inline grantVote() {
  printf("it votes after a silence of %d ticks\n", silence);
  check(promise_is_kept, promiseLeft <= 0);
  restartTimer()
}

// A restart forgets the last leader, and so ends the promise.
inline restart() {
  printf("it restarts\n");
  silence = LONG_AGO;
  announced = 0;
  hasLeader = false;
  isDisconnected = false;
  hasResumed = false;
  endCampaign();
  restartTimer()
}

inline tick() {
  printf("a tick passes\n");
  silence = min(silence + 1, LONG_AGO);
  deadline = max(deadline - 1, -VERY_LATE)
}

active proctype server() {
  d_step { readSettings(); drawn = MIN_TIMEOUT; restart(); drawn = 0 }
  do
  :: atomic {
    if
    :: action(true, tick())
    :: action(true, adoptTerm())
    :: action(isTimerFromContact, onCandidateBehind())
    :: select(extension : 0 .. MAX_EXTENSION);
       select(drawn : MIN_TIMEOUT .. MAX_TIMEOUT);
       if
       :: action(deadline <= 0, onTimer())
       :: action(true, campaignEarly())
       :: action(true, hearLeader(announced))
       :: action(true, hearLeader(0))
       :: action(announced < MAX_EXTENSION, hearLeader(announced + 1))
       :: action(hasLeader && !isDisconnected, onDisconnect())
       :: action(!rejectsVotes, grantVote())
       :: action(true, printf("it votes in a transfer\n"); adoptTerm(); restartTimer())
       :: action(true, printf("it receives timeoutNow\n"); becomeCandidate())
       :: action(isCandidate && !hasYielded,
            printf("it yields to a rival\n"); hasYielded = true; deadline = deadline + extension)
       :: action(true, restart())
       fi
    fi;
    drawn = 0; extension = 0
  }
  od
}
