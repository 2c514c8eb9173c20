"""The municipality of the demo school and the palace: its staff, and the terms of its certificates (CE-1, SE-02, SE-06)."""

from school import Demo
from sign_ins import give_sign_in
from waiting import awaited

CODE, NAME = "river", "Городской округ Речной"
KEEPER = "Белозёрова Ольга Сергеевна"
BODY = {"surname": "Громова", "given": "Нина", "patronymic": "Павловна"}
OFFICER = {"surname": "Наумова", "given": "Вера", "patronymic": "Андреевна"}
#: In roubles. On any day of the year the nominal covers the normative cost of the palace's robotics.
TERMS = {
    "nominal": "24000", "programmes": "2", "cap": "6000000", "rate-technical": "180", "rate-science": "150", "rate-arts": "130",
    "rate-sport": "140", "rate-tourism": "120", "rate-social": "110"}
REGULATION = {
    "excerpt": "Сертификат выдаётся ребёнку, который живёт в округе, и действует до 18 лет.\n"
               "По нему можно одновременно заниматься по двум бюджетным программам,"
               " а номинал направить на программы с оплатой сертификатом.\n"
               "Остаток номинала не переносится на следующий год и не выдаётся деньгами.",
    "contact": "Муниципальный опорный центр, Маячная улица, 3. Телефон +7 (000) 777-03-03, по будням с 9 до 17."}


def found(demo: Demo) -> str:
    """By the operator's commands and the pages of its staff; repeated it changes nothing."""
    if demo.facts.get("municipality"):
        return f"the municipality: {NAME}, as before"
    demo.run("identity", "found-municipality", "--code", CODE, "--name", NAME, "--zone", demo.facts["zone"], "--head", KEEPER)
    demo.run("identity", "place-school", "--school", "demo", "--school", "palace", "--municipality", CODE)
    place = demo.ask(f"select id from identity.school where code = '{CODE}'")[0][0]
    placed = (
        "select 1 from ledger.directory_school l join journal.directory_school j using (id, municipality_id)"
        f" where municipality_id = '{place}' having count(*) = 2")
    awaited("the ledger and the journal know the municipality's schools", lambda: demo.ask(placed))

    appoint(demo, place)
    body = demo.signed_in("authorisedBody")
    for year in (demo.today.year, demo.today.year + 1):
        demo.send(body, f"/ledger/schools/{place}/certificate-terms", TERMS | {"year": year})
    demo.send(body, f"/ledger/schools/{place}/certificate-terms/regulation", REGULATION)
    demo.save(municipality=place)
    return f"the municipality: {NAME}, with the terms of two years"


def appoint(demo: Demo, place: str) -> None:
    """The first person has both roles. She enters the authorised body, who leaves her the register alone and enters the officer."""

    def holding(role: str, surname: str) -> list[list[str]]:
        """Somebody's roster number and the identifier of the role; nothing where it is not held."""
        return demo.ask(
            "select p.roster_number, r.id from identity.role_held r join identity.person p on p.id = r.person_id"
            f" where r.school_id = '{place}' and r.role = '{role}' and not r.ended and p.surname = '{surname}'")

    keeper, staff = KEEPER.split()[0], f"/identity/municipalities/{place}"
    give_sign_in(demo, "registerKeeper", holding("registerKeeper", keeper)[0][0])
    if not holding("authorisedBody", BODY["surname"]):
        demo.send(demo.signed_in("registerKeeper"), f"{staff}/staff/new", BODY | {"role": "authorisedBody"})
    give_sign_in(demo, "authorisedBody", holding("authorisedBody", BODY["surname"])[0][0])
    for _, role in holding("authorisedBody", keeper):
        demo.send(demo.signed_in("authorisedBody"), f"{staff}/roles/{role}/end", {})
    if not holding("educationOfficer", OFFICER["surname"]):
        demo.send(demo.signed_in("authorisedBody"), f"{staff}/staff/new", OFFICER | {"role": "educationOfficer"})
    give_sign_in(demo, "educationOfficer", holding("educationOfficer", OFFICER["surname"])[0][0])
