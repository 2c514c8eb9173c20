"""One line about a database that went back in time, which every service reports with its own period and epoch."""

import re
from dataclasses import dataclass

#: The check `history` of `/ready`. Its times are in UTC, so they sort as text.
REPORT = re.compile(r"history: the database went back in time: (?P<reason>.*)\. Writes from (?P<start>\S+) to (?P<end>\S+) may be lost")


@dataclass
class Loss:
    start: str
    end: str
    #: The reason that each affected service gives.
    reasons: dict[str, str]

    def __str__(self) -> str:
        services, reasons = ", ".join(sorted(self.reasons)), "; ".join(sorted(set(self.reasons.values())))
        return f"Writes of {services} from {self.start} to {self.end} may be lost: {reasons}."


def summary(reports: dict[str, re.Match[str]]) -> str:
    """Periods that overlap count as one loss."""
    losses: list[Loss] = []
    for service, report in sorted(reports.items(), key=lambda item: item[1]["start"]):
        if not losses or losses[-1].end < report["start"]:
            losses.append(Loss(report["start"], report["end"], {}))
        losses[-1].end = max(losses[-1].end, report["end"])
        losses[-1].reasons[service] = report["reason"]
    sentences = ["the database went back in time.", *map(str, losses)]
    if busy := [service for service, report in reports.items() if "being republished" in report.string]:
        sentences.append(f"The states of {', '.join(busy)} are being republished.")
    return " ".join([*sentences, "See failover.md of the manual"])
