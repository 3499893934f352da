// Parses the short sentences that story files use for actions and assertions.

/**
 * Maps a sentence pattern such as "stop NODE" to a function that takes the placeholders' values.
 */
export type Grammar<Meaning> = Readonly<Record<string, (...words: string[]) => Meaning>>;

const placeholders: Readonly<Record<string, string>> = {
  NODE: String.raw`(s\d)`,
  NUMBER: String.raw`(\d+)`,
  WORDS: "(.+)",
};

/** Parses a sentence using the first pattern that matches. Throws if none of them do. */
export function parse<Meaning>(grammar: Grammar<Meaning>, sentence: string): Meaning {
  for (const [form, meaning] of Object.entries(grammar)) {
    const words = form.split(" ").map((word) => placeholders[word] ?? word.replace("+", "\\+"));
    const match = new RegExp(`^${words.join(" ")}$`).exec(sentence);
    if (match !== null) return meaning(...match.slice(1));
  }
  const forms = Object.keys(grammar).join("; ");
  throw new Error(`can't parse "${sentence}"; expected one of these patterns: ${forms}`);
}

/** Narrows `word` to one of `choices`, or throws if it isn't in the list. */
export function oneOf<Choice extends string>(choices: readonly Choice[], word: string): Choice {
  const choice = choices.find((each) => each === word);
  if (choice === undefined) {
    throw new Error(`invalid value "${word}"; expected one of: ${choices.join(", ")}`);
  }
  return choice;
}
