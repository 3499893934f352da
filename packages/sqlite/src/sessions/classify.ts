// Classifies statements by their SQL text, to decide which of a session's calls can run
// concurrently.

import { beginsLikeWrite, isQuery } from "../sql/categories.ts";
import type { Statement } from "../sql/statement.ts";
import type { Kind } from "./call-order.ts";
import { type Command, commandOf } from "./control.ts";
import { asksForPreviousWrite } from "./settings.ts";

export type Classified = {
  readonly statement: Statement;
  readonly command: Command | undefined;
  readonly kind: Kind;
};

export function classify(statement: Statement): Classified {
  const command = commandOf(statement.sql);
  return { statement, command, kind: command ? "command" : kindOfOrdinary([statement]) };
}

export function kindOfBatch(statements: readonly Statement[]): Kind {
  return statements.some(({ sql }) => commandOf(sql)) ? "alone" : kindOfOrdinary(statements);
}

function kindOfOrdinary(statements: readonly Statement[]): Kind {
  if (statements.some(asksForPreviousWrite)) return "alone";
  if (statements.some(beginsLikeWrite)) return "write";
  return statements.every(({ sql }) => isQuery(sql)) ? "read" : "alone";
}
