import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What several children's days are told from: the same few statements, however many children there are.
struct DayMaterial: Sendable {
    /// What is known of one child beside his notices and his timetable.
    private struct Standing: Sendable {
        var state: ChildStanding
        let absences: [WhenAbsenceIsTold.Lessons]
        let representatives: [UUID]
        /// The latest confirmation of the school that he attends on the day.
        let gates: PassagesConfirmed?
        let cards: [CardBlock.Card]?
        let watch: GateWatch
    }

    let day: Day
    /// Newest first.
    private let notices: [UUID: [Notice]]
    /// Remarks of the days before, newest first.
    private let earlier: [UUID: [Notice]]
    let lessons: LessonMaterial
    private let standings: [UUID: Standing]
    /// The viewer's bans on collecting, if a notice or a note depends on them.
    private let bans: GiverRights
    private let schools: [SchoolRecord]
    private let zones: [UUID: SchoolZone]
    private let modules: [UUID: ConnectedModules]
    /// The classes that learn outside their school's main building.
    let classesApart: Set<UUID>

    /// - Parameter looksBack: whether `earlier(of:)` is filled.
    /// - Parameter isPast: a child may have been in another class then, and his present one may have held other children.
    /// - Parameter viewer: who reads a page that is told from it.
    /// - Parameter readers: who get letters from it, which tell the topics of the days before too.
    init(
        of children: [ChildRecord], on day: Day, looksBack: Bool = false, isPast: Bool = false, shownTo viewer: UUID? = nil,
        lettersTo readers: [UUID] = [], in tx: borrowing Transaction
    ) throws {
        let ids = Array(Set(children.map(\.id)))
        self.day = day
        let told: [Notice] = try looksBack ? Notice.withEarlierRemarks(of: ids, on: day, in: tx) : Notice.of(ids, on: day, in: tx)
        earlier = Dictionary(grouping: told.filter { $0.day < day }, by: \.childID)
        notices = Dictionary(grouping: told.filter { $0.day == day }, by: \.childID)
        let lessons = try LessonMaterial(
            of: children, on: day, isPast: isPast, topicsSince: readers.isEmpty ? nil : day - 7, in: tx)
        self.lessons = lessons
        let attended: [UUID] = children.map { lessons.itinerary(of: $0).school(of: $0, on: day) }
        let places: [UUID: UUID] = Dictionary(zip(children.map(\.id), attended)) { first, _ in first }
        let standings: [UUID: Standing] = try Self.standings(of: places, on: day, readers: readers, in: tx)
        self.standings = standings
        bans = try Sharing.bans(
            of: viewer.map { [$0] } ?? [], for: told + standings.values.flatMap(\.state.notices),
            notes: children.flatMap { lessons.notes(about: $0) }.filter { $0.until >= day }, in: tx)
        let others: [UUID] = children.flatMap { [lessons.school(of: $0)] + lessons.itinerary(of: $0).others.map(\.schoolID) }
        schools = try Directory.schools(Array(Set(children.map(\.schoolID) + attended + others)), in: tx)
        classesApart = Set(schools.flatMap(\.buildings).flatMap(\.classIDs))
        zones = Dictionary(schools.map { ($0.id, $0.zone) }, uniquingKeysWith: { first, _ in first })
        modules = Dictionary(schools.map { ($0.id, ConnectedModules($0.modules)) }, uniquingKeysWith: { first, _ in first })
    }

    /// - Parameter places: each child's school on the day.
    private static func standings(of places: [UUID: UUID], on day: Day, readers: [UUID], in tx: borrowing Transaction)
        throws -> [UUID: Standing]
    {
        let rows = try tx.records(
            """
            with legal as materialized (
                select * from \(Directory.representatives) r where r.guardian_id = any(\(readers)))
            select wanted.id, array(select guardian_id from legal where child_id = wanted.id) as representatives,
                \(WhenAbsenceIsTold.noted(about: "wanted.id", on: day)) as absences,
                \(ChildStanding.json(of: "wanted.id", on: day)) as standing,
                \(readers.isEmpty ? KnownCards.json(of: "wanted.id") : "null::jsonb" as SQL) as cards,
                \(GateWatch.json(of: "wanted.id", at: "wanted.attended", days: day...day)) as watch,
                (select confirmation from gate_confirmation where school_id = wanted.attended) as gates
            from unnest(\(places.map(\.key)), \(places.map(\.value))) as wanted (id, attended)
            """
        ) { row -> (UUID, Standing, ChildStanding.Stored) in
            let absences = try row["absences", as: JSON<[WhenAbsenceIsTold.Lessons]>?.self]?.value ?? []
            let standing = try Standing(
                state: ChildStanding(day: day), absences: absences,
                representatives: row["representatives"], gates: row["gates", as: JSON<PassagesConfirmed>?.self]?.value,
                cards: row["cards", as: JSON<[CardBlock.Card]>?.self]?.value, watch: row["watch", as: JSON<GateWatch>.self].value)
            return try (row["id"], standing, row["standing", as: JSON<ChildStanding.Stored>.self].value)
        }
        var standings: [UUID: Standing] = [:]
        for (child, var standing, stored) in rows {
            standing.state = try ChildStanding(stored, of: child, on: day, in: tx)
            standings[child] = standing
        }
        return standings
    }

    /// Returns the viewer's access to these notices. A letter's access is kept, because `LetterMaterial` has limited it.
    func sharing(_ granted: Sharing, about child: ChildRecord, at now: Date) -> Sharing {
        granted.limited(by: bans, of: granted.viewerID, about: child.id, today: zone(of: child.schoolID).day(of: now))
    }

    func notices(of child: UUID) -> [Notice] { notices[child] ?? [] }
    func earlier(of child: UUID) -> [Notice] { earlier[child] ?? [] }
    func absences(of child: UUID) -> [WhenAbsenceIsTold.Lessons] { standings[child]?.absences ?? [] }
    /// Those of the letters' readers who are a child's legal representatives.
    func representatives(of child: UUID) -> [UUID] { standings[child]?.representatives ?? [] }
    /// Nil while Notifier's copy of the child's cards may be incomplete, and for letters.
    func cards(of child: UUID) -> [CardBlock.Card]? { standings[child]?.cards }

    func watch(of child: UUID) -> GateWatch { standings[child]?.watch ?? GateWatch() }

    /// Whether a gate may record a child on the day: he learns in the main building, and neither its gates nor his card are still to come.
    func mayEnter(_ child: ChildRecord) -> Bool {
        if child.classID.map(classesApart.contains) == true || standings[child.id]?.gates?.buildings.isEmpty == true { return false }
        let watch: GateWatch = watch(of: child.id)
        // Once Access has sent all cards, it has also confirmed the passages of every school that has a gate.
        let hasNoGate: Bool = watch.areCardsKnown && watch.firstDay == nil && standings[child.id]?.gates == nil
        if watch.hasNoCard || hasNoGate, lessons.routine(of: child, on: day) != nil { return false }
        return !watch.begins(after: day, in: zone(of: child.schoolID))
    }

    /// Returns where the passages of a child's building end; nil if they cover the whole day, or Access does not say.
    func horizon(of child: ChildRecord, at now: Date) -> GateHorizon? {
        guard let event = standings[child.id]?.gates, let school = schools.first(where: { $0.id == event.schoolID }),
            let schoolClass = lessons.itinerary(of: child).other(on: day)?.classID ?? child.classID,
            let horizon = GateHorizon(of: school.buildingID(ofClass: schoolClass), in: event, at: now)
        else { return nil }
        return school.zone.day(of: horizon.completeUntil) <= day ? horizon : nil
    }

    func whatComes(to child: ChildRecord, for sharing: Sharing) -> WhatComes {
        let school: UUID = lessons.itinerary(of: child).school(of: child, on: lessons.nextSchoolDay(of: child) ?? day)
        return WhatComes(child, for: sharing, modules(of: school), from: lessons)
    }

    func standing(of child: UUID) -> ChildStanding { standings[child]?.state ?? ChildStanding(day: day) }
    /// Whether a notice's module is connected at the child's school, or at the one where he began the day.
    func tells(_ notice: Notice, of child: ChildRecord) -> Bool {
        if ConnectedModules.isOfGradebook(notice) { return modules(of: notice.schoolID ?? lessons.school(of: child)).tells(notice) }
        return [child.schoolID, lessons.itinerary(of: child).school(of: child, on: day)].contains { modules(of: $0).tells(notice) }
    }
    func zone(of school: UUID) -> SchoolZone { zones[school] ?? .moscow }
    func modules(of school: UUID) -> ConnectedModules { modules[school] ?? ConnectedModules([]) }
}
