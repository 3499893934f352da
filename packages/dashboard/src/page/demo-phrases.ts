// Translates the text that the demo sends: button labels, fault descriptions and the title. The
// demo only sends English because it prints the same text to the terminal.

import { language } from "../language.ts";
import type { Picture } from "../picture.ts";

/** The patterns and replacements from `demo-translations.ts`. Empty in a node's dashboard. */
const chinese: readonly (readonly [string, string])[] = JSON.parse(
  document.querySelector("#translations")?.textContent ?? "[]",
);

/** Translates the demo's text in `picture` into the dashboard's current language. */
export function withTranslatedPhrases(picture: Picture): Picture {
  const { demo, title, links, elections } = picture;
  if (demo === undefined || language.get() === "en") return picture;
  const withLabel = <Item extends { readonly label: string }>(item: Item): Item => ({
    ...item,
    label: translate(item.label),
  });
  return {
    ...picture,
    title: translate(title),
    links: links.map(withLabel),
    elections: elections.map(({ incidents = [], ...election }) => ({
      ...election,
      incidents: incidents.map((incident) => ({ ...incident, text: translate(incident.text) })),
    })),
    demo: { ...demo, actions: demo.actions.map(withLabel) },
  };
}

function translate(phrase: string): string {
  const entry = chinese.find(([pattern]) => new RegExp(pattern).test(phrase));
  if (entry === undefined) return phrase;
  const [pattern, replacement] = entry;
  return phrase.replace(new RegExp(pattern), replacement).replace(" and ", "、");
}
