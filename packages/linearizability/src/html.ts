// Renders a counterexample as an HTML timeline, with a lane for each process and a bar for each
// operation. Markers show the longest valid order and where it gets stuck.

import type { Counterexample } from "./counterexample.ts";
import { describeCall, describeCounterexample } from "./describe.ts";

const laneHeight = 46;
const columnWidth = 90;
const left = 100;
const top = 40;

/**
 * Renders a counterexample as a self-contained HTML page that doesn't use scripts or external
 * resources.
 */
export function drawCounterexample(counterexample: Counterexample): string {
  // This comes first because it also validates the argument.
  const description = describeCounterexample(counterexample);
  const { key, model, operations, order, stuckAt } = counterexample;
  const ofKey = key === undefined ? "" : `, key ${JSON.stringify(key)}`;
  const title = `Not linearizable: ${model}${ofKey}`;
  const processes = ascending(operations.map(({ operation }) => operation.process));
  // Space calls and returns evenly rather than to scale. With a real time axis, one long gap would
  // squash all the bars together.
  const positions = ascending(
    operations.flatMap(({ operation: { called, returned = called } }) => [called, returned]),
  );
  const columns = new Map(
    positions.map((position, column) => [position, left + column * columnWidth]),
  );
  const width = left + (positions.length + 1) * columnWidth;
  const height = top + processes.length * laneHeight + 20;
  const xOf = (position = Infinity): number => columns.get(position) ?? width - 10;
  const bars = operations.map(({ operation, text }, index) => {
    const { called, returned, process } = operation;
    const place = 1 + order.findIndex((step) => step.operation === index);
    const x = xOf(called);
    const y = top + processes.indexOf(process) * laneHeight + 6;
    const size = `width="${Math.max(12, xOf(returned) - x)}" height="${laneHeight - 12}"`;
    const marks = [
      returned === undefined && "open",
      place > 0 && "placed",
      index === stuckAt && "stuck",
    ];
    const classes = ["operation", ...marks].filter(Boolean).join(" ");
    return [
      `<g class="${classes}"><title>${escape(`${describeCall(operation)}: ${text}`)}</title>`,
      `<rect class="bar" x="${x}" y="${y}" ${size} rx="4"/>`,
      `<text x="${x + 16}" y="${y + 21}">${escape(shorten(`${index + 1}. ${text}`))}</text>`,
      place > 0 ? `<circle class="place" cx="${x + 4}" cy="${y}" r="9"/>` : "",
      place > 0 ? `<text class="number" x="${x + 4}" y="${y + 4}">${place}</text></g>` : "</g>",
    ].join("");
  });
  const stuck = operations[stuckAt]?.operation.returned;
  return `<!doctype html>
<html lang="en"><head><meta charset="utf-8"><title>${escape(title)}</title>
<style>${style}</style></head><body>
<h1>${escape(title)}</h1>
<p>Time runs from left to right, and each bar extends from an operation's call to its return. An
 open-ended bar means that the outcome is unknown. The circled numbers show the longest valid order,
 and the red line marks the return where that order gets stuck.</p>
<div class="scroll">
<svg width="${width}" height="${height}" role="img" aria-label="${escape(title)}">
${[...processes.map((process, lane) => drawLane(process, lane, width)), ...bars].join("\n")}
${stuck === undefined ? "" : drawStuck(xOf(stuck), height)}
</svg></div>
<pre>${escape(description)}</pre>
</body></html>
`;
}

const style = [
  "body{font:14px/1.5 system-ui,sans-serif;margin:2rem;color:#1b1f24;background:#fff}",
  ".scroll{overflow-x:auto;border:1px solid #d0d7de;border-radius:6px}",
  ".lane{stroke:#d0d7de}.process{fill:#57606a}",
  ".bar{fill:#ddf4ff;stroke:#0969da}.placed .bar{fill:#dafbe1;stroke:#1a7f37}",
  ".stuck .bar{fill:#ffebe9;stroke:#cf222e}.open .bar{stroke-dasharray:5 3}",
  ".place{fill:#1a7f37}.number{fill:#fff;text-anchor:middle;font-size:11px}",
  ".cut{stroke:#cf222e;stroke-width:2;stroke-dasharray:3 3}.cut-label{fill:#cf222e}",
  "pre{background:#f6f8fa;padding:1rem;border-radius:6px;overflow-x:auto}text{font-size:12px}",
].join("");

function ascending(numbers: readonly number[]): readonly number[] {
  return [...new Set(numbers)].toSorted((one, other) => one - other);
}

function drawLane(process: number, lane: number, width: number): string {
  const y = top + lane * laneHeight + laneHeight / 2;
  const line = `<line class="lane" x1="${left}" y1="${y}" x2="${width}" y2="${y}"/>`;
  return `${line}<text class="process" x="8" y="${y + 4}">process ${process}</text>`;
}

function drawStuck(x: number, height: number): string {
  const line = `<line class="cut" x1="${x}" y1="${top - 16}" x2="${x}" y2="${height}"/>`;
  return `${line}<text class="cut-label" x="${x + 4}" y="${top - 8}">stuck here</text>`;
}

function shorten(text: string): string {
  return text.length <= 60 ? text : `${text.slice(0, 57)}...`;
}

function escape(text: string): string {
  const entities: Record<string, string> = {
    "&": "&amp;",
    "<": "&lt;",
    ">": "&gt;",
    '"': "&quot;",
    "'": "&#39;",
  };
  return text.replaceAll(/[&<>"']/g, (character) => entities[character] ?? character);
}
