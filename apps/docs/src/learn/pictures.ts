// The pictures of docs/raft.md: one for each step that a story marks with `picture`.
import type { Locale } from "../site/addresses.ts";
import type { Moment } from "../stage/drawing/moment.ts";
import { textsIn } from "../stage/texts.ts";
import { knownAt } from "../story/known.ts";
import { clusterBefore } from "../story/running-move.ts";
import { chapters } from "../story/stories.ts";
import type { Scene } from "../story/story.ts";

/** Returns the path of a picture, relative to docs/. */
export function picturePath(name: string, locale: Locale): string {
  return `raft-pictures/${name}${locale === "en" ? "" : ".zh-CN"}.svg`;
}

/** Returns what each picture shows, and its path from the root of the repository. */
export function picturesIn(locale: Locale): readonly { path: string; moment: Moment }[] {
  const scenes = chapters(locale).flatMap((chapter) => chapter.scenes);
  return scenes.flatMap((scene) =>
    scene.steps.flatMap(({ picture }, at) => {
      if (picture === undefined) return [];
      return { path: `docs/${picturePath(picture, locale)}`, moment: momentAt(scene, at, locale) };
    }),
  );
}

/** Returns the moment at which the caption of a step appears. */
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
