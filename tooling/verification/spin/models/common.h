// The definitions that all models share.
//
// A model is one process. In each step it chooses an action and its arguments, and SPIN tries every
// choice. The calls of `printf` tell the steps of a trail.
//
// The runner writes settings.h from src/models.ts. It declares the bounds (MAX_...), and a switch
// for each planted mistake. `readSettings` reads them from the environment, so that one compilation
// serves all searches of a model.

#include "settings.h"

// True only in the search that must find this mistake.
#define planted(mistake) (mistake)

// A property that must hold. The search ends at its first violation.
#define check(property, holds) \
  if \
  :: !(holds) -> c_code { puts("violated: " #property); }; assert(false) \
  :: else \
  fi

// A situation that the search must reach. A model that never gets there would check nothing.
#define goal(situation, occurs) \
  if \
  :: (occurs) -> c_code { static int seen; if (!seen) puts("reached: " #situation); seen = 1; } \
  :: else \
  fi

// An action is one indivisible step, which is possible while its guard holds.
#define action(guard, effect) d_step { (guard) -> effect; skip }

#define when(condition, effect) if :: (condition) -> effect :: else fi
#define chooseOfThree(variable) if :: variable = 0 :: variable = 1 :: variable = 2 fi

#define min(a, b) ((a) < (b) -> (a) : (b))
#define max(a, b) ((a) > (b) -> (a) : (b))

// Sets are bit masks.
#define only(member) (1 << (member))
#define has(set, member) (((set) >> (member)) & 1)
#define isSubset(part, whole) (((part) & ~(whole)) == 0)

#define NOBODY 7
mtype = { leader, candidate, follower }
