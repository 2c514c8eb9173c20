import Events
import Foundation
import Kernel
import Messaging
import Service
import Support
import Tables
import Testing

@testable import Directory
@testable import Journal
@testable import JournalCore
@testable import Postgres

/// Two classes of a school, as Journal hears of them.
struct TwoClasses: Sendable {
    let database = TestDatabase.current.database
    let outbox = Outbox(service: "journal")
    let school = UUID.v7()
    let one = UUID.v7()
    let other = UUID.v7()
    let masha = UUID.v7()
    let egor = UUID.v7()
    let english = UUID.v7()
    let sport = UUID.v7()
    /// When Journal hears of changes and imports timetables. Directory dates a pupil's move by the real clock.
    var now: Date = Date()

    var today: Day { SchoolZone.moscow.day(of: now) }

    func schoolClass(_ id: UUID, _ letter: String, version: Int64 = 1, ended: Bool = false) -> ClassChanged {
        ClassChanged(classID: id, schoolID: school, version: version, grade: 7, letter: letter, ended: ended)
    }

    func pupil(_ id: UUID, in schoolClass: UUID, version: Int64 = 1, ended: Bool = false) -> PupilChanged {
        PupilChanged(
            personID: id, version: version, schoolID: school, classID: schoolClass, accountNumber: "\(id)", pupilCode: "И", ended: ended)
    }

    func teacher(_ id: UUID, _ number: String) -> PersonChanged {
        PersonChanged(
            personID: id, version: 1, name: PersonName(surname: "Ветрова", given: "Анна"), gender: .female, accent: .sea,
            rosterNumber: number,
            schoolID: school, isPupil: false)
    }

    /// What the service does when Identity tells it so.
    func hear(_ classes: [ClassChanged] = [], _ pupils: [PupilChanged] = []) async throws {
        let outbox = outbox
        try await database.transaction { tx in
            try Directory.apply(classes.map { Told($0) }, in: tx)
            try Directory.apply(pupils.map { Told($0) }, in: tx)
            try WhenPlacesChange.react(to: .init(classes: classes.map(\.classID), pupils: pupils.map(\.personID)), at: now, in: tx, outbox)
        }
    }

    func importTimetable(_ lines: String) async throws {
        let table = try NamedRows(text: "class,day,number,subject,teacher,room\n" + lines)
        let report = try await database.transaction { [school, now] tx in
            try ImportTimetable(table: table).run(school: school, at: now, in: tx)
        }
        expectEqual(report.bad, [])
    }

    func open() async throws {
        try await hear([schoolClass(one, "А"), schoolClass(other, "Б")], [pupil(masha, in: one), pupil(egor, in: one)])
        try await database.transaction { [self] tx in
            try Directory.apply([teacher(english, "S1"), teacher(sport, "S2")].map { Told($0) }, in: tx)
        }
    }

    /// The groups as they were last told, by identifier.
    func told() async throws -> [UUID: GroupChanged] {
        let outbox = outbox
        try await database.transaction { tx in _ = try GroupStates.tell(in: tx, outbox: outbox) }
        let bodies = try await database.rows(
            "select (convert_from(body, 'UTF8')::jsonb -> 'data')::text from outbox where type = 'journal.group.changed.v1' order by seq",
            as: String.self)
        let groups = try bodies.map { try EventCoding.decoder.decode(GroupChanged.self, from: Data($0.utf8)) }
        return Dictionary(groups.map { ($0.groupID, $0) }, uniquingKeysWith: { $1 })
    }

    func may(_ person: UUID, teach subject: String, to group: UUID) async throws -> Bool {
        let viewer = Viewer(personID: person, sessionID: .v7(), rightsNumber: 0, name: "")
        let rights = RightsChanged(personID: person, version: 1, roles: [RoleHeld(schoolID: school, role: .subjectTeacher)], children: [])
        return try await database.transaction { [today] tx in
            try Directory.apply([Told(rights)], in: tx)
            return try Directory.decide(viewer, .enterLessons, about: .group(group, teaching: subject), on: today, in: tx) == .allowed
        }
    }
}

@Suite("Groups", .database(JournalService.migrations)) struct GroupTests {
    private let school = TwoClasses()

    @Test("A class is a group as soon as Journal hears of it; whom the timetable names teaches it, that subject and no longer")
    func classesAndTimetable() async throws {
        // In the middle of a school year: a timetable that is imported in summer holds from September.
        let school = TwoClasses(now: School.noon)
        try await school.open()
        try await expect(!school.may(school.english, teach: "Английский язык", to: school.one))
        try await school.importTimetable("7А,mon,1,Английский язык,S1,1\n7А,mon,2,Физкультура,S2,2\n7Б,mon,1,Физкультура,S2,2\n")
        try await expect(school.may(school.english, teach: "Английский язык", to: school.one))
        try await expect(!school.may(school.english, teach: "Физкультура", to: school.one))
        try await expect(!school.may(school.english, teach: "Английский язык", to: school.other))
        let told = try await school.told()
        expect(told.count == 2 && told[school.one]?.title == "7А" && told[school.one]?.kind == .wholeClass)
        expectEqual(
            told[school.one]?.teachers,
            [
                GroupTeacher(personID: school.english, subject: "Английский язык"),
                GroupTeacher(personID: school.sport, subject: "Физкультура"),
            ])
        expectEqual(told[school.one]?.members, [], "its pupils are those whom Identity names")

        // The same again says nothing; another teacher takes over from today.
        let before = try await school.database.rows("select count(*) from outbox", as: Int.self)
        try await school.importTimetable("7А,mon,1,Английский язык,S1,1\n7А,mon,2,Физкультура,S2,2\n")
        _ = try await school.told()
        try await expectEqual(school.database.rows("select count(*) from outbox", as: Int.self), before)
        try await school.importTimetable("7А,mon,1,Английский язык,S2,1\n7А,mon,2,Физкультура,S2,2\n")
        try await expect(!school.may(school.english, teach: "Английский язык", to: school.one))
        try await expect(school.may(school.sport, teach: "Английский язык", to: school.one))
        let teachers = try await school.told()[school.one]?.teachers.filter { $0.subject == "Английский язык" } ?? []
        expectEqual(
            Set(teachers),
            [
                GroupTeacher(personID: school.english, subject: "Английский язык", until: school.today - 1),
                GroupTeacher(personID: school.sport, subject: "Английский язык", from: school.today),
            ])
    }

    @Test("YR-2, LS-2: a pupil whom the school's list moves to another class leaves his old class's groups that day, and no club")
    func moves() async throws {
        try await school.open()
        let half = UUID.v7()
        let club = UUID.v7()
        try await school.database.transaction { [school] tx in
            try tx.execute(
                """
                insert into study_group (id, school_id, kind, title, subject, class_ids) values
                    (\(half), \(school.school), 'subgroup', '1 группа', 'Английский язык', \([school.one])),
                    (\(club), \(school.school), 'club', 'Шахматы', 'Шахматы', '{}')
                """)
            try tx.execute(
                """
                insert into study_group_member (group_id, person_id)
                select g, p from unnest(\([half, club])) g, unnest(\([school.masha, school.egor])) p
                """)
            try GroupStates.changed([half, club], in: tx)
        }
        func members(of group: UUID, on day: Day) async throws -> Set<UUID> {
            try await school.database.read { Set(try Directory.members(of: group, on: day, in: $0).map(\.id)) }
        }
        try await school.hear([], [school.pupil(school.masha, in: school.other, version: 2)])
        try await expectEqual(members(of: half, on: school.today), [school.egor])
        try await expectEqual(members(of: half, on: school.today - 1), [school.masha, school.egor])
        try await expectEqual(members(of: club, on: school.today), [school.masha, school.egor])
        try await expectEqual(members(of: school.one, on: school.today), [school.egor])
        try await expectEqual(members(of: school.one, on: school.today - 1), [school.masha, school.egor])
        try await expectEqual(school.told()[half]?.members.first { $0.personID == school.masha }?.until, school.today - 1)
        // Who leaves the school leaves everything.
        try await school.hear([], [school.pupil(school.egor, in: school.one, version: 2, ended: true)])
        try await expectEqual(members(of: club, on: school.today), [school.masha])
        try await expectEqual(members(of: half, on: school.today), [])
        // The last class of a group ends, and the group with it.
        try await school.hear([school.schoolClass(school.one, "А", version: 2, ended: true)])
        let told = try await school.told()
        expect(told[half]?.ended == true && told[school.one]?.ended == true && told[club]?.ended == false)
    }
}

/// The schema of the released version, before there were groups.
private let before = JournalService.migrations.map { series in
    switch series.name {
    case "journal": Migrations(series.name, files: series.files.filter { $0.number < 20 }.map { ($0.name, $0.text) })
    case "directory": Migrations(series.name, files: series.files.filter { $0.number < 2 }.map { ($0.name, $0.text) })
    default: series
    }
}

@Suite("Groups of before", .database(before)) struct GroupUpgradeTests {
    @Test("An upgraded Journal knows at once who teaches which class what, and tells it once")
    func upgrade() async throws {
        let school = TwoClasses()
        let database = school.database
        // As the released version had written it.
        for (id, letter) in [(school.one, "А"), (school.other, "Б")] {
            try await database.execute(
                """
                insert into directory_class (id, school_id, grade, letter, ended, epoch, version, told_at)
                values (\(id), \(school.school), 7, \(letter), false, 1, 1, now())
                """)
        }
        try await database.execute(
            """
            insert into timetable_slot (school_id, class_id, weekday, number, subject, teacher_ids)
            select \(school.school), \(school.one), day, 1, 'Английский язык', \([school.english, school.sport]) from generate_series(1, 5) day
            """)
        try await Migrations.apply(JournalService.migrations, to: database)
        let undated: SQL = "select count(*) from timetable_line where from_on is null and until_on is null"
        try await expectEqual(database.rows(undated, as: Int.self), [5], "lines stored without dates have no beginning")
        try await expect(school.may(school.english, teach: "Английский язык", to: school.one))
        try await expect(!school.may(school.english, teach: "Английский язык", to: school.other))
        let told = try await school.told()
        expect(told.count == 2 && told[school.one]?.teachers.count == 2 && told[school.one]?.title == "7А")
        let count = try await database.rows("select count(*) from outbox", as: Int.self)
        _ = try await school.told()
        try await expectEqual(database.rows("select count(*) from outbox", as: Int.self), count)
        // What was told holds here too, though the owner said it first.
        try await expect(school.may(school.english, teach: "Английский язык", to: school.one))
    }
}
