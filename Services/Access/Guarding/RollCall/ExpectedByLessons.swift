import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The pupils and teachers of whom no gate can say whether they are inside, with the hours in which their lessons place them there.
struct ExpectedByLessons: Sendable {
    /// Why a roll call expects somebody without a passage. The raw value is stored.
    enum Reason: String, Sendable {
        case noGate
        case silentGate
        case noCard
    }

    struct Entry: Sendable {
        let reason: Reason
        let hours: [Range<Date>]
        /// Whether the school day of a class without a timetable places the person here (BS-3).
        let isWithoutTimetable: Bool

        func words(for visit: Visit) -> String {
            switch reason {
            case .noGate: isWithoutTimetable ? visit.tr("a school day") : visit.tr("by the timetable")
            case .silentGate:
                isWithoutTimetable ? visit.tr("a school day: no turnstile data") : visit.tr("by the timetable: no turnstile data")
            case .noCard: isWithoutTimetable ? visit.tr("a school day: has no card") : visit.tr("by the timetable: has no card")
            }
        }
    }

    /// The people of each building.
    private(set) var people: [UUID: [UUID: Entry]] = [:]

    /// Reads a school's day as it is known at a moment.
    init(at school: SchoolRecord, _ moment: Date, in tx: borrowing Transaction) throws {
        let day: Day = school.zone.day(of: moment)
        let hours: [HoursOfClass] = try Self.classHours(at: school.id, on: day, in: tx)
        let hasMeetings: Bool = hours.contains(where: \.2)
        let calendar: SchoolDays = try Directory.schoolDays(of: school.id, in: tx)
        let unlisted: [UUID: Range<TimeOfDay>] = Self.unlistedHours(on: day, beside: hours, calendar)
        guard !hours.isEmpty || !unlisted.isEmpty else { return }
        let lessons: [UUID: [PupilsDay.Lesson]] = hours.reduce(into: [:]) { found, row in
            if !calendar.learningDay(day, of: row.0).isAtHome { found[row.0] = row.1.value }
        }
        let moves: [UUID: DayPlaces] = try Directory.moves(at: school.id, on: day, in: tx).reduce(into: [:]) { $0[$1.pupilID] = $1 }
        let attending: [ChildRecord] = try Attending.pupils(at: school.id, on: day, in: tx)
        let pupils: [ChildRecord] = attending.filter { pupil in
            guard let home = pupil.classID, hasMeetings || lessons[home] != nil || unlisted[home] != nil else { return false }
            return moves[pupil.id]?.finishing(at: school.id)?.move != .earlierDeparture
                && !calendar.learningDay(day, of: home, pupil: pupil.id).isAtHome
        }
        let staff: [PersonRecord] = try Directory.staff(ofSchool: school.id, roles: Roll.staffRoles, in: tx)
        let holders: Set<UUID> = Set(pupils.map(\.id) + staff.map(\.id)).union(moves.keys)
        let cards: [UUID: [Card]] = try Card.open(of: Array(holders), in: tx)
        let unwatched: [UUID: Reason] = try Self.unwatchedBuildings(of: school, at: moment, in: tx)
        func reason(for person: UUID, in building: UUID) -> Reason? {
            unwatched[building] ?? (cards[person]?.contains { Admission.fault(of: $0, on: day) == nil } == true ? nil : .noCard)
        }

        var minutes: [UUID: [UUID: [Range<Int>]]] = [:]
        var withoutTimetable: Set<UUID> = []
        let unseen: [ChildRecord] = pupils.filter { reason(for: $0.id, in: school.buildingID(of: $0)) != nil }
        let afternoons: [UUID: Afternoon] = try Afternoon.of(hasMeetings ? pupils.map(\.id) : [], at: school.id, on: day, in: tx)
        var places: [UUID: DayPlaces] = moves
        for pupil in unseen where moves[pupil.id] == nil {
            places[pupil.id] = pupil.classID.map { DayPlaces(of: pupil.id, on: day, in: .init(schoolID: school.id, classID: $0)) }
        }
        let byClass: [UUID: [PupilsDay.Lesson]] = hours.reduce(into: [:]) { $0[$1.0] = $1.1.value }
        let known = LessonsOfDay(school: school.id, day: day, byClass: byClass, calendar: calendar)
        for part in try known.minutes(of: Array(places.values), afternoons, in: tx) {
            minutes[school.buildingID(ofClass: part.classID), default: [:]][part.pupil, default: []] += part.minutes
            if part.isWithoutTimetable, !part.minutes.isEmpty { withoutTimetable.insert(part.pupil) }
        }
        let groups: Set<UUID> = Set(afternoons.values.flatMap(\.meetings).compactMap(\.groupID))
        let leaders: [UUID: [GroupTeacher]] = try Directory.teachers(of: Array(groups), on: day, in: tx)
        for (building, held) in Self.daysOfBuildings(at: school, lessons, pupils, afternoons) {
            for teacher in staff where reason(for: teacher.id, in: building) != nil {
                let spans: [Range<Int>] = held.part(taughtBy: teacher, leaders, at: school.id).minutesAtSchool()
                if !spans.isEmpty { minutes[building, default: [:]][teacher.id] = spans }
            }
        }
        let attended: [UUID: Range<TimeOfDay>] = unlisted.filter { id, _ in pupils.contains { $0.classID == id } }
        for duty in try Self.duties(of: staff, in: attended, at: school, isWholeSchool: lessons.values.allSatisfy(\.isEmpty), in: tx) {
            minutes[duty.building, default: [:]][duty.teacher, default: []] += PupilsDay(lessons: []).minutesAtSchool(within: duty.hours)
            withoutTimetable.insert(duty.teacher)
        }
        guard !minutes.isEmpty else { return }

        let passed: Whereabouts = try Whereabouts(at: school, until: moment, isPast: true, pupils: unseen.map(\.id), in: tx)
        let midnight: Date = school.zone.start(of: day)
        func date(_ minute: Int) -> Date { midnight + TimeInterval(minute * 60) }
        for (building, some) in minutes {
            for (person, spans) in some where !passed.elsewhere.contains(person) {
                guard let reason = reason(for: person, in: building) else { continue }
                // He may have come back through a silent gate, but the guard who wrote down his exit would have seen him.
                let exit: Whereabouts.Last? = passed.last[person].flatMap { $0.hasLeft && $0.time >= midnight ? $0 : nil }
                if let exit, school.buildingID(named: exit.building) == building, exit.isByHand || reason == .noCard { continue }
                let hours: [Range<Date>] = spans.map { date($0.lowerBound)..<date($0.upperBound) }
                let entry = Entry(reason: reason, hours: hours, isWithoutTimetable: withoutTimetable.contains(person))
                if !hours.isEmpty { people[building, default: [:]][person] = entry }
            }
        }
    }

    /// A class, its lessons of a day, and whether any of its pupils has a meeting after them.
    private typealias HoursOfClass = (UUID, JSON<[PupilsDay.Lesson]>, Bool)

    private static func classHours(at school: UUID, on day: Day, in tx: borrowing Transaction) throws -> [HoursOfClass] {
        try tx.rows(
            """
            select class_id, lessons, meetings <> '[]' from class_hours
            where school_id = \(school) and day = \(day) and (lessons <> '[]' or meetings <> '[]')
            """, as: UUID.self, JSON<[PupilsDay.Lesson]>.self, Bool.self)
    }

    /// Returns the hours in which the classes without a timetable are expected.
    private static func unlistedHours(on day: Day, beside hours: [HoursOfClass], _ calendar: SchoolDays) -> [UUID: Range<TimeOfDay>] {
        calendar.classesWithoutTimetable(on: day).reduce(into: [:]) { found, id in
            if !hours.contains(where: { $0.0 == id }) { found[id] = calendar.learningDay(day, of: id).unlistedHours }
        }
    }

    /// Returns where and when teachers may be with the classes that have no timetable.
    ///
    /// A class teacher is with her class. Nothing says where a subject teacher is, unless the school has only one building.
    ///
    /// - Parameter isWholeSchool: whether no class has lessons by a timetable, which would say who works on this day.
    private static func duties(
        of staff: [PersonRecord], in classes: [UUID: Range<TimeOfDay>], at school: SchoolRecord, isWholeSchool: Bool,
        in tx: borrowing Transaction
    ) throws -> [(teacher: UUID, building: UUID, hours: Range<TimeOfDay>)] {
        guard let first = classes.values.map(\.lowerBound).min(), let last = classes.values.map(\.upperBound).max() else { return [] }
        var found: [(teacher: UUID, building: UUID, hours: Range<TimeOfDay>)] = []
        for (teacher, roles) in try Directory.roles(of: Set(staff.map(\.id)), in: tx) {
            let held: [RoleHeld] = roles.filter { $0.schoolID == school.id }
            if isWholeSchool, school.buildings.count < 2, held.contains(where: { $0.role == .subjectTeacher }) {
                found.append((teacher, school.id, first..<last))
                continue
            }
            for id in held.filter({ $0.role == .classTeacher }).compactMap(\.classID) {
                if let hours = classes[id] { found.append((teacher, school.buildingID(ofClass: id), hours)) }
            }
        }
        return found
    }

    /// Returns the lessons and meetings that are held in each building.
    private static func daysOfBuildings(
        at school: SchoolRecord, _ lessons: [UUID: [PupilsDay.Lesson]], _ pupils: [ChildRecord], _ afternoons: [UUID: Afternoon]
    ) -> [UUID: PupilsDay] {
        var days: [UUID: PupilsDay] = Dictionary(grouping: lessons) { school.buildingID(ofClass: $0.key) }
            .mapValues { PupilsDay(lessons: $0.flatMap(\.value)) }
        // A group meets where its pupils are, so a lesson at a pupil's home places its teacher in no building.
        for pupil in pupils {
            days[school.buildingID(of: pupil), default: PupilsDay(lessons: [])].afternoon.meetings += afternoons[pupil.id]?.meetings ?? []
        }
        return days
    }

    /// Returns the buildings whose gates do not know who is inside.
    ///
    /// Gates know that if one of them has reported a passage today, none through which people enter is silent, and no data are missing.
    static func unwatchedBuildings(of school: SchoolRecord, at moment: Date, in tx: borrowing Transaction) throws -> [UUID: Reason] {
        let gates: [(UUID?, Bool, Bool, JSON<PassagesConfirmed>?)] = try tx.rows(
            gatesQuery(of: school, at: moment), as: UUID?.self, Bool.self, Bool.self, JSON<PassagesConfirmed>?.self)
        let overdue: [UUID] = gates.first?.3?.value.overdue(at: moment).map(\.buildingID) ?? []
        return Set(school.buildings.map(\.id) + [school.id]).reduce(into: [:]) { found, building in
            let own: [(UUID?, Bool, Bool, JSON<PassagesConfirmed>?)] = gates.filter { school.buildingID(named: $0.0) == building }
            if own.isEmpty {
                found[building] = .noGate
            } else if !own.contains(where: \.1) || own.contains(where: \.2) || overdue.contains(building) {
                found[building] = .silentGate
            }
        }
    }

    static func gatesQuery(of school: SchoolRecord, at moment: Date) -> SQL {
        """
        select building_id,
            id = any(array(
                select distinct device_id from passage where school_id = \(school.id) and day = \(school.zone.day(of: moment)))),
            direction is distinct from 'left' and exists (
                select from device_silence s where s.device_id = device.id and not s.ended and s.since >= \(DeviceHealth.heard)),
            (select confirmation from gate_confirmation where school_id = \(school.id))
        from device where school_id = \(school.id) and not ended
        """
    }
}

extension RollCall {
    /// How long after its start a roll call can still learn whom lessons placed in the building: copies of marks are kept no longer.
    static let lessonsKnown: TimeInterval = 2 * 86_400

    /// Stores whom lessons placed in the building, once for each recent roll call of a school.
    ///
    /// The timetable, the cards and the state of the gates keep no history, so a result could not work this out later.
    static func noteExpected(at school: SchoolRecord, now: Date, in tx: borrowing Transaction) throws {
        for call in try all(at: school.id, in: tx) where call.beganAt > now - lessonsKnown {
            let isNew: Bool =
                try tx.execute(
                    "update roll_call_start set has_expected = true where school_id = \(school.id) and id = \(call.id) and not has_expected"
                ) > 0
            guard isNew else { continue }
            let all: [UUID: ExpectedByLessons.Entry] =
                try ExpectedByLessons(at: school, call.beganAt, in: tx).people[school.buildingID(named: call.building)] ?? [:]
            let due: [(key: UUID, value: ExpectedByLessons.Entry)] = all.filter { $0.value.hours.contains { $0.contains(call.beganAt) } }
            try tx.execute(
                """
                insert into roll_call_expected (school_id, start_id, person_id, reason, is_without_timetable)
                select \(school.id), \(call.id), * from unnest(
                    \(due.map(\.key))::uuid[], \(due.map(\.value.reason.rawValue))::text[],
                    \(due.map(\.value.isWithoutTimetable))::boolean[])
                on conflict do nothing
                """)
        }
    }

    /// Returns whom lessons placed in the building at the start, each for the whole of the roll call.
    func expected(at school: UUID, in tx: borrowing Transaction) throws -> [UUID: ExpectedByLessons.Entry] {
        try tx.rows(
            "select person_id, reason, is_without_timetable from roll_call_expected where school_id = \(school) and start_id = \(id)",
            as: UUID.self, String.self, Bool.self
        ).reduce(into: [:]) { found, row in
            found[row.0] = ExpectedByLessons.Reason(rawValue: row.1).map {
                ExpectedByLessons.Entry(reason: $0, hours: [hours], isWithoutTimetable: row.2)
            }
        }
    }
}
