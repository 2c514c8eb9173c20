// The way to Gosuslugi is a link and not the form, so the tick «This is my phone» goes into its address.
"use strict";
for (const link of /** @type {NodeListOf<HTMLAnchorElement>} */ (document.querySelectorAll("a[data-portal]"))) {
  link.addEventListener("click", () => {
    const address = new URL(link.href);
    address.searchParams.set("own_phone", document.querySelector("#own-phone:checked") ? "yes" : "no");
    link.href = address.href;
  });
}
