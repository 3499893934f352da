// Mounts the playground in the page. It renders the views, handles the keys, and keeps the address
// and the displayed run in sync.

import { type JSX, render } from "preact";
import { useLayoutEffect, useMemo } from "preact/hooks";
import { type PageProps, Playground } from "./playground.ts";
import { ClusterView } from "./view/cluster-view.tsx";
import { Controls } from "./view/controls.tsx";
import { EventLog, StepView } from "./view/event-log.tsx";
import { LogGrid } from "./view/log-grid.tsx";
import { EndingView } from "./view/ending-view.tsx";
import { ScenarioForm, ScenarioView } from "./view/scenario.tsx";

/** Opens the page. `startWorker` starts a worker that serves one run. */
export function openPlayground(startWorker: () => Worker): void {
  const container = document.getElementById("playground");
  if (container === null) throw new Error('the page has no element with the id "playground"');
  const draw = (): void => render(<PlaygroundView playground={playground} />, container);
  const playground = new Playground(startWorker, draw);
  container.replaceChildren();
  draw();
  document.addEventListener("keydown", (event) => onKey(playground, event));
  // Remove the focus from a button after a mouse click. Otherwise Space would press that button
  // again instead of playing the run.
  document.addEventListener("click", ({ detail, target }) => {
    if (detail > 0 && target instanceof Element) target.closest("button")?.blur();
  });
  globalThis.addEventListener("hashchange", () => void playground.open(location.hash));
  void playground.open(location.hash);
}

async function showLinkInAddressBar(playground: Playground): Promise<void> {
  const link = await playground.link();
  if (link !== undefined) history.replaceState(null, "", link);
}

function PlaygroundView({ playground }: PageProps): JSX.Element {
  const { run } = playground;
  useLayoutEffect(() => void showLinkInAddressBar(playground), [playground, run]);
  // A scenario can list hundreds of faults, which would slow down each step.
  const scenario = useMemo(() => run && <ScenarioView run={run} />, [run]);
  return (
    <main>
      <EndingView playground={playground} />
      {run !== undefined && (
        <>
          <section class="stage" aria-label="The run, step by step">
            <Controls playground={playground} run={run} />
            <ClusterView playground={playground} run={run} />
            <div class="grid">
              <StepView playground={playground} run={run} />
              <LogGrid playground={playground} />
            </div>
            <EventLog playground={playground} run={run} />
          </section>
          {scenario}
        </>
      )}
      <ScenarioForm playground={playground} />
    </main>
  );
}

/** Moves through the run on a key press, unless the focused element needs that key itself. */
function onKey(playground: Playground, event: KeyboardEvent): void {
  const { key, shiftKey, target } = event;
  const actions: Readonly<Record<string, () => void>> = {
    ArrowRight: () => (shiftKey ? playground.leap(1) : playground.walk(1)),
    ArrowLeft: () => (shiftKey ? playground.leap(-1) : playground.walk(-1)),
    Home: () => playground.seek(0),
    End: () => playground.seek(Infinity),
    " ": () => playground.togglePlay(),
  };
  const action = actions[key];
  if (action === undefined || playground.run === undefined) return;
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const fields = "input:not([type=range]), select, textarea";
  const elementsWithKey = key === " " ? `${fields}, button, a, summary` : fields;
  if (target instanceof Element && target.matches(elementsWithKey)) return;
  event.preventDefault();
  action();
}
