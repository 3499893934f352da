// Mends two widgets of other libraries for screen readers. Their scripts make or change them after
// the page has loaded, so the build cannot do it.

// A block of code that scrolls becomes a region, which is a landmark without a name.
for (const block of document.querySelectorAll(".expressive-code pre")) {
  whenChanged(block, { attributeFilter: ["role"] }, () => {
    if (block.role === "region") block.role = "group";
  });
}

// The field of the search has only a tooltip.
for (const search of document.querySelectorAll("#starlight__search")) {
  whenChanged(search, { childList: true }, () => {
    const field = search.querySelector("input");
    field?.setAttribute("aria-label", field.placeholder);
  });
}

function whenChanged(element: Element, changes: MutationObserverInit, mend: () => void): void {
  new MutationObserver(mend).observe(element, changes);
  mend();
}
