// The dashboard's tabs. Each has its own URL fragment, such as `#locks`, so that links and the back
// button work. A tab only appears if the node has that kind of data, and the role may see data.

import type { JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { translated } from "../../language.ts";
import { type Loaded, useJson } from "./use-json.ts";

const tabs = ["cluster", "tables", "locks", "jobs", "sql", "node"] as const;
export type Tab = (typeof tabs)[number];

/** The response body of `GET /v1/data`. */
export type Contents = {
  readonly role: string;
  readonly tables: readonly string[];
  /** The number of tables that this user isn't authorized to read. */
  readonly hiddenTables: number;
  /** The name of the definition that holds the locks and jobs. */
  readonly locks?: string;
  readonly hasDatabase: boolean;
};

export type Navigation = {
  readonly tab: Tab;
  /** True once the user has switched tabs. */
  readonly isUsed: boolean;
  readonly contents: Loaded<Contents>;
};

/** Poll slowly, since the available data only changes with a new release or new permissions. */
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

/**
 * Returns the current tab and the kinds of data the node has. Returns undefined in the demo, which
 * isn't served by a node and doesn't have tabs.
 */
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
  // Switching tabs can re-create the link that had focus. Restore the focus so that keyboard users
  // don't lose their place.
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
  if (contents === undefined || contents.role === "monitor") return false;
  if (tab === "tables") return contents.tables.length + contents.hiddenTables > 0;
  return tab === "sql" ? contents.hasDatabase : contents.locks !== undefined;
}
