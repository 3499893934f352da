// Lists the diagrams in docs/raft.md. There's one for each story step that sets `picture`.
import type { Locale } from "../site/addresses.ts";
import type { Moment } from "../stage/drawing/moment.ts";
import { textsIn } from "../stage/texts.ts";
import { knownAt } from "../story/known.ts";
import { clusterBefore } from "../story/running-move.ts";
import { chapters } from "../story/stories.ts";
import type { Scene } from "../story/story.ts";

/** Returns a diagram's path relative to docs/. */
export function picturePath(name: string, locale: Locale): string {
  return `raft-pictures/${name}${locale === "en" ? "" : ".zh-CN"}.svg`;
}

/** Returns each diagram's path, relative to the repository root, and the moment it shows. */
export function picturesIn(locale: Locale): readonly { path: string; moment: Moment }[] {
  const scenes = chapters(locale).flatMap((chapter) => chapter.scenes);
  return scenes.flatMap((scene) =>
    scene.steps.flatMap(({ picture }, at) => {
      if (picture === undefined) return [];
      return { path: `docs/${picturePath(picture, locale)}`, moment: momentAt(scene, at, locale) };
    }),
  );
}

/** Returns the state of the scene at the point where a step's caption appears. */
export function momentAt(scene: Scene, position: number, locale: Locale): Moment {
  const cluster = clusterBefore(scene, position + 1);
  return {
    cluster,
    now: cluster.now,
    known: knownAt(scene, position),
    step: scene.steps[position],
    texts: textsIn(locale),
  };
}
