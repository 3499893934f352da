// The replicated state. A command can run several times, and only one run takes effect. So it must
// change nothing but its tables.

import { defineState, refusal, table } from "@quorate/state";

const seats = defineState({
  tables: { guests: table<string>("guests") },
  commands: {
    book({ guests }, { seat, guest }: { seat: string; guest: string }) {
      if (guests.get(seat) !== undefined) return refusal("SEAT_TAKEN", { seat });
      guests.set(seat, guest);
      return seat;
    },
  },
  queries: { guest: ({ guests }, seat: string) => guests.get(seat) },
});

/** Other programs call it through `connect<typeof state>` of `@quorate/client`. */
export const state = { seats };
