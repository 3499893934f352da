// Builds the sidebar for the documents. Guides are grouped by the headings in `docs/README.md`, so
// adding a guide to that index also adds it to the sidebar.
import { readDocument } from "./document.ts";
import { guideIndex, sectionsOf } from "./guide-index.ts";
import { allDocuments, isReference, pageOf } from "./pages.ts";

interface Label {
  label: string;
  translations: Record<string, string>;
}
type Item = Label & { link: string };
type Group = Label & { collapsed: boolean; items: (Item | Group)[] };

export function guidesSidebar(): Group {
  const chinese = sectionsOf("zh-cn");
  // The reference has its own group in the sidebar.
  const guides = sectionsOf("en").filter(
    ({ documents }) => ![...documents.keys()].every(isReference),
  );
  const groups = guides.map(({ heading, documents }) => {
    // Match sections by their links rather than by position, in case the translation is out of
    // date.
    const paths = [...documents.keys()];
    const twin = chinese.find((section) => paths.some((path) => section.documents.has(path)));
    const items = [...documents].map(([path, { title }]) =>
      item(path, label(title, twin?.documents.get(path)?.title)),
    );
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
    item("UPGRADING.md", label("Upgrade steps", "升级步骤")),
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
