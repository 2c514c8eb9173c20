"""While `deploy/up` builds, it shows one line of progress, and the compiler's output only when the build fails."""

import io
import re
import sys
from pathlib import Path

import pytest

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "deploy"))
from stack import build
from stack.servers import Failed

SAID = "[1/9] Write sources\n[7/9] Compiling Web Page.swift\nwarning: a library is old\n"


class Screen(io.StringIO):
    """Makes a file once it has shown the step, which lets the build end."""

    def __init__(self, seen, is_terminal):
        super().__init__()
        self.seen, self.is_terminal = seen, is_terminal

    def isatty(self):
        return self.is_terminal

    def write(self, text):
        if "is done" in text:
            self.seen.touch()
        return super().write(text)


@pytest.mark.parametrize(("is_terminal", "more", "step"), [
    (True, "", "step 2 of 3: compiling libraries and shared code (Web is done)"),
    (False, "[8/9] Compiling Ledger Account.swift\n[9/9] Compiling Paper Pen.swift\n[9/9] Wrapping AST for Paper\n",
     "step 3 of 3: compiling the six services (Paper is done)"),
])
def test_the_step_and_the_time_are_shown_and_the_rest_is_logged(tmp_path, monkeypatch, is_terminal, more, step):
    monkeypatch.setattr(build, "SECONDS_BETWEEN_LINES", 0)
    monkeypatch.setenv("COLUMNS", "80")
    screen = Screen(tmp_path / "seen", is_terminal)
    compiler = ["sh", "-c", 'printf %s "$0"; until [ -e "$1" ]; do sleep 0.1; done', SAID + more, str(screen.seen)]
    build.with_progress(compiler, tmp_path / "build.log", screen)
    shown = screen.getvalue()
    assert re.search(rf"\d:\d\d  {re.escape(step)}", shown) and re.search(r"built in \d:\d\d\n$", shown) and "warning" not in shown
    assert shown.count("\n") == 2 if is_terminal else "\r" not in shown
    assert (tmp_path / "build.log").read_text() == SAID + more


def test_a_failed_build_prints_its_log(tmp_path):
    screen = io.StringIO()
    with pytest.raises(Failed, match="build.log"):
        build.with_progress(["sh", "-c", 'printf %s "$0"; echo "error: no such module" >&2; exit 1', SAID], tmp_path / "build.log", screen)
    assert SAID + "error: no such module" in screen.getvalue()
