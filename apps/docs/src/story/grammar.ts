// Reads the short sentences in which a story states its actions and facts.

/** Maps the form of a sentence, such as "stop NODE", to a function of its placeholders. */
export type Grammar<Meaning> = Readonly<Record<string, (...words: string[]) => Meaning>>;

const placeholders: Readonly<Record<string, string>> = {
  NODE: String.raw`(s\d)`,
  NUMBER: String.raw`(\d+)`,
  WORDS: "(.+)",
};

/** Returns the meaning of the first form that fits. Throws if no form fits. */
export function parse<Meaning>(grammar: Grammar<Meaning>, sentence: string): Meaning {
  for (const [form, meaning] of Object.entries(grammar)) {
    const words = form.split(" ").map((word) => placeholders[word] ?? word.replace("+", "\\+"));
    const match = new RegExp(`^${words.join(" ")}$`).exec(sentence);
    if (match !== null) return meaning(...match.slice(1));
  }
  const forms = Object.keys(grammar).join("; ");
  throw new Error(`"${sentence}" has none of these forms: ${forms}`);
}

/** Returns `word` as one of the choices. Throws if it is none of them. */
export function oneOf<Choice extends string>(choices: readonly Choice[], word: string): Choice {
  const choice = choices.find((each) => each === word);
  if (choice === undefined) throw new Error(`"${word}" is none of these: ${choices.join(", ")}`);
  return choice;
}
