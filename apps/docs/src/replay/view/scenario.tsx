// The inputs of a run: seed, cluster and faults. `ScenarioView` shows the inputs of the current
// run, and `ScenarioForm` starts the next run.

import {
  allFaults,
  type FaultChoice,
  faultKinds,
  type Settings,
  type TimedAction,
} from "@quorate/simulator";
import type { JSX, TargetedSubmitEvent } from "preact";
import { useState } from "preact/hooks";
import type { PageProps } from "../playground.ts";
import { describeAction } from "../run/describe-action.ts";
import type { FinishedRun, RunOptions } from "../run/report.ts";
import { ambientFaults, faultGroups } from "./fault-words.ts";
import { milliseconds } from "./milliseconds.ts";

/**
 * The settings that all examples share. With seed 34, n3 wins the first election before any fault
 * begins.
 */
const calm = {
  seed: 34,
  nodes: 3,
  faults: "none",
  raft: {},
  snapshots: false,
  spares: 0,
  clients: 2,
} as const;
const crash = { fault: "crash", node: "n3" } as const;
const isolation = { fault: "isolate", links: ["n1>n3", "n3>n1", "n2>n3", "n3>n2"] } as const;

/** Short runs for a first visit. Each shows one behaviour. */
const examples: Readonly<Record<string, Partial<RunOptions>>> = {
  "A first election": { durationMs: 1000 },
  "The leader crashes": { durationMs: 3000, script: [{ ...crash, downMs: 1000, atMs: 1000 }] },
  "An old leader returns": {
    durationMs: 4000,
    script: [{ ...isolation, forMs: 1500, atMs: 1000 }],
  },
  "Too little time to recover": {
    durationMs: 2000,
    recoveryMs: 100,
    script: [{ ...crash, downMs: 200, atMs: 1950 }],
  },
};

/** The form for the next run. */
export function ScenarioForm({ playground }: PageProps): JSX.Element {
  const [preset, setPreset] = useState("swarm");
  const onSubmit = (event: TargetedSubmitEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    const number = (name: string): number => Number(form.get(name));
    const durationMs = number("seconds") * 1000;
    playground.start({
      seed: number("seed"),
      nodes: number("nodes"),
      durationMs,
      faults: faultsOf(form),
    });
  };
  return (
    <section class="choose" aria-label="Run a cluster">
      <h2>{playground.phase.type === "finished" ? "Run another" : "Run a cluster"}</h2>
      <p class="note">
        Choose an example, or enter your own seed. You can also open the link that a failed
        simulation prints.
      </p>
      <p class="examples">
        {Object.entries(examples).map(([title, options]) => (
          <button key={title} onClick={() => playground.start({ ...calm, ...options })}>
            {title}
          </button>
        ))}
      </p>
      <form onSubmit={onSubmit}>
        <div class="fields">
          <NumberField name="seed" label="Seed" value={1} max={Number.MAX_SAFE_INTEGER} />
          <NumberField name="nodes" label="Nodes" value={3} max={9} />
          <NumberField name="seconds" label="Seconds with faults" value={5} max={60} />
          <span>
            <label for="faults">Faults</label>
            <select
              id="faults"
              name="faults"
              onChange={(event) => setPreset(event.currentTarget.value)}
            >
              <option value="swarm">as the seed chooses</option>
              <option value="all">everything</option>
              <option value="none">none</option>
              <option value="chosen">chosen below</option>
            </select>
          </span>
          <button class="primary">Run</button>
        </div>
        {preset === "chosen" && <FaultChoices />}
      </form>
    </section>
  );
}

function NumberField({
  name,
  label,
  value,
  max,
}: {
  name: string;
  label: string;
  value: number;
  max: number;
}) {
  return (
    <label>
      {label}
      <input type="number" name={name} defaultValue={String(value)} min={1} max={max} required />
    </label>
  );
}

function FaultChoices(): JSX.Element {
  return (
    <div class="kinds">
      {Object.entries(faultGroups).map(([group, kinds]) => (
        <fieldset key={group}>
          <legend>{group}</legend>
          {Object.entries(kinds).map(([kind, words]) => (
            <label key={kind}>
              <input type="checkbox" name="kind" value={kind} /> {words}
            </label>
          ))}
        </fieldset>
      ))}
    </div>
  );
}

function faultsOf(form: FormData): FaultChoice {
  const preset = form.get("faults");
  if (preset === "swarm" || preset === "all" || preset === "none") return preset;
  const wanted = form.getAll("kind");
  const kinds = faultKinds.filter((kind) => wanted.includes(kind));
  return Object.fromEntries(kinds.map((kind) => [kind, allFaults[kind]]));
}

/** The scenario of a run. */
export function ScenarioView({ run }: { readonly run: FinishedRun }): JSX.Element {
  return (
    <section class="scenario" aria-label="Scenario">
      <h2>Scenario</h2>
      <dl>
        {Object.entries(factsOf(run.settings)).map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <Script script={run.script} />
    </section>
  );
}

function Script({ script }: { readonly script: readonly TimedAction[] }): JSX.Element {
  if (script.length === 0) return <p>No fault is scheduled.</p>;
  return (
    <details open={script.length <= 12}>
      <summary>Scheduled faults ({script.length})</summary>
      <ol class="script">
        {script.map((action, position) => (
          <li key={position}>
            <time>{milliseconds(action.atMs)}</time> <span>{describeAction(action)}</span>
          </li>
        ))}
      </ol>
    </details>
  );
}

function factsOf(settings: Settings): Readonly<Record<string, string>> {
  const { seed, nodes, spares, clients, thinkMs, durationMs, recoveryMs, faults, snapshots } =
    settings;
  const {
    preVote = true,
    leaderLease = true,
    checkQuorum = true,
    leaseReads = false,
  } = settings.raft;
  const switches = {
    PreVote: preVote,
    "leader lease": leaderLease,
    CheckQuorum: checkQuorum,
    "lease reads": leaseReads,
  };
  const protocol = Object.entries(switches).map(([name, isOn]) => `${name} ${isOn ? "on" : "off"}`);
  return {
    Seed: String(seed),
    Nodes: `${nodes}${spares > 0 ? ` and ${spares} spare` : ""}`,
    Clients: `${clients}, each pausing up to ${milliseconds(thinkMs)}`,
    Time: `${milliseconds(durationMs)} with faults, then ${milliseconds(recoveryMs)} to recover`,
    "Random faults": ambientFaults(faults).join("; ") || "none",
    Protocol: protocol.join(", "),
    Snapshots: snapshots
      ? `every ${snapshots.everyEntries} entries, ${snapshots.retainEntries} kept`
      : "never",
  };
}
