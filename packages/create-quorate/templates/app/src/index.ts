// The replicated state. A command can run several times, and only one run takes effect. So it must
// change nothing but its tables.

import { checked, defineState, refusal, table } from "quorate";
import * as v from "valibot";

// Types do not protect a command from the input of other programs. `checked` does.
const booking = v.strictObject({
  seat: v.pipe(v.string(), v.regex(/^[\dA-Z]{1,8}$/, "must be 1 to 8 digits or capital letters")),
  guest: v.pipe(v.string(), v.trim(), v.nonEmpty(), v.maxLength(100)),
});

const seats = defineState({
  tables: { guests: table<string>("guests") },
  commands: {
    book: checked(booking, ({ guests }, { seat, guest }) => {
      if (guests.has(seat)) return refusal("SEAT_TAKEN", { seat });
      guests.set(seat, guest);
      return seat;
    }),
  },
  queries: { guest: ({ guests }, seat: string) => guests.get(seat) },
});

export const state = { seats };
