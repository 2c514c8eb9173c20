// The page of an outage knows of one failed service. This removes the sections of any other that does not answer either.
"use strict";

for (const service of new Set([...document.querySelectorAll("[data-service]")].map((item) => item.getAttribute("data-service")))) {
  fetch(`/${service}/offline`, { method: "HEAD", cache: "no-store" }).then(({ status }) => {
    if (status < 502) return;
    for (const item of document.querySelectorAll(`[data-service="${service}"]`)) {
      (item.matches(":only-child") ? item.closest("section") : item)?.remove();
    }
  }, () => {});
}
