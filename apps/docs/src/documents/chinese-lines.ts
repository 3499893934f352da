// Chromium and Safari render a line break in HTML source as a space. Chinese doesn't use spaces
// between words or after punctuation, so hard-wrapped paragraphs would show unwanted gaps.

const AFTER_PUNCTUATION = /(?<=[。，、；：！？）”])\n/g;
const BETWEEN_WORDS = /(?<=\p{Script=Han})\n(?=\p{Script=Han})/gu;

/**
 * Removes line breaks from Chinese text. Code blocks aren't affected, because each of their lines
 * is a separate element.
 */
export function joinChineseLines(html: string): string {
  return html.replaceAll(AFTER_PUNCTUATION, "").replaceAll(BETWEEN_WORDS, "");
}
