// The cluster page, as a response that any HTTP server can send.

export { pageResponse } from "./document.ts";
