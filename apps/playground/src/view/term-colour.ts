// A colour for each term, so that equal terms are easy to spot; the number is always shown as well.

/** Returns the hue of a term; the stylesheet sets the lightness. Neighbouring terms get distant hues. */
export function termColour(term: number): string {
  return `oklch(var(--term-light) var(--term-chroma) ${(200 + term * 137.5) % 360})`;
}
