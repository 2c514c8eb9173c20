"""One installation with a school of two pupils, for all tests of this folder."""

import os
from collections.abc import Iterator

import pytest
from site_of_tests import ROOT, Site, eventually

LISTS = {
    "school.csv": "school,name,time_zone,modules\nfive,Школа № 5,Europe/Moscow,canteen;entrance;wallet\n",
    "classes.csv": "school,class\nfive,1А\n",
    "pupils.csv": (
        "school,class,pupil_number,surname,given_name,patronymic,gender,birth_date\n"
        "five,1А,P1,Беляев,Антон,Андреевич,m,2019-08-02\nfive,1А,P2,Беспалова,Марина,Петровна,f,2019-04-01\n"),
    "staff.csv": "school,staff_number,surname,given_name,patronymic,gender,role\nfive,S001,Петрова,Вера,Ильинична,f,curator\n",
}


@pytest.fixture(scope="session")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    os.environ.setdefault("ZVONOK_RUN", str(ROOT / ".run-tests" / "operations"))
    os.environ.setdefault("ZVONOK_PORTS", "18900")
    os.environ.setdefault("ZVONOK_BIN", str(ROOT / ".build" / "debug"))
    opened = Site("--empty", "--for-tests")
    try:
        lists = tmp_path_factory.mktemp("lists")
        for name, text in LISTS.items():
            (lists / name).write_text(text)
        opened.demo.run("identity", "import-roster", lists, "--wait")
        opened.demo.run("identity", "set-password", "--number", "S001", "--login", "petrova")
        for service in opened.demo.facts["services"]:
            pupils = f"select count(*) from {service}.directory_pupil"
            eventually(f"{service} knows the pupils", lambda pupils=pupils: int(opened.value(pupils)) >= 2)
        yield opened
    finally:
        opened.end()
