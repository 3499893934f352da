// Exports the dashboard as a `Response` that any HTTP server can send.

export { pageResponse } from "./document.ts";
