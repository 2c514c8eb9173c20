"""Every command line of the manual has a long trial that runs it. That is seen here without servers, on the day the line is written."""

import ast
import shlex
import sys

from repository import ROOT, files

sys.path += [str(ROOT / "Tests" / "Operations"), str(ROOT / "deploy"), str(ROOT / "deploy" / "demo")]
import manual  # noqa: E402
from clustering import main as cluster  # noqa: E402
from testing import run  # noqa: E402

LINES = [line for page in manual.PAGES for line in manual.commands(page)]


def test_operations_can_run_every_line_that_is_left_to_it():
    unknown = [line for line in manual.for_operations() if line.split()[0] not in manual.RUNNABLE]
    assert unknown == [], "nothing runs these: let a trial do it, and name it in ELSEWHERE of Tests/Operations/manual.py"
    assert len(manual.for_operations()) > 50


def test_no_excuse_outlives_its_line():
    assert [beginning for beginning in manual.ELSEWHERE if not any(line.startswith(beginning) for line in LINES)] == []


def test_packages_types_every_line_of_its_pages_and_no_other():
    story = ast.parse("".join(file.read_text() for file in files("Tests/Deploy/packages.py", "Tests/Deploy/*_steps.py")))
    calls = [node for node in ast.walk(story) if isinstance(node, ast.Call) and ast.unparse(node.func) == "story.type"]
    lines = manual.for_packages()
    assert {manual.named(ast.literal_eval(call.args[0]), lines) for call in calls} == lines


def test_the_tests_and_faults_that_the_manual_names_exist():
    for program, *words in (shlex.split(line) for line in LINES if line.startswith("deploy/")):
        if program == "deploy/test":
            run.refuse_unknown(words[0], words[1:])
        elif program == "deploy/cluster":
            cluster.parse(words)
