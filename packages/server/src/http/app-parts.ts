// Finds the apps that a Hono app was put together from.
//
// Hono copies a nested app's routes and keeps no link to it, and an application nests its apps
// before we see any of them. So loading this module wraps the two methods that combine apps. The
// wrappers only take notes, and don't change what any app does. For apps that were nested earlier
// than that, see unknown-parts.ts.

import { HonoBase } from "hono/hono-base";

/** For each app, the apps that are nested in it or share its routes. */
const links = new WeakMap<HonoBase, Set<HonoBase>>();

const methods: Record<"route" | "basePath", (this: HonoBase, ...args: never[]) => HonoBase> =
  HonoBase.prototype;
const { route, basePath } = methods;

methods.route = function (...args) {
  const result = route.apply(this, args);
  link(this, args[1] as never);
  return result;
};

methods.basePath = function (...args) {
  const copy = basePath.apply(this, args);
  link(this, copy);
  link(copy, this);
  return copy;
};

/** Returns the app and all of its parts, however deeply they're nested. */
export function partsOf(app: HonoBase): ReadonlySet<HonoBase> {
  const parts = new Set([app]);
  // Iterating over a set also visits the items that are added along the way.
  for (const part of parts) for (const linked of links.get(part) ?? []) parts.add(linked);
  return parts;
}

function link(app: HonoBase, part: HonoBase): void {
  links.set(app, (links.get(app) ?? new Set<HonoBase>()).add(part));
}
