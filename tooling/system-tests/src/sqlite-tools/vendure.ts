// A client of the admin API of Vendure, and a user who edits products with it.

type Product = { readonly id: string; readonly name: string; readonly enabled?: boolean };

/** A change of the leader fails a few edits. After more in a row, the node is stuck. */
const MAX_FAILURES = 10;

export class Editor {
  /** The facts that the shop has acknowledged about each product. */
  readonly acknowledged: Product[] = [];
  readonly #admin: ShopAdmin;
  readonly #name: string;
  #attempts = 0;

  constructor(admin: ShopAdmin, name: string) {
    this.#admin = admin;
    this.#name = name;
  }

  /** Creates and disables products, until that has succeeded `count` times. */
  async edit(count: number): Promise<void> {
    let done = 0;
    let failures = 0;
    while (done < count) {
      try {
        await this.#editProduct();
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

  async #editProduct(): Promise<void> {
    this.#attempts += 1;
    const name = `${this.#name}-${this.#attempts}`;
    const id = await this.#admin.create(name);
    this.acknowledged.push({ id, name });
    await this.#admin.disable(id);
    this.acknowledged.push({ id, name, enabled: false });
  }
}

export class ShopAdmin {
  readonly #url: string;
  readonly #token: string;

  constructor(url: string, token: string) {
    this.#url = url;
    this.#token = token;
  }

  /** Signs in, and returns the token of the session. */
  static async signIn(url: string, password: string): Promise<string> {
    const query = `mutation { login(username: "admin", password: "${password}") { __typename } }`;
    const response = await post(url, query, {});
    const token = response.headers.get("vendure-auth-token");
    const body = await response.text();
    if (token === null) throw new Error(`the sign-in has failed: ${body}`);
    return token;
  }

  /** Resolves with the id. */
  async create(name: string): Promise<string> {
    const text = `languageCode: en, name: "${name}", slug: "${name}", description: ""`;
    const field = `createProduct(input: { translations: [{ ${text} }] }) { id }`;
    const { id } = Object(await this.#send("mutation", field));
    return id;
  }

  async disable(id: string): Promise<void> {
    await this.#send("mutation", `updateProduct(input: { id: "${id}", enabled: false }) { id }`);
  }

  async list(): Promise<Product[]> {
    const { items } = Object(await this.#send("query", "products { items { id name enabled } }"));
    return items;
  }

  async #send(operation: "query" | "mutation", field: string): Promise<unknown> {
    const headers = { authorization: `Bearer ${this.#token}` };
    const response = await post(this.#url, `${operation} { result: ${field} }`, headers);
    const { data, errors } = Object(await response.json());
    if (errors !== undefined) throw new Error(JSON.stringify(errors));
    return data.result;
  }
}

function post(url: string, query: string, headers: Record<string, string>): Promise<Response> {
  return fetch(`${url}/admin-api`, {
    method: "POST",
    headers: { ...headers, "content-type": "application/json" },
    body: JSON.stringify({ query }),
  });
}
