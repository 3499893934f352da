// The shop's web page, which shows the stock and the latest orders from the node that served it.

export const page = `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>The shop</title>
<style>
  :root { color-scheme: light dark; font: 1rem/1.6 system-ui; }
  body { max-width: 30rem; margin: 3rem auto; padding: 0 1rem; }
  button { font: inherit; padding: 0.5rem 0.8rem; margin: 0 0.5rem 0.5rem 0; }
  #result { min-height: 1.6em; }
</style>
<h1>The shop</h1>
<p id="node"></p>
<h2>Place an order</h2>
<div id="stock"></div>
<p id="result" role="status"></p>
<h2>Latest orders</h2>
<ol id="orders"></ol>
<script type="module">
  const element = (id) => document.getElementById(id);
  const create = (tag, fields) => Object.assign(document.createElement(tag), fields);

  async function get(path) {
    const response = await fetch(path, { signal: AbortSignal.timeout(3000) });
    if (!response.ok) throw new Error(response.statusText);
    return response.json();
  }

  async function order(item) {
    element("result").textContent = "Ordering …";
    const response = await fetch("/orders", {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify({ customer: "you", item, quantity: 1 }),
    }).catch(() => Response.json({ message: "no response, so the outcome is unknown" }));
    const { id, message } = await response.json();
    element("result").textContent = message ?? "Order " + id + " is stored on a majority of nodes.";
  }

  async function show() {
    const [status, stock, orders] = await Promise.all(["/v1/status", "/stock", "/orders"].map(get));
    element("node").textContent = "Served by " + status.id + " (" + status.role + ").";
    for (const { item, remaining } of stock) {
      const button = element(item) ?? create("button", { id: item, onclick: () => order(item) });
      button.textContent = item + " (" + remaining + " left)";
      if (!button.isConnected) element("stock").append(button);
    }
    const rows = orders.map(({ id, customer, item, quantity }) =>
      create("li", { value: id, textContent: quantity + " × " + item + " for " + customer }),
    );
    element("orders").replaceChildren(...rows);
  }

  for (;;) {
    await show().catch(() => {
      element("node").textContent = "This node is down or can't reach a majority.";
    });
    await new Promise((resolve) => setTimeout(resolve, 500));
  }
</script>
`;
