import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Support
import Testing

@testable import Directory

@Suite("Groups", .database(Migrations.messaging, DirectoryParts.migrations)) struct GroupsTests {
    let database = TestDatabase.current.database
    private let school = UUID.v7()

    @Test(
        "LS-1, BY-10: who teaches whom decides in the tables as in the simplest model, one by one and all at once",
        arguments: Seeds.of(0..<8 as Range<UInt64>))
    func decisions(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: 7000 + seed)
        let world = World(&dice)
        try await database.transaction { tx in
            try Directory.apply(
                world.classes.flatMap { school, classes in
                    classes.enumerated().map { Told(ClassChanged(classID: $1, schoolID: school, version: 1, grade: 7, letter: "\($0)")) }
                }, in: tx)
            try Directory.apply(
                world.children.enumerated().map { number, child in
                    Told(
                        PupilChanged(
                            personID: child.id, version: 1, schoolID: child.school, classID: child.schoolClass, accountNumber: "\(number)",
                            pupilCode: "И\(number)", ended: child.hasLeft))
                }, in: tx)
            try Directory.apply(
                world.rights.map { Told(RightsChanged(personID: $0, version: $1.version, roles: $1.roles, children: $1.children)) }, in: tx)
            try Directory.apply(world.groups.map { Told($0) }, in: tx)
        }
        let subjects = world.subjects.filter { if case .school = $0 { false } else { true } }
        for viewer in world.viewers {
            let model = NaiveModel(world, viewer)
            let differences = try await database.read { tx -> [String] in
                let powers = try Directory.groupPowers(of: viewer, on: World.today, in: tx)
                var differences: [String] = []
                for permission in [Permission.enterLessons, .seeGroups, .manageGroups, .seeDiary] {
                    for subject in subjects {
                        let expected = model.decide(permission, about: subject)
                        let decision = try Directory.decide(viewer, permission, about: subject, on: World.today, in: tx)
                        if decision != expected { differences.append("\(permission.name) about \(subject): \(decision), not \(expected)") }
                        guard case .group(let group, let taught) = subject else { continue }
                        if powers.may(permission, group, teaching: taught) != (expected == .allowed) {
                            differences.append("\(permission.name) about \(subject) at once")
                        }
                    }
                }
                return differences
            }
            expectEqual(differences, [], "seed \(seed), \(viewer), \(String(describing: world.rights[viewer.personID]))")
        }
    }

    private func pupil(_ id: UUID, _ version: Int64, _ schoolClass: UUID?, ended: Bool = false) -> PupilChanged {
        PupilChanged(
            personID: id, version: version, schoolID: school, classID: schoolClass, accountNumber: "\(id)", pupilCode: "И", ended: ended)
    }

    @Test(
        "YR-2: an old day has the class of that day, whatever way and order pupils have moved in since",
        arguments: Seeds.of(0..<6 as Range<UInt64>))
    func oldDays(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: 7100 + seed)
        let classes = (0..<3).map { _ in dice.uuid() }
        let pupils = (0..<8).map { _ in dice.uuid() }
        let first = SchoolZone.moscow.day(of: Date()) - 30
        let school = school
        // Where each is from each day on; nobody before he came to school is looked for.
        var places: [UUID: [(from: Int, schoolClass: UUID?)]] = [:]
        for id in pupils { places[id] = [(0, classes.randomElement(using: &dice))] }
        try await database.transaction { tx in
            try Directory.apply(
                classes.enumerated().map { Told(ClassChanged(classID: $1, schoolID: school, version: 1, grade: 7, letter: "\($0)")) },
                in: tx)
        }
        for offset in 0...20 {
            let told = offset == 0 ? pupils : dice.some(of: pupils, percent: 15)
            let states = told.map { id -> Told<PupilChanged> in
                if offset > 0 {
                    places[id, default: []].append((offset, dice.chance(85) ? classes.randomElement(using: &dice) : nil))
                }
                let place = places[id]?.last?.schoolClass
                let hasLeft = place == nil && offset > 0
                return Told(
                    pupil(id, Int64(offset + 1), hasLeft ? classes[0] : place, ended: hasLeft),
                    at: SchoolZone.moscow.start(of: first + offset).addingTimeInterval(Double(dice.below(86_000))))
            }
            try await database.transaction { tx in
                try Directory.apply(states, in: tx)
                // Once more, and one that is older, change nothing.
                try Directory.apply(states.map { Told(pupil($0.event.personID, 0, classes[1])) } + states, in: tx)
            }
        }
        let lived = places
        try await database.read { tx in
            for offset in 0...25 {
                for schoolClass in classes {
                    let expected = pupils.filter { id in lived[id]?.last { $0.from <= offset }?.schoolClass == schoolClass }
                    let found = try Directory.members(of: schoolClass, on: first + offset, in: tx).map(\.id)
                    expectEqual(Set(found), Set(expected), "seed \(seed), day \(offset)")
                }
            }
        }
    }

    @Test("LS-3: whoever has left the class is in none of its subgroups, before Journal has said so; the days before stay")
    func leavers() async throws {
        let one = UUID.v7()
        let other = UUID.v7()
        let masha = UUID.v7()
        let egor = UUID.v7()
        let group = UUID.v7()
        let today = SchoolZone.moscow.day(of: Date())
        @Sendable func english(_ version: Int64, until: Day? = nil) -> GroupChanged {
            GroupChanged(
                groupID: group, schoolID: school, version: version, kind: .subgroup, title: "1 группа", subject: "Английский язык",
                classIDs: [one], members: [GroupMember(personID: masha, until: until), GroupMember(personID: egor)])
        }
        func members(on day: Day) async throws -> Set<UUID> {
            try await database.read { Set(try Directory.members(of: group, on: day, in: $0).map(\.id)) }
        }
        func groups(of child: UUID) async throws -> [UUID] {
            try await database.read { try Directory.groups(of: child, on: today, in: $0).map(\.id) }
        }
        try await database.transaction { [self] tx in
            try Directory.apply(
                [one, other].map { Told(ClassChanged(classID: $0, schoolID: school, version: 1, grade: 7, letter: "А")) }, in: tx)
            try Directory.apply([masha, egor].map { Told(pupil($0, 1, one)) }, in: tx)
            try Directory.apply([Told(english(1))], in: tx)
        }
        try await expectEqual(members(on: today), [masha, egor])
        // Her class is a group, though Journal has not named it yet.
        try await expectEqual(groups(of: masha), [one, group])
        try await database.transaction { [self] tx in try Directory.apply([Told(pupil(masha, 2, other))], in: tx) }
        try await expectEqual(members(on: today), [egor])
        try await expectEqual(groups(of: masha), [other])
        try await database.transaction { tx in try Directory.apply([Told(english(2, until: today - 1)), Told(english(1))], in: tx) }
        try await expectEqual(members(on: today), [egor])
        try await expectEqual(members(on: today - 1), [masha, egor])
    }
}
