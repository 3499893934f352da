// Opens a watch over HTTP, and reads its events.

import type { FakeService } from "./fake-service.ts";

/** Reads the events of a stream, without comments. */
class Events {
  readonly #reader: ReadableStreamDefaultReader<Uint8Array> | undefined;

  constructor({ body }: Response) {
    this.#reader = body?.getReader();
  }

  /** Resolves with the next event; undefined at the end of the stream. */
  async next(): Promise<unknown> {
    for (;;) {
      const part = await this.#reader?.read();
      if (part === undefined || part.done) return undefined;
      const [id, data = ""] = new TextDecoder().decode(part.value).split("\ndata: ");
      if (id !== ":\n\n") return { id, data: JSON.parse(data) };
    }
  }

  async leave(): Promise<void> {
    await this.#reader?.cancel();
  }
}

export async function watch(
  service: FakeService,
  query: string,
  headers: Record<string, string> = {},
): Promise<Events> {
  return new Events(
    await service.handle(new Request(`http://node.test/v1/watch?${query}`, { headers })),
  );
}
