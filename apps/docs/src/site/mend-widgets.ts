// Fixes screen reader issues in two third-party widgets. This can't be done at build time, because
// the widgets' own scripts create or modify the elements after the page loads.

// Scrollable code blocks get the "region" role, which turns each one into an unlabelled landmark.
for (const block of document.querySelectorAll(".expressive-code pre")) {
  whenChanged(block, { attributeFilter: ["role"] }, () => {
    if (block.role === "region") block.role = "group";
  });
}

// The search input has a tooltip but no accessible label.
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
