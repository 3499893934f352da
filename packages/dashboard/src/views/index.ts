// The Preact views that the cluster page shares with the playground. Their styles are in
// `views.css`.

export { Lanes } from "./lanes.tsx";
export { Ring, type RingLink, type RingNode } from "./ring.tsx";
export { markSvg } from "../mark.ts";
