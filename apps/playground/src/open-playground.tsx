// Puts the playground into the page: its views from top to bottom, the keys, and the link that the page was opened with.

import { effect } from "@preact/signals";
import { type JSX, render } from "preact";
import { type PageProps, Playground } from "./playground.ts";
import { ClusterView } from "./view/cluster-view.tsx";
import { Controls } from "./view/controls.tsx";
import { EventLog, StepView } from "./view/event-log.tsx";
import { LogGrid } from "./view/log-grid.tsx";
import { OutcomeView } from "./view/outcome-view.tsx";
import { ScenarioForm, ScenarioView } from "./view/scenario.tsx";

/** Opens the page. `startWorker` starts a worker that serves one run. */
export function openPlayground(startWorker: () => Worker): void {
  const playground = new Playground(startWorker);
  const place = document.getElementById("playground");
  if (place === null) throw new Error("the page has no place for the playground");
  place.replaceChildren();
  render(<PlaygroundView playground={playground} />, place);
  document.addEventListener("keydown", (event) => onKey(playground, event));
  // A button that kept the focus after a click with the mouse would take the next Space, and run again.
  document.addEventListener("click", ({ detail, target }) => {
    if (detail > 0 && target instanceof Element) target.closest("button")?.blur();
  });
  globalThis.addEventListener("hashchange", () => void playground.open(location.hash));
  void playground.open(location.hash);
  // The address always leads to the run that is shown.
  effect(() => void playground.link().then((link) => link && history.replaceState(null, "", link)));
}

function PlaygroundView({ playground }: PageProps): JSX.Element {
  const run = playground.run.value;
  return (
    <>
      <header class="masthead">
        <h1>Quorate playground</h1>
        <p>
          A whole Raft cluster in this page, in virtual time: the real core and node, and a seed
          that decides every fault.
        </p>
      </header>
      <main>
        <OutcomeView playground={playground} />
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
            <ScenarioView run={run} />
          </>
        )}
        <ScenarioForm playground={playground} />
      </main>
    </>
  );
}

/** The keys walk through a run wherever the focus is, unless the focused element has a use of its own for them. */
function onKey(playground: Playground, event: KeyboardEvent): void {
  const { key, shiftKey, target } = event;
  const actions: Readonly<Record<string, () => void>> = {
    ArrowRight: () => (shiftKey ? playground.leap(1) : playground.walk(1)),
    ArrowLeft: () => (shiftKey ? playground.leap(-1) : playground.walk(-1)),
    Home: () => playground.seek(0),
    End: () => playground.seek(Infinity),
    " ": () => playground.togglePlay(),
  };
  const act = actions[key];
  if (
    act === undefined ||
    playground.run.value === undefined ||
    event.ctrlKey ||
    event.metaKey ||
    event.altKey
  )
    return;
  const busy = `input:not([type=range]), select, textarea${key === " " ? ", button, a, summary" : ""}`;
  if (target instanceof Element && target.matches(busy)) return;
  event.preventDefault();
  act();
}
