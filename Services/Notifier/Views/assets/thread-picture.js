// An attached picture opens over its thread. It is fetched only when pressed, because it may have 10 MB and is never cached.
const viewer = /** @type {HTMLDialogElement} */ (document.getElementById("picture"));
const back = /** @type {HTMLButtonElement} */ (viewer.querySelector("button"));
const save = Object.assign(document.createElement("a"), { className: "btn", download: "", textContent: back.dataset.save });

back.addEventListener("click", () => viewer.close());
document.getElementById("thread")?.addEventListener("click", (event) => {
  const link = event.target instanceof Element ? event.target.closest("a[download]") : null;
  if (!(link instanceof HTMLAnchorElement) || !viewer.showModal || !/\.(jpe?g|png|gif|webp)$/i.test(link.textContent ?? "")) return;
  event.preventDefault();
  save.href = link.href;
  back.after(save);
  viewer.querySelector("img")?.remove();
  viewer.prepend(Object.assign(new Image(), { src: link.href, alt: link.textContent }));
  viewer.showModal();
});
