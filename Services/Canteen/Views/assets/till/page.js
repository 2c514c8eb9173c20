// The cashier's page. Without a network it knows by itself who may buy what, keeps each sale under an id of its own, and sends it when
// the network is back. Its modules run after app.js, whose `renew`, `remembered` and `say` they use.

import { find } from "../dom.js";
import { acceptAnswer, continueWork, showsFinishedBill } from "./arrival.js";
import { isFinished, openAttempt } from "./attempt.js";
import { handleKey } from "./keyboard.js";
import { isOffline, refresh, takeOver, watchNetwork } from "./network.js";
import { tillPath } from "./offline-copy.js";
import { offlineTill } from "./offline-till.js";
import { onlineTill, startOnlineTill } from "./online-till.js";
import { startScanSwitch } from "./scan-mode.js";
import { atSchool } from "./school.js";
import { isAsking, serveCards } from "./turns.js";

const activeTill = () => (isOffline() ? offlineTill : onlineTill);

function start() {
  serveCards(activeTill);
  addEventListener("keydown", (event) => isAsking() || handleKey(event, activeTill()));
  startScanSwitch(() => find(activeTill().root, "input").focus());
  // A page that Back brings from the browser's memory knows nothing of what happened since.
  addEventListener("pageshow", ({ persisted }) => {
    if (persisted && (openAttempt() || isFinished(activeTill().saleID()))) location.reload();
  });
  if (!globalThis.caches || !globalThis.indexedDB) return startOnlineTill();
  startOnlineTill({ takeOver, refresh });
  watchNetwork();
  continueWork();
}

acceptAnswer();
if (showsFinishedBill()) {
  onlineTill.root.hidden = true;
  location.replace(atSchool(tillPath));
} else start();
