// Models adaptive timeouts (packages/core/src/additions/adaptive-timeouts.ts), along with every
// other rule that changes a follower's or candidate's election deadline.
//
// These properties must hold for a single server, regardless of what the other servers send and
// when its timer fires:
// - The server never campaigns or votes within the minimum election timeout of hearing from a
//   leader, except during a leadership transfer or after a restart. This promise prevents a healthy
//   leader from being deposed.
// - As long as the server is following a leader and stays connected, its timer doesn't cut short a
//   pause that the leader has announced.
//
// Assumptions:
// - The clock is monotonic, and the leader lease is enabled.
// - The measured delays and the backoff can take any value up to their bound at any time, so the
//   model doesn't cover how they're measured.
//
// Bounds: the heartbeat interval is one tick, election timeouts range from MIN_TIMEOUT to 2 *
// MIN_TIMEOUT ticks, and announced pauses and extensions last up to MAX_EXTENSION ticks. Time is
// unbounded.

#include "common.h"

#define HEARTBEAT 1
#define MAX_TIMEOUT (2 * MIN_TIMEOUT)
// Times are relative to now, and are capped at these values because no rule looks any further.
#define LONG_AGO (MAX_TIMEOUT + MAX_EXTENSION)
#define VERY_LATE (HEARTBEAT + 1)

byte silence; // ticks since `leaderContactAt`
short deadline; // ticks until `electionDeadline`
bit hasLeader;
bit isTimerFromContact; // `electionTimerStarted` equals `leaderContactAt`
byte announced;
bit isDisconnected, hasResumed, hasYielded;
bit isCandidate;
bit isTold; // the application has requested a campaign since the timer started

byte drawn, extension; // the current action's arguments

#define promiseLeft (MIN_TIMEOUT - silence)
#define announcedGrace (isDisconnected -> 0 : announced)
#define grace (hasLeader -> announcedGrace : 0)

// Models `Server.restartElectionTimer` and `AdaptiveTimeouts.extend`. `extension` combines the
// measured delays, the backoff and the wait for this server's turn to campaign.
inline restartTimer() {
  deadline = (grace > 0 -> MIN_TIMEOUT : drawn) + extension;
  when(!planted(IGNORES_ANNOUNCEMENT), deadline = deadline + grace);
  when(planted(SHORTENS_WHEN_FAST) && extension == 0, deadline--);
  isTimerFromContact = silence == 0;
  isTold = false
}

inline hearLeader(pause) {
  announced = pause;
  printf("the server hears from a leader that announces a pause of %d ticks\n", announced);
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

// Models `Server.adoptTerm`, which doesn't reset the election timer.
inline adoptTerm() {
  printf("the server adopts a later term\n");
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
  printf("the server campaigns after %d ticks of silence\n", silence);
  check(promise_is_kept, promiseLeft <= 0);
  becomeCandidate()
}

// Models `onTick` and `tryDeferElection`.
inline onTimer() {
  if
  :: -deadline > HEARTBEAT && hasLeader && !hasResumed && !isDisconnected ->
    printf("the server's timer fired late, so it waits again\n");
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

// Models `campaignEarly`. An explicit request to campaign overrides an announced pause.
inline campaignEarly() {
  printf("the server is told to campaign\n");
  if
  :: promiseLeft > 0 && !planted(CAMPAIGNS_WHEN_TOLD) ->
    deadline = promiseLeft;
    isTold = true
  :: else -> campaign()
  fi
}

// Models `onLeaderDisconnected`. The first server's turn comes in under a tick, so it rounds to 0.
inline onDisconnect() {
  printf("the connection to the leader closes\n");
  isDisconnected = true;
  deadline = 2 * HEARTBEAT;
  goal(the_promise_delays_an_early_campaign, promiseLeft > deadline);
  when(!planted(DISCONNECT_ENDS_PROMISE), deadline = max(deadline, promiseLeft));
  deadline = deadline + extension
}

// Models `onCandidateBehind`.
#define usualTimeout (planted(BEHIND_ENDS_PROMISE) -> 0 : MAX_TIMEOUT)
#define usualLeft (usualTimeout + (planted(BEHIND_ENDS_PAUSE) -> 0 : announcedGrace) - silence)

inline onCandidateBehind() {
  printf("the server rejects a candidate whose log is behind\n");
  goal(an_extension_is_dropped, deadline > max(0, usualLeft));
  deadline = min(deadline, max(0, usualLeft))
}

// Models `hasActiveLeader` and `grantVote`.
#define rejectsVotes (planted(DISCONNECT_FREES_THE_VOTE) && isDisconnected -> false : \
  promiseLeft + grace > 0)

inline grantVote() {
  printf("the server votes after %d ticks of silence\n", silence);
  check(promise_is_kept, promiseLeft <= 0);
  restartTimer()
}

// A restarted server forgets its last leader, so its promise not to vote no longer applies.
inline restart() {
  printf("the server restarts\n");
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
       :: action(true, printf("the server votes in a leadership transfer\n");
            adoptTerm(); restartTimer())
       :: action(true, printf("the server receives timeoutNow\n"); becomeCandidate())
       :: action(isCandidate && !hasYielded,
            printf("the server yields to a rival\n");
            hasYielded = true; deadline = deadline + extension)
       :: action(true, restart())
       fi
    fi;
    drawn = 0; extension = 0
  }
  od
}
