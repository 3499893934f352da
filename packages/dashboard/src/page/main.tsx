// The entry point of the page in the browser. It polls the server, asks for a token if the server
// requires a token, and renders each picture.

import { type ComponentChild, render } from "preact";
import { language } from "../language.ts";
import type { Picture } from "../picture.ts";
import { ClusterPage } from "./cluster-page.tsx";
import { startLanguage } from "./language-switch.tsx";
import { readDemo, readNode, ResponseError, token } from "./requests.ts";

const isDemo = document.body.dataset["source"] === "demo";
const POLL_MS = isDemo ? 100 : 250;
const RETRY_MS = 1000;

let picture: Picture | undefined;
let currentView = (): ComponentChild => null;

/** Renders a view, and keeps it so that a change of the language can render it again. */
function show(view: () => ComponentChild): void {
  currentView = view;
  render(view(), document.body);
}

async function poll(): Promise<void> {
  let failure: string | undefined;
  try {
    picture = await (isDemo ? readDemo() : readNode());
  } catch (error) {
    if (error instanceof ResponseError && error.status === 401) {
      show(() => <TokenForm />);
      return;
    }
    failure = error instanceof ResponseError ? error.message : "The server does not respond.";
  }
  const latest = picture;
  if (latest === undefined) {
    show(() => <main class="entrance">{failure} Trying again …</main>);
  } else {
    show(() => <ClusterPage picture={latest} failure={failure} />);
  }
  const hasEnded = picture?.demo?.verdict !== undefined;
  if (!hasEnded) setTimeout(() => void poll(), failure === undefined ? POLL_MS : RETRY_MS);
}

function TokenForm() {
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    token.set(document.querySelector("input")?.value.trim() ?? "");
    show(() => null);
    void poll();
  };
  return (
    <main class="entrance">
      <form onSubmit={submit}>
        <b class="good">Quorate</b>
        <h1>Enter a token</h1>
        <p class="soft">
          {isDemo
            ? "The token is part of the address that the demo printed."
            : "This cluster requires a token. The role read is enough."}{" "}
          The token is stored until you close this tab.
        </p>
        <input
          type="password"
          aria-label="Token"
          pattern="[ -~]+"
          required
          ref={(input) => input?.focus()}
        />
        {token.get() !== null && (
          <p role="alert" class="bad">
            The token was not accepted. It may be incomplete or revoked.
          </p>
        )}
        <button class="primary">Show the cluster</button>
      </form>
    </main>
  );
}

// Only the demo's token is read from the address. The token of a real cluster would end up in the
// browser's history and in the logs of proxies.
const printed = isDemo ? new URLSearchParams(location.search).get("token") : null;
if (printed !== null) token.set(encodeURIComponent(printed));
startLanguage();
language.subscribe(() => show(currentView));
void poll();
