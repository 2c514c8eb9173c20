import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import JWTKit
import Kernel
import Postgres
import Web

/// Two municipalities, three caterers, two schools, three classes, three families and their staff: enough for every kind of stranger.
struct World: Sendable {
    let school = UUID.v7()
    let otherSchool = UUID.v7()
    let ownClass = UUID.v7()
    let otherClass = UUID.v7()
    let farClass = UUID.v7()
    /// The child everybody knocks about.
    let child = UUID.v7()
    let classmate = UUID.v7()
    let farChild = UUID.v7()
    let mother = UUID.v7()
    let otherMother = UUID.v7()
    let otherClassTeacher = UUID.v7()
    /// Teaches another class of the school, and of the child's class only a group in which the child is not.
    let colleague = UUID.v7()
    /// The half of the child's class with the child in it, and the other half.
    let ownGroup = UUID.v7()
    let otherGroup = UUID.v7()
    /// Let in to the child, but to no topic that a page has.
    let aunt = UUID.v7()
    /// The child's other parent, named by the school after the first one.
    let father = UUID.v7()
    /// Let in by the mother to everything of the child.
    let grandmother = UUID.v7()
    /// Let in to everything of the child, until yesterday.
    let uncle = UUID.v7()
    /// Let in to everything of the child, and no more.
    let neighbour = UUID.v7()
    let farStaff: [Role: UUID] = Dictionary(uniqueKeysWithValues: Role.ofSchools.map { ($0, UUID.v7()) })
    /// No school lies in either until a test puts it there by `joinMunicipality`.
    let municipality = UUID.v7()
    let otherMunicipality = UUID.v7()
    let authorisedBody = UUID.v7()
    let registerKeeper = UUID.v7()
    let educationOfficer: UUID = UUID.v7()
    /// Has every role at the other municipality.
    let farOfficial = UUID.v7()
    /// No school admits a caterer until a test calls `joinMunicipality`. Then the child's school admits this one.
    let caterer: UUID = UUID.v7()
    /// The child's school never admits this caterer.
    let otherCaterer: UUID = UUID.v7()
    /// This caterer's admission to the child's school ended in 2020.
    let formerCaterer: UUID = UUID.v7()
    let catererManager: UUID = UUID.v7()
    let catererAccountant: UUID = UUID.v7()
    /// Has both roles at `otherCaterer`.
    let farCatererStaff: UUID = UUID.v7()
    /// Has both roles at `formerCaterer`.
    let formerCatererStaff: UUID = UUID.v7()
    let keyID = UUID.v7()
    let key = ES256PrivateKey()

    /// Somebody who has no business with the child.
    struct Stranger: Sendable {
        let name: String
        let person: UUID?
        var isPupil = false
        /// Works at the child's school, so what the whole staff may read is no secret from him.
        var isColleague = false
        /// Children whom his token names still: it was signed a minute before.
        var kids: [UUID] = []
    }

    /// Somebody whom the family has let in to the child, but not to what he asks for.
    var withoutTopic: Stranger { Stranger(name: "a second adult without the topic", person: aunt, kids: [child]) }

    /// Somebody who reads everything of the child and decides nothing about him.
    var letIn: Stranger { Stranger(name: "an adult whom the family let in", person: grandmother, kids: [child]) }
    /// Somebody who answers for the child by law and whom the school names after the first.
    var secondParent: Stranger { Stranger(name: "the second parent", person: father, kids: [child]) }

    var strangers: [Stranger] {
        [
            Stranger(name: "nobody", person: nil), Stranger(name: "another family's mother", person: otherMother),
            Stranger(name: "a classmate", person: classmate, isPupil: true),
            Stranger(name: "a pupil of another school", person: farChild, isPupil: true),
            Stranger(name: "another class's teacher", person: otherClassTeacher),
            Stranger(name: "a teacher of everybody but the child", person: colleague, isColleague: true),
            Stranger(name: "a second adult whose term is over", person: uncle, kids: [child]),
            Stranger(name: "an adult whose access was taken away", person: neighbour, kids: [child]),
            Stranger(name: "an official of another municipality", person: farOfficial),
            Stranger(name: "the office of another caterer", person: farCatererStaff),
        ] + farStaff.sorted { $0.key.rawValue < $1.key.rawValue }.map { Stranger(name: "\($0.key.rawValue) of another school", person: $0.value) }
    }

    /// Every class, and the child's class in two halves for English.
    var groups: [GroupChanged] {
        let english = "Английский язык"
        func whole(_ schoolClass: UUID, _ school: UUID, _ teachers: [GroupTeacher] = []) -> GroupChanged {
            GroupChanged(
                groupID: schoolClass, schoolID: school, version: 1, kind: .wholeClass, title: "7", classIDs: [schoolClass], teachers: teachers)
        }
        func half(_ id: UUID, _ member: UUID, _ teachers: [GroupTeacher] = []) -> GroupChanged {
            GroupChanged(
                groupID: id, schoolID: school, version: 1, kind: .subgroup, title: "Группа", subject: english, classIDs: [ownClass],
                members: [GroupMember(personID: member)], teachers: teachers)
        }
        let teaches = [GroupTeacher(personID: colleague, subject: english)]
        return [
            whole(ownClass, school), whole(otherClass, school, teaches), whole(farClass, otherSchool), half(ownGroup, child),
            half(otherGroup, classmate, teaches),
        ]
    }

    /// Fills a service's directory as Identity's and Journal's events would.
    func settle(in database: Database) async throws {
        let world = self
        try await database.transaction { tx in
            try Directory.apply(
                [world.school, world.otherSchool].map {
                    Told(SchoolChanged(schoolID: $0, version: 1, name: "Школа \($0)", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false))
                }, in: tx)
            try Directory.apply(
                [
                    Told(ClassChanged(classID: world.ownClass, schoolID: world.school, version: 1, grade: 7, letter: "Б", ended: false)),
                    Told(ClassChanged(classID: world.otherClass, schoolID: world.school, version: 1, grade: 7, letter: "В", ended: false)),
                    Told(ClassChanged(classID: world.farClass, schoolID: world.otherSchool, version: 1, grade: 7, letter: "Б", ended: false)),
                ], in: tx)
            for (index, (child, school, schoolClass)) in [
                (world.child, world.school, world.ownClass), (world.classmate, world.school, world.ownClass),
                (world.farChild, world.otherSchool, world.farClass),
            ].enumerated() {
                try Directory.apply(
                    [
                        Told(
                            PupilChanged(
                                personID: child, version: 1, schoolID: school, classID: schoolClass, accountNumber: "000000000\(index)",
                                pupilCode: "I0000000\(index)", rosterNumber: "P\(index)", ended: false))
                    ], in: tx)
                try Directory.apply(
                    [
                        Told(
                            PersonChanged(
                                personID: child, version: 1, name: PersonName(surname: "Тайнова", given: "Секретина\(index)"), gender: .female,
                                accent: .sea, rosterNumber: "P\(index)", schoolID: school, classID: schoolClass, isPupil: true, ended: false))
                    ], in: tx)
            }
            func guardian(_ person: UUID, of child: UUID) -> Told<RightsChanged> {
                Told(
                    RightsChanged(
                        personID: person, version: 1, roles: [],
                        children: [Guardianship(childID: child, topics: Topic.allCases, isPrimary: true, until: nil)]))
            }
            try Directory.apply([guardian(world.mother, of: world.child), guardian(world.otherMother, of: world.classmate)], in: tx)
            func second(_ person: UUID, _ topics: [Topic], until: Day? = nil, isLegal: Bool = false) -> Told<RightsChanged> {
                Told(
                    RightsChanged(
                        personID: person, version: 1, roles: [],
                        children: [Guardianship(childID: world.child, topics: topics, isPrimary: false, until: until, isLegal: isLegal)]))
            }
            let yesterday = SchoolZone.moscow.day(of: Date()) - 1
            try Directory.apply(
                [
                    second(world.aunt, []), second(world.uncle, Topic.allCases, until: yesterday), second(world.neighbour, Topic.allCases),
                    second(world.grandmother, Topic.allCases), second(world.father, Topic.allCases, isLegal: true),
                ], in: tx)
            try Directory.apply([Told(RightsChanged(personID: world.neighbour, version: 2, roles: [], children: []))], in: tx)
            try Directory.apply(
                [
                    Told(
                        RightsChanged(
                            personID: world.otherClassTeacher, version: 1,
                            roles: [RoleHeld(schoolID: world.school, role: .classTeacher, classID: world.otherClass)], children: []))
                ], in: tx)
            try Directory.apply(
                [
                    Told(
                        RightsChanged(
                            personID: world.colleague, version: 1, roles: [RoleHeld(schoolID: world.school, role: .subjectTeacher)], children: []))
                ], in: tx)
            try world.settleMunicipalities(in: tx)
            try world.settleCaterers(in: tx)
            try Directory.apply(world.groups.map { Told($0) }, in: tx)
            try Directory.apply(
                world.farStaff.map { role, person in
                    Told(
                        RightsChanged(
                            personID: person, version: 1,
                            roles: [RoleHeld(schoolID: world.otherSchool, role: role, classID: role == .classTeacher ? world.farClass : nil)],
                            children: []))
                }, in: tx)
            try Directory.apply(
                [
                    Told(
                        SigningKeyChanged(
                            keyID: world.keyID, version: 1, algorithm: "ES256", publicKey: world.key.publicKey.pemRepresentation,
                            validFrom: Date(timeIntervalSinceNow: -3600), validUntil: Date(timeIntervalSinceNow: 86_400), ended: false))
                ], in: tx)
        }
    }

    /// A token as Identity signs it.
    func token(_ person: UUID, isPupil: Bool = false, kids: [UUID] = [], rights: Int64 = 1, sections: [String] = ["gradebook"])
        async throws -> String
    {
        let keys = JWTKeyCollection()
        await keys.add(ecdsa: key, kid: JWKIdentifier(string: keyID.text))
        return try await keys.sign(
            SessionToken(
                person: person, session: .v7(), rights: isPupil ? 0 : rights, name: "Кто-то", kids: kids.map { .init(id: $0, name: "Маша", accent: "sea") },
                isPupil: isPupil, sections: sections), kid: JWKIdentifier(string: keyID.text))
    }
}
