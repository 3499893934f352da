// Mistakes that authors of a codec make, as edits of the template.

import type { Mistake } from "./mistake.ts";

const CREATE_CODEC = 'return createCodec({ name: "text", version, write, read }, options);';
const NO_STATE = "without state from earlier messages";

/** Numbers the types of messages in a table, as some encoders number the shapes of objects. */
const withTable = (table: string) => `
  const types: string[] = ${table};
  const numbered = ({ message, ...rest }: Envelope) => {
    if (!types.includes(message.type)) types.push(message.type);
    return write({ ...rest, message: Object({ ...message, type: types.indexOf(message.type) }) });
  };
  const named = (bytes: Uint8Array) => {
    const { message, ...rest } = Object(read(bytes));
    return { ...rest, message: { ...message, type: types[message.type] } };
  };
  return createCodec({ name: "text", version, write: numbered, read: named }, options);`;

export const codecMistakes: readonly Mistake[] = [
  {
    mistake: "shares state between its encoder and its decoder",
    edits: [["src/index.ts", CREATE_CODEC, withTable("[]")]],
    law: "decoded by another instance",
    rule: NO_STATE,
  },
  {
    mistake: "shares state between all instances in a process",
    edits: [["src/index.ts", CREATE_CODEC, withTable("(Object(textCodec).types ??= [])")]],
    law: "decoded by another process",
    rule: NO_STATE,
  },
  {
    mistake: "inflates a message without a limit",
    edits: [
      [
        "src/index.ts",
        "const version =",
        'import { gunzipSync, gzipSync } from "node:zlib"; const version =',
      ],
      ["src/index.ts", "new TextEncoder().encode(", "gzipSync("],
      ["src/index.ts", "utf8.decode(bytes)", "utf8.decode(gunzipSync(bytes))"],
    ],
    law: "decompresses to far more than its limit",
    rule: "decompresses to 64 times the limit throws",
  },
];
