"""The parts of a run, each as the phases that it takes."""

import functools
import os
import re
import shlex
import shutil
import subprocess
import sys
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from stack.layout import ROOT, SERVICES, TOOLS
from stack.supervisor import is_alive

from testing import fixed_day, lanes, processor
from testing.costs import Cost
from testing.lanes import Lane
from testing.phases import Meter, Outcome, Run

PYTHON = TOOLS / "tests" / "bin" / "python"
BUILT = ROOT / ".build" / "debug"
TESTS = BUILT / "ZvonokPackageTests.xctest"
#: The row of the costs for the broker that all Swift tests use.
SHARED_BROKER = "shared broker"
EXPORT = re.compile(r'export (\w+)="(.*)"')
NOT_PASSED = re.compile(r"^(?!.* PASSED +\[)")
DENO_NOT_PASSED = re.compile(r"^(?!.* \.\.\. ok \(|running \d+ tests? from )")
#: All but the compiler's progress and what it says at every build.
BUILD_NEWS = re.compile(r"^(?!\[\d+/\d+\] |warning: ('swift-|prohibited flag)|remark: Incremental compilation|.*/CMakeLists\.txt$)")
PYTEST_ENDED = re.compile(r"^Tests/\w+/(\S+::.+?) (?:PASSED|FAILED|ERROR)\b")
#: Autovacuum would change the statistics of a lent database, which is then of no further use.
FOR_LENDING = ["--set", "autovacuum=off"]


def side_by_side(run: Run, *works: Callable[[], object]) -> None:
    """Does all of them at once."""
    with ThreadPoolExecutor(len(works)) as pool:
        try:
            for begun in [pool.submit(work) for work in works]:
                begun.result()
        except BaseException:
            run.interrupt()
            raise


def checks(run: Run) -> None:
    run.phase("checks of new code", ["deploy/checks/run"])
    catalogues = sorted(str(file.relative_to(ROOT)) for folder in ("Shared", "Services") for file in (ROOT / folder).rglob("*.po"))
    # One at a time, for they have texts in common; a broken one does not hide the next.
    each = "; ".join(f"msgfmt --check -o /dev/null {shlex.quote(catalogue)} || failed=1" for catalogue in catalogues)
    run.phase("catalogues", ["sh", "-c", f"failed=0; {each}; exit $failed"], shown=re.compile("^(?!.*warning: header field)"))


def scripts(run: Run, choice: list[str]) -> None:
    """Runs tests of Tests/Scripts, whose types are left to the checks."""
    command = ["deploy/checks/web/deno", "test", "--config", "deploy/checks/web/deno.jsonc", "--no-check", "--no-remote", "--allow-read"]
    run.phase("scripts", [*command, *choice], shown=None if sys.stdout.isatty() else DENO_NOT_PASSED)


def pytest(run: Run, name: str, choice: list[str], environment: dict[str, str] | None = None, server: Path | None = None) -> None:
    """Each test ends with a line of its own: a line of 72 dots can take longer than a phase may be silent.

    `server` names the process of an installation that runs for these tests.
    """
    options = ["-q", "-o", "verbosity_test_cases=1", "-rfEs", "-p", "no:cacheprovider"]
    module = next(word.split("/")[1] for word in choice if word.startswith("Tests/"))
    run.phase(
        name, [PYTHON, "-m", "pytest", *options, *choice], environment, None if sys.stdout.isatty() else NOT_PASSED,
        meter=Meter(module, PYTEST_ENDED, server))


def needs_build(modules: list[str] | None) -> bool:
    """Under another clock all is built already, and `ZVONOK_BIN` brings the programs."""
    return "FAKETIME" not in os.environ and (modules is not None or "ZVONOK_BIN" not in os.environ)


def build(run: Run, modules: list[str] | None, is_behind: bool = False) -> None:
    """The tests of these modules, of all for none; for `None` the programs alone."""
    if not needs_build(modules):
        return
    command = ["deploy/swift", "build", *([] if modules is None else ["--build-tests"])]
    # Progress line by line is for somebody who watches.
    shown = None if sys.stdout.isatty() else BUILD_NEWS
    name = "build of programs" if modules is None else "build of tests"
    run.phase(name, command, {"ZVONOK_TEST": ",".join(modules)} if modules else {}, shown, is_behind)
    if name in run.costs.whole:
        run.costs.charge_build(name, next(phase.outcome.seconds for phase in reversed(run.phases) if phase.name == name))


def copy_programs(built: Path, folder: Path) -> Path:
    """Copies the six programs and their resources. A later build may link them anew, and meanwhile they cannot be started."""
    folder.mkdir(parents=True, exist_ok=True)
    for service in SERVICES:
        shutil.copy2(built / service.capitalize(), folder)
    for bundle in built.glob("*.resources"):
        shutil.copytree(bundle, folder / bundle.name, dirs_exist_ok=True)
    return folder


def wait_for_module(run: Run, name: str) -> None:
    """Until the build of the programs has made this module, or has ended. The link `BUILT` comes only with its end."""
    while needs_build(None) and not run.is_interrupted and not any(ROOT.glob(f".build/*/debug/Modules/{name}.swiftmodule")):
        if any(phase.name == "build of programs" for phase in run.phases):
            return
        time.sleep(1)


def start_servers(run: Run, modules: list[str], lane_count: int = lanes.COUNT) -> list[Lane]:
    """Starts a PostgreSQL for each lane, and one broker for all if tests of these modules ask for it. Gives no lanes if that fails."""
    files = [file for module in modules for file in (ROOT / "Tests" / module).rglob("*.swift")]
    needs_broker = not modules or any(re.search(r"TestServers\.(amqp|management|mqtt)", file.read_text()) for file in files)
    started: list[Lane] = []

    def start() -> Outcome:
        outcomes: list[Outcome] = []
        variables: dict[str, str] = {}
        for number in range(lane_count):
            folder = run.folder / f"servers-{number}"
            command = ["deploy/servers", "start", str(folder), "--ports", str(run.ports + number), *FOR_LENDING]
            has_broker = needs_broker and number == 0
            outcomes.append(run.execute(command + ([] if has_broker else ["--without-broker"]), shown=re.compile("^(?!export )")))
            variables = variables | {found[1]: found[2] for line in outcomes[-1].said if (found := EXPORT.fullmatch(line))}
            started.append(Lane(number, variables, folder / "pids" / "postgres"))
        return together(outcomes)

    return started if run.timed("test servers", start) else []


def together(outcomes: list[Outcome]) -> Outcome:
    return Outcome(
        all(one.is_passed for one in outcomes), [line for one in outcomes for line in one.said],
        sum(one.seconds for one in outcomes), sum(one.tests for one in outcomes))


def build_with_servers(run: Run, modules: list[str], lane_count: int = lanes.COUNT) -> list[Lane]:
    """The servers start while the compiler works."""
    started: list[Lane] = []
    side_by_side(run, lambda: build(run, modules), lambda: started.extend(start_servers(run, modules, lane_count)))
    return started


def swift_tests(run: Run, started: list[Lane], batches: Sequence[lanes.Batch]) -> None:
    """Each lane takes the next batch when it has ended one."""
    waiting = iter(batches)
    outcomes: list[Outcome] = []

    def work(lane: Lane) -> None:
        while batch := next(waiting, None):
            outcomes.append(lane.play(run, TESTS, batch))

    def play() -> Outcome:
        broker = is_alive(run.folder / "servers-0" / "pids" / "rabbitmq")
        before = processor.used(broker) if broker else 0
        side_by_side(run, *(functools.partial(work, lane) for lane in started))
        whole = together(outcomes)
        if broker:
            run.costs.all.append(Cost(SHARED_BROKER, "", processor.used(broker) - before))
            whole.seconds += run.costs.all[-1].seconds
        if not batches:
            print("error: no test was run")
            whole.is_passed = False
        return whole

    run.timed("Swift tests", play)
    stop_servers(run)


def all_seeds(run: Run) -> None:
    started = build_with_servers(run, [])
    if run.is_green:
        os.environ["ZVONOK_SEEDS"] = "all"
        swift_tests(run, started, lanes.batches(lanes.listed(TESTS)))


def stop_servers(run: Run) -> None:
    stopping = [subprocess.Popen([ROOT / "deploy" / "servers", "stop", folder, "--wipe"]) for folder in run.folder.glob("servers-*")]
    for command in stopping:
        command.wait()


def installation(run: Run, name: str, ports: int) -> dict[str, str]:
    """Where an installation of this run lives, and from which programs."""
    programs = os.environ.get("ZVONOK_BIN", str(run.programs or BUILT))
    return {"ZVONOK_BIN": programs, "ZVONOK_RUN": str(run.folder / name), "ZVONOK_PORTS": str(ports)}


def released(run: Run, choice: list[str]) -> None:
    """On the ports of the test servers, which do not run at the same time."""
    pytest(run, "released versions", choice, installation(run, "released", run.ports))


def operations(run: Run, choice: list[str]) -> None:
    """On the same ports."""
    pytest(run, "backups and manual", choice, installation(run, "operations", run.ports))


def cost(run: Run, choice: list[str]) -> None:
    """On the same ports. A walk can take longer than a phase may be silent, so what it prints is let through."""
    pytest(run, "cost of pages", ["-s", *choice], installation(run, "cost", run.ports))


def long_lists(run: Run, choice: list[str]) -> None:
    """On the same ports. What it prints are its measurements."""
    pytest(run, "long lists", ["-s", *choice], installation(run, "long-lists", run.ports))


def browser(run: Run, choice: list[str]) -> None:
    """On the fixed school day, on which no test may skip, unless `--at` has set another clock."""
    clock = {} if "FAKETIME" in os.environ else fixed_day.clock()
    if run.phase("demo for the browser", ["deploy/up", "--detach"], installation(run, "browser", run.ports + 100) | clock):
        folder = run.folder / "browser"
        options = ["--fresh-demo", *(["--no-skips"] if clock else [])]
        pytest(run, "browser tests", [*choice, *options], {"ZVONOK_DEMO": str(folder / "demo.json")} | clock, folder / "supervisor.pid")


def engines(run: Run, choice: list[str]) -> None:
    """Always on the fixed school day, on which the journeys find their lessons and meals."""
    if not run.phase("installing browsers", ["deploy/install", "engines"]):
        return
    clock = fixed_day.clock()
    if run.phase("demo for the browsers", ["deploy/up", "--detach"], installation(run, "engines", run.ports + 100) | clock):
        pytest(run, "Firefox and WebKitGTK", choice, {"ZVONOK_DEMO": str(run.folder / "engines" / "demo.json")} | clock)


def stop_installation(folder: Path) -> None:
    subprocess.run([ROOT / "deploy" / "down", "--wipe"], env=os.environ | {"ZVONOK_RUN": str(folder)}, capture_output=True)


def stop_installations(run: Run) -> None:
    """Also those of tests that were interrupted."""
    for secrets in list(run.folder.glob("**/secrets.json")):
        stop_installation(secrets.parent)
