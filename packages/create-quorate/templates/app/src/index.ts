// The replicated state. The cluster may run a command several times, and only one of these runs
// takes effect. So a command must change nothing but its tables.

import { checked, defineState, rejection, table } from "quorate";
import * as v from "valibot";

// Other programs can send any input, whatever its type says. `checked` validates the input against
// this schema.
const booking = v.strictObject({
  seat: v.pipe(v.string(), v.regex(/^[\dA-Z]{1,8}$/, "must be 1 to 8 digits or capital letters")),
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
