// The last line of defence for errors that quote an address, path or name. A secret ends up there
// when someone puts it in the wrong place, so we remove anything that's recognizable as one.

/** Longer than any message that we write, so that only an oversized value is cut. */
const MAX_LENGTH = 4096;

/** PEM blocks, age keys, access tokens and NATS seeds. */
const KEYS = [
  /-----BEGIN [A-Z\d ]+-----[^]*?(?:-----END [A-Z\d ]+-----|$)/g,
  /AGE-SECRET-KEY-(?:PQ-)?1[A-Z\d]+/gi,
  /quorate_[\w-]{43}/g,
  /\bS[OAU][A-Z2-7]{56}\b/g,
];

/** Replaces every private key or token in `text` that has a recognizable format. */
export function hideKeys(text: string): string {
  return KEYS.reduce((rest, pattern) => rest.replaceAll(pattern, "(hidden)"), text);
}

/** Hides keys, tokens and the credentials in addresses, and truncates oversized text. */
export function hideSecrets(text: string): string {
  const hidden = hideKeys(text).replaceAll(/[^\s"'`]+/g, withoutCredentials);
  return hidden.length > MAX_LENGTH ? `${hidden.slice(0, MAX_LENGTH).toWellFormed()}…` : hidden;
}

/** Doesn't use a URL parser, because it would miss a password that contains a slash. */
function withoutCredentials(word: string): string {
  const end = word.lastIndexOf("@");
  const isPath = /^\(?(?:file:|[a-z]:\\|[./])/i.test(word);
  if (end < 1 || isPath || !word.includes(":")) return word;
  const scheme = /^\w+:\/\//.exec(word)?.[0] ?? "";
  return `${scheme}(hidden)${word.slice(end)}`;
}
