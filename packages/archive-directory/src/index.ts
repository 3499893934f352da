// The public API of @quorate/archive-directory.

export { directoryArchive } from "./directory-archive.ts";
