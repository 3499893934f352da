// Your SQLite, in your process, on three machines.

export { PAGE_BYTES } from "./pages/page.ts";
