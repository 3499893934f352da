// Models the initial voter lists (rule 3 in packages/core/src/additions/bootstrap.ts).
//
// A member with an empty disk bootstraps a new cluster if every server on its list is also empty.
// This model tracks one member's list (S0's) as the voters change. Adding the other members' lists
// could only rule out more changes.
//
// Property: whenever every server on the list is empty, the old cluster can't commit, so two
// clusters never commit at the same time. In other words, the voters that still have their recorded
// store don't form a majority of either the committed or the proposed configuration.
//
// Assumptions:
// - The list never changes, is known to the leader, and includes a majority of the original voters.
// - S0 is a member throughout. The leader doesn't check a removed server's list, and doesn't check
//   a new learner's list until the voters change.
// - Only one change is proposed at a time. A joint configuration needs both majorities, so it can
//   only commit if both the committed and proposed configurations can.
//
// Bounds: MAX_SERVERS servers (at most 7), with any number of membership changes and lost disks.

#include "common.h"

#define size(set) (has(set, 0) + has(set, 1) + has(set, 2) + has(set, 3) + has(set, 4) \
  + has(set, 5) + has(set, 6))
#define isMajority(set, all) (2 * size((set) & (all)) > size(all))

byte list;
byte voters, promised; // the committed voters, and the learners waiting to be promoted
byte proposed, proposedPromised; // likewise for the uncommitted change, or 0 if there's none
byte wiped; // servers whose current store is empty and isn't recorded in the configuration

byte s, target; // the current action's arguments

#define listsTooFew(all) (!isMajority(list, all))
#define omitsMajority(all) isMajority(~list, all)

// Models `Bootstrap.membersThatListTooFewAfter`.
#define eventualVoters (target | promised)
#define isTooShort (listsTooFew(target) && listsTooFew(eventualVoters))
#define omitsTooMany (omitsMajority(target) && !planted(TRUSTS_PROMISED_VOTERS))
#define mayChange (!(isTooShort || omitsTooMany) || planted(IGNORES_LISTS))

// Models `Bootstrap.#unsafeAfterReadmission`.
#define mayReadmit (!omitsMajority(voters & ~only(s)) || omitsMajority(voters) \
  || planted(READMITS_ANY_INITIAL_VOTER))

#define canCommit(all) isMajority(~wiped, all)

inline chooseSet(set) {
  do
  :: s < MAX_SERVERS -> s++
  :: s < MAX_SERVERS -> set = set | only(s); s++
  :: else -> s = 0; break
  od
}

inline propose(newVoters, newPromised) {
  proposed = newVoters;
  proposedPromised = newPromised
}

inline change() {
  printf("the leader proposes the voters %x\n", target);
  propose(target, promised & ~target)
}

inline readmit() {
  printf("the leader proposes to readmit S%d\n", s);
  propose(voters & ~only(s), promised | only(s))
}

inline commit() {
  printf("the change is committed\n");
  voters = proposed;
  promised = proposedPromised;
  propose(0, 0)
}

active proctype cluster() {
  atomic {
    readSettings();
    // The servers are interchangeable, so only the length of the list matters.
    select(s : 1 .. MAX_SERVERS);
    list = only(s) - 1;
    s = 0;
    chooseSet(voters);
    when(listsTooFew(voters), voters = list);
    printf("sets are bit masks: S0 lists %x, and the voters are %x\n", list, voters)
  }
  do
  :: atomic {
    if
    :: action(proposed != 0 && canCommit(proposed), commit())
    :: action(proposed != 0, printf("a new leader drops the change\n"); propose(0, 0))
    :: proposed == 0 && canCommit(voters) -> chooseSet(target);
       when(target != 0 && (target & ~voters & wiped) == 0 && mayChange, change())
    :: select(s : 0 .. MAX_SERVERS - 1);
       if
       :: action(!has(wiped, s), printf("S%d loses its disk\n", s); wiped = wiped | only(s))
       :: action(has(wiped, s) && !has(voters | proposed, s) && canCommit(voters),
            printf("S%d receives the log as a learner\n", s); wiped = wiped & ~only(s))
       :: action(has(wiped & voters, s) && voters != only(s) && proposed == 0 && mayReadmit,
            readmit())
       :: else
       fi
    fi;
    d_step {
      check(one_cluster_commits,
        !isSubset(list, wiped) || !(canCommit(voters) || canCommit(proposed)));
      goal(a_new_cluster_can_form_beside_survivors,
        isSubset(list, wiped) && !isSubset(voters, wiped));
      goal(a_readmission_waits, has(wiped & voters, s) && proposed == 0 && !mayReadmit);
      goal(a_promotion_relies_on_a_promised_voter, target != 0 && proposed == target
        && listsTooFew(target));
      s = 0; target = 0
    }
  }
  od
}
