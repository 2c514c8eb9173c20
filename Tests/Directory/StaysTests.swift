import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Directory

@Suite("A pupil's place has dates", .database(Migrations.messaging, DirectoryParts.migrations)) struct StaysTests {
    let database = TestDatabase.current.database
    private let today = SchoolZone.moscow.day(of: Date())
    private let schools: [UUID] = [.v7(), .v7()]
    /// The first three classes belong to the first school.
    private let classes: [UUID] = [.v7(), .v7(), .v7(), .v7()]
    private let child = UUID.v7()

    init() async throws {
        let told = classes.enumerated().map { number, id in
            Told(ClassChanged(classID: id, schoolID: school(of: id), version: 1, grade: 5 + number, letter: "А"))
        }
        try await database.transaction { try Directory.apply(told, in: $0) }
    }

    private func school(of schoolClass: UUID?) -> UUID { schoolClass == classes[3] ? schools[1] : schools[0] }

    private func move(_ days: Int, to schoolClass: UUID?) -> ComingMove {
        ComingMove(day: today + days, schoolID: school(of: schoolClass), classID: schoolClass)
    }

    private func tell(
        _ id: UUID, version: Int64, in schoolClass: UUID?, since: Day? = nil, past: [PastClass] = [], coming: [ComingMove] = [],
        begun: [BegunDay] = []
    ) async throws {
        let event = PupilChanged(
            personID: id, version: version, schoolID: school(of: schoolClass), classID: schoolClass, accountNumber: "\(id)", pupilCode: "И",
            since: since, pastClasses: past, comingMoves: coming, begunDays: begun, ended: schoolClass == nil)
        try await database.transaction { try Directory.apply([Told(event)], in: $0) }
    }

    private func schedule(_ change: UUID, version: Int64, in days: Int, _ places: [UUID: UUID?]?) async throws {
        let event = YearChangeChanged(
            changeID: change, version: version, schoolID: schools[0], year: today.year, state: places == nil ? .prepared : .scheduled,
            day: today + days, coming: places.map { ComingPlaces(pupils: $0.map { ComingPlaces.Place(personID: $0, classID: $1) }) })
        try await database.transaction { try Directory.noteComingYear(Received(event), in: $0) }
    }

    private func places(of id: UUID, in days: [Int]) async throws -> [UUID?] {
        try await database.read { tx in
            try days.map { try Directory.children([id], on: today + $0, in: tx).first { !$0.hasLeft }?.classID }
        }
    }

    @Test("every day has its class, past and future, and the classes add up to the school", arguments: Seeds.of(0..<8 as Range<UInt64>))
    func everyDay(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: 8500 + seed)
        var model: [UUID: [(from: Int, schoolClass: UUID?)]] = [:]
        for _ in 0..<8 {
            let id = dice.uuid()
            var turns: [(from: Int, schoolClass: UUID?)] = [(-20, classes[dice.below(4)])]
            for day in -6...6 where dice.chance(20) {
                let next = dice.chance(25) ? nil : classes[dice.below(4)]
                if next != turns.last?.schoolClass { turns.append((day, next)) }
            }
            model[id] = turns
            let begun = turns.filter { $0.from <= 0 }
            let past = zip(begun, begun.dropFirst()).compactMap { turn, next in
                turn.schoolClass.map {
                    PastClass(schoolID: school(of: $0), classID: $0, from: today + turn.from, until: today + (next.from - 1))
                }
            }
            let present = try #require(begun.last)
            // An order that is cancelled later leaves no trace.
            try await tell(id, version: 1, in: classes[0], coming: [move(2, to: classes[1])])
            try await tell(
                id, version: 2, in: present.schoolClass, since: present.schoolClass.map { _ in today + present.from }, past: past,
                coming: turns.filter { $0.from > 0 }.map { move($0.from, to: $0.schoolClass) })
        }
        try await database.read { [model] tx in
            for day in -7...7 {
                let expected = model.compactMapValues { $0.last { $0.from <= day }?.schoolClass }
                let byClass = try Directory.pupils(ofClasses: classes, on: today + day, in: tx)
                let listed = byClass.flatMap { schoolClass, pupils in pupils.map { [$0.id, schoolClass] } }
                expect(
                    Set(listed) == Set(expected.map { [$0.key, $0.value] }) && listed.count == expected.count, "seed \(seed), day \(day)")
                for id in schools {
                    let pupils = try Directory.pupils(ofSchool: id, on: today + day, in: tx).map(\.id).sorted()
                    expectEqual(pupils, expected.filter { school(of: $0.value) == id }.keys.sorted(), "seed \(seed), day \(day)")
                }
                for id in model.keys {
                    let home = try Directory.groups(of: id, on: today + day, in: tx).first?.id
                    expectEqual(home, expected[id], "seed \(seed), day \(day)")
                }
            }
        }
    }

    @Test("a future stay gives nobody rights before its first day, and is left out of the stays unless it is asked for")
    func noRightsAhead() async throws {
        let teacher = UUID.v7()
        let role = RoleHeld(schoolID: schools[1], role: .classTeacher, classID: classes[3])
        try await database.transaction {
            try Directory.apply([Told(RightsChanged(personID: teacher, version: 1, roles: [role], children: []))], in: $0)
        }
        try await tell(child, version: 1, in: classes[0], coming: [move(1, to: classes[3])])
        let viewer = Viewer(personID: teacher, sessionID: .v7(), rightsNumber: 1, name: "")
        try await database.read { tx in
            for day in [today, today + 1] {
                try expectEqual(Directory.decide(viewer, .seeDiary, about: .child(child), on: day, in: tx), .notFound)
            }
            try expectEqual(Directory.stays(ofPupils: [child], in: tx).map(\.until), [nil])
            try expectEqual(Directory.stays(ofPupils: [child], includingComing: true, in: tx).map(\.until), [today, nil])
            try expectEqual(Directory.lastMoves(of: [child], in: tx), [:])
        }
    }

    @Test("a membership ends with the stay that an order dated ahead ends, and holds again when the order is cancelled")
    func membershipAhead() async throws {
        let club = GroupChanged(
            groupID: .v7(), schoolID: schools[0], version: 1, kind: .club, title: "Шахматы", classIDs: [],
            members: [GroupMember(personID: child)])
        try await database.transaction { try Directory.apply([Told(club)], in: $0) }
        func counts() async throws -> [Int] {
            try await database.read { tx in try [2, 3].map { try Directory.members(of: club.groupID, on: today + $0, in: tx).count } }
        }
        try await tell(child, version: 1, in: classes[0], coming: [move(3, to: nil)])
        try await expectEqual(counts(), [1, 0])
        try await tell(child, version: 2, in: classes[0])
        try await expectEqual(counts(), [1, 1])
    }

    @Test("a scheduled change of year and the orders dated ahead make one future, whichever arrives first", arguments: [true, false])
    func changeOfYear(isChangeFirst: Bool) async throws {
        let change = UUID.v7()
        let (leaver, graduate, newcomer, repeater) = (UUID.v7(), UUID.v7(), UUID.v7(), UUID.v7())
        let plan: [UUID: UUID?] = [child: classes[1], leaver: classes[1], graduate: nil, newcomer: classes[1], repeater: classes[0]]
        if isChangeFirst { try await schedule(change, version: 1, in: 10, plan) }
        // The order between two classes of the old year will lapse.
        try await tell(child, version: 1, in: classes[0], coming: [move(12, to: classes[2])])
        try await tell(leaver, version: 1, in: classes[0], coming: [move(5, to: nil)])
        for id in [graduate, repeater] { try await tell(id, version: 1, in: classes[0]) }
        try await tell(newcomer, version: 1, in: nil)
        if !isChangeFirst { try await schedule(change, version: 1, in: 10, plan) }
        try await expectEqual(places(of: child, in: [9, 10, 12]), [classes[0], classes[1], classes[1]])
        try await expectEqual(places(of: leaver, in: [4, 5, 10]), [classes[0], nil, nil])
        try await expectEqual(places(of: newcomer, in: [9, 10]), [nil, classes[1]])
        let coming = try #require(try await database.read { try Directory.comingYear(at: schools[0], in: $0) })
        expectEqual(coming.classOfPupil, [child: classes[1], newcomer: classes[1], repeater: classes[0]])
        expectEqual(coming.leavers, [leaver, graduate])
        try await schedule(change, version: 2, in: 10, nil)
        try await expectEqual(places(of: child, in: [10, 12]), [classes[0], classes[2]])
        try await expectEqual(places(of: graduate, in: [10]), [classes[0]])
    }

    @Test("the school in which a pupil began the day knows him until night, and counts him no more")
    func begunDay() async throws {
        try await tell(
            child, version: 2, in: classes[3], since: today, past: [PastClass(schoolID: schools[0], classID: classes[0], until: today - 1)],
            begun: [BegunDay(day: today, schoolID: schools[0], classID: classes[0])])
        try await database.read { tx in
            try expectEqual(Directory.attending(schools[0], on: today, in: tx).map(\.classID), [classes[0]])
            try expectEqual(Directory.attending(schools[1], among: [child], on: today, in: tx).map(\.classID), [classes[3]])
            try expectEqual(Directory.attending(schools[0], among: [child], on: today + 1, in: tx), [])
            try expectEqual(Directory.pupils(ofSchool: schools[0], on: today, in: tx), [])
        }
    }

    @Test("what a guardian gave holds through his last day, holds again with his rights, and never lapses for somebody unknown")
    func givers() async throws {
        let father = UUID.v7()
        let stranger = UUID.v7()
        func holds(_ version: Int64, until: Day? = nil, lostAfter: Day? = nil) async throws -> [Bool] {
            let rights = RightsChanged(
                personID: father, version: version, roles: [],
                children: lostAfter == nil ? [Guardianship(childID: child, topics: [.diary], isPrimary: true, until: until)] : [],
                formerChildren: lostAfter.map { [FormerGuardianship(childID: child, until: $0)] })
            return try await database.transaction { tx in
                try Directory.apply([Told(rights)], in: tx)
                let known = try Directory.rights(ofGivers: [father, stranger], in: tx)
                #expect(known.hold(of: stranger, about: child, on: today))
                return try [today - 1, today, today + 1].map { day -> Bool in
                    let condition = Directory.giverHasRights("\(father)", about: "\(child)", on: "\(day)")
                    let isHeld: Bool = known.hold(of: father, about: child, on: day)
                    let inSQL: [Bool] = try tx.rows("select \(condition)", as: Bool.self)
                    expectEqual(inSQL, [isHeld])
                    return isHeld
                }
            }
        }
        try await expectEqual(holds(1, until: today), [true, true, false])
        try await expectEqual(holds(2, lostAfter: today - 1), [true, false, false])
        try await expectEqual(holds(3), [true, true, true])
    }

    @Test("the migration builds the stays from the released tables, and an older copy's writes keep them right")
    func migration() async throws {
        let past = PastClass(schoolID: schools[0], classID: classes[0], from: today - 30, until: today - 6)
        try await tell(child, version: 1, in: classes[1], since: today - 5, past: [past])
        try await schedule(.v7(), version: 1, in: 10, [child: classes[2]])
        let text = try String(contentsOf: Repository.file("Shared/Directory/Migrations/996-stays.sql"), encoding: .utf8)
        try await database.transaction { tx in
            try tx.script(
                """
                drop function keep_stays, rebuild_stays, record_copied_protection cascade;
                drop table directory_stay, directory_begun_day cascade;
                alter table directory_pupil drop column coming_moves; alter table directory_rights drop column former_children
                """)
            try tx.script(text)
        }
        try await expectEqual(places(of: child, in: [-31, -6, -5, 9, 10]), [nil, classes[0], classes[1], classes[1], classes[2]])
        try await database.execute("update directory_pupil set class_id = \(classes[0])")
        try await expectEqual(places(of: child, in: [0, 10]), [classes[0], classes[2]])
    }
}
