"""Every script in deploy/ prints its help and refuses an unknown flag before it does anything.

The scripts run in a copy of the folder, and are stopped at their first deed. So one that forgets its arguments builds and overwrites
nothing.
"""

import os
import re
import shutil
import subprocess
from pathlib import Path

import pytest
from repository import ROOT, files

#: Scripts that have no arguments of their own to judge.
EXEMPT = {
    "deploy/checks/web/deno": "passes all its arguments to Deno",
    "deploy/packing/maintainer-script": "is called by dpkg",
    "deploy/zvonok_tools/setup/certbot-hook": "is called by certbot",
}
EXECUTABLES = [str(file.relative_to(ROOT)) for file in files("deploy") if os.access(file, os.X_OK)]
SCRIPTS = [name for name in EXECUTABLES if name not in EXEMPT]
#: The only programs that a script finds. Debian's Python loads `usercustomize`, which that of a virtual environment does not.
HARMLESS = {"bash": "/bin/bash", "dirname": "/usr/bin/dirname", "sed": "/bin/sed", "python3": "/usr/bin/python3"}
#: Bash calls this for every other program.
SHELL_GUARD = '() { echo "$*" >>"$DEEDS"; kill -9 $$; }'
PYTHON_GUARD = """
import os, sys

DEEDS = os.open(os.environ["DEEDS"], os.O_WRONLY | os.O_APPEND)
FORBIDDEN = (
    "subprocess.", "shutil.", "socket.bind", "socket.connect", "os.exec", "os.fork", "os.posix_spawn", "os.system", "os.kill",
    "os.mkdir", "os.remove", "os.rename", "os.rmdir", "os.link", "os.symlink", "os.chmod", "os.chown", "os.truncate")

def guard(event, arguments):
    is_writing = event == "open" and arguments[2] & (os.O_WRONLY | os.O_RDWR) and not isinstance(arguments[0], int)
    if (is_writing or event.startswith(FORBIDDEN)) and "__pycache__" not in str(arguments[0]):
        os.write(DEEDS, f"{event} {arguments[:2]}\\n".encode())
        os._exit(99)

sys.addaudithook(guard)
"""


class Sandbox:
    """A copy of deploy/ and of what it imports, in which a script can read and print, and nothing else."""

    def __init__(self, folder):
        self.tree, self.deeds = folder / "tree", folder / "deeds"
        for file in files("deploy", "Package.swift", "Tests/budgets.toml", "Tests/Deploy", "Tests/Fuzzing/Seeds"):
            copy = self.tree / file.relative_to(ROOT)
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(file, copy)
        (folder / "bin").mkdir()
        for name, program in HARMLESS.items():
            (folder / "bin" / name).symlink_to(program)
        self.environment = {
            "PATH": str(folder / "bin"), "HOME": str(folder), "LANG": "C.UTF-8", "DEEDS": str(self.deeds),
            "PYTHONPATH": str(self.tree / "deploy"), "BASH_FUNC_command_not_found_handle%%": SHELL_GUARD,
        }
        asked = subprocess.run([HARMLESS["python3"], "-m", "site", "--user-site"], env=self.environment, capture_output=True, text=True)
        site = Path(asked.stdout.strip())
        assert site.is_relative_to(folder)
        site.mkdir(parents=True)
        (site / "usercustomize.py").write_text(PYTHON_GUARD)

    def stamps(self):
        return {file: file.stat().st_mtime_ns for file in self.tree.rglob("*") if file.is_file() and "__pycache__" not in file.parts}

    def run(self, script, *words):
        """Returns the finished process, and what it tried to do."""
        self.deeds.write_text("")
        before = self.stamps()
        done = subprocess.run(
            [self.tree / script, *words], cwd=self.tree, env=self.environment, stdin=subprocess.DEVNULL, capture_output=True, text=True,
            timeout=120)
        written = sorted({str(file) for file, _ in before.items() ^ self.stamps().items()})
        return done, self.deeds.read_text().splitlines() + written


@pytest.fixture(scope="module")
def sandbox(tmp_path_factory):
    return Sandbox(tmp_path_factory.mktemp("scripts"))


def test_the_scripts_are_found():
    assert {"deploy/up", "deploy/pictures/film", *EXEMPT} <= set(EXECUTABLES)


@pytest.mark.parametrize("text", [
    "#!/usr/bin/env bash\nswift build", "#!/usr/bin/env bash\necho >written",
    "#!/usr/bin/python3\nopen('written', 'w')", "#!/usr/bin/env python3\nimport subprocess\nsubprocess.run('/bin/true')",
])
def test_the_sandbox_notices_a_deed(sandbox, text):
    script = sandbox.tree / "careless"
    script.write_text(text + "\n")
    script.chmod(0o755)
    assert sandbox.run("careless")[1] != []


@pytest.mark.parametrize("script", SCRIPTS)
def test_a_script_prints_its_help_and_refuses_an_unknown_flag(sandbox, script):
    for flag in ("--help", "-h"):
        done, deeds = sandbox.run(script, flag)
        assert (deeds, done.returncode, done.stderr) == ([], 0, "")
        assert Path(script).name in done.stdout
    done, deeds = sandbox.run(script, "--no-such-flag")
    assert (deeds, done.returncode, done.stdout) == ([], 2, "")
    assert Path(script).name in done.stderr


@pytest.mark.parametrize("line", ["install tests", "package 1.0 tools", "up --detach", "down --wipe", "bench till", "pictures/film diary"])
def test_so_it_does_after_other_arguments(sandbox, line):
    for flag, status in (("--help", 0), ("--no-such-flag", 2)):
        done, deeds = sandbox.run(*f"deploy/{line}".split(), flag)
        assert (deeds, done.returncode) == ([], status)


@pytest.mark.parametrize(("script", "parser"), [("deploy/up", "deploy/stack/up.py"), ("deploy/bench", "Tests/Benchmarks/run.py")])
def test_a_script_that_installs_first_lets_its_programs_flags_pass(sandbox, script, parser):
    flags = re.findall(r'add_argument\(\s*"(--[\w-]+)"', (ROOT / parser).read_text())
    assert len(flags) > 5
    _, deeds = sandbox.run(script, *flags, flags[0][:-1], f"{flags[1]}=1")
    # The programs of one pipeline start in any order.
    assert any(deed.startswith("dpkg-query") for deed in deeds)
