// The dashboard's browser entry point. It polls the server, prompts for a token if one is required,
// and renders each update.

import { type ComponentChild, render } from "preact";
import { language, translated } from "../language.ts";
import type { Picture } from "../picture.ts";
import { Brand } from "./brand.tsx";
import { ClusterPage } from "./cluster-page.tsx";
import { withTranslatedPhrases } from "./demo-phrases.ts";
import { LanguageSwitch, startLanguage } from "./language-switch.tsx";
import { readDemo, readNode, ResponseError, token } from "./requests.ts";
import { SignOut } from "./sign-out.tsx";

const texts = translated(
  {
    noResponse: "The server isn't responding.",
    cannotShow: "Can't show the cluster",
    retrying: "Retrying …",
    enterToken: "Enter a token",
    demoToken: "The token is in the URL that the demo printed.",
    nodeToken: "This cluster requires a token. The monitor role is enough.",
    storage: "The token is stored until you close this tab.",
    token: "Token",
    rejected: "The token was rejected. It may be incomplete or revoked.",
    submit: "Show the cluster",
  },
  {
    noResponse: "服务器没有响应。",
    cannotShow: "无法查看集群",
    retrying: "正在重试……",
    enterToken: "请输入令牌",
    demoToken: "令牌包含在演示程序输出的地址中。",
    nodeToken: "此集群需要令牌，有 monitor 角色即可。",
    storage: "令牌只保存到此标签页关闭为止。",
    token: "令牌",
    rejected: "令牌未被接受，它可能不完整或已被吊销。",
    submit: "查看集群",
  },
);

const isDemo = document.body.dataset["source"] === "demo";
const POLL_MS = isDemo ? 100 : 250;
const RETRY_MS = 1000;

let picture: Picture | undefined;
let currentView = (): ComponentChild => null;

/** Renders a view and remembers it, so that it can be re-rendered when the language changes. */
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
    failure = error instanceof ResponseError ? error.message : texts().noResponse;
  }
  const latest = picture;
  if (latest === undefined) {
    show(() => (
      <main class="entrance">
        <div>
          <Brand />
          <h1>{texts().cannotShow}</h1>
          <p>
            {failure} {texts().retrying}
          </p>
          {!isDemo && <SignOut />}
        </div>
      </main>
    ));
  } else {
    show(() => <ClusterPage picture={withTranslatedPhrases(latest)} failure={failure} />);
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
        <Brand />
        <h1>{texts().enterToken}</h1>
        <p class="soft">
          {isDemo ? texts().demoToken : texts().nodeToken} {texts().storage}
        </p>
        <input
          type="password"
          aria-label={texts().token}
          pattern="[ -~]+"
          required
          ref={(input) => input?.focus()}
        />
        {token.get() !== null && (
          <p role="alert" class="bad">
            {texts().rejected}
          </p>
        )}
        <button class="primary">{texts().submit}</button>
        <LanguageSwitch />
      </form>
    </main>
  );
}

// Only the demo accepts a token in the URL. A real cluster's token would leak into browser history
// and proxy logs.
const printed = isDemo ? new URLSearchParams(location.search).get("token") : null;
if (printed !== null) token.set(encodeURIComponent(printed));
startLanguage();
language.subscribe(() => show(currentView));
void poll();
