// Renders a moment in a story as a standalone SVG file. The image has an opaque background so that
// it's legible in both light and dark themes.
import { type Arrow, tipOf } from "../stage/drawing/arrows.ts";
import { boxAround, drawingOf, LINE_HEIGHT } from "../stage/drawing/drawing.ts";
import type { DrawnLink, DrawnNode, Label } from "../stage/drawing/drawing.ts";
import { type Box, HEIGHT, NODE_RADIUS, type Point, WIDTH } from "../stage/drawing/geometry.ts";
import { cellOf, type LogCell, shownIndexes } from "../stage/drawing/log-cells.ts";
import type { Moment } from "../stage/drawing/moment.ts";

type Attributes = Readonly<Record<string, string | number>>;

const tones = { ink: "#1d2329", good: "#0b655e", vote: "#824f00", data: "#1f4fae", bad: "#ab2417" };
const PAPER = "#fff";
const RULE = "#c9ced4";
const ROW_HEIGHT = 22;
const MARGIN = 10;
const HEXAGON = "M0-36 31-18V18L0 36-31 18V-18z";
const dashed = { "stroke-dasharray": "3 3" };

export function svgOf(moment: Moment): string {
  const { client, nodes, links, arrows, labels } = drawingOf(moment);
  const hasLogs = moment.known.includes("log");
  const width = WIDTH + 2 * MARGIN;
  const height = HEIGHT + 2 * MARGIN + (hasLogs ? ROW_HEIGHT * (nodes.length + 1) : 0);
  const parts = [
    tag("rect", { x: -MARGIN, y: -MARGIN, width, height, rx: 8, fill: PAPER, stroke: RULE }),
    ...links.flatMap(drawLink),
    ...labels.map(drawTether),
    ...arrows.flatMap(drawArrow),
    rectangle(client, { fill: tones.ink }),
    ...text(client, [moment.texts.client], PAPER),
    ...nodes.flatMap((node) => drawNode(node, moment)),
    ...labels.flatMap(({ box, lines, tone }) => card(box, lines, tones[tone])),
    ...(hasLogs ? drawLogs(moment) : []),
  ];
  const root = {
    xmlns: "http://www.w3.org/2000/svg",
    viewBox: `${-MARGIN} ${-MARGIN} ${width} ${height}`,
    width: 1.2 * width,
    height: 1.2 * height,
    "font-family": "Helvetica, Arial, sans-serif",
    "font-size": 11,
    "text-anchor": "middle",
  };
  return `${tag("svg", root, `\n${parts.join("\n")}\n`)}\n`;
}

function drawLink({ from, to, dot, isCut }: DrawnLink): readonly string[] {
  if (!isCut) return [line(from, to, { stroke: RULE, "stroke-width": 2 })];
  const cross = { d: "M-5-5 5 5M5-5-5 5", transform: moveTo(dot), "stroke-width": 2.5 };
  const stroke = tones.bad;
  return [line(from, to, { stroke, "stroke-dasharray": "1 5" }), tag("path", { ...cross, stroke })];
}

function drawTether({ box, head, middle, packet, tone }: Label): string {
  return line(box, packet ? head : middle, { stroke: tones[tone], "stroke-width": 0.5 });
}

function drawArrow(arrow: Arrow): readonly string[] {
  const { tail, head, tone, isLost } = arrow;
  return [
    line(tail, head, { stroke: tones[tone], "stroke-width": 1.5, ...(isLost && dashed) }),
    tag("path", { ...tipOf(arrow), fill: tones[tone] }),
  ];
}

function drawNode(node: DrawnNode, { texts }: Moment): readonly string[] {
  const { x, y, role, badge } = node;
  const circle = {
    r: NODE_RADIUS - 1.5,
    transform: `${moveTo(node)} rotate(-90)`,
    "stroke-width": 3,
  };
  const looks = {
    follower: { fill: "#f5f6f7", stroke: RULE },
    stopped: { fill: PAPER, stroke: tones.bad, ...dashed },
    candidate: { fill: "#fdf1d7", stroke: RULE },
    preCandidate: { fill: "#fdf1d7", stroke: RULE },
  };
  const timer = `${Math.round(node.timerShare * 2 * Math.PI * circle.r)} 999`;
  const pill = (offset: number, words: string) => {
    return card(boxAround({ x, y: y + offset }, [words]), [words], tones.ink);
  };
  return [
    role === "leader"
      ? tag("path", { d: HEXAGON, transform: moveTo(node), fill: tones.good })
      : tag("circle", { ...circle, ...looks[role] }),
    tag("circle", { ...circle, fill: "none", stroke: "#525c66", "stroke-dasharray": timer }),
    ...text(node, [node.id, ...node.lines], role === "leader" ? PAPER : tones.ink),
    ...(badge === undefined ? [] : pill(NODE_RADIUS, badge)),
    ...(node.hasLease ? pill(-NODE_RADIUS, texts.lease) : []),
  ];
}

function drawLogs(moment: Moment): readonly string[] {
  const indexes = shownIndexes(moment);
  const head = [moment.texts.logs, ...indexes.map(String)];
  const rows = moment.cluster.nodes.flatMap((node, row) => {
    const cells = indexes.flatMap((index, column) => {
      return drawCell(cellOf(node, index, moment), boxInTable(row + 1, column + 1));
    });
    return text(boxInTable(row + 1, 0), [node.id], tones.ink).concat(cells);
  });
  return [...head.flatMap((name, at) => text(boxInTable(0, at), [name], tones.ink)), ...rows];
}

function boxInTable(row: number, column: number): Box {
  return { x: 12 + 58 * column, y: HEIGHT + ROW_HEIGHT * (row + 0.5), width: 55, height: 19 };
}

function drawCell(cell: LogCell | undefined, box: Box): readonly string[] {
  if (cell === undefined) return [];
  const colour = [tones.ink, tones.good, tones.data, tones.vote][(cell.term ?? 0) % 4] ?? tones.ink;
  const look = cell.isUncommitted
    ? { fill: PAPER, ...dashed }
    : { fill: colour, "fill-opacity": 0.2 };
  const term = cell.term === undefined ? "" : tag("tspan", { "font-size": 8 }, `${cell.term} · `);
  return [rectangle(box, { stroke: colour, ...look }), ...text(box, [term + cell.text], tones.ink)];
}

function card(box: Box, lines: readonly string[], colour: string): readonly string[] {
  return [rectangle(box, { fill: PAPER, stroke: colour }), ...text(box, lines, colour)];
}

function text({ x, y }: Point, lines: readonly string[], fill: string): readonly string[] {
  const firstY = y + 4 - (LINE_HEIGHT * (lines.length - 1)) / 2;
  return lines.map((words, at) => tag("text", { x, y: firstY + LINE_HEIGHT * at, fill }, words));
}

function rectangle({ x, y, width, height }: Box, look: Attributes): string {
  return tag("rect", { x: x - width / 2, y: y - height / 2, width, height, rx: 4, ...look });
}

function line(from: Point, to: Point, look: Attributes): string {
  return tag("line", { x1: from.x, y1: from.y, x2: to.x, y2: to.y, ...look });
}

function moveTo({ x, y }: Point): string {
  return `translate(${x.toFixed(1)} ${y.toFixed(1)})`;
}

function tag(name: string, attributes: Attributes, content = ""): string {
  const pairs = Object.entries(attributes).map(([key, value]) => {
    return `${key}="${typeof value === "number" ? Number(value.toFixed(1)) : value}"`;
  });
  return `<${name} ${pairs.join(" ")}>${content}</${name}>`;
}
