// The layout of the page, from top to bottom: the header, the headline, the ring beside the
// explanation of the election, and the last minute.

import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { type Headline, headlineOf, leaderOf } from "../explain.ts";
import type { Action, Picture } from "../picture.ts";
import { Ring } from "../views/ring.tsx";
import { formatCount, formatNumber } from "../format.ts";
import { DataPage } from "./data/data-page.tsx";
import { type Navigation, Tabs, useNavigation } from "./data/tabs.tsx";
import { LanguageSwitch } from "./language-switch.tsx";
import { LastMinute } from "./last-minute.tsx";
import { postAction } from "./requests.ts";
import { linksOf, nodesOf } from "./ring-content.ts";
import { timeOfDay, Why } from "./why.tsx";

type Props = {
  readonly picture: Picture;
  /** Why the latest request failed. If this is set, the picture is outdated. */
  readonly failure: string | undefined;
};

type ViewProps = Props & { readonly navigation: Navigation | undefined };

/** Shows the view of the open tab. */
export function ClusterPage(props: Props): JSX.Element {
  const { picture, failure } = props;
  const navigation = useNavigation(picture.demo === undefined);
  if (navigation === undefined || navigation.tab === "cluster") {
    return <ClusterView {...props} navigation={navigation} />;
  }
  return (
    <main class="data">
      <Header {...props} navigation={navigation} />
      <DataPage {...navigation} picture={picture} isOutdated={failure !== undefined} />
    </main>
  );
}

function ClusterView({ picture, failure, navigation }: ViewProps): JSX.Element {
  const [selected, select] = useState<string>();
  const [refusal, setRefusal] = useState("");
  const actions = failure === undefined ? (picture.demo?.actions ?? []) : [];
  const target = selected ?? leaderOf(picture)?.id;
  const run = ({ id }: Action): void => {
    setRefusal("");
    select(undefined);
    postAction(id).catch((error: Error) => setRefusal(error.message));
  };
  useKeys(actions, run);
  const buttons = (isShown: (action: Action) => unknown) =>
    actions.filter(isShown).map((action) => {
      const { id, isRepair, key, label } = action;
      return (
        <button
          key={id}
          class={isRepair ? "good" : ""}
          aria-keyshortcuts={key}
          onClick={() => run(action)}
        >
          {label} {key && <kbd aria-hidden="true">{key}</kbd>}
        </button>
      );
    });
  const onSelect = actions.length > 0 ? select : undefined;
  const state = stateOf({ picture, failure });
  return (
    <main class={{ Live: "", Ended: "still", Outdated: "still outdated" }[state]}>
      <Header picture={picture} failure={failure} navigation={navigation}>
        {buttons((action) => action.target === undefined && !action.isRepair)}
      </Header>
      <Summary picture={picture} failure={failure} />
      <section class="cluster" aria-label="Nodes">
        <small class="soft">The arc around a follower is its election timer.</small>
        <Ring
          nodes={nodesOf(picture)}
          links={linksOf(picture)}
          selected={selected}
          onSelect={onSelect}
        />
        <div class="row">
          {actions.length === 0 ? (
            <OtherViews picture={picture} />
          ) : (
            <>
              {target && <b>{target}</b>}
              {buttons((action) => target !== undefined && action.target === target)}
              <span class="soft push">
                {actions.some(({ isRepair }) => isRepair) ? "" : "or click a node or a link"}
              </span>
              {buttons((action) => action.isRepair)}
            </>
          )}
          {refusal && (
            <span role="alert" class="bad">
              {refusal}
            </span>
          )}
        </div>
      </section>
      <Why picture={picture} />
      <LastMinute picture={picture} />
    </main>
  );
}

/** Runs an action when its key is pressed. */
function useKeys(actions: readonly Action[], run: (action: Action) => void): void {
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.ctrlKey || event.metaKey || event.altKey || event.repeat) return;
      const action = actions.find(({ key }) => key === event.key);
      if (action !== undefined) run(action);
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  });
}

function stateOf({ picture, failure }: Props): "Live" | "Ended" | "Outdated" {
  if (failure !== undefined) return "Outdated";
  return picture.demo?.verdict === undefined ? "Live" : "Ended";
}

function Header(props: ViewProps & { readonly children?: ComponentChildren }) {
  const { picture, failure, navigation, children } = props;
  const state = stateOf({ picture, failure });
  return (
    <header class="row">
      <b>Quorate</b>
      <span class="soft push">{picture.title}</span>
      {navigation && <Tabs {...navigation} />}
      <span class={failure === undefined ? "good" : "bad"}>
        ● {state} · {picture.viewer === undefined ? "all nodes" : `view of ${picture.viewer}`}
      </span>
      {children}
      <LanguageSwitch />
    </header>
  );
}

function Summary({ picture, failure }: Props) {
  const { total, demo, viewer = "the demo", timeMs } = picture;
  const outdated = `${failure} This picture is from ${timeOfDay(timeMs)}. Trying again …`;
  const { title, rest, detail, tone }: Headline =
    failure === undefined
      ? headlineOf(picture)
      : { title: `No contact with ${viewer}`, detail: outdated, tone: "bad" };
  useLayoutEffect(() => {
    document.title = `${title} · Quorate`;
  }, [title]);
  return (
    <div class="headline">
      <div role="status">
        <h1>
          {title} <span class="soft">{rest}</span>
        </h1>
        <p class={tone}>{detail}</p>
      </div>
      {demo === undefined ? (
        <p class="soft">
          <strong>{formatCount(total, "entry", "entries")}</strong> committed to the log
        </p>
      ) : (
        <p class="soft">
          <strong>{formatCount(total, "write")}</strong> acknowledged ·{" "}
          <b class={demo.lost + demo.doubled === 0 ? "good" : "bad"}>
            {formatNumber(demo.lost)} lost · {formatNumber(demo.doubled)} doubled
          </b>
          {demo.verdict === undefined && " so far"}
        </p>
      )}
    </div>
  );
}

/** Links to the pages of the other reachable nodes. */
function OtherViews({ picture: { viewer, members } }: Pick<Props, "picture">) {
  if (viewer === undefined) return null;
  const others = members.filter(({ url = "", role }) => /^https?:/.test(url) && role !== "away");
  return (
    <>
      <span class="soft push">
        This is the view of {viewer}.{" "}
        {members.some(({ role }) => role === "unknown") && "Only a leader tracks every node."}
      </span>
      {others.map(({ id, url = "" }) => (
        <a key={id} href={url}>
          View of {id}
        </a>
      ))}
    </>
  );
}
