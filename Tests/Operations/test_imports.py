"""An import command tells a script by its exit status that it has refused lines."""

import os
import subprocess
from pathlib import Path

import pytest
from site_of_tests import Site

STAFF = "school,staff_number,surname,given_name,patronymic,gender,role"


def bring(site: Site, folder: Path, command: str, *lines: str) -> subprocess.CompletedProcess[str]:
    service, *words = command.split()
    known = site.demo.facts["services"][service]
    (folder / "list.csv").write_text("\n".join(lines) + "\n")
    return subprocess.run(
        [known["binary"], *words, folder / "list.csv", "--config", known["config"]], capture_output=True, text=True, check=False,
        env=os.environ | {"GOSUSLUGI_SNILS_KEY": "sixteen-signs-or-more"})


@pytest.mark.parametrize(("command", "header", "line"), [
    ("access import-cards --school five", "person_number,kind,number", "P1,card,none"),
    ("canteen import-products --school five", "name,price,group", "Сушка,дорого,выпечка"),
    ("identity import-roster", STAFF, "five,S002,Зуева,Вера,Львовна,f,astronaut"),
    ("identity import-snils", "person_number,snils", "P1,112-233-445 00"),
    ("journal import-marks --school five", "pupil_number,date,number,subject,value", "P1,someday,1,Математика,5"),
    ("ledger import-calendar --school five", "date,works_as,name", "2027-03-08,never,Праздник"),
])
def test_a_refused_line_has_a_status_of_its_own(site: Site, tmp_path: Path, command: str, header: str, line: str) -> None:
    done = bring(site, tmp_path, command, header, line)
    assert done.returncode == 65 and "1 lines were not taken" in done.stdout and done.stderr, done.stdout + done.stderr


def test_a_complete_list_with_a_refused_line_says_that_it_ended_nobody(site: Site, tmp_path: Path) -> None:
    lines = ["five,S001,Петрова,Вера,Ильинична,f,curator", "five,S002,Зуева,Вера,Львовна,f,astronaut"]
    done = bring(site, tmp_path, "identity import-roster --complete", STAFF, *lines)
    assert done.returncode == 65 and "ended nobody among the staff" in done.stdout, done.stdout + done.stderr
