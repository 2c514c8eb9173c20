"""One `psql` for many questions: to start and sign in costs far more than most of them."""

import subprocess
import threading
import uuid

#: With which `psql` ends when its connection is gone.
DISCONNECTED = 2


class Console:
    """It ends with the program that asks."""

    def __init__(self, connection: str) -> None:
        self.command = ["psql", connection, "-AtX", "-v", "ON_ERROR_STOP=1"]
        self.process: subprocess.Popen[str] | None = None
        self.turn = threading.Lock()

    def ask(self, sql: str) -> str:
        """What `psql -c` prints for a statement; it fails as that does."""
        with self.turn:
            was_open = self.process is not None
            try:
                return self.attempt(sql)
            except subprocess.CalledProcessError as failure:
                # The server may have been started again since the last question.
                if was_open and failure.returncode == DISCONNECTED:
                    return self.attempt(sql)
                raise

    def attempt(self, sql: str) -> str:
        pipe = subprocess.PIPE
        process = self.process or subprocess.Popen(self.command, stdin=pipe, stdout=pipe, stderr=pipe, text=True)
        assert process.stdin and process.stdout
        # An answer that was not read to its end must not pass for the next one.
        self.process, end = None, f"{uuid.uuid4()}\n"
        lines: list[str] = []
        try:
            process.stdin.write(f"{sql}\n;\n\\echo {end}")
            process.stdin.flush()
        except BrokenPipeError:
            pass
        for line in process.stdout:
            if line == end:
                self.process = process
                return "".join(lines)
            lines.append(line)
        said = process.communicate()[1]
        raise subprocess.CalledProcessError(process.returncode, ["psql", sql], "".join(lines), said)
