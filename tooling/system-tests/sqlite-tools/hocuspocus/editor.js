// Continuously edits one document on the server whose URL is given as the argument. Each connection
// starts from an empty document, because reusing the old copy would resend its edits and hide any
// that the server had lost.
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
