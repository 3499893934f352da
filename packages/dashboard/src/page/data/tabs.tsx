// The tabs of the page. Each has an address, such as `#locks`, so links and the back button work.
// A tab is offered only if the node has that kind of data.

import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { translated } from "../../language.ts";
import { type Loaded, useJson } from "./use-json.ts";

const tabs = ["cluster", "tables", "locks", "jobs", "sql", "node"] as const;
export type Tab = (typeof tabs)[number];

/** The body of `GET /v1/data`. */
export type Contents = {
  readonly role: string;
  readonly tables: readonly string[];
  /** The number of tables that the application does not let this user read. */
  readonly hiddenTables: number;
  /** The name of the definition that has the locks and jobs. */
  readonly locks?: string;
  readonly hasDatabase: boolean;
};

export type Navigation = {
  readonly tab: Tab;
  /** True once the reader has changed the tab. */
  readonly isUsed: boolean;
  readonly contents: Loaded<Contents>;
};

/** The contents change only with a new release or new permissions. */
const CONTENTS_POLL_MS = 10_000;

export const tabTexts: () => Record<Tab | "views", string> = translated(
  {
    views: "Views",
    cluster: "Cluster",
    tables: "Tables",
    locks: "Locks",
    jobs: "Jobs",
    sql: "SQL",
    node: "Node",
  },
  {
    views: "视图",
    cluster: "集群",
    tables: "数据表",
    locks: "锁",
    jobs: "任务",
    sql: "SQL",
    node: "节点",
  },
);

/** Returns the open tab and the contents of the node. The demo has no node, and so no tabs. */
export function useNavigation(hasNode: boolean): Navigation | undefined {
  const [{ hash, isUsed }, setPlace] = useState({ hash: location.hash, isUsed: false });
  useLayoutEffect(() => {
    const onChange = (): void => setPlace({ hash: location.hash, isUsed: true });
    addEventListener("hashchange", onChange);
    return () => removeEventListener("hashchange", onChange);
  }, []);
  const contents = useJson<Contents>(hasNode ? "v1/data" : undefined, CONTENTS_POLL_MS);
  const tab = tabs.find((each) => hash === `#${each}`) ?? "cluster";
  return hasNode ? { tab, isUsed, contents } : undefined;
}

export function Tabs({ tab: open, isUsed, contents }: Navigation): JSX.Element {
  const nav = useRef<HTMLElement>(null);
  // A change of the view can replace the link that was used. The keyboard would lose its place.
  useLayoutEffect(() => {
    const hasLostFocus = document.activeElement === document.body;
    if (isUsed && hasLostFocus) nav.current?.querySelector<HTMLElement>("[aria-current]")?.focus();
  }, [open, isUsed]);
  return (
    <nav ref={nav} class="tabs" aria-label={tabTexts().views}>
      {tabs
        .filter((tab) => isOffered(tab, contents.body))
        .map((tab) => (
          <a key={tab} href={`#${tab}`} aria-current={tab === open ? "page" : undefined}>
            {tabTexts()[tab]}
          </a>
        ))}
    </nav>
  );
}

export function isOffered(tab: Tab, contents: Contents | undefined): boolean {
  if (tab === "cluster" || tab === "node") return true;
  if (contents === undefined) return false;
  if (tab === "tables") return contents.tables.length + contents.hiddenTables > 0;
  return tab === "sql" ? contents.hasDatabase : contents.locks !== undefined;
}
