// Chromium and Safari show the end of a source line as a space. Chinese has no spaces between its
// words or after its punctuation, so a wrapped paragraph would have gaps.

const AFTER_PUNCTUATION = /(?<=[。，、；：！？）”])\n/g;
const BETWEEN_WORDS = /(?<=\p{Script=Han})\n(?=\p{Script=Han})/gu;

/** The lines of a code block are separate elements, so they stay as they are. */
export function joinChineseLines(html: string): string {
  return html.replaceAll(AFTER_PUNCTUATION, "").replaceAll(BETWEEN_WORDS, "");
}
