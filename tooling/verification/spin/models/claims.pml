// Models the protocol for claiming a single ticket (packages/raft/src/witness/claims.ts).
//
// Property: at most one process wins, even if archive requests are delayed or lost, processes stop
// at any point, or the archive is emptied. A failed request can still take effect at any later
// time, as can a duplicate of a successful one.
//
// Assumptions, each of which has an injected bug to show that it's needed:
// - A listing includes every mark that exists for its whole duration. It might miss any others.
// - Emptying the archive deletes `open` first, and doesn't delete any marks during a listing that
//   has already seen `open`.
// - `open` is never recreated after the archive has been emptied.
//
// Bounds: MAX_PROCESSES processes with MAX_ATTEMPTS marks each (both at most 3). P2 shares P0's
// store, so it represents either P0 after a restart or a process running on a copy of its disk.
//
// In this model, any process can delete its marks between attempts and retry immediately. The
// implementation is more restrained about both, but that only serves to break ties. It also lists
// before writing a mark, and requires its own mark to be listed. Those checks can only prevent a
// win, so they're left out.

#include "common.h"

// The ticket's directory is a bit set of objects: three marks per process, plus `open`.
#define OPEN only(9)
#define nameOf(process) (planted(MARKS_NAME_THE_STORE) -> (process) % 2 : (process))
#define ownMarks (7 << 3 * nameOf(p))
#define newestMark only(3 * nameOf(p) + (planted(REUSES_MARK) -> 0 : attempts[p] - 1))
short folder = OPEN;
short sentPuts, sentDeletes;

mtype = { idle, marking, listing, sawFree, sawTaken, winner }
mtype phase[3] = idle;
byte attempts[3];
short rivals[3]; // other processes' marks that have existed since the listing started
byte sawOpen; // the processes whose current listing saw `open` when it started
bool wasFree[3]; // the result of an earlier listing (only used by injected bugs)

byte p, object; // the current action's arguments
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

// A leader deletes `open` once it has stopped using the ticket. After that, emptying the archive
// can delete the marks too.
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
