"""The fixed day of the browser tests."""

import datetime
import sys

from stack.layout import ROOT

sys.path.append(str(ROOT / "Tests" / "Deploy"))
import another_clock  # type: ignore[import-not-found]

#: A Wednesday in the middle of a month and of the second quarter, after a month with meals. The demo school is then in Samara, where
#: it is 16:05. The clock runs on, and almost three hours pass before Notifier sends the evening's letters.
MOMENT = datetime.datetime(2026, 12, 9, 12, 5, tzinfo=datetime.UTC)


def clock() -> dict[str, str]:
    """The variables that start programs at that moment. An installation and its tests must share one result of this."""
    return another_clock.environment(MOMENT)
