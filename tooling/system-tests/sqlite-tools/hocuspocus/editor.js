// Keeps editing one document at the URL in the argument. Each connection begins with an empty copy,
// because an old copy would send its edits again, and so hide their loss.
import { randomUUID } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";
import { HocuspocusProvider } from "@hocuspocus/provider";

for (;;) {
  const closed = Promise.withResolvers();
  const url = process.argv[2];
  const provider = new HocuspocusProvider({ url, name: "notes", onClose: closed.resolve });
  const timer = setInterval(() => {
    if (provider.isSynced) provider.document.getArray("edits").push([randomUUID()]);
  }, 50);
  await closed.promise;
  clearInterval(timer);
  provider.destroy();
  await pause(500);
}
