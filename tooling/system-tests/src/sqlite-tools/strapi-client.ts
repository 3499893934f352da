// A client for the API behind Strapi's admin panel, and a simulated user who edits articles with
// it.

export type User = { readonly email: string; readonly password: string };
type Fields = { readonly title?: string; readonly body?: string };
type Article = Fields & { readonly documentId: string };

const ARTICLES = "content-manager/collection-types/api::article.article";
/**
 * A leader change makes a few edits fail, but more than this many in a row means the node is stuck.
 */
const MAX_FAILURES = 10;

export class StrapiClient {
  readonly #url: string;
  readonly #token: string;

  static async signIn(url: string, user: User): Promise<StrapiClient> {
    const { token } = Object(await send(`${url}/admin/login`, { method: "POST", body: user }));
    return new StrapiClient({ url, token });
  }

  constructor({ url, token }: { url: string; token: string }) {
    this.#url = `${url}/${ARTICLES}`;
    this.#token = token;
  }

  async create(body: Fields): Promise<Article> {
    return Object(await send(this.#url, { method: "POST", token: this.#token, body }));
  }

  async update(documentId: string, body: Fields): Promise<Article> {
    const request = { method: "PUT", token: this.#token, body };
    return Object(await send(`${this.#url}/${documentId}`, request));
  }

  async read(documentId: string): Promise<Article> {
    return Object(await send(`${this.#url}/${documentId}`, { method: "GET", token: this.#token }));
  }
}

export class Editor {
  /**
   * Edits never overwrite each other's fields, so all of these must still be present at the end.
   */
  readonly acknowledged: Article[] = [];
  readonly #client: StrapiClient;
  #attempts = 0;

  constructor(client: StrapiClient) {
    this.#client = client;
  }

  /** Creates an article and then adds its body, repeating until `count` articles have succeeded. */
  async edit(count: number): Promise<void> {
    let done = 0;
    let failures = 0;
    while (done < count) {
      try {
        await this.#editArticle();
        done += 1;
        failures = 0;
      } catch (error) {
        failures += 1;
        if (failures > MAX_FAILURES) throw error;
      }
    }
  }

  async editUntil(end: Promise<unknown>): Promise<void> {
    const ended = new AbortController();
    const abort = () => ended.abort();
    end.then(abort, abort);
    while (!ended.signal.aborted) await this.edit(1);
  }

  async #editArticle(): Promise<void> {
    this.#attempts += 1;
    const title = `Title ${this.#attempts}`;
    const body = `Body ${this.#attempts}`;
    const { documentId } = await this.#client.create({ title });
    this.acknowledged.push({ documentId, title });
    await this.#client.update(documentId, { body });
    this.acknowledged.push({ documentId, body });
  }
}

async function send(
  url: string,
  { method, token, body }: { method: string; token?: string; body?: object },
): Promise<unknown> {
  // Disable keep-alive, because Strapi could close an idle connection just as the test reuses it.
  const headers = new Headers({ "content-type": "application/json", connection: "close" });
  if (token !== undefined) headers.set("authorization", `Bearer ${token}`);
  const response = await fetch(url, { method, headers, body: JSON.stringify(body) });
  const text = await response.text();
  if (!response.ok) throw new Error(`${method} ${url}: ${response.status} ${text}`);
  return JSON.parse(text).data;
}
