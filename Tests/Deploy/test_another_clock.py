"""Programs under another clock: they see its date, and nothing else about them changes."""

import datetime
import os
import subprocess

import another_clock

MOMENT = datetime.datetime(2028, 2, 29, 12, 30, tzinfo=datetime.UTC)


def test_a_program_sees_the_date_and_only_the_variables_that_it_was_given():
    given = {"PATH": os.environ["PATH"], **another_clock.environment(MOMENT)}
    seen = subprocess.run(["env"], env=given, capture_output=True, text=True, check=True).stdout
    assert dict(line.split("=", 1) for line in seen.splitlines()) == given
    assert subprocess.run(["date", "-u", "+%F"], env=given, capture_output=True, text=True, check=True).stdout == "2028-02-29\n"
