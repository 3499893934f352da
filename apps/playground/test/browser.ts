// Builds the playground and serves it on a free port.
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { extname, join, normalize } from "node:path";
import { type Page, type PageOptions, visit } from "@quorate/programs/browser";
import { build } from "vite";
import { vi } from "vitest";

const root = join(import.meta.dirname, "..");

/** Builds the playground into a new folder. `pages` names HTML files of this package. */
export async function buildPages(
  pages: readonly string[] = ["index.html"],
): Promise<{ folder: string } & AsyncDisposable> {
  const folder = await mkdtemp(join(tmpdir(), "quorate-playground-"));
  const input = pages.map((page) => join(root, page));
  // Under Vitest's NODE_ENV, Vite would make a development build, which users never get.
  vi.stubEnv("NODE_ENV", "production");
  await build({
    root,
    logLevel: "warn",
    build: { outDir: folder, emptyOutDir: true, rolldownOptions: { input } },
  });
  return { folder, [Symbol.asyncDispose]: () => rm(folder, { recursive: true, force: true }) };
}

/** A server with the built pages. */
export class Stage implements AsyncDisposable {
  readonly #release: AsyncDisposableStack;
  readonly address: string;

  private constructor(address: string, release: AsyncDisposableStack) {
    this.#release = release;
    this.address = address;
  }

  static async open(pages?: readonly string[]): Promise<Stage> {
    await using stack = new AsyncDisposableStack();
    const { folder } = stack.use(await buildPages(pages));
    const address = await serve(folder, stack);
    return new Stage(address, stack.move());
  }

  /** Opens a new page at a path of the server, such as `#v1.…`. */
  page(path = "", options: PageOptions = {}): Promise<{ page: Page; complaints: string[] }> {
    return visit(`${this.address}${path}`, options);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#release.disposeAsync();
  }
}

const types: Readonly<Record<string, string>> = {
  ".html": "text/html",
  ".js": "text/javascript",
  ".css": "text/css",
};

/** Serves a folder as any web server would. */
async function serve(folder: string, stack: AsyncDisposableStack): Promise<string> {
  const server = createServer((request, response) => {
    const { pathname } = new URL(request.url ?? "/", "http://localhost");
    const path = normalize(pathname === "/" ? "/index.html" : pathname);
    readFile(join(folder, path)).then(
      (content) =>
        response
          .writeHead(200, { "content-type": types[extname(path)] ?? "text/plain" })
          .end(content),
      () => response.writeHead(404).end(),
    );
  });
  await new Promise<void>((resolve) => void server.listen(0, "127.0.0.1", () => resolve()));
  stack.defer(() => void server.close());
  // A server that listens on a port has this kind of address.
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}
