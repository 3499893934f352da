// Secrets in the shapes that people pass by mistake. Each contains a mark that tests search for.

const TEXT = "Zq7Marked";
const DIGITS = "86753091";

/** Matches the mark as text, as a number, and as the bytes that `inspect` and JSON would show. */
export const secretMark: RegExp = /Zq7Marked|86753091|5a ?71 ?37 ?4d|90,\s*113,\s*55/i;

const pem = `-----BEGIN PRIVATE KEY-----\n${TEXT.repeat(7)}\n-----END PRIVATE KEY-----\n`;

/** Secrets with a format that gives them away, which must stay hidden even in the wrong option. */
export const recognizableSecrets: Readonly<Record<string, string>> = {
  "PEM text": pem,
  "PEM text on one line": pem.replaceAll("\n", "\\n"),
  "a URL with a password": `nats://ann:a/${TEXT}@127.0.0.1:1`,
  "a URL with a token": `ftp://${TEXT}@127.0.0.1:1`,
};

/** Every shape that a flag or an environment variable can have. */
export const secretTexts: Readonly<Record<string, string>> = {
  ...recognizableSecrets,
  "a password": TEXT,
  "a passphrase": `tea at ${TEXT}!`,
  "base64 text": `${TEXT.repeat(4)}/abcdef=`,
  "an age key": `AGE-SECRET-KEY-1${TEXT.toUpperCase()}`,
  "a token": `quorate_${TEXT.repeat(4)}abcdefg`,
  "a huge text": TEXT.repeat(10_000),
  digits: DIGITS,
  "a JSON list": `["${TEXT}"]`,
  "a JSON object": `{"tokens":["${TEXT}"]}`,
  "broken JSON": `{"secret":${TEXT}}`,
};

/** Every shape that an option can have. */
export const secretValues: Readonly<Record<string, unknown>> = {
  ...secretTexts,
  "a list": [TEXT, pem],
  "a nested list": [[TEXT]],
  "an object": { value: TEXT },
  "a list of objects": [{ pem: TEXT }],
  "a buffer": Buffer.from(TEXT),
  "a number": Number(DIGITS),
};
