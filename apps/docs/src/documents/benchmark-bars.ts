// Draws bars in the tables of benchmark results, which stay readable on a phone.

/** Matches a comparison that `pnpm bench` wrote, such as "**Win** 2× (1,000 vs. 500)". */
const comparison = /<strong>(Win|Loss|Tie)<\/strong>( [\d.,]+×) (\(([\d.,]+) vs\. ([\d.,]+)\))/g;

export function withBenchmarkBars(html: string): string {
  return html.replaceAll(
    comparison,
    (_, outcome: string, ratio: string, values: string, ...sides) => {
      const verdict = `<strong>${outcome}${ratio}</strong>`;
      const content = `${verdict} <small>${values}</small>${barsOf(sides.slice(0, 2))}`;
      return `<span class="comparison ${outcome.toLowerCase()}">${content}</span>`;
    },
  );
}

/** Draws one bar for each number, scaled so that the largest fills the cell. */
function barsOf(numbers: readonly string[]): string {
  const values = numbers.map((text) => Number(text.replaceAll(",", "")));
  const percentages = values.map((value) => Math.ceil((100 * value) / Math.max(...values)));
  return percentages.map((width) => `<span class="bar" style="width: ${width}%"></span>`).join("");
}
