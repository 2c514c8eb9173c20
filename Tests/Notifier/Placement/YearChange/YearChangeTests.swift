import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("What was said to a class, at a change of year", .database(NotifierService.migrations)) struct YearChangeTests {
    /// The first class's children take the name of the second, whose children go to a new one; one of those stays behind, one leaves.
    /// Class teachers go with their classes. Even versions apply the change, odd ones undo it.
    private struct Summer: Sendable {
        let town: TalkingSchool
        let change = UUID.v7()
        let newClass = UUID.v7()
        let start = Date().addingTimeInterval(-3600)

        var school: UUID { town.schools[0] }
        var successors: [UUID: UUID] { [town.classes[0].id: town.classes[1].id, town.classes[1].id: newClass] }
        var elder: [UUID] { town.people.filter { $0.home?.schoolClass == town.classes[1].id }.map(\.id) }

        func steps(_ version: Int64) -> [PupilStep] {
            town.people.compactMap { pupil -> PupilStep? in
                guard let old = pupil.home?.schoolClass, let next = successors[old] else { return nil }
                let new: UUID? = pupil.id == elder[1] ? old : pupil.id == elder[2] ? nil : next
                return PupilStep(personID: pupil.id, fromClassID: old, toClassID: new, placeVersion: version)
            }
        }

        func heard(_ version: Int64) -> Received<YearChangeChanged> {
            Received(
                YearChangeChanged(
                    changeID: change, version: version, schoolID: school, year: 2026, state: version.isMultiple(of: 2) ? .applied : .undone,
                    timesApplied: Int(version / 2), day: town.today,
                    classes: successors.map { ClassStep(fromClassID: $0.key, toClassID: $0.value) },
                    pupils: steps(version)), time: start.addingTimeInterval(Double(version) * 60))
        }

        func place(_ version: Int64) async throws {
            let isApplied = version.isMultiple(of: 2)
            let pupils = steps(version).map { step -> Told<PupilChanged> in
                let home = isApplied ? step.toClassID : step.fromClassID
                return Told(
                    PupilChanged(
                        personID: step.personID, version: version, schoolID: school, classID: home, accountNumber: step.personID.text,
                        pupilCode: "I1", pastClasses: [], ended: home == nil))
            }
            let teachers = town.people.compactMap { person -> Told<RightsChanged>? in
                guard let old = person.roles.first?.classID, let new = successors[old] else { return nil }
                let role = RoleHeld(schoolID: school, role: .classTeacher, classID: isApplied ? new : old)
                return Told(RightsChanged(personID: person.id, version: version, roles: [role], children: []))
            }
            let opened = Told(ClassChanged(classID: newClass, schoolID: school, version: 1, grade: 8, letter: "Б"))
            try await town.database.transaction { tx in
                try Directory.apply([opened], in: tx)
                try Directory.apply(pupils, in: tx)
                try Directory.apply(teachers, in: tx)
            }
        }

        func hear(_ version: Int64) async throws {
            let heard = heard(version)
            try await town.database.transaction { try WhenYearChanges.react(to: heard, in: $0, Outbox(service: "notifier")) }
        }

        /// To the second class, half a minute after a version.
        @discardableResult
        func announce(_ title: String, after version: Int64) async throws -> UUID {
            let place = town.classes[1].id
            let moment = start.addingTimeInterval(Double(version) * 60 + 30)
            let announcement = Announcement(
                id: .v7(), schoolID: school, writtenBy: town.person(.deputyHead).id, title: title, text: "Сбор в девять.",
                audiences: [Audience(.guardians, place), Audience(.pupils, place), Audience(.classTeachers, place)],
                asksConfirmation: false,
                publishedAt: moment, lastDay: town.today + 9, isWithdrawn: false, readAt: nil, confirmedAt: nil)
            let notice = StaffNotice(
                id: .v7(), schoolID: school, classID: place, roles: [.classTeacher], childID: elder[0], transferID: announcement.id,
                kind: .comes, aboutClassID: place, movedOn: nil, at: moment)
            try await town.database.transaction { tx in
                try announcement.publish(in: tx)
                try StaffNotice.tell([notice], isOld: true, in: tx)
            }
            return announcement.id
        }

        /// Who finds the announcement, and who the staff notice that was made with it.
        func readers(of id: UUID) async throws -> [Set<UUID>] {
            let people = town.people.filter { $0.isPupil || !$0.children.isEmpty || $0.roles.first?.classID != nil }
            let start = start
            return try await town.database.read { tx -> [Set<UUID>] in
                let told = try people.filter { person in
                    let viewer = Viewer(personID: person.id, sessionID: .v7(), rightsNumber: 0, name: "", isPupil: person.isPupil)
                    return try Announcement.all(for: Audience.all(with: viewer, at: Date(), in: tx), by: person.id, in: tx).contains {
                        $0.id == id
                    }
                }
                let noticed = try people.filter { person in
                    try !person.roles.isEmpty
                        && StaffNotice.of(Directory.roles(of: person.id, in: tx), since: start, in: tx).contains { $0.transferID == id }
                }
                return [Set(told.map(\.id)), Set(noticed.map(\.id))]
            }
        }

        /// The same without the leaver and his family.
        func stayers(among readers: [Set<UUID>]) -> [Set<UUID>] {
            let gone = town.people.filter { $0.id == elder[2] || $0.children.first?.id == elder[2] }.map(\.id)
            return readers.map { $0.subtracting(gone) }
        }
    }

    @Test(
        "MV-12, MV-13: in any order and however often, those who were told stay told, nobody else is, and nothing is sent",
        arguments: Seeds.of(0..<4)
    )
    func anyOrder(seed: Int) async throws {
        let summer = Summer(town: TalkingSchool(seed: 4300 + seed))
        try await summer.town.open()
        let id = try await summer.announce("Поход", after: 0)
        let before = try await summer.readers(of: id)
        expect(before[0].count >= 7 && before[1].count == 1)
        var dice = SeededGenerator(seed: seed)
        let last = Int64(4 + seed % 2)
        await #expect(throws: NotYet.self) { try await summer.hear(2) }
        try await summer.place(last)
        for version in (Array(2...last) + Array(2...last)).shuffled(using: &dice) { try await summer.hear(version) }
        try await expectEqual(summer.readers(of: id), last.isMultiple(of: 2) ? summer.stayers(among: before) : before)
        let database = summer.town.database
        try await expectEqual(database.rows("select distinct type from outbox", as: String.self), [NotifierFollowedYear.name])
        let told = try await database.rows(
            "select (select count(*) from notice) + (select count(*) from staff_errand) + (select count(*) from letter)", as: Int.self)
        expectEqual(told, [0])
    }

    @Test("MV-12: what was said to the new class stays with its families through an undo; readers stand by their present class")
    func bothSides() async throws {
        let summer = Summer(town: TalkingSchool(seed: 4310))
        try await summer.town.story { browsers in
            let old = try await summer.announce("Поход", after: 0)
            try await summer.place(2)
            try await summer.hear(2)
            let new = try await summer.announce("Линейка", after: 2)
            let ofOld = try await summer.readers(of: old)
            let ofNew = try await summer.readers(of: new)
            #expect(ofNew[0].contains(summer.town.mother(0).id) && !ofNew[0].contains(summer.town.mother(1).id))
            let director = try await browsers.of(summer.town.person(.director))
            try await expect(director.get("/notifier/announcements/\(old.text)").body.contains("7\u{a0}«Б»"))
            let parts = try await director.json("/notifier/announcements/\(old.text)/readers")["parts"] as? [[String: Any]] ?? []
            expect(parts.count == 5 && parts.contains { $0["title"] as? String == "Родители, 8\u{a0}«Б»" })
            let line = "/notifier/schools/\(summer.school.text)/year-change/line"
            try await expect(director.get(line).body.contains("у прежних семей класса: 1."))
            let said: String = try await director.get(line).body
            #expect(said.contains("есть адрес для писем") || said.contains("нет адреса для писем"))
            try await expectEqual(browsers.of(summer.town.person(.director, of: 1)).get(line).status, .notFound)
            for version: Int64 in [3, 4] {
                try await summer.place(version)
                try await summer.hear(version)
                try await expectEqual(summer.readers(of: new), ofNew, "\(version)")
                expectEqual(summer.stayers(among: try await summer.readers(of: old)), ofOld, "\(version)")
            }
        }
    }

    @Test("MV-13: an earlier day shows the child's own class of that day, and a graduate's family is due no letter") func pastAndLetters()
        async throws
    {
        let school = SchoolOfTests()
        try await school.open()
        func pupil(_ id: UUID, since: Day?, past: [PastClass], ended: Bool = false) -> Told<PupilChanged> {
            Told(
                PupilChanged(
                    personID: id, version: ended ? 3 : 2, schoolID: school.school, classID: ended ? nil : school.schoolClass,
                    accountNumber: id.text, pupilCode: "I1", since: since, pastClasses: past, ended: ended))
        }
        func lessons(of id: UUID) async throws -> Int? {
            try await school.database.read { tx in
                try Directory.child(id, in: tx).map {
                    try ChildDay($0, on: school.day, for: Sharing(guardianWith: [.diary]), at: school.at(12) + 9 * 86_400, in: tx).lessons
                        .count
                }
            }
        }
        func due() async throws -> Int {
            try await school.database.read { tx in
                try DigestReader.of([school.mother], at: school.at(20), grantsOn: school.day, in: tx).flatMap { $0.due(at: school.at(20)) }
                    .count
            }
        }
        let newcomer = pupil(school.egor, since: school.day + 5, past: [])
        try await school.database.transaction { try Directory.apply([newcomer], in: $0) }
        try await expectEqual(lessons(of: school.masha), 4)
        try await expectEqual(lessons(of: school.egor), 0)
        try await expectEqual(due(), 1)
        let gone = [school.masha, school.egor].map { pupil($0, since: nil, past: [], ended: true) }
        try await school.database.transaction { try Directory.apply(gone, in: $0) }
        try await expectEqual(due(), 0)
    }
}
