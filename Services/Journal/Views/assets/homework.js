// Homework forms: files beside a lesson's marks, typing over «не задано», and the default of the tick that asks for handed-in work.
"use strict";

{
  /** @type {HTMLElement | null} */
  const upload = document.querySelector("[data-upload]");
  const chooser = upload?.querySelector("input");
  const lesson = chooser?.form;
  // A multipart request may have fewer parts than a large class has cells, so files need a script that leaves the untouched ones out.
  if (upload && chooser && lesson) {
    upload.hidden = false;
    const follow = () => {
      const sizes = [...chooser.files ?? []].map((file) => file.size);
      const { largestFile, largestUpload, tooLarge = "" } = upload.dataset;
      const fits = Math.max(0, ...sizes) <= Number(largestFile) && sizes.reduce((sum, size) => sum + size, 0) <= Number(largestUpload);
      upload.querySelector("[role=alert]")?.remove();
      if (!fits) {
        chooser.value = "";
        const error = Object.assign(document.createElement("p"), { className: "wrong", textContent: tooLarge });
        upload.appendChild(error).setAttribute("role", "alert");
      }
      lesson.enctype = chooser.files?.length ? "multipart/form-data" : "application/x-www-form-urlencoded";
    };
    chooser.addEventListener("change", follow);
    lesson.addEventListener("submit", follow);
    lesson.addEventListener("formdata", ({ formData }) => {
      if (!chooser.files?.length) return;
      for (const name of [...formData.keys()].filter((name) => name.startsWith("cell-"))) {
        const was = name.replace("cell-", "was-");
        if (formData.get(name) !== formData.get(was)) continue;
        formData.delete(name);
        formData.delete(was);
      }
    });
  }

  const nothingSet = document.querySelector("[data-nothing-set]")?.getAttribute("data-nothing-set");
  /** @type {HTMLTextAreaElement | null} */
  const homework = document.querySelector("textarea[name=homework]");
  // The saved words are selected, so that typing replaces them. A click places the cursor after the focus has come.
  for (const type of ["focus", "click"]) {
    homework?.addEventListener(type, () => {
      if (homework.value === nothingSet && homework.defaultValue === nothingSet) homework.select();
    });
  }

  /** @type {HTMLInputElement | null} */
  const tick = document.querySelector("#hand-in");
  const pupils = /** @type {HTMLInputElement[]} */ ([...document.querySelectorAll("[type=checkbox][name=pupil]")]);
  let isDecided = false;
  tick?.addEventListener("change", () => isDecided = true);
  for (const pupil of pupils) {
    pupil.addEventListener("change", () => {
      const chosen = pupils.filter((box) => box.checked);
      if (tick && !isDecided) tick.checked = (chosen.length ? chosen : pupils).every((box) => box.matches("[data-at-home]"));
    });
  }
}
