"""`deploy/test All`, with small commands in place of the trials, in a repository of its own."""

import json
import os
import shutil
import signal
import subprocess
import sys
import time

import pytest
from repository import ROOT

PROGRAM = """
import json, pathlib, sys
from testing.series import Series
commands = json.loads(sys.argv[1])
series = Series(pathlib.Path.cwd(), commands)
sys.exit(series.show() if sys.argv[2:] == ["--table"] else series.play(sys.argv[2:] or list(commands)))
"""
#: Like a trial, it has something to stop when it is interrupted.
SLOW = "trap 'sleep 0.2; touch ../stopped; exit 0' INT; echo $$ >../begun.new; mv ../begun.new ../begun; while :; do sleep 0.05; done"


class Checkout:
    def __init__(self, folder):
        self.folder = folder
        self.scripts = {"first": "true", "second": "true", "third": "true"}
        self.environment = {name: value for name, value in os.environ.items() if name != "ZVONOK_BIN" and not name.startswith("GIT_")}
        self.environment["PYTHONPATH"] = str(ROOT / "deploy")
        folder.mkdir()
        (folder / ".gitignore").write_text(".run*/\n")
        self.git("init", "-q")
        self.commit()

    def git(self, *words):
        command = ["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false", *words]
        return subprocess.run(command, cwd=self.folder, env=self.environment, capture_output=True, text=True, check=True).stdout

    def commit(self):
        self.git("add", ".")
        self.git("commit", "-q", "--allow-empty", "-m", "Go on")
        self.head = self.git("rev-parse", "HEAD")[:8]

    def start(self, *words):
        self.beside("played").write_text("")
        commands = {name: ["bash", "-c", f"echo {name} >>../played; {script}"] for name, script in self.scripts.items()}
        return subprocess.Popen(
            [sys.executable, "-c", PROGRAM, json.dumps(commands), *words], cwd=self.folder, env=self.environment, stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT, text=True)

    def finish(self, process):
        """The exit code, and what was played."""
        self.said = process.communicate(timeout=120)[0]
        return process.returncode, self.beside("played").read_text().split()

    def play(self, *words):
        return self.finish(self.start(*words))

    def row(self, name):
        (line,) = [line for line in self.said.splitlines() if line.startswith(name)]
        return " ".join(line.split()[1:])

    def beside(self, name):
        return self.folder.with_name(name)

    def start_slowly(self):
        """Gives the process once its second trial has begun."""
        self.scripts["second"] = SLOW
        process, deadline = self.start(), time.monotonic() + 60
        while not self.beside("begun").exists():
            assert time.monotonic() < deadline
            time.sleep(0.02)
        self.scripts["second"] = "true"
        return process


@pytest.fixture
def checkout(tmp_path):
    return Checkout(tmp_path / "checkout")


def test_a_failure_does_not_stop_the_next_and_is_alone_repeated(checkout):
    checkout.scripts["second"] = "echo the books are wrong; exit 3"
    assert checkout.play() == (1, ["first", "second", "third"])
    assert "the books are wrong" in checkout.said and "with a clean tree: second\n" in checkout.said
    assert checkout.row("second").startswith(f"{checkout.head} FAILED 0.")
    checkout.scripts["second"] = "true"
    assert checkout.play() == (0, ["second"])
    assert checkout.row("first").startswith(f"{checkout.head} passed 0.") and f"all have passed on {checkout.head}" in checkout.said
    assert checkout.play() == checkout.play("--table") == (0, [])


def test_it_says_how_to_begin_anew(checkout):
    checkout.play()
    folder = checkout.folder / ".run-tests" / "all"
    assert f"`rm -r {folder}`" in checkout.said
    shutil.rmtree(folder)
    assert checkout.play("--table") == (1, []) and checkout.row("first") == "not run"
    assert checkout.play() == (0, ["first", "second", "third"])


def test_rows_of_an_earlier_commit_stay_until_their_trials_are_repeated(checkout):
    checkout.play()
    earlier = checkout.head
    checkout.commit()
    assert checkout.play("second") == (0, ["second"])
    assert checkout.row("first").startswith(f"{earlier} passed") and checkout.row("first").endswith("not of this commit")
    assert checkout.row("second").startswith(f"{checkout.head} passed") and "not of" not in checkout.row("second")
    assert checkout.play("--table") == (1, [])
    assert checkout.play() == (0, ["first", "third"])


def test_a_pass_with_uncommitted_changes_is_no_pass_of_the_commit(checkout):
    checkout.play("first")
    (checkout.folder / "new.swift").write_text("")
    assert checkout.play() == checkout.play() == (0, ["first", "second", "third"])
    assert checkout.row("first").endswith("with uncommitted changes")
    (checkout.folder / "new.swift").unlink()
    assert checkout.play() == (0, ["first", "second", "third"])


def test_nor_is_one_during_which_the_sources_changed(checkout):
    checkout.scripts["first"] = "touch new.swift"
    checkout.play("first")
    (checkout.folder / "new.swift").unlink()
    assert checkout.play("first") == (0, ["first"])


def test_a_pass_with_ready_programs_holds_only_for_them(checkout):
    checkout.environment["ZVONOK_BIN"] = "/opt/ready"
    checkout.play("first")
    assert checkout.play("first") == (0, []) and checkout.row("first").endswith("with the programs of /opt/ready")
    del checkout.environment["ZVONOK_BIN"]
    assert checkout.play("first") == (0, ["first"])


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM])
def test_an_interrupted_trial_may_stop_its_servers_and_is_repeated(checkout, number):
    process = checkout.start_slowly()
    process.send_signal(number)
    assert checkout.finish(process) == (130, ["first", "second"])
    assert checkout.beside("stopped").exists() and " interrupted " in checkout.row("second") and checkout.row("third") == "not run"
    assert checkout.play() == (0, ["second", "third"])


def test_one_runs_at_a_time_and_a_killed_one_leaves_its_rows(checkout):
    process = checkout.start_slowly()
    try:
        assert checkout.play() == (1, []) and "running in this checkout already" in checkout.said
    finally:
        process.kill()
        os.killpg(int(checkout.beside("begun").read_text()), signal.SIGKILL)
        checkout.finish(process)
    assert checkout.play("--table") == (1, []) and checkout.row("second") == f"{checkout.head} interrupted"
    assert checkout.play() == (0, ["second", "third"])
