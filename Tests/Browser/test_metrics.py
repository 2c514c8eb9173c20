"""The metrics and labels that Prometheus's rules, Grafana's dashboard and the manual name are those that the running demo serves."""

import json
import re
import sys
import time
import urllib.parse
import urllib.request
from collections import defaultdict
from pathlib import Path
from typing import Any

import pytest
import yaml
from prometheus_client.parser import text_string_to_metric_families

DEPLOY = Path(__file__).resolve().parents[2] / "deploy"
sys.path.insert(0, str(DEPLOY))
from stack.layout import Ports  # noqa: E402

MONITORING = DEPLOY / "monitoring"
RULES = [rule for group in yaml.safe_load((MONITORING / "alerts.yml").read_text())["groups"] for rule in group["rules"]]
#: What Prometheus adds to every series, with the configuration that we ship.
TARGET_LABELS = {"job", "instance", "service"}
#: The series that Prometheus makes itself.
OWN = {"up": set(), "ALERTS": {"alertname", "alertstate", "severity"}}
GROUPING = r"\b(?:by|on|without|ignoring|group_left|group_right)\s*\(([^)]*)\)"
Served = dict[str, list[dict[str, str]]]


def metrics_in(query: str) -> set[str]:
    bare = re.sub(rf"\{{[^}}]*\}}|\[[^\]]*\]|{GROUPING}", " ", query)
    return set(re.findall(r"\b[a-zA-Z_][\w:]*\b(?!\s*\()", bare)) - {"and", "or", "unless", "offset", "bool"}


def labels_in(query: str, captions: str) -> set[str]:
    grouped = {label.strip() for labels in re.findall(GROUPING, query) for label in labels.split(",")} - {""}
    matched = set(re.findall(r'(\w+)(?:=~|!~|!=|=)"', query))
    return grouped | matched | set(re.findall(r"\{\{\s*(?:\$labels\.)?(\w+)\s*\}\}", captions))


def queries() -> list[tuple[str, str]]:
    """Every query of rules and dashboard, with the text that is made of its labels."""
    panels = json.loads((MONITORING / "dashboard.json").read_text())["panels"]
    return [(rule["expr"], rule.get("annotations", {}).get("summary", "")) for rule in RULES] + [
        (target["expr"], target["legendFormat"]) for panel in panels for target in panel.get("targets", [])
    ]


def named_in_manual() -> set[str]:
    text = (DEPLOY / "manual" / "watching.md").read_text() + (DEPLOY / "manual" / "retention.md").read_text()
    return set(re.findall(r"`((?:zvonok|ledger|canteen|access|notifier)_\w+)[`{]", text))


def scrape(demo: Any) -> Served:
    """The label sets of each metric: of the six services, and of the broker as the shipped configuration asks it."""
    jobs = yaml.safe_load((MONITORING / "prometheus.yml").read_text())["scrape_configs"]
    broker = next(job for job in jobs if job["job_name"] == "rabbitmq")
    base = int(demo.facts["amqp"].rsplit(":", 1)[1]) - Ports(0).amqp
    addresses = [service["health"] + "/metrics" for service in demo.facts["services"].values()]
    addresses.append(
        f"http://127.0.0.1:{Ports(base).broker_metrics}{broker['metrics_path']}?{urllib.parse.urlencode(broker['params'], doseq=True)}")
    served: Served = defaultdict(list)
    for address in addresses:
        with urllib.request.urlopen(address, timeout=60) as answer:
            for family in text_string_to_metric_families(answer.read().decode()):
                for sample in family.samples:
                    served[sample.name].append(sample.labels)
    return dict(served)


@pytest.fixture(scope="module")
def served(demo: Any) -> Served:
    """Some gauges appear with the first round of their work, which may be a minute away."""
    wanted = {name for query, _ in queries() for name in metrics_in(query) if ":" not in name} - set(OWN)
    deadline = time.monotonic() + 90
    while not wanted <= set(found := scrape(demo)) and time.monotonic() < deadline:
        time.sleep(2)
    return found


def test_names_are_found_in_a_query() -> None:
    query = 'sum by (a, b) (rate(x_total{c=~"5.."}[$__rate_interval])) * on (d) group_left (e) y:z offset 1w >= 1e3 and time() - w'
    assert metrics_in(query) == {"x_total", "y:z", "w"}
    assert labels_in(query, "{{ $labels.f }} {{g}}") == set("abcdefg")


def test_rules_and_dashboard_name_only_metrics_and_labels_that_are_served(served: Served) -> None:
    known = OWN | {name: {label for labels in series for label in labels} for name, series in served.items()}
    for rule in RULES:
        if "record" in rule:
            known[rule["record"]] = labels_in(rule["expr"], "")
    for query, captions in queries():
        names = metrics_in(query)
        assert names and names <= set(known), query
        assert labels_in(query, captions) <= TARGET_LABELS.union(*(known[name] for name in names)), query


def test_every_selector_finds_a_series(served: Served) -> None:
    """Holds the values of labels too. Only a server error is nothing that the demo must have."""
    selectors = [found for query, _ in queries() for found in re.findall(r"(\w+)\{([^}]*)\}", query) if found[0] not in OWN]
    assert selectors
    for name, matchers in selectors:
        for label, operator, value in re.findall(r'(\w+)(=~|=)"([^"]*)"', matchers):
            if label in TARGET_LABELS | {"http_response_status_code"}:
                continue
            for pattern in value.replace("\\\\", "\\").split("|") if operator == "=~" else [re.escape(value)]:
                assert any(re.fullmatch(pattern, labels.get(label, "")) for labels in served[name]), f"{name}: {label} {pattern}"


def test_the_manual_names_only_metrics_that_are_served(served: Served) -> None:
    assert named_in_manual() and named_in_manual() <= set(served)
