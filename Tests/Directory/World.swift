import Directory
import Events
import Foundation
import Kernel
import Support

/// Schools, classes, families and staff as chance made them.
struct World {
    struct Child {
        let id: UUID
        let school: UUID
        let schoolClass: UUID?
        let hasLeft: Bool
    }

    static let today = Day(daysSince1970: 20_777)
    static let noon = SchoolZone.moscow.start(of: today).addingTimeInterval(12 * 3600)

    var classes: [UUID: [UUID]] = [:]
    var children: [Child] = []
    /// What is stored of everybody's rights.
    var rights: [UUID: Entitlement.Rights] = [:]
    /// Some of them have not arrived yet.
    private(set) var groups: [GroupChanged] = []
    /// Who learns in each group today.
    private(set) var learners: [UUID: Set<UUID>] = [:]
    /// What each person teaches each group today.
    private(set) var taught: [UUID: [UUID: Set<String>]] = [:]
    /// Everything one may ask about, with one of each kind that does not exist.
    private(set) var subjects: [Subject] = []

    var schools: [UUID] { classes.keys.sorted() }
    var allClasses: [UUID] { classes.values.flatMap { $0 }.sorted() }

    init(_ dice: inout SeededGenerator) {
        for _ in 0..<Int.random(in: 1...3, using: &dice) {
            let school = dice.uuid()
            classes[school] = (0..<Int.random(in: 1...3, using: &dice)).map { _ in dice.uuid() }
        }
        for school in schools {
            for _ in 0..<Int.random(in: 1...6, using: &dice) {
                let place = dice.chance(90) ? classes[school]?.randomElement(using: &dice) : nil
                children.append(Child(id: dice.uuid(), school: school, schoolClass: place, hasLeft: dice.chance(8)))
            }
        }
        for child in children { rights[child.id] = Entitlement.Rights(version: 1, roles: [], children: []) }
        for _ in 0..<Int.random(in: 4...12, using: &dice) {
            rights[dice.uuid()] = Entitlement.Rights(
                version: Int64.random(in: 1...9, using: &dice), roles: roles(&dice), children: grants(&dice))
        }
        groups = someGroups(&dice)
        for group in groups {
            learners[group.groupID] = Set(members(of: group).map(\.id))
            for teacher in group.teachers where !group.ended && Self.isNow(teacher.from, teacher.until) {
                taught[teacher.personID, default: [:]][group.groupID, default: []].insert(teacher.subject)
            }
        }
        subjects = someSubjects
    }

    private func roles(_ dice: inout SeededGenerator) -> [RoleHeld] {
        guard dice.chance(60) else { return [] }
        return (0..<Int.random(in: 1...3, using: &dice)).compactMap { _ in
            guard let school = schools.randomElement(using: &dice), let any = Role.allCases.randomElement(using: &dice)
            else { return nil }
            // Teachers are the many.
            let role = dice.chance(25) ? .subjectTeacher : any
            let isConfined = role == .classTeacher ? dice.chance(90) : dice.chance(15)
            return RoleHeld(
                schoolID: school, role: role, classID: isConfined ? classes[school]?.randomElement(using: &dice) : nil)
        }
    }

    private func grants(_ dice: inout SeededGenerator) -> [Guardianship] {
        dice.some(of: children, percent: 20).map { child in
            let terms: [Day?] = [nil, Self.today, Self.today - 1, Self.today + 100]
            let isPrimary = dice.chance(50)
            // A first guardian is one by law; of messages from before it is not said.
            let laws: [Bool?] = isPrimary ? [true, nil] : [true, false, nil]
            return Guardianship(
                childID: child.id, topics: dice.some(of: Topic.allCases, percent: 60), isPrimary: isPrimary,
                until: terms.randomElement(using: &dice) ?? nil, isLegal: laws.randomElement(using: &dice) ?? nil)
        }
    }

    static let lessons = ["Алгебра", "Физкультура"]

    private func someGroups(_ dice: inout SeededGenerator) -> [GroupChanged] {
        let pupils = Set(children.map(\.id))
        let adults = rights.keys.filter { !pupils.contains($0) }.sorted()
        let begins: [Day?] = [nil, nil, Self.today, Self.today + 1]
        let ends: [Day?] = [nil, nil, Self.today, Self.today - 1]
        func group(_ id: UUID, _ school: UUID, _ kind: GroupKind, _ classes: [UUID]) -> GroupChanged {
            GroupChanged(
                groupID: id, schoolID: school, version: 1, kind: kind, title: "Группа", subject: kind == .wholeClass ? nil : Self.lessons[0],
                classIDs: classes,
                // Anybody at all: of another class, of another school, one who has left.
                members: kind.takesWholeClasses
                    ? []
                    : dice.some(of: children, percent: 40).map {
                        GroupMember(
                            personID: $0.id, from: begins.randomElement(using: &dice) ?? nil, until: ends.randomElement(using: &dice) ?? nil)
                    },
                teachers: dice.some(of: adults, percent: 25).map {
                    GroupTeacher(
                        personID: $0, subject: Self.lessons.randomElement(using: &dice) ?? "", from: begins.randomElement(using: &dice) ?? nil,
                        until: ends.randomElement(using: &dice) ?? nil)
                }, ended: dice.chance(8))
        }
        var groups: [GroupChanged] = []
        for school in schools {
            let all = classes[school] ?? []
            for schoolClass in all where dice.chance(85) { groups.append(group(schoolClass, school, .wholeClass, [schoolClass])) }
            if let one = all.randomElement(using: &dice) { groups.append(group(dice.uuid(), school, .subgroup, [one])) }
            if all.count > 1 { groups.append(group(dice.uuid(), school, .merged, Array(all.prefix(2)))) }
            if dice.chance(50) { groups.append(group(dice.uuid(), school, dice.chance(50) ? .club : .supplementary, [])) }
        }
        return groups
    }

    private func members(of group: GroupChanged) -> [Child] {
        children.filter { child in
            if child.hasLeft || child.school != group.schoolID && group.kind != .supplementary { return false }
            if !group.classIDs.isEmpty, !group.classIDs.contains(where: { $0 == child.schoolClass }) { return false }
            return group.kind.takesWholeClasses
                || group.members.contains { $0.personID == child.id && Self.isNow($0.from, $0.until) }
        }
    }

    private static func isNow(_ from: Day?, _ until: Day?) -> Bool { (from ?? today) <= today && today <= (until ?? today) }

    /// Whether the group that is a class has arrived.
    func isKnown(_ schoolClass: UUID) -> Bool { groups.contains { $0.groupID == schoolClass } }

    /// Everybody who may come and ask: those with rights, a person without any, a pupil nobody has heard of.
    var viewers: [Viewer] {
        let pupils = Set(children.map(\.id))
        let known = rights.sorted { $0.key < $1.key }.map { person, rights in
            viewer(person, number: rights.version, isPupil: pupils.contains(person))
        }
        let nobody = UUID(uuid: (9, 9, 9, 9, 9, 9, 0x79, 9, 0x89, 9, 9, 9, 9, 9, 9, 9))
        return known + [viewer(nobody, number: 0, isPupil: false), viewer(nobody, number: 0, isPupil: true)]
    }

    func viewer(_ person: UUID, number: Int64, isPupil: Bool) -> Viewer {
        Viewer(
            personID: person, sessionID: UUID.derived(from: person, "session"), rightsNumber: number, name: "",
            isPupil: isPupil)
    }

    private var someSubjects: [Subject] {
        let nothing = UUID(uuid: (8, 8, 8, 8, 8, 8, 0x78, 8, 0x88, 8, 8, 8, 8, 8, 8, 8))
        return children.map { .child($0.id) } + allClasses.map { .schoolClass($0) } + schools.map { .school($0) }
            + groups.flatMap { group in ([nil] + Self.lessons).map { .group(group.groupID, teaching: $0) } }
            + [.oneself, .anySchool, .child(nothing), .schoolClass(nothing), .group(nothing), .school(nothing)]
    }

    func place(of subject: Subject, for person: UUID) -> Entitlement.Place? {
        switch subject {
        case .child(let id):
            return children.first { $0.id == id }.map { child in
                let isTaught = (taught[person] ?? [:]).keys.contains { learners[$0]?.contains(id) == true }
                return Entitlement.Place(
                    schoolID: child.school, classID: child.schoolClass, hasLeft: child.hasLeft,
                    isTaught: child.schoolClass.map(isKnown) ?? true ? isTaught : nil)
            }
        case .schoolClass(let id):
            let isTaught = isKnown(id) ? taught[person]?[id] != nil : nil
            return classes.first { $0.value.contains(id) }.map { Entitlement.Place(schoolID: $0.key, classID: id, isTaught: isTaught) }
        case .group(let id, let subject):
            return groups.first { $0.groupID == id }.map { group in
                let taught = self.taught[person]?[id] ?? []
                return Entitlement.Place(
                    schoolID: group.schoolID, classID: group.classIDs.count == 1 ? group.classIDs[0] : nil, hasLeft: group.ended,
                    isTaught: subject.map(taught.contains) ?? !taught.isEmpty)
            }
        case .school(let id): return classes[id].map { _ in Entitlement.Place(schoolID: id, classID: nil) }
        case .oneself, .anySchool: return nil
        }
    }

    var places: [UUID: Entitlement.Place] {
        Dictionary(uniqueKeysWithValues: children.compactMap { child in
            place(of: .child(child.id), for: child.id).map { (child.id, $0) }
        })
    }

    func decide(_ viewer: Viewer, _ permission: Permission, about subject: Subject) -> Decision {
        let family = Entitlement.needsFamily(for: permission, about: subject) ? places : [:]
        return Entitlement(viewer: viewer, rights: rights[viewer.personID], on: Self.today)
            .decide(permission, about: subject, place: place(of: subject, for: viewer.personID), family: family)
    }
}

/// The same rules in the most simple-minded way: it lists everything that a viewer may reach, and looks it up.
struct NaiveModel {
    let world: World
    private var allowed: [String: Set<Subject>] = [:]
    private var withoutTopic: [String: Set<Subject>] = [:]

    init(_ world: World, _ viewer: Viewer) {
        self.world = world
        for permission in Permission.all {
            var reach: Set<Subject> = []
            var lacking: Set<Subject> = []
            if permission.everyone { reach.insert(.oneself) }
            for held in world.rights[viewer.personID]?.roles ?? [] {
                reach.formUnion(Self.reach(of: held, by: viewer.personID, permission, in: world))
                if permission.staff, !viewer.isPupil, Role.ofSchools.contains(held.role) {
                    reach.insert(.child(viewer.personID))
                }
            }
            if viewer.isPupil, permission.pupil {
                reach.formUnion([.oneself, .child(viewer.personID)])
                if let me = world.children.first(where: { $0.id == viewer.personID }) {
                    reach.formUnion(Self.shared(me, permission, in: world))
                }
            }
            for grant in world.rights[viewer.personID]?.children ?? [] {
                if let until = grant.until, until < World.today { continue }
                if permission.guardians == .none { continue }
                if permission.guardians == .legalOnly, grant.isLegal == false || grant.isLegal == nil && !grant.isPrimary { continue }
                reach.insert(.oneself)
                if let topic = permission.topic, !grant.topics.contains(topic) {
                    lacking.insert(.child(grant.childID))
                    continue
                }
                reach.insert(.child(grant.childID))
                if let child = world.children.first(where: { $0.id == grant.childID }) {
                    reach.formUnion(Self.shared(child, permission, in: world))
                }
            }
            allowed[permission.name] = reach
            withoutTopic[permission.name] = lacking
        }
    }

    func decide(_ permission: Permission, about subject: Subject) -> Decision {
        if allowed[permission.name, default: []].contains(subject) { return .allowed }
        if withoutTopic[permission.name, default: []].contains(subject), let topic = permission.topic {
            return .notEntitled(topic)
        }
        return .notFound
    }

    private static func reach(of held: RoleHeld, by person: UUID, _ permission: Permission, in world: World) -> Set<Subject> {
        guard let wanted = permission.roles[held.role] else { return [] }
        var reach: Set<Subject> = [.oneself, .anySchool]
        if let schoolClass = held.classID {
            reach.formUnion(whole(schoolClass, in: world))
            for group in world.groups where group.classIDs == [schoolClass] { reach.formUnion(asked(group)) }
            return reach
        }
        switch wanted {
        case .ownClass: return []
        case .ownGroups:
            for group in world.groups where group.schoolID == held.schoolID {
                guard let subjects = world.taught[person]?[group.groupID] else { continue }
                reach.insert(.group(group.groupID))
                for subject in subjects { reach.insert(.group(group.groupID, teaching: subject)) }
                if group.kind == .wholeClass { reach.insert(.schoolClass(group.groupID)) }
            }
            // A child of his school whom he teaches anywhere.
            let groups = world.taught[person] ?? [:]
            for child in world.children where child.school == held.schoolID && !child.hasLeft {
                if permission == .seePupilPage, child.schoolClass.map(world.isKnown) == false { continue }
                if groups.keys.contains(where: { world.learners[$0]?.contains(child.id) == true }) { reach.insert(.child(child.id)) }
            }
            // A class of which nobody has said yet who teaches it.
            for schoolClass in world.classes[held.schoolID] ?? [] where !world.isKnown(schoolClass) && permission != .seePupilPage {
                reach.formUnion(whole(schoolClass, in: world))
            }
        case .wholeSchool:
            reach.insert(.school(held.schoolID))
            for schoolClass in world.classes[held.schoolID] ?? [] { reach.insert(.schoolClass(schoolClass)) }
            for child in world.children where child.school == held.schoolID && !child.hasLeft {
                reach.insert(.child(child.id))
            }
            for group in world.groups where group.schoolID == held.schoolID { reach.formUnion(asked(group)) }
        }
        return reach
    }

    private static func whole(_ schoolClass: UUID, in world: World) -> Set<Subject> {
        let pupils = world.children.filter { $0.schoolClass == schoolClass && !$0.hasLeft }
        return Set([.schoolClass(schoolClass)] + pupils.map { .child($0.id) })
    }

    /// A group, with and without what is taught there.
    private static func asked(_ group: GroupChanged) -> Set<Subject> {
        Set(([nil] + World.lessons).map { .group(group.groupID, teaching: $0) })
    }

    private static func shared(_ child: World.Child, _ permission: Permission, in world: World) -> Set<Subject> {
        if child.hasLeft { return [] }
        switch permission.sharing {
        case .childOnly: return []
        case .ofClass: return child.schoolClass.map { [.schoolClass($0)] } ?? []
        case .ofSchool:
            let classes: [Subject] = (world.classes[child.school] ?? []).map { .schoolClass($0) }
            return Set(classes + [.school(child.school)])
        }
    }
}
