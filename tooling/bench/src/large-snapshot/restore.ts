// Restores the `archive-snapshot` benchmark's archive, and prints the peak resident memory in MiB.
//
// Usage: `restore ARCHIVE_DIRECTORY DATA_DIRECTORY [KEY]`
import { directoryArchive } from "@quorate/archive-directory";
import { restoreCluster } from "@quorate/raft";
import { files } from "@quorate/storage-file";
import { takePeakMiB } from "../peak-memory.ts";

const [archive = "", data = "", archiveKey] = process.argv.slice(2);
await restoreCluster({ from: directoryArchive(archive), archiveKey, into: files(data), id: "n1" });
console.log(takePeakMiB());
