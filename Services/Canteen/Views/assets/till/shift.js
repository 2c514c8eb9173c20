// The page that ends a shift. Nothing of anybody stays on this computer, except what is not sent yet.

import { data, find } from "../dom.js";
import { forgetAttempt } from "./attempt.js";
import { eraseCopy, tillPath } from "./offline-copy.js";
import { allEntries, waitingEntries } from "./queue.js";
import { atSchool } from "./school.js";
import { sendQueue } from "./upload.js";

async function endShift() {
  localStorage.removeItem("till-scan");
  forgetAttempt();
  const waiting = await waitingEntries();
  // The page's sums were made without what is sent now.
  if (await sendQueue() && waiting.length) return location.replace(atSchool(`${tillPath}/shift`));
  const left = (await allEntries()).length;
  if (!left) await eraseCopy();
  const notice = find(document, "[data-shift]");
  notice.hidden = false;
  notice.textContent = left ? `${data(notice).kept} ${left}` : data(notice).erased;
}

if (globalThis.caches) endShift().catch(() => {});
