// The sidebar of the documents. The guides appear as `docs/README.md` lists them: a group for each
// heading. So a new guide needs only its line in that index.
import { readDocument } from "./document.ts";
import { guideIndex, sectionsOf } from "./guide-index.ts";
import { allDocuments, pageOf } from "./pages.ts";

interface Label {
  label: string;
  translations: Record<string, string>;
}
type Item = Label & { link: string };
type Group = Label & { collapsed: boolean; items: (Item | Group)[] };

export function guidesSidebar(): Group {
  const chinese = sectionsOf("zh-cn");
  const groups = sectionsOf("en").map(({ heading, documents }) => {
    // The translation may lag behind, so its sections are matched by content, not by position.
    const paths = [...documents.keys()];
    const twin = chinese.find((section) => paths.some((path) => section.documents.has(path)));
    const items = [...documents].map(([path, text]) => {
      // The Chinese index adds words for the search after a colon. They are too long for a menu.
      return item(path, label(text, twin?.documents.get(path)?.split("：")[0]));
    });
    return group(label(heading, twin?.heading), items);
  });
  const overview = item("README.md", label("About Quorate", "Quorate 简介"));
  const all = item(guideIndex, label("All guides", "全部指南"));
  return { ...group(label("Guides", "指南"), [overview, all, ...groups]), collapsed: false };
}

export function packagesSidebar(): Group {
  const readmes = allDocuments().filter((path) => /^(packages|apps)\/.*README/.test(path));
  const published = readmes.filter((path) => !path.startsWith("apps/docs/"));
  const items = published.map((path) => item(path, label(readDocument(path).title)));
  const sorted = items.toSorted((one, other) => one.label.localeCompare(other.label, "en"));
  return group(label("Packages", "软件包"), sorted);
}

export function projectSidebar(): Group {
  return group(label("Project", "项目"), [
    item("examples/README.md", label("Examples", "示例")),
    item("ARCHITECTURE.md", label("Architecture", "架构")),
    item("CONTRIBUTING.md", label("Contributing", "参与贡献")),
    item("RELEASING.md", label("Releasing", "发布")),
    item("SECURITY.md", label("Security", "安全")),
  ]);
}

function label(english: string, chinese: string = english): Label {
  return { label: english, translations: { "zh-CN": chinese } };
}

function item(document: string, text: Label): Item {
  return { ...text, link: `/${pageOf(document)}/` };
}

function group(text: Label, items: (Item | Group)[]): Group {
  return { ...text, collapsed: true, items };
}
