// Creates headings for generated pages, in the format that Starlight's table of contents expects.

export interface Heading {
  readonly depth: number;
  readonly slug: string;
  readonly text: string;
}

export function heading(text: string, depth: 2 | 3 = 2): Heading {
  const words = text.toLowerCase().match(/[a-z0-9]+/g) ?? [];
  return { depth, slug: words.join("-"), text };
}
