// Joins messages, details and hints. Some of them end with a full stop and some don't, and this is
// the only place that needs to care.

/** Adds a full stop, unless the text already ends like a sentence. */
export function asSentence(text: string): string {
  return /[.?!]$/.test(text) ? text : `${text}.`;
}

/** Puts one full stop between the parts. The last part is left as it is. */
export function joinSentences(first: string, ...others: readonly string[]): string {
  return others.reduce((text, next) => `${asSentence(text)} ${next}`, first);
}

/** Joins the parts with semicolons, without any full stop between them or at the end. */
export function joinClauses(parts: readonly string[]): string {
  return parts.map((part) => part.replace(/\.$/, "")).join("; ");
}

/** Follows a fact with its hint, if it has one. */
export function withHint(fact: string, hint: string | undefined): string {
  return hint ? joinSentences(fact, `Hint: ${hint}`) : fact;
}
