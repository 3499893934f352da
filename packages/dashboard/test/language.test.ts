// The choice between English and Chinese texts.
import { expect, onTestFinished, test } from "vitest";
import { language, preferredLanguage, translated } from "../src/language.ts";

test.each([
  [["zh-CN", "en"], "zh-CN"],
  [["de", "zh-TW", "en"], "zh-CN"],
  [["en-GB", "zh"], "en"],
  [["de"], "en"],
  [[], "en"],
])("a browser with the languages %j gets %s", (tags, expected) => {
  expect(preferredLanguage(tags)).toBe(expected);
});

test("a subscriber reads the texts of the new language", () => {
  onTestFinished(() => language.set("en"));
  const texts = translated({ term: "term" }, { term: "任期" });
  const seen = [texts().term];
  const unsubscribe = language.subscribe(() => seen.push(texts().term));
  language.set("zh-CN");
  unsubscribe();
  language.set("en");
  expect(seen).toEqual(["term", "任期"]);
});
