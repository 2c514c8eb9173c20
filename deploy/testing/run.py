"""`deploy/test`: which parts a run has, and in which order."""

import argparse
import datetime
import os
import shutil
import signal
import subprocess
import sys

from stack.layout import POSTGRES_PROGRAMS, ROOT, demo_layout
from stack.supervisor import is_alive

from testing import lanes, names, parts
from testing.phases import Run
from testing.series import Series
from testing.trials import TRIALS

#: Long walks that are not part of everything; the trial `Browser` has them.
LONG_IN_BROWSER = ["Tests/Browser/test_pages.py", "Tests/Browser/test_reach.py", "Tests/Browser/test_uploads.py"]
#: The browser tests that are part of everything, as pytest is told.
DEFAULT_IN_BROWSER = ["Tests/Browser", "--one-width", *(f"--ignore={file}" for file in LONG_IN_BROWSER)]
#: Tests that start an installation of their own, from the six programs.
INSTALLED = {"Browser": parts.browser, "Released": parts.released} | {trial.name: trial.installed for trial in TRIALS if trial.installed}
#: The other trials that have a command of their own.
LONG = {trial.name: trial for trial in TRIALS if trial.program or trial.phases}
#: What is no module of Swift.
OTHERS = [*INSTALLED, "Deploy", "Scripts", "Checks", "All", *LONG]
#: What `deploy/test All` plays.
ALL = {"everything": ["deploy/test"]} | {trial.name: ["deploy/test", *trial.name.split()] for trial in TRIALS}


def everything(run: Run) -> None:
    """Keeps both cores at work. What needs no build is done beside the build of the programs, and ends the run with it when it fails."""
    started: list[lanes.Lane] = []
    run.costs.whole = set(run.costs.budgets)

    def without_programs() -> None:
        if run.phase("installing packages", ["deploy/install", "tests"]):
            parts.checks(run)
            parts.scripts(run, names.deno_choice([]))
            # From here to the services each module waits for the one before, and the compiler leaves a core free.
            parts.wait_for_module(run, "Messaging")
            parts.pytest(run, "commands and demo", ["Tests/Deploy"])

    def installed() -> None:
        parts.browser(run, DEFAULT_IN_BROWSER)
        # An installation at rest still takes a tenth of a core.
        parts.stop_installation(run.folder / "browser")
        parts.released(run, ["Tests/Released", "--only-newest-installed"])
        started.extend(parts.start_servers(run, []))

    parts.side_by_side(run, lambda: parts.build(run, None), without_programs)
    if not run.is_green:
        return
    if parts.needs_build(None):
        run.programs = parts.copy_programs(parts.BUILT, run.folder / "programs")
    # Browser, brokers and services often wait for each other. The compiler fills the gaps: it has no time limit to miss.
    parts.side_by_side(run, installed, lambda: parts.build(run, [], is_behind=True))
    if started and all(phase.outcome.is_passed for phase in run.phases if phase.name == "build of tests"):
        parts.swift_tests(run, started, lanes.batches(lanes.listed(parts.TESTS), without=lanes.LONG_SUITES))


def of_modules(run: Run, modules: list[str], name: str) -> None:
    """What has a name is run in one lane."""
    pattern = names.swift_choice(modules, name)
    started = parts.build_with_servers(run, modules, 1 if pattern else lanes.COUNT)
    if not run.is_green:
        return
    if not pattern and os.environ.get("ZVONOK_SEEDS") != "all":
        run.costs.whole = set(modules)
    parts.swift_tests(run, started, [lanes.Batch(",".join(modules), pattern)] if pattern else lanes.batches(lanes.listed(parts.TESTS)))


def against_running(run: Run, choice: list[str]) -> None:
    """Builds and starts nothing. Where the sources have moved on, the verdict is not about them, and the last line says so."""
    layout = demo_layout()
    supervisor = layout.folder / "supervisor.pid"
    if not is_alive(supervisor) or not layout.played.exists():
        sys.exit(f"deploy/test: no demo school runs in {layout.folder}; `deploy/up --detach` starts one")
    files = [file for folder in ("Services", "Shared") for file in (ROOT / folder).rglob("*") if file.is_file()]
    sources = [file for file in files if file.suffix != ".md" and file.name != "schema.sql"]
    newest = max(sources, key=lambda file: file.stat().st_mtime)
    if newest.stat().st_mtime > supervisor.stat().st_mtime:
        run.caveat = f"; {newest.relative_to(ROOT)} is newer than what runs: `deploy/up --detach` brings it in"
    parts.pytest(run, "browser tests", choice, {"ZVONOK_DEMO": str(layout.demo)})


def chosen(run: Run, what: str, words: list[str], is_running: bool) -> None:
    if not what:
        everything(run)
    elif what == "Checks":
        parts.checks(run)
    elif what == "Scripts":
        parts.scripts(run, names.deno_choice(words))
    elif what == "Deploy":
        run.costs.whole = set() if words else {what}
        parts.pytest(run, "commands and demo", names.pytest_choice(what, words))
    elif is_running:
        against_running(run, names.pytest_choice(what, words))
    elif what in INSTALLED:
        choice = names.pytest_choice(what, words)
        parts.build(run, None)
        if run.is_green:
            INSTALLED[what](run, choice)
    elif what in LONG and (phases := LONG[what].phases):
        phases(run)
    else:
        of_modules(run, names.modules(what, OTHERS), " ".join(words))


def by_another_clock(run: Run, at: str, what: str, words: list[str]) -> None:
    """Builds, since nothing can be compiled by another clock, and becomes the same command at that moment."""
    if what in (*INSTALLED, *LONG):
        parts.build(run, None)
        os.environ.setdefault("ZVONOK_BIN", str(parts.BUILT))
    elif what != "Deploy":
        parts.build(run, names.modules(what, OTHERS) if what else [])
    if run.is_green:
        os.chdir(ROOT)
        again = ["deploy/test", *filter(None, [what]), *words]
        os.execv(parts.PYTHON, [str(parts.PYTHON), "Tests/Deploy/another_clock.py", at, *again])


def refuse_unknown(what: str, words: list[str]) -> None:
    """A slip of the pen is refused before anything is installed or built."""
    try:
        if what in (*INSTALLED, "Deploy"):
            names.pytest_choice(what, words)
        elif what == "Scripts":
            names.deno_choice(words)
        elif what == "All":
            names.trials(" ".join(words), ALL)
        elif what and what not in OTHERS:
            names.swift_choice(names.modules(what, OTHERS), " ".join(words))
    except names.Unknown as unknown:
        sys.exit(f"deploy/test: {unknown}")


def moment(text: str) -> str:
    try:
        return datetime.datetime.fromisoformat(text).isoformat()
    except ValueError:
        raise argparse.ArgumentTypeError(f"«{text}» is no moment like 2027-08-16T12:00") from None


def main() -> None:
    parser = argparse.ArgumentParser(prog="deploy/test", add_help=False, usage="see deploy/test --help")
    parser.add_argument("--at", type=moment)
    parser.add_argument("--running", action="store_true")
    parser.add_argument("--table", action="store_true")
    parser.add_argument("what", nargs="?", default="")
    parser.add_argument("words", nargs="*")
    arguments = parser.parse_intermixed_args()
    what = next((other for other in OTHERS if other.lower() == arguments.what.lower()), arguments.what)
    if arguments.running and (what not in ("Browser", "Gates") or arguments.at):
        parser.error("--running goes with Browser or Gates, and without --at")
    if arguments.table and (what != "All" or arguments.words):
        parser.error("--table goes with All, and without names")
    if what in ("Scripts", "Checks", "All", *LONG) and arguments.at:
        parser.error(f"{what} takes no --at")
    if arguments.words and (what == "Checks" or what in LONG and not LONG[what].takes):
        parser.error(f"{what} takes no names")
    refuse_unknown(what, arguments.words)
    if what == "All":
        series = Series(ROOT, ALL)
        sys.exit(series.show() if arguments.table else series.play(names.trials(" ".join(arguments.words), ALL)))

    # Everything installs the rest while it builds.
    needs = "checks" if what in ("Scripts", "Checks") else "tests" if what or arguments.at else "build"
    if subprocess.run([ROOT / "deploy" / "install", needs]).returncode != 0:
        sys.exit("deploy/test: deploy/install failed")
    os.environ["ZVONOK_TEST_PYTHON"] = str(parts.PYTHON)
    # Debian's `psql` is a Perl script that looks for the real one, which takes longer than most of the tests' questions.
    os.environ["PATH"] = f"{POSTGRES_PROGRAMS}:{os.environ['PATH']}"
    if what in LONG and what != "Restore":
        # The trials wait for the history that they import. `Restore` replays at the rate of a real installation.
        os.environ.setdefault("MESSAGING_HISTORY_PER_SECOND", "0")
    if what in LONG and LONG[what].begins and "FAKETIME" not in os.environ:
        arguments.at = f"{datetime.datetime.now(datetime.UTC).date()}T{LONG[what].begins}"
    elif what in LONG and (program := LONG[what].program):
        os.chdir(ROOT)
        os.execv(program[0], [*program, *arguments.words, *["--running"] * arguments.running])

    signal.signal(signal.SIGTERM, signal.default_int_handler)
    run = Run()
    try:
        if arguments.at:
            by_another_clock(run, arguments.at, what, arguments.words)
        else:
            chosen(run, what, arguments.words, arguments.running)
    except KeyboardInterrupt:
        run.interrupt()
        sys.exit(130)
    finally:
        parts.stop_installations(run)
        shutil.rmtree(run.folder, ignore_errors=True)
    sys.exit(0 if run.verdict() else 1)


if __name__ == "__main__":
    main()
