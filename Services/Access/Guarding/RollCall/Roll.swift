import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Everybody who might be in the building, by class, with each person's whereabouts according to the gates, lessons and sightings.
struct Roll: Sendable {
    struct Somebody: Sendable {
        let id: UUID
        let name: String
        let isInside: Bool
        /// When the person went out, if that is their last known passage.
        let leftAt: Date?
        /// Whether the person neither studies nor works here, so that listing the name alone reveals their visit.
        let isGuest: Bool
        /// The hours in which lessons place the person here, where no gate can tell.
        var byLessons: ExpectedByLessons.Entry?
        /// The sighting that places the person here without an entry.
        var bySighting: ExpectedBySightings.Entry?
        /// The hours of the roll call, if the person has begun it.
        var begunCall: Range<Date>?
        var doubt: RollDoubt?
        /// Whether `leftAt` is only the latest moment at which the person can have gone out.
        var isExitUntimed: Bool = false
        /// The passage by which the person is inside.
        var entry: Whereabouts.Last?
        /// Whether nothing says which of the school's buildings the person has entered, as with a visitor.
        var isInAnyBuilding: Bool = false

        /// Whether the roll call waits for this person.
        /// Passing the turnstile outwards does not prove reaching the others.
        func isExpected(at call: RollCall) -> Bool { isDue(at: call) || bySighting != nil || begunCall != nil || doubt != nil }

        /// Whether gates or lessons place the person here. A sighting says nothing of the others, so only these show that a roll is whole.
        func isDue(at call: RollCall) -> Bool { wasInside(at: call) || byLessons != nil }

        func wasInside(at call: RollCall) -> Bool { isInside || (leftAt ?? .distantPast) >= call.beganAt - RollCall.lead }

        /// Returns the evidence by which the person is on the roll.
        func reason(for visit: Visit, _ zone: SchoolZone) -> String? {
            guard isInside else {
                let begun: String? = begunCall.map { _ in visit.tr("began the roll call") }
                return bySighting?.evidence.words(for: visit) ?? doubt?.words(for: visit, zone) ?? byLessons?.words(for: visit) ?? begun
                    ?? (isExitUntimed ? visit.tr("exit, time unknown") : nil)
            }
            if isInAnyBuilding { return visit.tr("may be in another building") }
            return entry.map { entry in
                guard !entry.isTimeUnknown else { return visit.tr("entry, time unknown") }
                let words: String = PresenceRecord(.entry, at: entry.time, zone).words(for: visit)
                return entry.isByHand ? visit.tr("%@, by hand", words) : words
            }
        }
    }

    struct Group: Sendable {
        let id: String
        let name: String
        let people: [Somebody]
    }

    /// The roles of the staff whom a roll lists. An operator does not work in the building.
    static let staffRoles: Set<Role> = Set(Role.ofSchools).subtracting([.operatorOfSystem])

    let groups: [Group]

    /// - Parameters:
    ///   - building: nil for the whole school.
    ///   - byLessons: the people whom lessons place in the building.
    ///   - sighted: the people whom sightings place in the building.
    ///   - call: the roll call, if there is one. For one that is over, the roll is as it was at its end.
    ///   - ticked: people to be named, even if they have left the school since.
    init(
        of school: SchoolRecord, building: UUID?, byLessons: [UUID: ExpectedByLessons.Entry], sighted: [UUID: ExpectedBySightings.Entry],
        call: RollCall?, ticked: Set<UUID> = [], for visit: Visit, in tx: borrowing Transaction
    ) throws {
        let past: RollCall? = call?.isRunning(at: visit.now) == true ? nil : call
        let begun: [UUID: Range<Date>] = call.map { call in call.begunBy.reduce(into: [:]) { $0[$1] = call.hours } } ?? [:]
        let moment = past?.overAt ?? visit.now
        let days = school.zone.day(of: (past?.beganAt ?? moment - RollCall.longest) - RollCall.lead)...school.zone.day(of: moment)
        // A newcomer before his first day is named only if he has come in.
        var pupils = try Attending.pupils(at: school.id, on: days.upperBound, in: tx).filter { $0.classID != nil }
        let gates = try Whereabouts(at: school, until: moment, isPast: past != nil, pupils: pupils.map(\.id), in: tx)
        let inside: Set<UUID> = gates.inside(building)
        let leftAt: [UUID: Date] = gates.leftAt(building)
        let doubts: [UUID: RollDoubt] = try RollDoubt.all(at: school, building: building, moment, gates: gates, in: tx)
        let noted: Set<UUID> = Set(sighted.keys).union(doubts.keys)
        let named: Set<UUID> = inside.union(leftAt.keys).union(ticked).union(byLessons.keys).union(noted).union(begun.keys)
        // So is a pupil who began the day at another school, and one whose order is dated back.
        let away: Set<UUID> = gates.elsewhere.union(try Attending.leftEarlier(school.id, than: days.upperBound, in: tx))
        let seen: Set<UUID> = inside.union(leftAt.filter { school.zone.day(of: $0.value) == days.upperBound }.keys).union(noted)
        pupils.removeAll { away.contains($0.id) && !seen.contains($0.id) && !ticked.contains($0.id) && byLessons[$0.id] == nil }
        let ofOtherBuildings: Set<UUID> = Set(pupils.filter { building != nil && school.buildingID(of: $0) != building }.map(\.id))
        pupils.removeAll { ofOtherBuildings.contains($0.id) && !named.contains($0.id) }
        var adults = try Directory.staff(ofSchool: school.id, roles: Self.staffRoles, in: tx)
        let others = named.subtracting(pupils.map(\.id) + adults.map(\.id)).subtracting(away)
        let formerPupils = try Directory.children(Array(others), in: tx)
        pupils += formerPupils
        adults += try Directory.people(Array(others.subtracting(formerPupils.map(\.id))), in: tx).values
        func somebody(_ id: UUID, _ name: String) -> Somebody {
            let isInside = inside.contains(id)
            return Somebody(
                id: id, name: name, isInside: isInside, leftAt: isInside ? nil : leftAt[id],
                isGuest: others.contains(id) || ofOtherBuildings.contains(id), byLessons: byLessons[id], bySighting: sighted[id],
                begunCall: begun[id], doubt: doubts[id], isExitUntimed: leftAt[id] != nil && gates.last[id]?.isTimeUnknown == true,
                entry: gates.entry(of: id))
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
        var visitors = try Self.visitors(of: school.id, during: days, until: moment, in: tx)
        for place in visitors.indices { visitors[place].isInAnyBuilding = building != nil }
        groups.append(Group(id: "visitors", name: visit.tr("Visitors"), people: Self.sorted(visitors)))
        self.groups = groups.filter { !$0.people.isEmpty }
    }

    /// Whether the gates knew of nobody to wait for when a roll call began.
    ///
    /// Passages that arrive later do not change the answer: one person who comes in says nothing of the others.
    static func wasEmpty(at call: RollCall, of school: SchoolRecord, in tx: borrowing Transaction) throws -> Bool {
        let gates = try Whereabouts(at: school, until: call.beganAt, isPast: true, receivedBy: call.beganAt, in: tx)
        return gates.inside(call.building).isEmpty && gates.leftAt(call.building).values.allSatisfy { $0 < call.beganAt - RollCall.lead }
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
