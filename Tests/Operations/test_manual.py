"""Every command line of the manual is run: here, by `deploy/test Packages`, or by what `manual.ELSEWHERE` names."""

import json
import re
import shlex
import subprocess
from pathlib import Path

import manual
import pytest
from site_of_tests import ROOT, SERVICES, Site, eventually


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Stands for /etc/zvonok, and holds what the lines name as FILE."""
    made = tmp_path_factory.mktemp("manual")
    (made / "register.csv").write_text("txn_id,date,account,sum\n1,2026-11-20,1000000009,100.00\n")
    (made / "snils.csv").write_text("person_number,snils\nP1,112-233-445 95\n")
    (made / "bridge.yaml").write_text(manual.blocks(ROOT / "deploy" / "manual" / "controllers.md", "yaml")[-1])
    return made


def filled(line: str, folder: Path) -> str:
    """With this installation's values for the words in capitals."""
    line = re.sub(r"--url \S+", "", line).replace(" --config FILE", "").replace("/etc/zvonok", str(folder))
    line = line.replace("--school s5", "--school five").replace("--from school-1", "--from five")
    line = line.replace("identity import-snils FILE", "GOSUSLUGI_SNILS_KEY=sixteen-signs-or-more identity import-snils snils.csv")
    return line.replace("import-register sber FILE", "import-register sber register.csv").replace("change NAME", "change sber")


def shell(line: str, site: Site, folder: Path) -> subprocess.CompletedProcess[str]:
    """Runs a line with the functions that the manual's readers use."""
    programs = site.layout.binary("identity").parent
    functions = (ROOT / "deploy" / "zvonok_tools" / "commands.sh").read_text()
    functions = functions.replace("/usr/lib/zvonok/kept/$1/current/$1", f"{programs}/${{1^}}")
    functions = functions.replace("/etc/zvonok", str(site.layout.config))
    topology = shlex.join([
        str(ROOT / "deploy" / "topology"), "--programs", str(programs), "--configs", str(site.layout.config), "--url",
        site.demo.facts["management"]])
    script = f'{functions}\nzvonok-topology() {{ {topology} "$@"; }}\nset -eo pipefail\n{line}'
    return subprocess.run(["bash", "-c", script], cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)


def needs_other_schools(line: str) -> bool:
    return "--to school-2" in line or "found-school --name" in line


def add_other_schools(site: Site, folder: Path) -> None:
    schools = "".join(f"school-{number},Школа № {number},Europe/Moscow,canteen;entrance;wallet\n" for number in (2, 3))
    (folder / "school.csv").write_text(f"school,name,time_zone,modules\n{schools}")
    site.demo.run("identity", "import-roster", folder / "school.csv", "--wait")
    for service in SERVICES:
        known = f"select count(*) from {service}.directory_school where code in ('school-2', 'school-3')"
        eventually(f"{service} knows the other schools", lambda known=known: site.value(known) == "2")


# A line without `--school` works only while there is one school, so the lines that need more come last.
@pytest.mark.parametrize("line", sorted(manual.for_operations(), key=needs_other_schools))
def test_a_line_of_the_manual_runs(site: Site, folder: Path, line: str) -> None:
    if needs_other_schools(line):
        add_other_schools(site, folder)
    program = line.split()[0]
    assert program in manual.RUNNABLE
    for service in SERVICES if program == "PROGRAM" else [program]:
        command = filled(line, folder).replace("PROGRAM", service)
        if "--login i.savina" in line:
            # Another line of the manual changes her login.
            login = site.value("select name from identity.login join identity.person p on p.id = person_id where roster_number = 'S001'")
            command = command.replace("Савина Инна Петровна", "Петрова Вера Ильинична").replace("i.savina", login)
        if line.startswith("ledger") and "sber" in command and " add " not in command:
            shell("ledger partners add sber --title Сбербанк --dialect sber --from 194.186.207.0/24", site, folder)
        done = shell(command, site, folder)
        # A sentence may name a command without its arguments.
        lacks_arguments = done.returncode != 0 and re.search("Missing expected|Error: Give --", done.stdout)
        if lacks_arguments and re.fullmatch(r"[a-z -]+", command) and "--" not in command:
            done = shell(f"{command} --help", site, folder)
        assert done.returncode == 0, done.stdout


def test_the_units_are_handed_every_file_that_a_setting_names(site: Site) -> None:
    settings = [one for service in SERVICES for one in json.loads(shell(f"{service} settings --json", site, ROOT).stdout)]
    script = "import json; from zvonok_tools.setup import units; print(json.dumps(units.FILE_SETTINGS))"
    handed = json.loads(subprocess.run(["/usr/bin/python3", "-c", script], cwd=ROOT / "deploy", capture_output=True, check=True).stdout)
    assert handed == {one["key"]: one["variable"] for one in settings if one["help"].startswith("file ")}
