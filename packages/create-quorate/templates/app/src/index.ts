// Defines the replicated state: its tables, the commands that change them and the queries that read
// them.
//
// The cluster may run a command more than once, although only one run takes effect. Commands
// therefore must not have any side effects other than updating their tables.

import { checked, defineState, rejection, table } from "quorate";
import * as v from "valibot";

// Types aren't enforced at run time and other clients can send anything, so `checked` validates
// each input against this schema before the command runs.
const booking = v.strictObject({
  seat: v.pipe(v.string(), v.regex(/^[\dA-Z]{1,8}$/, "must be 1 to 8 digits or uppercase letters")),
  guest: v.pipe(v.string(), v.trim(), v.nonEmpty(), v.maxLength(100)),
});

const seats = defineState({
  tables: { guests: table<string>("guests") },
  commands: {
    book: checked(booking, ({ guests }, { seat, guest }) => {
      if (guests.has(seat)) return rejection("SEAT_TAKEN", { seat });
      guests.set(seat, guest);
      return seat;
    }),
  },
  queries: { guest: ({ guests }, seat: string) => guests.get(seat) },
});

export const state = { seats };
