import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Directory

@Suite("What is kept ready", .database(Migrations.messaging, DirectoryParts.migrations)) struct RecalledTests {
    let database = TestDatabase.current.database

    private func store(_ world: World) async throws {
        try await database.transaction { tx in
            try Directory.apply(
                world.schools.map {
                    Told(
                        SchoolChanged(
                            schoolID: $0, version: 1, name: "Школа", timeZone: "Asia/Omsk", modules: [], contacts: [], ended: false))
                }, in: tx)
            try Directory.apply(
                world.classes.flatMap { school, classes in
                    classes.enumerated().map { Told(ClassChanged(classID: $1, schoolID: school, version: 1, grade: 7, letter: "\($0)")) }
                }, in: tx)
            try Directory.apply(
                world.children.map { child in
                    Told(
                        PupilChanged(
                            personID: child.id, version: 1, schoolID: child.school, classID: child.schoolClass,
                            accountNumber: child.id.text,
                            pupilCode: "И", ended: child.hasLeft))
                }, in: tx)
            try Directory.apply(
                world.rights.map { Told(RightsChanged(personID: $0, version: $1.version, roles: $1.roles, children: $1.children)) }, in: tx)
            try Directory.apply(world.groups.map { Told($0) }, in: tx)
        }
    }

    @Test("BY-10: a read that has learned everything decides as the simplest model does", arguments: Seeds.of(0..<4 as Range<UInt64>))
    func decisions(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: 7300 + seed)
        let world = World(&dice)
        try await store(world)
        for viewer in world.viewers {
            let model = NaiveModel(world, viewer)
            let asked = dice.some(of: Permission.all, percent: 15) + [.seeDiary, .enterLessons]
            let differences = try await database.read { tx -> [String] in
                _ = try Directory.powers(of: viewer, about: Set(world.children.map(\.id)), at: World.noon, on: World.today, in: tx)
                _ = try (Directory.classes(world.allClasses, in: tx), Directory.schools(in: tx))
                return try asked.flatMap { permission in
                    try world.subjects.filter { subject in
                        try Directory.decide(viewer, permission, about: subject, on: World.today, in: tx)
                            != model.decide(permission, about: subject)
                    }.map { "\(permission.name) about \($0)" }
                }
            }
            expectEqual(differences, [], "seed \(seed), \(viewer)")
        }
    }

    @Test("many groups and classes at once are what the model says of each", arguments: Seeds.of(0..<4 as Range<UInt64>))
    func manyAtOnce(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: 7400 + seed)
        let world = World(&dice)
        try await store(world)
        let groups = world.groups.filter { !$0.ended }
        let isPast = try World.today < #require(SchoolZone("Asia/Omsk")).day(of: Date())
        try await database.read { tx in
            let members = try Directory.members(ofGroups: groups.map(\.groupID), on: World.today, in: tx)
            let teachers = try Directory.teachers(ofPlaces: world.allClasses, on: World.today, in: tx)
            let byGroup = try Directory.teachers(of: groups.map(\.groupID), on: World.today, in: tx)
            let pupils = try Directory.pupils(ofClasses: world.allClasses, in: tx)
            let classes = try Directory.classes(ofSchools: world.schools, in: tx)
            let beside = try Directory.groups(beside: world.children.map(\.id), on: World.today, in: tx)
            expectEqual(classes.mapValues { $0.map(\.id) }, world.classes)
            for id in world.allClasses {
                let expected = world.children.filter { $0.schoolClass == id && !$0.hasLeft }
                expectEqual(Set(pupils[id]?.map(\.id) ?? []), Set(expected.map(\.id)))
                let taught = groups.filter { $0.groupID == id || $0.classIDs.contains(id) }.flatMap { byGroup[$0.groupID] ?? [] }
                expectEqual(Set(teachers[id] ?? []), Set(taught))
            }
            for group in groups {
                let learners = world.learners[group.groupID]
                // A membership that has ended counts for its days wherever the pupil is by now.
                let past = group.members.filter { isPast && $0.until == World.today && ($0.from ?? World.today) <= World.today }
                let expected = learners?.union(past.map(\.personID))
                expectEqual(Set(members[group.groupID]?.map(\.id) ?? []), expected, "seed \(seed), \(group.kind)")
                guard group.kind != .wholeClass else { continue }
                expectEqual(Set(beside.filter { $0.value[group.groupID] != nil }.keys), learners, "seed \(seed), \(group.kind)")
            }
        }
    }

    @Test("all that a family's page asks about its child takes three statements") func familyPage() async throws {
        let school = UUID.v7()
        let home = UUID.v7()
        let child = UUID.v7()
        let mother = UUID.v7()
        let viewer = Viewer(personID: mother, sessionID: .v7(), rightsNumber: 1, name: "")
        try await database.transaction { tx in
            let omsk = SchoolChanged(
                schoolID: school, version: 1, name: "Школа", timeZone: "Asia/Omsk", modules: [], contacts: [], ended: false)
            try Directory.apply([Told(omsk)], in: tx)
            try Directory.apply([Told(ClassChanged(classID: home, schoolID: school, version: 1, grade: 7, letter: "Б"))], in: tx)
            let pupil = PupilChanged(personID: child, version: 1, schoolID: school, classID: home, accountNumber: "1", pupilCode: "И")
            try Directory.apply([Told(pupil)], in: tx)
            let grant = Guardianship(childID: child, topics: Topic.allCases, isPrimary: true, until: nil)
            try Directory.apply([Told(RightsChanged(personID: mother, version: 1, roles: [], children: [grant]))], in: tx)
        }
        let log = StatementLog()
        try await log.noting {
            try await database.read { tx in
                let powers = try Directory.powers(of: viewer, about: [child], at: World.noon, on: World.today, in: tx)
                let record = try Directory.child(child, in: tx)
                let siblings = try Directory.children(of: viewer, .seeDiary, at: World.noon, in: tx)
                let decision = try Directory.decide(viewer, .seeMeals, about: .child(child), on: World.today, in: tx)
                let (zone, schoolClass) = try (Directory.zone(of: school, in: tx), Directory.schoolClass(home, in: tx))
                let (past, stays) = try (Directory.pastClasses(of: child, in: tx), Directory.stays(ofPupils: [child], in: tx))
                let groups = try Directory.groups(of: child, on: World.today, in: tx)
                expect(powers.may(.seeDiary, child) && decision == .allowed)
                expect(siblings.map(\.id) == [child] && record?.className == ClassName(grade: 7, letter: "Б"))
                expect(zone.identifier == "Asia/Omsk" && schoolClass?.schoolID == school)
                expect(past.isEmpty && stays.map(\.classID) == [home] && groups.map(\.id) == [home])
            }
        }
        expectEqual(log.statements.count, 3, "\(log.statements.map(\.text))")
    }

    /// Over 100 pupils have their names read by school, fewer one by one.
    @Test("pupils have their names and class, under whichever school a name is filed", arguments: [1, 120])
    func namesOfSchool(filedAtHome: Int) async throws {
        let (school, home) = (UUID.v7(), UUID.v7())
        var filed: [(id: UUID, surname: String?, school: UUID?)] = [(.v7(), "Азов", .v7())]
        filed += (0..<filedAtHome).map { _ in (.v7(), "Белов", school) }
        filed += [(.v7(), "Ветров", nil), (.v7(), nil, nil)]
        let name = ClassName(grade: 5, letter: "А")
        try await database.transaction { [filed] tx in
            try Directory.apply([Told(ClassChanged(classID: home, schoolID: school, version: 1, grade: 5, letter: "А"))], in: tx)
            for one in filed.reversed() {
                let pupil = PupilChanged(personID: one.id, version: 1, schoolID: school, classID: home, accountNumber: "1", pupilCode: "И")
                try Directory.apply([Told(pupil)], in: tx)
                guard let surname = one.surname else { continue }
                let person = PersonChanged(
                    personID: pupil.personID, version: 1, name: PersonName(surname: surname, given: "Пётр", patronymic: nil), gender: .male,
                    accent: .moss, schoolID: one.school, classID: nil, isPupil: true)
                try Directory.apply([Told(person)], in: tx)
            }
        }
        let ids = filed.map { $0.id }
        let lists = [
            try await database.read { try Directory.pupils(ofSchool: school, in: $0) },
            try await database.read { try Directory.pupils(of: home, in: $0) },
            try await database.read { try Directory.children(ids, in: $0) },
        ]
        for pupils in lists {
            expectEqual(pupils.map { $0.name?.surname }, filed.map { $0.surname })
            #expect(pupils.allSatisfy { $0.className == name })
        }
    }

    @Test("the table of roles is what the rights say, whoever wrote them, and after its migration") func roles() async throws {
        var dice = SeededGenerator(seed: 7500)
        let history = History(&dice)
        try await store(World(&dice))
        for told in history.all.shuffled(using: &dice) {
            guard case .rights = told else { continue }
            try await database.transaction { try [told].apply(in: $0) }
        }
        try await expectRoles()
        let staff: SQL = "(select id from directory_rights where not ended and roles <> '[]' order by id limit 1)"
        try await database.execute("update directory_rights set ended = true where id = \(staff)")
        try await database.execute("delete from directory_rights where id = \(staff)")
        try await expectRoles()
        let file = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../Shared/Directory/Migrations/201-roles.sql")
        let migration = try String(contentsOf: file.standardized, encoding: .utf8)
        try await database.transaction { tx in
            try tx.script("drop function keep_roles cascade; drop table directory_role")
            try tx.script("drop index directory_group_classes, directory_ended_session_age")
            try tx.script(migration)
        }
        try await expectRoles()
        try await database.execute("update directory_rights set ended = false")
        try await expectRoles()
    }

    private func expectRoles(at place: SourceLocation = #_sourceLocation) async throws {
        let kept = try await database.rows(
            "select concat_ws(' ', person_id, school_id, role, class_id) from directory_role order by 1", as: String.self)
        let told = try await database.rows(
            """
            select concat_ws(' ', id, (held ->> 'schoolID')::uuid, held ->> 'role', (held ->> 'classID')::uuid)
            from directory_rights cross join jsonb_array_elements(roles) as held where not ended order by 1
            """, as: String.self)
        #expect(kept == told && !told.isEmpty, sourceLocation: place)
    }
}
