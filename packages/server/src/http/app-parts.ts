// Finds the apps that a Hono app was put together from.
//
// Hono copies a nested app's routes and keeps no link to it, and an application nests its apps
// before we see any of them. So loading this module wraps the methods that combine apps and add
// routes. The wrappers only take notes, and don't change what any app does.

import { HonoBase } from "hono/hono-base";
import { SmartRouter } from "hono/router/smart-router";
import { findTargetHandler } from "hono/utils/handler";

type Route = HonoBase["routes"][number];

/** For each app, the apps that are nested in it or share its routes. */
const links = new WeakMap<HonoBase, Set<HonoBase>>();
/** For each of Hono's default routers, the overrides that we've seen being added to it. */
const seenOverrides = new WeakMap<object, Route["handler"][]>();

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

const routers: SmartRouter<[Route["handler"], Route]> = SmartRouter.prototype;
const { add } = routers;

routers.add = function (method, path, entry) {
  add.call(this, method, path, entry);
  // Hono isn't the only possible user of its routers, so `entry` could be anything.
  if (!isOverride(entry?.[0])) return;
  seenOverrides.set(this, [...(seenOverrides.get(this) ?? []), entry[0]]);
};

/**
 * Returns true if `methodOverride` was added to any part before this module loaded. It might then
 * send requests to a nested app that we can't find.
 */
export function hasEarlyOverride(app: HonoBase): boolean {
  return partsOf(app)
    .values()
    .filter(({ router }) => router instanceof SmartRouter)
    .some(({ router, routes }) => {
      const seen = seenOverrides.get(router) ?? [];
      return routes.some(({ handler }) => isOverride(handler) && !seen.includes(handler));
    });
}

/** Returns the app and all of its parts, however deeply they're nested. */
export function partsOf(app: HonoBase): ReadonlySet<HonoBase> {
  const parts = new Set([app]);
  // Iterating over a set also visits the items that are added along the way.
  for (const part of parts) for (const linked of links.get(part) ?? []) parts.add(linked);
  return parts;
}

function isOverride(handler: Route["handler"]): boolean {
  return typeof handler === "function" && findTargetHandler(handler).name === "methodOverride";
}

function link(app: HonoBase, part: HonoBase): void {
  links.set(app, (links.get(app) ?? new Set<HonoBase>()).add(part));
}
