// Lists every page in the reference, for its index and sidebar.
import { readDocument } from "../documents/document.ts";
import { listingsOf } from "../documents/guide-index.ts";
import { fileFor, isReference, pageOf } from "../documents/pages.ts";
import { type Section, sections } from "./sections.ts";

/** Returns the generated pages, followed by the documents in `docs/reference`. */
export function referencePages(): Section[] {
  const chinese = listingsOf("zh-cn");
  const documents = [...listingsOf("en")].filter(([path]) => isReference(path));
  const handwritten = documents.map(([path, { title }]) => ({
    path: pageOf(path),
    title: { en: title, "zh-cn": chinese.get(path)?.title ?? title },
    summary: {
      en: readDocument(path).description,
      "zh-cn": readDocument(fileFor(path, "zh-cn")).description,
    },
  }));
  return [...Object.values(sections), ...handwritten];
}
