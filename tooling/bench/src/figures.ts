// Turns measurements into the report's figures, and judges each comparison as a win or a loss.
import { median, medianRatio, rounded, type Series } from "./measure.ts";
import { isOtherSystem, type Row, sections } from "./rows.ts";

export type Outcome = "win" | "loss" | "tie";

export interface Figure {
  readonly title: string;
  readonly unit: string;
  /** True if higher values are better. */
  readonly isRate: boolean;
  readonly value: number;
  readonly other?: {
    readonly label: string;
    readonly value: number;
    /** False if the baseline is another Quorate configuration. */
    readonly isOtherSystem: boolean;
  };
  /** Quorate's value divided by the baseline. Omitted if the baseline is missing or 0. */
  readonly ratio?: number;
  /** Present whenever `ratio` is. */
  readonly outcome?: Outcome;
}

/** A result has to be better or worse by more than this factor, or it's a tie. */
const TIE_FACTOR = 1.05;

/** Returns the report's figures, skipping any row whose result or baseline wasn't measured. */
export function figuresOf(all: readonly Series[]): readonly Figure[] {
  return sections.flatMap(({ prefix, rows }) => {
    const find = (wanted: string) => all.find(({ name }) => name === prefix + wanted);
    return rows.flatMap((row) => figureOf(row, find) ?? []);
  });
}

function figureOf(
  { title, of, against, by = median }: Row,
  find: (name: string) => Series | undefined,
): Figure | undefined {
  const ours = find(of);
  if (ours === undefined) return undefined;
  const { unit, samples } = ours;
  const figure = { title, unit, isRate: unit.endsWith("/s"), value: rounded(by(samples)) };
  if (against === undefined) return figure;

  const [label, theirName] = against;
  const theirs = find(theirName)?.samples;
  if (theirs === undefined) return undefined;
  const other = { label, value: rounded(by(theirs)), isOtherSystem: isOtherSystem(label) };
  if (other.value === 0) return { ...figure, other };
  const ratioOfValues = figure.value / other.value;
  const ratio = by === median ? medianRatio({ ours: samples, theirs }) : ratioOfValues;
  const outcome = outcomeOf(figure, [ratio, ratioOfValues]);
  return { ...figure, other, ratio: rounded(ratio), outcome };
}

/**
 * The median of the rounds' ratios can disagree with the ratio of the medians when a result is
 * close. Readers see both, so it's only a win or a loss if they agree.
 */
function outcomeOf({ isRate }: Figure, ratios: readonly number[]): Outcome {
  const advantages = ratios.map((ratio) => (isRate ? ratio : 1 / ratio));
  if (advantages.every((advantage) => advantage > TIE_FACTOR)) return "win";
  if (advantages.every((advantage) => advantage < 1 / TIE_FACTOR)) return "loss";
  return "tie";
}
