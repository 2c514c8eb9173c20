import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Everybody who might be in the building, by class, with each person's whereabouts according to the gates.
struct Roll: Sendable {
    struct Somebody: Sendable {
        let id: UUID
        let name: String
        let isInside: Bool
        /// When the person went out, if that is their last known passage.
        let leftAt: Date?
        /// Whether the person neither studies nor works here, so that listing the name alone reveals their visit.
        let isGuest: Bool

        /// Whether the roll call waits for this person.
        /// Passing the turnstile outwards does not prove reaching the others.
        func isExpected(at call: RollCall) -> Bool { isInside || (leftAt ?? .distantPast) >= call.beganAt - RollCall.lead }
    }

    struct Group: Sendable {
        let id: String
        let name: String
        let people: [Somebody]
    }

    let groups: [Group]

    /// - Parameters:
    ///   - past: a roll call that is over, for the roll as it was at its end; nil for the roll of now.
    ///   - ticked: people to be named, even if they have left the school since.
    init(of school: SchoolRecord, past: RollCall? = nil, ticked: Set<UUID> = [], for visit: Visit, in tx: borrowing Transaction) throws {
        let moment = past?.overAt ?? visit.now
        let days = school.zone.day(of: (past?.beganAt ?? moment - RollCall.longest) - RollCall.lead)...school.zone.day(of: moment)
        // A newcomer before his first day is named only if he has come in.
        var pupils = try Attending.pupils(at: school.id, on: days.upperBound, in: tx).filter { $0.classID != nil }
        let gates = try Whereabouts(at: school, until: moment, isPast: past != nil, pupils: pupils.map(\.id), in: tx)
        // So is a pupil who began the day at another school.
        pupils.removeAll { gates.elsewhere.contains($0.id) && !ticked.contains($0.id) }
        var adults = try Directory.staff(ofSchool: school.id, roles: Set(Role.ofSchools).subtracting([.operatorOfSystem]), in: tx)
        let others = gates.inside.union(gates.leftAt.keys).union(ticked).subtracting(pupils.map(\.id) + adults.map(\.id))
        let formerPupils = try Directory.children(Array(others), in: tx)
        pupils += formerPupils
        adults += try Directory.people(Array(others.subtracting(formerPupils.map(\.id))), in: tx).values
        func somebody(_ id: UUID, _ name: String) -> Somebody {
            let isInside = gates.inside.contains(id)
            return Somebody(id: id, name: name, isInside: isInside, leftAt: isInside ? nil : gates.leftAt[id], isGuest: others.contains(id))
        }

        let earlier = past == nil ? [:] : try Self.classes(of: pupils, at: school.id, on: days.upperBound, in: tx)
        let byClass = Dictionary(grouping: pupils) { earlier[$0.id] ?? ($0.schoolID == school.id ? $0.className : nil) }
        let last = ClassName(grade: 99, letter: "")
        var groups = byClass.sorted { ($0.key ?? last) < ($1.key ?? last) }.map { name, pupils in
            Group(
                id: Self.id(of: name), name: name?.description ?? visit.tr("without a class"),
                people: Self.sorted(pupils.map { somebody($0.id, $0.listedName) }))
        }
        groups.append(Group(id: "staff", name: visit.tr("Staff"), people: Self.sorted(adults.map { somebody($0.id, $0.listedName) })))
        let visitors = try Self.visitors(of: school.id, during: days, until: moment, in: tx)
        groups.append(Group(id: "visitors", name: visit.tr("Visitors"), people: Self.sorted(visitors)))
        self.groups = groups.filter { !$0.people.isEmpty }
    }

    /// Whether the gates knew of nobody to wait for when a roll call began.
    ///
    /// Passages that arrive later do not change the answer: one person who comes in says nothing of the others.
    static func wasEmpty(at call: RollCall, of school: SchoolRecord, in tx: borrowing Transaction) throws -> Bool {
        let gates = try Whereabouts(at: school, until: call.beganAt, isPast: true, receivedBy: call.beganAt, in: tx)
        return gates.inside.isEmpty && gates.leftAt.values.allSatisfy { $0 < call.beganAt - RollCall.lead }
    }

    /// The identifier of a class's group.
    static func id(of name: ClassName?) -> String { "class-\(name?.compact ?? "none")" }

    private static func sorted(_ people: [Somebody]) -> [Somebody] {
        people.sortedByName { NameOrder(text: $0.name, id: $0.id) }
    }

    /// The class in which each pupil began a day.
    private static func classes(
        of pupils: [ChildRecord], at school: UUID, on day: Day, in tx: borrowing Transaction
    ) throws -> [UUID: ClassName] {
        try Directory.attending(school, among: pupils.map(\.id), on: day, in: tx).reduce(into: [:]) { $0[$1.id] = $1.className }
    }

    private static func visitors(
        of school: UUID, during days: ClosedRange<Day>, until moment: Date, in tx: borrowing Transaction
    ) throws -> [Somebody] {
        try tx.rows(
            """
            select distinct on (v.id) v.id, v.full_name, case when visit.left_at <= \(moment) then visit.left_at end
            from visit join visitor v on v.id = visit.visitor_id
            where visit.school_id = \(school) and visit.day between \(days.lowerBound) and \(days.upperBound) and visit.entered_at <= \(moment)
            order by v.id, visit.entered_at desc
            """, as: UUID.self, String.self, Date?.self
        ).map { Somebody(id: $0.0, name: $0.1, isInside: $0.2 == nil, leftAt: $0.2, isGuest: true) }
    }
}

/// Who was inside at a moment, and when the others went out.
private struct Whereabouts {
    let inside: Set<UUID>
    let leftAt: [UUID: Date]
    /// Those of the given pupils who passed another school's gate that day and have not passed this one's gates.
    let elsewhere: Set<UUID>

    /// - Parameter isPast: presence knows only the newest passage of each, so for a past moment his last passage before it decides.
    /// - Parameter receivedBy: for a past moment, leaves out the passages that arrived after this time.
    init(
        at school: SchoolRecord, until moment: Date, isPast: Bool, receivedBy: Date? = nil, pupils: [UUID] = [],
        in tx: borrowing Transaction
    ) throws {
        // A gate's clock may be a little ahead of ours, and its passage has happened all the same.
        let day = school.zone.day(of: moment)
        let until = isPast ? moment : moment + 3600
        let rows: [(UUID, Bool, Date?)] = try tx.rows(
            """
            select * from (select distinct on (person_id) person_id, direction = 'left', occurred_at from passage
            where school_id = \(school.id) and day between \(day - 1) and \(day) and occurred_at <= \(until)
                and received_at <= coalesce(\(receivedBy), received_at)
            order by person_id, occurred_at desc, id desc) newest
            union all
            select person_id, false, null from (\(Attending.begunElsewhere(pupils, than: school.id, on: day))) away
            """, as: UUID.self, Bool.self, Date?.self)
        let last: [(UUID, Bool, Date)] = rows.compactMap { row in row.2.map { (row.0, row.1, $0) } }
        elsewhere = Set(rows.map(\.0)).subtracting(last.map(\.0))
        leftAt = Dictionary(last.filter(\.1).map { ($0.0, $0.2) }, uniquingKeysWith: { first, _ in first })
        guard isPast else {
            inside = Set(try Presence.inside(school: school.id, on: day, at: moment, in: tx).keys)
            return
        }
        let guards = Set(try Directory.staff(ofSchool: school.id, roles: [.gateGuard], in: tx).map(\.id))
        let staying = last.filter { person, hasLeft, time in
            let way = WayThrough(zones: [school.id: school.zone], isGuard: guards.contains(person))
            return !hasLeft && way.endOfStay(begunAt: time, at: school.id) > moment
        }
        inside = Set(staying.map(\.0))
    }
}
