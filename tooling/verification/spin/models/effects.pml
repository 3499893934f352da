// Models how the leader computes effects before they're committed (packages/node/src/calls).
//
// Only one member is modelled in detail, and other leaders are represented by their batches in the
// log. Raft is reduced to its guarantee that all members apply the same entries in the same order.
// A proposal can be rejected, lost, or committed at any later time and in any order, even after its
// outcome has been reported as unknown.
//
// The application state is the set of calls that have written, and each call returns the state that
// it saw. A call writes if the set has an even size and is rejected otherwise, much like trying to
// acquire a lock.
//
// Properties:
// - A batch is only ever applied to the state it was computed from.
// - A call's outcome is decided at most once, no matter how often it's retried.
// - A client only ever receives the committed response for its call.
// - If a client is told that a call had no effect, the call never takes effect.
//
// Assumptions:
// - All calls belong to a single session, which never expires.
// - Each batch is a single entry. Barriers and the record that starts a retry are left out, because
//   they only delay calls or reject them with an ordinary response.
//
// Bounds: MAX_CALLS calls (at most 3) with any number of duplicates, MAX_BATCHES batches from this
// member (at most 5), and MAX_FOREIGN batches from other leaders.

#include "common.h"

#define NONE 8 // means no response, since real responses are bit sets of calls (0 to 7)
#define isEven(set) ((has(set, 0) + has(set, 1) + has(set, 2)) % 2 == 0)

// A member's state (see committed-state.ts).
typedef Contents {
  byte written;
  byte response[3] = NONE;
  byte acknowledgedBelow
}
Contents committed;
byte lastBatch; // our batches are named 1 to MAX_BATCHES, and other leaders' come after that
byte applied; // the number of batches applied (only used by an injected bug)

// This member's batches, indexed by name. `open` is the name of the batch being filled.
typedef Batch {
  byte predecessor;
  byte seen; // the state that the batch was computed from
  byte ran; // the calls whose outcome it decides
  byte held; // the clients that are waiting for it
  byte heldResponse[3];
  Contents after
}
Batch batch[7];
byte open = 1;
byte proposed; // the set of batches that could still be committed
byte inFlight; // the set of sealed batches in the pipeline
byte foreign;
#define pending batch[open].after
#define isOldestInFlight(name) ((inFlight & -inFlight) == only(name))

// Client state (see outgoing-call.ts). `truth` holds each call's committed outcome, and is only
// used to check the properties.
byte truth[3] = NONE;
byte responded, inDoubt, toldNoEffect; // sets of calls

byte call, name; // the current action's arguments
hidden byte i, result, waiting;

inline copy(from, to) {
  to.written = from.written;
  to.acknowledgedBelow = from.acknowledgedBelow;
  for (i : 0 .. 2) { to.response[i] = from.response[i] }
}

// Resets a batch, so that SPIN doesn't distinguish states by values that no longer matter.
inline clear(b) {
  batch[b].predecessor = 0;
  batch[b].seen = 0;
  batch[b].ran = 0;
  batch[b].held = 0;
  for (i : 0 .. 2) { batch[b].heldResponse[i] = 0 }
  copy(batch[0].after, batch[b].after)
}

// Models `Leader.undo`. Clients keep waiting for any batches that have already been sealed.
inline undo() {
  inFlight = 0;
  clear(open);
  copy(committed, pending);
  batch[open].seen = committed.written
}

inline respond(c, value) {
  printf("the caller of call %d receives the response %d\n", c, value);
  check(response_is_committed, truth[c] == value);
  responded = responded | only(c)
}

inline decide(c, value) {
  check(call_is_decided_once, truth[c] == NONE);
  check(no_effect_means_no_effect, !has(toldNoEffect, c));
  truth[c] = value
}

// Models the deduplicator, which discards acknowledged results and rejects their call numbers.
inline acknowledge(state) {
  do
  :: state.acknowledgedBelow < MAX_CALLS && has(responded, state.acknowledgedBelow) ->
    state.response[state.acknowledgedBelow] = NONE;
    state.acknowledgedBelow++
  :: else -> break
  od
}

#define isAcknowledged(state) (call < state.acknowledgedBelow && !planted(RUNS_ACKNOWLEDGED_CALL))

inline execute(state) {
  result = state.written;
  when(isEven(result), state.written = result | only(call));
  when(isEven(result) || !planted(FORGETS_REJECTIONS), state.response[call] = result)
}

// Models `Pipeline.run`. The request could be a delayed duplicate of a call that has already been
// answered.
inline runCall() {
  result = (planted(IGNORES_PENDING_RESULTS) -> committed.response[call] : pending.response[call]);
  if
  :: result == NONE ->
    execute(pending);
    printf("call %d runs in batch %d on the state %d\n", call, open, result);
    check(call_is_decided_once, !has(batch[open].ran, call));
    batch[open].ran = batch[open].ran | only(call);
    when(!isEven(result) && planted(RELEASES_REJECTION_AT_ONCE), respond(call, result))
  :: else ->
    printf("call %d is retried in batch %d\n", call, open);
    goal(a_duplicate_finds_a_pending_response, truth[call] == NONE);
    when(planted(RELEASES_DUPLICATE_AT_ONCE), respond(call, result))
  fi;
  batch[open].held = batch[open].held | only(call);
  batch[open].heldResponse[call] = result
}

#define flying (has(inFlight, 1) + has(inFlight, 2) + has(inFlight, 3) + has(inFlight, 4) \
  + has(inFlight, 5))

inline seal() {
  printf("batch %d is sealed and proposed\n", open);
  batch[open].predecessor = (inFlight != 0 -> open - 1 : lastBatch);
  when(planted(COUNTS_BATCHES), batch[open].predecessor = applied + flying);
  inFlight = inFlight | only(open);
  proposed = proposed | only(open);
  open++;
  copy(batch[open - 1].after, pending);
  batch[open].seen = pending.written
}

// Models `BatchProposer` when a proposal has definitely failed or its outcome is unknown.
inline fail(isUnknown) {
  printf("the proposal of batch %d fails, and may still commit: %d\n", name, isUnknown);
  when(isUnknown && !planted(UNKNOWN_MEANS_NO_EFFECT), inDoubt = inDoubt | batch[name].held);
  batch[name].held = 0;
  when(has(inFlight, name), undo());
  when(!isUnknown, proposed = proposed & ~only(name); clear(name))
}

#define accepts(b) (batch[b].predecessor == (planted(COUNTS_BATCHES) -> applied : lastBatch) \
  || planted(IGNORES_PREDECESSOR))

// Models `CallLayer.#applyFragment`.
inline apply() {
  if
  :: accepts(name) ->
    printf("batch %d is applied\n", name);
    check(effects_fit_the_state, batch[name].seen == committed.written);
    goal(a_batch_takes_effect_after_its_undo, !has(inFlight, name) && batch[name].ran != 0);
    for (i : 0 .. 2) { when(has(batch[name].ran, i), decide(i, batch[name].heldResponse[i])) }
    copy(batch[name].after, committed);
    lastBatch = name;
    when(planted(COUNTS_BATCHES), applied++);
    waiting = batch[name].held;
    if
    :: isOldestInFlight(name) -> inFlight = inFlight & ~only(name)
    :: else -> when(!planted(KEEPS_PENDING_WRITES), undo())
    fi
  :: else ->
    printf("batch %d is skipped\n", name);
    goal(a_batch_is_skipped, true);
    waiting = (planted(RESPONDS_AT_COMMIT) -> batch[name].held : 0);
    undo()
  fi;
  for (i : 0 .. 2) { when(has(waiting, i), respond(i, batch[name].heldResponse[i])) }
  proposed = proposed & ~only(name);
  clear(name)
}

// Another leader runs the call and this member applies the batch. The response might be lost.
inline applyForeign() {
  printf("another leader commits call %d\n", call);
  foreign++;
  when(committed.response[call] == NONE, execute(committed); decide(call, result));
  inDoubt = inDoubt | only(call);
  lastBatch = MAX_BATCHES + foreign;
  when(planted(COUNTS_BATCHES), applied++);
  when(!planted(KEEPS_PENDING_WRITES), undo())
}

#define isWaiting(c) has(batch[1].held | batch[2].held | batch[3].held | batch[4].held \
  | batch[5].held, c)
#define maySend (call < MAX_CALLS && !has(toldNoEffect, call))

active proctype member() {
  readSettings();
  do
  :: atomic {
    if
    :: action(batch[open].held != 0 && flying < 2, seal())
    :: action(true, printf("the member loses and regains the leadership\n"); undo())
    :: action(batch[open].held != 0, acknowledge(pending))
    :: chooseOfThree(call);
       if
       :: action(maySend && open <= MAX_BATCHES && !isAcknowledged(pending), runCall())
       :: action(maySend && foreign < MAX_FOREIGN && !isAcknowledged(committed), applyForeign())
       :: action(maySend && !has(responded | inDoubt, call) && !isWaiting(call),
            printf("call %d ends with no effect\n", call);
            check(no_effect_means_no_effect, truth[call] == NONE);
            toldNoEffect = toldNoEffect | only(call))
       :: else
       fi
    :: proposed != 0 -> select(name : 1 .. open - 1);
       if
       :: action(has(proposed, name), apply())
       :: action(has(proposed, name), fail(false))
       :: action(batch[name].held != 0, fail(true))
       :: else
       fi
    fi;
    d_step {
      goal(a_result_is_discarded, committed.acknowledgedBelow > 0);
      goal(two_batches_are_in_flight, flying == 2);
      inDoubt = inDoubt & ~responded;
      call = 0; name = 0
    }
  }
  od
}
