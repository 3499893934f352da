// A line of progress that's redrawn in place on a terminal.

import { escapeLine } from "@quorate/contracts/internal";

const ERASE_LINE = "\r\u001B[K";

export class ProgressLine {
  readonly #draw: (text: string) => void;
  #isShown = false;

  constructor(draw: (text: string) => void) {
    this.#draw = draw;
  }

  show(text: string): void {
    this.#draw(ERASE_LINE + escapeLine(text));
    this.#isShown = true;
  }

  /** Removes the line, so that other output can take its place. */
  erase(): void {
    if (this.#isShown) this.#draw(ERASE_LINE);
    this.#isShown = false;
  }

  /** Leaves the line on the screen, and moves below it. */
  keep(): void {
    if (this.#isShown) this.#draw("\n");
    this.#isShown = false;
  }
}
