"""The parts of a run, each as the phases that it takes."""

import os
import re
import shlex
import subprocess
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from stack.layout import ROOT, TOOLS

from testing.phases import Run, count

PYTHON = TOOLS / "tests" / "bin" / "python"
BUILT = ROOT / ".build" / "debug"
NOTHING = re.compile(r"(?!)")
#: What services under test say of the faults they are given would bury what a reader looks for: it stays in the log.
VERDICTS = re.compile(r"^✘ |^↳ |^✔ Suite |^✔ Test run |^error: |Fatal error|unexpected signal")
NOT_PASSED = re.compile(r"^(?!.* PASSED +\[)")
#: All but the compiler's progress and what it says at every build.
BUILD_NEWS = re.compile(r"^(?!\[\d+/\d+\] |warning: ('swift-|prohibited flag)|remark: Incremental compilation|.*/CMakeLists\.txt$)")
#: Unoptimised Swift makes many small objects, and each password's hash takes 19 MiB of new pages.
QUICK_MALLOC = {"GLIBC_TUNABLES": "glibc.malloc.hugetlb=1:glibc.malloc.tcache_count=2000"}


def side_by_side(run: Run, *lanes: Callable[[], object]) -> None:
    """Does all of them at once."""
    with ThreadPoolExecutor(len(lanes)) as pool:
        try:
            for lane in [pool.submit(lane) for lane in lanes]:
                lane.result()
        except BaseException:
            run.interrupt()
            raise


def checks(run: Run) -> None:
    run.phase("checks of new code", ["deploy/checks/run"])
    catalogues = sorted(str(file.relative_to(ROOT)) for folder in ("Shared", "Services") for file in (ROOT / folder).rglob("*.po"))
    # One at a time, for they have texts in common; a broken one does not hide the next.
    each = "; ".join(f"msgfmt --check -o /dev/null {shlex.quote(catalogue)} || failed=1" for catalogue in catalogues)
    run.phase("catalogues", ["sh", "-c", f"failed=0; {each}; exit $failed"], shown=re.compile("^(?!.*warning: header field)"))


def pytest(run: Run, name: str, choice: list[str], environment: dict[str, str] | None = None) -> None:
    """Each test ends with a line of its own: a line of 72 dots can take longer than a phase may be silent."""
    options = ["-q", "-o", "verbosity_test_cases=1", "-rfEs", "-p", "no:cacheprovider"]
    run.phase(name, [PYTHON, "-m", "pytest", *options, *choice], environment, None if sys.stdout.isatty() else NOT_PASSED)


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


def wait_for_module(run: Run, name: str) -> None:
    """Until the build of the programs has made this module, or has ended. The link `BUILT` comes only with its end."""
    while needs_build(None) and not run.is_interrupted and not any(ROOT.glob(f".build/*/debug/Modules/{name}.swiftmodule")):
        if any(phase.name == "build of programs" for phase in run.phases):
            return
        time.sleep(1)


def start_servers(run: Run, modules: list[str]) -> dict[str, str]:
    """Starts Postgres, and the broker if tests of these modules ask for it; gives the variables by which tests find them."""
    files = [file for module in modules for file in (ROOT / "Tests" / module).rglob("*.swift")]
    needs_broker = not modules or any(re.search(r"TestServers\.(amqp|management|mqtt)", file.read_text()) for file in files)
    command = ["deploy/servers", "start", str(run.folder / "servers"), "--ports", str(run.ports)]
    run.phase("test servers", command + ([] if needs_broker else ["--without-broker"]), shown=re.compile("^(?!export )"))
    said = [line for phase in run.phases if phase.name == "test servers" for line in phase.said]
    return {found[1]: found[2] for line in said if (found := re.fullmatch(r'export (\w+)="(.*)"', line))}


def build_with_servers(run: Run, modules: list[str]) -> dict[str, str]:
    """The servers start while the compiler works."""
    servers: dict[str, str] = {}
    side_by_side(run, lambda: build(run, modules), lambda: servers.update(start_servers(run, modules)))
    return servers


def swift_tests(run: Run, servers: dict[str, str], chosen: str | None, without: str | None = None) -> None:
    # `DoomedProcesses` are no tests: `CrashTests` start them as processes that die.
    command: list[str | Path] = [BUILT / "ZvonokPackageTests.xctest", "--testing-library", "swift-testing", "--skip", "DoomedProcesses"]
    if without:
        command += ["--skip", without]
    # All tests at once would only wait for each other, and for their time to be over.
    width = {"SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH": str(4 * len(os.sched_getaffinity(0)))}
    run.phase("Swift tests", command + (["--filter", chosen] if chosen else []), servers | width | QUICK_MALLOC, VERDICTS)
    for phase in run.phases:
        if phase.name == "Swift tests" and phase.is_passed and not count(phase):
            print("error: no test was run")
            phase.is_passed = False
    stop_servers(run)


def all_seeds(run: Run) -> None:
    servers = build_with_servers(run, [])
    if run.is_green:
        swift_tests(run, servers | {"ZVONOK_SEEDS": "all"}, None)


def stop_servers(run: Run) -> None:
    if (run.folder / "servers").exists():
        subprocess.run([ROOT / "deploy" / "servers", "stop", run.folder / "servers", "--wipe"])


def installation(run: Run, name: str, ports: int) -> dict[str, str]:
    """Where an installation of this run lives, and from which programs."""
    programs = os.environ.get("ZVONOK_BIN", str(BUILT))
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


def browser(run: Run, choice: list[str]) -> None:
    place = installation(run, "browser", run.ports + 100)
    if run.phase("demo for the browser", ["deploy/up", "--detach"], place):
        pytest(run, "browser tests", choice, {"ZVONOK_DEMO": str(run.folder / "browser" / "demo.json")})


def stop_installation(folder: Path) -> None:
    subprocess.run([ROOT / "deploy" / "down", "--wipe"], env=os.environ | {"ZVONOK_RUN": str(folder)}, capture_output=True)


def stop_installations(run: Run) -> None:
    """Also those of tests that were interrupted."""
    for secrets in list(run.folder.glob("**/secrets.json")):
        stop_installation(secrets.parent)
