// Defines the <raft-stage> custom element, which animates the scenes in its `data-scenes`
// attribute.
import { render } from "preact";
import { localeOf } from "../site/addresses.ts";
import type { Scene } from "../story/story.ts";
import { Player } from "./player.ts";
import { textsIn } from "./texts.ts";
import { Showcase } from "./view/showcase.tsx";
import { Stage } from "./view/stage.tsx";
import type { Controls } from "./view/controls.ts";

/**
 * Background tabs don't get animation frames, so cap the time per frame to stop the story from
 * skipping ahead when the reader comes back.
 */
const MAX_FRAME_MS = 100;

class RaftStage extends HTMLElement {
  #isVisible = false;
  #frame = 0;
  readonly #observer = new IntersectionObserver((entries) => {
    this.#isVisible = entries.at(-1)?.isIntersecting ?? false;
  });

  connectedCallback(): void {
    const { page, scenes = "[]" } = this.dataset;
    const isStill = matchMedia("(prefers-reduced-motion: reduce)").matches;
    const options = { isStill, runsOn: page !== "chapter" };
    const player = new Player(JSON.parse(scenes) as Scene[], options);
    const View = page === "home" ? Showcase : Stage;
    const draw = () => render(<View {...controls} />, this);
    const controls: Controls = {
      player,
      texts: textsIn(localeOf(document.documentElement.lang)),
      update: (change) => {
        change();
        draw();
      },
    };
    this.replaceChildren();
    draw();
    this.#observer.observe(this);
    this.#animate(player, draw, performance.now());
  }

  disconnectedCallback(): void {
    this.#observer.disconnect();
    cancelAnimationFrame(this.#frame);
  }

  #animate(player: Player, draw: () => void, previousAt: number): void {
    this.#frame = requestAnimationFrame((at) => {
      // Pause while the stage is scrolled out of view or the search dialog is open.
      const isWatched = this.#isVisible && document.querySelector("dialog[open]") === null;
      const frameMs = Math.min(Math.max(at - previousAt, 0), MAX_FRAME_MS);
      if (isWatched && player.advance(frameMs)) draw();
      this.#animate(player, draw, at);
    });
  }
}

customElements.define("raft-stage", RaftStage);
