// The claim of one ticket: packages/raft/src/witness/claims.ts.
//
// Property: at most one process wins, although calls to the archive are late or lost, processes
// stop at any step, and the archive is emptied. A call that has failed may take effect at any later
// time, and so may a duplicate of a call that has succeeded.
//
// Assumptions, each with a planted mistake that shows its need:
// - A listing shows every mark that exists from its request to its response. It may miss any other.
// - An emptying deletes `open` first, and deletes no mark during a listing that has seen `open`.
// - `open` is not stored again after the archive was emptied.
//
// Bounds: MAX_PROCESSES processes, with MAX_ATTEMPTS marks each, both at most 3. P2 has the store
// of P0: it is P0 after a restart, or runs on a copy of its disk.
//
// Any process may delete its marks between its attempts, and may retry at once. The code does both
// less often, which only ends ties. It also lists before it marks, and must see its own mark.
// Both only prevent wins, so they are left out.

#include "common.h"

// The folder is a set of objects: three marks for each process, and `open`.
#define OPEN only(9)
#define nameOf(process) (planted(MARKS_NAME_THE_STORE) -> (process) % 2 : (process))
#define ownMarks (7 << 3 * nameOf(p))
#define newestMark only(3 * nameOf(p) + (planted(REUSES_MARK) -> 0 : attempts[p] - 1))
short folder = OPEN;
short sentPuts, sentDeletes;

mtype = { idle, marking, listing, sawFree, sawTaken, winner }
mtype phase[3] = idle;
byte attempts[3];
short rivals[3]; // the marks of other processes that have existed since the listing began
byte sawOpen; // the processes whose listing in progress began with `open`
bool wasFree[3]; // an earlier listing, which only planted mistakes use

byte p, object; // the arguments of the action
hidden byte i;

#define isOpen ((folder & OPEN) != 0 || planted(IGNORES_OPEN))
#define otherMarks (folder & ~(OPEN | ownMarks))
#define isFree (isOpen && otherMarks == 0)

inline sendMark() {
  attempts[p]++;
  printf("P%d sends its mark %d\n", p, attempts[p]);
  when(planted(LISTS_BEFORE_MARKING), wasFree[p] = isFree);
  sentPuts = sentPuts | newestMark;
  phase[p] = marking
}

inline storeMark() {
  printf("the archive stores the mark of P%d, and begins its listing\n", p);
  folder = folder | newestMark;
  when(isOpen, sawOpen = sawOpen | only(p); rivals[p] = otherMarks);
  phase[p] = listing
}

inline endListing() {
  sawOpen = sawOpen & ~only(p);
  rivals[p] = 0
}

inline list() {
  printf("the archive ends the listing for P%d\n", p);
  phase[p] = (wasFree[p] || (has(sawOpen, p) && rivals[p] == 0) -> sawFree : sawTaken);
  endListing();
  goal(tie, phase[0] == sawTaken && phase[1] == sawTaken && (folder & OPEN) != 0);
  goal(claim_after_the_winning_mark_is_gone, phase[0] == winner && isSubset(folder, ownMarks))
}

inline win() {
  printf("P%d receives the listing, and wins\n", p);
  check(one_winner, phase[0] != winner && phase[1] != winner && phase[2] != winner);
  goal(win_after_a_withdrawal, (sentDeletes & ~ownMarks) != 0);
  goal(win_with_a_delete_in_flight, (sentDeletes & folder & ownMarks) != 0);
  when(planted(DELETES_WINNING_MARK), sentDeletes = sentDeletes | newestMark);
  phase[p] = winner
}

inline withdraw() {
  printf("P%d deletes its marks\n", p);
  sentDeletes = sentDeletes | (sentPuts & ownMarks)
}

inline giveUp() {
  printf("P%d ends its attempt\n", p);
  endListing();
  phase[p] = idle
}

inline setFolder(objects) {
  folder = objects;
  for (i : 0 .. 2) { rivals[i] = rivals[i] & folder }
  printf("the folder becomes the set %d\n", folder)
}

inline processStep() {
  if
  :: action(phase[p] == idle && p < MAX_PROCESSES && attempts[p] < MAX_ATTEMPTS, sendMark())
  :: action(phase[p] == marking, storeMark())
  :: action(phase[p] == listing, list())
  :: action(phase[p] == sawFree, win())
  :: action(phase[p] == idle, withdraw())
  :: action(phase[p] != idle && phase[p] != winner, giveUp())
  :: action(planted(CACHES_LISTING), wasFree[p] = isFree)
  :: else
  fi
}

// A leader that has left the ticket deletes `open`. An emptying then deletes the marks too.
#define isClosed ((folder & OPEN) == 0 || planted(EMPTIES_MARKS_FIRST))
#define mayVanish \
  (only(object) == OPEN || (isClosed && (sawOpen == 0 || planted(EMPTIES_DURING_LISTING))))

inline archiveStep() {
  if
  :: action(has(sentPuts & ~folder, object), setFolder(folder | only(object)))
  :: action(has(folder, object) && (has(sentDeletes, object) || mayVanish),
       setFolder(folder & ~only(object)))
  :: action(planted(OPENS_AGAIN) && folder == 0, setFolder(OPEN))
  :: else
  fi
}

active proctype claims() {
  d_step { readSettings() };
  do
  :: atomic { chooseOfThree(p); processStep(); p = 0 }
  :: atomic { select(object : 0 .. 9); archiveStep(); object = 0 }
  od
}
