"""Reads a ZIP of OneRoster 1.2 with frictionless (EX-7): headers, types, required cells, keys and references. Prints each file's rows.

The reader is independent; the schemas are ours.
"""

import csv
import sys
import tempfile
import zipfile
from pathlib import Path

from frictionless import Package

# A star marks what is required, `:` a type, `>` a reference, `=` the allowed words.
ROLES = ("aide|counselor|districtAdministrator|guardian|parent|principal|proctor|relative|siteAdministrator|student|systemAdministrator"
         "|teacher|ext:.+")
COLUMNS = {
    "orgs": "name* type*=school identifier parentSourcedId",
    "academicSessions": "title* type*=gradingPeriod|semester|schoolYear|term startDate*:date endDate*:date parentSourcedId>academicSessions"
                        " schoolYear*:year",
    "courses": "schoolYearSourcedId>academicSessions title* courseCode grades orgSourcedId*>orgs subjects subjectCodes",
    "classes": "title* grades courseSourcedId*>courses classCode classType*=homeroom|scheduled location schoolSourcedId*>orgs"
               " termSourcedIds*>academicSessions subjects subjectCodes periods",
    "users": "enabledUser*=true|false username* userIds givenName* familyName* middleName identifier email sms phone agentSourcedIds grades"
             " password userMasterIdentifier preferredGivenName preferredMiddleName preferredFamilyName primaryOrgSourcedId>orgs pronouns",
    "roles": f"userSourcedId*>users roleType*=primary|secondary role*={ROLES} beginDate:date endDate:date orgSourcedId*>orgs"
             " userProfileSourcedId",
    "enrollments": "classSourcedId*>classes schoolSourcedId*>orgs userSourcedId*>users role*=administrator|proctor|student|teacher primary"
                   " beginDate:date endDate:date",
    "demographics": "birthDate:date sex=male|female americanIndianOrAlaskaNative asian blackOrAfricanAmerican"
                    " nativeHawaiianOrOtherPacificIslander white demographicRaceTwoOrMoreRaces"
                    " hispanicOrLatinoEthnicity countryOfBirthCode stateOfBirthAbbreviation cityOfBirth"
                    " publicSchoolResidenceStatus",
    "categories": "title* weight",
    "lineItems": "title* description assignDate*:date dueDate*:date classSourcedId*>classes categorySourcedId*>categories"
                 " academicSessionSourcedId*>academicSessions resultValueMin:number resultValueMax:number schoolSourcedId*>orgs",
    "results": "lineItemSourcedId*>lineItems studentSourcedId*>users scoreStatus*=fully.graded score:number scoreDate*:date comment"
               " textScore classSourcedId>classes inProgress incomplete late missing",
}


def rows(path: Path) -> list[dict[str, str]]:
    with path.open(encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file))


def schema(name: str, extensions: list[str]) -> dict:
    fields, references = [], []
    for column in f"sourcedId* status dateLastModified {COLUMNS[name]}".split() + extensions:
        column, _, words = column.partition("=")
        column, _, target = column.partition(">")
        column, _, kind = column.partition(":")
        title = column.rstrip("*")
        constraints = {"required": column.endswith("*")} | ({"pattern": f"({words})"} if words else {})
        fields.append({"name": title, "type": kind or "string", "constraints": constraints})
        if target:
            resource = "" if target == name else target.lower()
            references.append({"fields": [title], "reference": {"resource": resource, "fields": ["sourcedId"]}})
    return {"fields": fields, "primaryKey": ["sourcedId"], "foreignKeys": references}


def check(folder: Path) -> None:
    manifest = {row["propertyName"]: row["value"] for row in rows(folder / "manifest.csv")}
    modes = {name.removeprefix("file."): mode for name, mode in manifest.items() if name.startswith("file.")}
    bulk = {name: rows(folder / f"{name}.csv") for name, mode in modes.items() if mode == "bulk"}
    assert (manifest["manifest.version"], manifest["oneroster.version"], len(modes)) == ("1.0", "1.2", 21), manifest
    assert {path.name for path in folder.iterdir()} == {f"{name}.csv" for name in ["manifest", *bulk]}
    resources = [
        {"name": name.lower(), "path": f"{name}.csv", "encoding": "utf-8", "dialect": {"csv": {"delimiter": ","}},
         "schema": schema(name, [column for column in content[0] if column.startswith("metadata.")])}
        for name, content in bulk.items()
    ]
    report = Package({"resources": resources}, basepath=str(folder)).validate()
    assert report.valid, report.flatten(["rowNumber", "fieldName", "message"])[:10]
    assert not any(row["status"] or row["dateLastModified"] or row.get("password") for content in bulk.values() for row in content)
    # A list in a cell is no key to frictionless.
    agents = {agent for user in bulk["users"] for agent in user["agentSourcedIds"].split(",") if agent}
    assert agents <= {user["sourcedId"] for user in bulk["users"]}
    assert {row["sourcedId"] for row in bulk["demographics"]} <= {user["sourcedId"] for user in bulk["users"]}
    assert not any({"\r", "\n"} & set(cell) for content in bulk.values() for row in content for cell in row.values())
    print(*(f"{name}={len(content)}" for name, content in bulk.items()), f"absent={list(modes.values()).count('absent')}")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as unpacked, zipfile.ZipFile(sys.argv[1]) as archive:
        archive.extractall(unpacked)
        check(Path(unpacked))
