// Links to the errors in the search field. The search only finds pages that contain every word, so
// it can't find anything for a whole log line.
import { fileAddress, localeOf, pageAddress } from "./addresses.ts";
import { errorsIn, type KnownErrors, type PastedError } from "./pasted-errors.ts";

const locale = localeOf(document.documentElement.lang);
const label = { en: "Read about this error", "zh-cn": "查看这个错误的说明" }[locale];
const links = Object.assign(document.createElement("div"), { className: "error-links" });
let loading: Promise<KnownErrors> | undefined;

// The widget creates its field after the page loads, and clears it without an input event.
for (const type of ["input", "click", "keyup"]) {
  document.querySelector("#starlight__search")?.addEventListener(type, () => void showLinks());
}

async function showLinks(): Promise<void> {
  const field = document.querySelector<HTMLInputElement>("#starlight__search input");
  if (field === null) return;
  loading ??= fetch(fileAddress("errors.json")).then((response) => response.json());
  const known = await loading;
  const found = errorsIn(field.value, known).map(linkTo);
  // Replacing a link that's still wanted would take the focus away from it.
  if (found.map(({ outerHTML }) => outerHTML).join("") === links.innerHTML) return;
  links.replaceChildren(...found);
  field.form?.querySelector(".pagefind-ui__drawer")?.before(links);
}

function linkTo({ name, page }: PastedError): HTMLAnchorElement {
  const link = Object.assign(document.createElement("a"), { href: pageAddress(page, locale) });
  link.append(
    Object.assign(document.createElement("strong"), { textContent: name }),
    ` ${label} →`,
  );
  return link;
}
