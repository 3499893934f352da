// The lists of initial voters: packages/core/src/additions/bootstrap.ts, rule 3.
//
// A member with an empty disk bootstraps a new cluster if all servers on its list are empty too.
// The model follows the list of one member, S0, through changes of the voters. The lists of the
// other members could only forbid further changes.
//
// Property: whenever all servers on the list are empty, the old cluster cannot commit. The voters
// that still have their recorded store are no majority, neither of the committed configuration nor
// of a proposed one. So two clusters never commit side by side.
//
// Assumptions:
// - The list does not change, and the leader knows it. It names a majority of the first voters.
// - S0 is a member from the beginning, and stays one. The leader checks neither the list of a
//   removed server, nor that of a new learner before the voters change.
// - One change is proposed at a time. A joint configuration needs both of its majorities, so it can
//   commit only if the committed and the proposed configuration can.
//
// Bounds: MAX_SERVERS servers, at most 7. Any number of changes and lost disks.

#include "common.h"

#define size(set) (has(set, 0) + has(set, 1) + has(set, 2) + has(set, 3) + has(set, 4) \
  + has(set, 5) + has(set, 6))
#define isMajority(set, all) (2 * size((set) & (all)) > size(all))

byte list;
byte voters, promised; // the committed voters, and the learners that are due to become voters
byte proposed, proposedPromised; // the same in a change that is not committed, or 0
byte wiped; // the servers whose present store is not recorded, and has no log

byte s, target; // the arguments of the action

#define listsTooFew(all) (!isMajority(list, all))
#define omitsMajority(all) isMajority(~list, all)

// `Bootstrap.membersThatListTooFewAfter`
#define eventualVoters (target | promised)
#define isTooShort (listsTooFew(target) && listsTooFew(eventualVoters))
#define omitsTooMany (omitsMajority(target) && !planted(TRUSTS_PROMISED_VOTERS))
#define mayChange (!(isTooShort || omitsTooMany) || planted(IGNORES_LISTS))

// `Bootstrap.#unsafeAfterReadmission`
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
    // Only the length of the list matters, because the servers are alike.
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
