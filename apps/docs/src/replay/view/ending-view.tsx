// Shows whether the run is in progress, was rejected, passed or failed. Text and a symbol carry the
// result, so that it does not depend on colour.

import type { ComponentChildren, JSX } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { PageProps } from "../playground.ts";
import type { Ending } from "../run/report.ts";
import { milliseconds } from "./milliseconds.ts";

export function EndingView({ playground }: PageProps): JSX.Element {
  const place = useRef<HTMLDivElement>(null);
  const phase = playground.phase;
  // The form that starts a run is at the end of the page. Move the view and the focus up to the
  // result, where Space plays the run.
  useLayoutEffect(() => {
    if (phase.type !== "idle") place.current?.focus();
  }, [phase.type]);
  return (
    <div role="status" class="status" tabIndex={-1} ref={place}>
      {phase.type === "running" && (
        <div class="ending">
          <h2>Running</h2>
          <p>
            {milliseconds(phase.atMs)} of virtual time so far.{" "}
            <button onClick={() => playground.stop()}>Stop</button>
          </p>
        </div>
      )}
      {phase.type === "rejected" && (
        <div class="ending broken">
          <Verdict sign="!" title="This cannot be run" text={phase.message} />
        </div>
      )}
      {phase.type === "finished" && (
        <div class={`ending ${phase.run.ending.type}`}>
          {verdictOf(phase.run.ending)}
          <p class="note">
            Seed {phase.run.settings.seed}. This page always runs the state machine{" "}
            <code>registers()</code>. To reproduce a failure of another state machine, run the test
            that printed the link.
          </p>
          <CopyLink playground={playground} />
        </div>
      )}
    </div>
  );
}

function verdictOf(ending: Ending): JSX.Element {
  if (ending.type === "broken") {
    const text = `After ${milliseconds(ending.atMs)}: ${ending.finding}`;
    return <Verdict sign="✗" title={`${ending.property} does not hold`} text={text} />;
  }
  const { committed, simulatedMs, recoveryMs, operations, traceHash } = ending;
  const text = [
    `${committed} entries committed in ${milliseconds(simulatedMs)}; `,
    `${operations.ok} of ${operations.invoked} operations completed, `,
    `${operations.unknown} with unknown outcome; `,
    `recovered ${milliseconds(recoveryMs)} after the last fault. Trace `,
    <code key="trace">{traceHash}</code>,
  ];
  return <Verdict sign="✓" title="Every property held" text={text} />;
}

function Verdict({
  sign,
  title,
  text,
}: {
  sign: string;
  title: string;
  text: ComponentChildren;
}): JSX.Element {
  return (
    <>
      <h2>
        <Sign>{sign}</Sign> {title}
      </h2>
      <p>{text}</p>
    </>
  );
}

function CopyLink({ playground }: PageProps): JSX.Element {
  const [link, setLink] = useState<{ readonly text: string; readonly note: string } | undefined>(
    undefined,
  );
  const copy = async (): Promise<void> => {
    const text = await playground.link();
    if (text === undefined) return;
    try {
      await navigator.clipboard.writeText(text);
      setLink({ text, note: "Copied." });
    } catch {
      // A page without a secure origin has no clipboard.
      setLink({ text, note: "Copy it from here:" });
    }
  };
  return (
    <p class="copy">
      <button onClick={() => void copy()}>Copy link</button>
      {link !== undefined && (
        <>
          <span>{link.note}</span>
          <input
            readOnly
            aria-label="Link to this run"
            value={link.text}
            onFocus={(event) => event.currentTarget.select()}
          />
        </>
      )}
    </p>
  );
}

/** A decorative sign; the text beside it has the same meaning. */
export function Sign({ children }: { readonly children: string }): JSX.Element {
  return (
    <span class="sign" aria-hidden="true">
      {children}
    </span>
  );
}
