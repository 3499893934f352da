// Effects that are computed ahead of the commit: packages/node/src/calls.
//
// The model has one member in detail. Other leaders appear as batches of theirs in the log. Raft
// appears as its contract: all members apply the same entries in the same order. A proposal may be
// rejected, or lost, or committed at any later time and in any order, also after its outcome was
// reported as unknown.
//
// The state is the set of calls that have written. A call responds with the state that it has seen.
// It writes if that set has an even size, and is rejected otherwise, like a call that takes a lock.
//
// Properties:
// - A batch takes effect only on the state from which it was computed.
// - A call is decided at most once, however often it is retried.
// - A caller receives only the response that is committed for its call.
// - A call whose caller was told "no effect" never takes effect.
//
// Assumptions:
// - The calls belong to one session, which does not expire.
// - A batch is one entry. The barrier is left out, and so is the record that starts a retry: they
//   only hold calls back, or reject them with a response like any other.
//
// Bounds: MAX_CALLS calls, at most 3, with any number of duplicates. MAX_BATCHES batches of this
// member, at most 5, and MAX_FOREIGN batches of other leaders.

#include "common.h"

#define NONE 8 // no response: every response is a set of calls
#define isEven(set) ((has(set, 0) + has(set, 1) + has(set, 2)) % 2 == 0)

// The state of a member: committed-state.ts.
typedef Contents {
  byte written;
  byte response[3] = NONE;
  byte acknowledgedBelow
}
Contents committed;
byte lastBatch; // a name: own batches have 1 to MAX_BATCHES, and foreign ones follow
byte applied; // the number of applied batches, which only a mistake uses

// The batches of this member, by name. The open batch has the name `open`.
typedef Batch {
  byte predecessor;
  byte seen; // the state from which it was computed
  byte ran; // the calls that it decides
  byte held; // the callers that wait for it
  byte heldResponse[3];
  Contents after
}
Batch batch[7];
byte open = 1;
byte proposed; // the set of batches that may still be committed
byte inFlight; // the set of sealed batches in the pipeline
byte foreign;
#define pending batch[open].after
#define isOldestInFlight(name) ((inFlight & -inFlight) == only(name))

// The callers: outgoing-call.ts. `truth` is the committed decision, which no rule reads.
byte truth[3] = NONE;
byte responded, inDoubt, toldNoEffect; // sets of calls

byte call, name; // the arguments of the action
hidden byte i, result, waiting;

inline copy(from, to) {
  to.written = from.written;
  to.acknowledgedBelow = from.acknowledgedBelow;
  for (i : 0 .. 2) { to.response[i] = from.response[i] }
}

// Forgets a batch, so that states do not differ by what no longer matters.
inline clear(b) {
  batch[b].predecessor = 0;
  batch[b].seen = 0;
  batch[b].ran = 0;
  batch[b].held = 0;
  for (i : 0 .. 2) { batch[b].heldResponse[i] = 0 }
  copy(batch[0].after, batch[b].after)
}

// `Leader.undo`. The callers of sealed batches go on waiting.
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

// Deduplicator: an acknowledged result is discarded, and its number is rejected.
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

// `Pipeline.run`. A request may be a late duplicate of a call that has its response already.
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

// `BatchProposer`: the proposal has failed for certain, or its outcome is unknown.
inline fail(isUnknown) {
  printf("the proposal of batch %d fails, and may still commit: %d\n", name, isUnknown);
  when(isUnknown && !planted(UNKNOWN_MEANS_NO_EFFECT), inDoubt = inDoubt | batch[name].held);
  batch[name].held = 0;
  when(has(inFlight, name), undo());
  when(!isUnknown, proposed = proposed & ~only(name); clear(name))
}

#define accepts(b) (batch[b].predecessor == (planted(COUNTS_BATCHES) -> applied : lastBatch) \
  || planted(IGNORES_PREDECESSOR))

// `CallLayer.#applyFragment`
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

// Another leader runs the call, and this member applies that batch. Its response may be lost.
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
