import Directory
import Events
import Foundation
import Kernel
import Postgres

/// A class on one day: every pupil with what is known of him.
package struct ClassToday: Sendable {
    let classID: UUID
    /// Who spends the day with the class. A pupil who changes school during the day counts where he has been seen.
    package let pupils: [(child: ChildRecord, day: PupilDay)]
    /// The class's own pupils, wherever they began the day.
    package let members: [ChildRecord]
    /// The absence notes that are not yet confirmed, those for recent days included. A pupil's next school confirms those for its days.
    package let waiting: [AbsenceNote]
    package let timetable: SchoolTimetable

    /// How far notes of coming days are shown, in days.
    private static let ahead = 180
    /// For how many days after its last day a note still waits to be confirmed.
    package static let back: Int = 60

    /// Returns the period that keeps the whole class at home on a day.
    package func period(on day: Day) -> HomePeriod? { timetable.schoolDays.learningDay(day, of: classID).namedPeriod }

    /// Returns since when the data of the building's gates are missing; nil if they are not, or nobody's day depends on them.
    package func gateDataMissingSince(at time: TimeOfDay) -> Date? { pupils.compactMap { $0.day.gateDataMissingSince(at: time) }.min() }

    /// How many pupils are not at school at a time by gate, register and notes, and of how many of them nobody has said
    /// why.
    func absent(at time: TimeOfDay) -> (all: Int, unexplained: Int) {
        let places = pupils.map { $0.day.place(at: time) }
        let unexplained = places.count { $0 == .missing }
        return (unexplained + places.count { $0 == .excused }, unexplained)
    }

    package static func of(_ record: ClassRecord, on day: Day, _ zone: SchoolZone, in transaction: borrowing Transaction) throws
        -> ClassToday
    {
        let timetable = try SchoolTimetable.of(school: record.schoolID, only: record.id, in: transaction)
        return try Facts([record.id: timetable], on: day, zone, in: transaction).today(of: record.id, timetable)
    }

    /// Returns the day of each class, in the given order, with no more SQL statements than one class takes.
    package static func of(_ records: [ClassRecord], on day: Day, _ zone: SchoolZone, in transaction: borrowing Transaction) throws
        -> [ClassToday]
    {
        guard !records.isEmpty else { return [] }
        let snapshots = try TimetableSnapshot.of(schools: Set(records.map(\.schoolID)), in: transaction)
        let timetables: [UUID: SchoolTimetable] = records.reduce(into: [:]) { $0[$1.id] = snapshots[$1.schoolID]?.timetable(only: $1.id) }
        let facts = try Facts(timetables, on: day, zone, in: transaction)
        return records.compactMap { record in timetables[record.id].map { facts.today(of: record.id, $0) } }
    }

    /// Returns the IDs of the unconfirmed notes that begin at a school to which the pupil has yet to come,
    /// whichever school they were sent to.
    package static func forNextSchool(among notes: [AbsenceNote], of pupils: [ChildRecord], today: Day) -> Set<UUID> {
        var found: Set<UUID> = []
        for note in notes where note.state == .sent && note.term.from >= today {
            guard let next = note.comingSchoolID, let pupil = pupils.first(where: { $0.id == note.personID }) else { continue }
            if next != pupil.schoolID { found.insert(note.id) }
        }
        return found
    }

    /// What register, gate and parents say about the pupils of some classes on a day.
    private struct Facts {
        let day: Day
        /// The pupils, by class ID.
        let children: [UUID: [ChildRecord]]
        /// The recorded lessons, by class ID and lesson ID.
        let written: [UUID: [UUID: WrittenLesson]]
        let register: DayRegister
        let notes: [AbsenceNote]
        /// The IDs of the notes that wait for a pupil's next school.
        let deferred: Set<UUID>
        /// The day's entries and exits at the gate, by pupil ID and school ID.
        var passages: [UUID: [UUID: [PupilDay.Passage]]] = [:]
        /// The pupils who began the day in one of the classes and are in none of them now.
        var gone: [ChildRecord] = []
        let gates: WatchingGates
        let groups: OwnGroups
        let releases: Releases
        let trips: [UUID: [TripPlace]]
        /// Where pupils began the day, if an order has moved them since; by pupil ID.
        var began: [UUID: [PupilPlaces.Place]] = [:]
        /// The bells of the day's lessons in the classes that those pupils have left, by class ID.
        var formerBells: [UUID: [SchoolTimetable.Bell]] = [:]
        /// The former classes in which pupils still have lessons, by pupil ID.
        let finished: [UUID: FinishedClass]

        /// - Parameter timetables: the timetable of each class, by class ID.
        init(_ timetables: [UUID: SchoolTimetable], on day: Day, _ zone: SchoolZone, in transaction: borrowing Transaction) throws {
            self.day = day
            children = try Directory.pupils(ofClasses: Array(timetables.keys), in: transaction)
            let ids = children.values.joined().map(\.id)
            written = try WrittenLesson.of(timetables, from: day, to: day, in: transaction)
            notes = try AbsenceNote.standing(of: ids, from: day - ClassToday.back, to: day + ClassToday.ahead, in: transaction)
            deferred = ClassToday.forNextSchool(among: notes, of: Array(children.values.joined()), today: day)
            let parts = Set(timetables.flatMap { $0.value.partIDs(of: $0.key) })
            groups = OwnGroups(try GroupPeople.learners(of: parts.sorted(), in: transaction))
            let away = try ReleasesAndTrips(of: ids, from: day, to: day, in: transaction)
            releases = away.releases
            trips = Dictionary(grouping: away.trips, by: \.personID)
            let schools: [UUID] = Set(timetables.values.map(\.school)).sorted()
            gates = try WatchingGates(of: schools, over: ids, on: day, in: transaction)
            var passed: [UUID: [UUID: [PupilDay.Passage]]] = [:]
            var moved: [UUID: [PupilPlaces.Place]] = [:]
            let classes: [UUID] = timetables.keys.sorted()
            // One statement for three questions, because every class teacher's page asks them.
            _ = try transaction.records(
                """
                select person_id, is_entering, passed_at, id, school_id, null::uuid as class_id, building_id, is_by_hand from gate_passage
                where person_id = any(\(ids)) and day = \(day) and not ended
                union all
                select person_id, null, null, null, school_id, class_id, null, null from \(Directory.begunDays) b
                where person_id = any(\(ids)) and day = \(day)
                union all
                select person_id, null, null, null, school_id, class_id, null, null from \(Directory.begunDays) b
                where school_id = any(\(schools)) and day = \(day) and class_id = any(\(classes)) and person_id <> all(\(ids))
                order by passed_at, id
                """
            ) { row in
                let person: UUID = try row["person_id"]
                if let at = try row["passed_at", as: Date?.self] {
                    let school: UUID = try row["school_id"]
                    let passage = try PupilDay.Passage(
                        time: zone.timeOfDay(of: at), isEntering: row["is_entering"], building: row["building_id"],
                        isByHand: row["is_by_hand"])
                    passed[person, default: [:]][school, default: []].append(passage)
                } else {
                    try moved[person, default: []].append(.init(schoolID: row["school_id"], classID: row["class_id"]))
                }
            }
            let arrived: [UUID: [PupilPlaces.Place]] = moved.filter { ids.contains($0.key) }
            let finishing: [UUID: FinishedClass] = try FinishedClass.all(arrived, on: day, timetables, written: written, in: transaction)
            let formerIDs: [UUID] = finishing.values.flatMap { $0.lessonIDs(on: day) }
            let ownIDs: [UUID] = written.values.flatMap(\.keys)
            finished = finishing
            register = try DayRegister(of: ownIDs + formerIDs, at: schools, on: day, zone, in: transaction)
            let others: [UUID] = Set(moved.keys).subtracting(ids).sorted()
            if !others.isEmpty {
                gone = try Directory.children(others, in: transaction)
                for (person, school, isEntering, at) in try transaction.rows(
                    """
                    select person_id, school_id, is_entering, passed_at from gate_passage
                    where person_id = any(\(others)) and day = \(day) and not ended order by passed_at, id
                    """, as: UUID.self, UUID.self, Bool.self, Date.self)
                {
                    passed[person, default: [:]][school, default: []].append(.init(time: zone.timeOfDay(of: at), isEntering: isEntering))
                }
            }
            passages = passed
            began = moved
            let former: [PupilPlaces.Place] = ids.flatMap { moved[$0] ?? [] }.filter { schools.contains($0.schoolID) }
            for (school, places) in Dictionary(grouping: former, by: \.schoolID) {
                let whole: SchoolTimetable = try SchoolTimetable.of(school: school, in: transaction)
                for left in places.map(\.classID) {
                    formerBells[left] = whole.slots(of: left, on: day).compactMap { whole.bell($0.number, of: left, on: day) }
                }
            }
        }

        func today(of schoolClass: UUID, _ timetable: SchoolTimetable) -> ClassToday {
            let children = children[schoolClass] ?? []
            let written = written[schoolClass] ?? [:]
            let ids = Set(children.map(\.id))
            let notes = notes.filter { ids.contains($0.personID) }
            let waiting: [AbsenceNote] = notes.filter { $0.state == .sent && !deferred.contains($0.id) }.map { note in
                note.schoolID == timetable.school ? note.timed(by: timetable) : note
            }
            let timed = timetable.slots(of: schoolClass, on: day, written: Array(written.values)).compactMap { slot in
                timetable.bell(slot.number, of: schoolClass, on: day).map {
                    (slot: slot, bell: $0, id: slot.key(in: schoolClass, on: day).lessonID)
                }
            }
            let pupils = children.compactMap { child -> (child: ChildRecord, day: PupilDay)? in
                let passed: [PupilDay.Passage] = passages[child.id]?[timetable.school] ?? []
                // Who began the day at another school is not expected here until the gate or a teacher has seen him.
                if let places = began[child.id], places.allSatisfy({ $0.schoolID != timetable.school }), passed.isEmpty {
                    let states: [AttendanceState] = timed.compactMap { register.cells[$0.id]?[child.id]?.state }
                    guard states.contains(where: { $0 != .absent && $0 != .excused }) else { return nil }
                }
                // Who began the day in another class may end it there, so an empty cell here does not say that he is present.
                let former: [PupilPlaces.Place] = (began[child.id] ?? []).filter { $0.classID != schoolClass }
                let left: FinishedClass? = finished[child.id]
                let isHere: Bool = left?.isInBoth ?? true
                let home: UUID = isHere ? schoolClass : left?.id ?? schoolClass
                let telling: [PupilDay.Passage] = gates.telling(passed, of: home, at: timetable.school)
                let isGateInUse: Bool = gates.watch(child.id, of: home, at: timetable.school)
                let coverage: GateCoverage? = gates.coverage(of: home, at: timetable.school)
                let isWatched: Bool = isGateInUse || coverage != nil && gates.hasCard(child.id)
                var lessons: [PupilDay.Lesson] = timed.compactMap { slot, bell, id -> PupilDay.Lesson? in
                    guard isHere else { return nil }
                    guard groups.learns(child.id, in: slot.part, slot.subject, of: schoolClass, on: day, by: timetable) else { return nil }
                    // Nobody waits there for who is released.
                    guard releases.release(of: child.id, from: slot.subject, on: day) == nil else { return nil }
                    let cell = register.cells[id]?[child.id]
                    guard cell != nil || former.allSatisfy({ $0.schoolID == timetable.school }) else { return nil }
                    let isPresent: Bool = former.isEmpty && register.impliesPresence(in: id, bell, telling, isWatched: isWatched)
                    return PupilDay.Lesson(
                        number: slot.number, starts: bell.starts, ends: bell.ends,
                        state: cell?.state ?? (isPresent ? .present : nil),
                        reason: cell?.reason, key: slot.key(in: schoolClass, on: day))
                }
                let going: [TripPlace] = (trips[child.id] ?? []).filter { $0.schoolID == timetable.school }
                var excuses: [AbsenceNote] = going.flatMap { trip in
                    lessons.compactMap { trip.note(forLesson: $0.number, of: schoolClass, on: day, timetable) }
                }
                var otherBells: [SchoolTimetable.Bell] = former.flatMap { formerBells[$0.classID] ?? [] }
                if let left {
                    let earlier: [PupilDay.Lesson] = formerLessons(of: child.id, in: left, besides: lessons, telling, isWatched: isWatched)
                    for trip in going {
                        excuses += earlier.compactMap { trip.note(forLesson: $0.number, of: left.id, on: day, left.timetable) }
                    }
                    // A trip during one class's lesson does not excuse the other's lesson of that number.
                    for index in excuses.indices {
                        let excuse: AbsenceNote = excuses[index]
                        excuses[index].hoursOfMove = excuse.term.hours(in: excuse.classID, timetable)
                    }
                    lessons = (earlier + lessons).sorted { $0.starts < $1.starts }
                    // Until a teacher has written about him, he may have gone straight to the new class.
                    if !isHere, !left.isNoted { otherBells = timed.map { $0.bell } }
                }
                let own = PupilDay(
                    passages: telling, lessons: lessons,
                    notes: notes.filter { $0.personID == child.id && $0.term.takesIn(day) }.map { $0.timed(by: timetable) } + excuses,
                    day: day, isGateInUse: isGateInUse,
                    trips: going.compactMap { $0.hours(on: day) },
                    learning: (isHere ? timetable : left?.timetable ?? timetable).schoolDays.learningDay(day, of: home, pupil: child.id),
                    coverage: coverage, hasCard: gates.hasCard(child.id), seenAt: register.sightings[timetable.school]?[child.id],
                    otherBells: otherBells)
                return (child, own)
            }
            // Who came in before an order took him from the school still counts today, but no lesson waits for him.
            let finishing = gone.compactMap { child -> (child: ChildRecord, day: PupilDay)? in
                guard child.hasLeft || child.schoolID != timetable.school, let passed = passages[child.id]?[timetable.school],
                    (began[child.id] ?? []).contains(where: { $0.classID == schoolClass })
                else { return nil }
                return (child, PupilDay(passages: passed, lessons: [], notes: [], day: day, isGateInUse: true))
            }
            return ClassToday(
                classID: schoolClass, pupils: pupils + finishing, members: children, waiting: waiting, timetable: timetable)
        }

        /// Returns a pupil's lessons in the class that he leaves on this day.
        ///
        /// - Parameter next: his lessons in the new class. A lesson of both classes is not repeated.
        private func formerLessons(
            of pupil: UUID, in left: FinishedClass, besides next: [PupilDay.Lesson], _ passages: [PupilDay.Passage], isWatched: Bool
        ) -> [PupilDay.Lesson] {
            left.slots.compactMap { slot -> PupilDay.Lesson? in
                let key: LessonKey = slot.key(in: left.id, on: day)
                let id: UUID = key.lessonID
                guard let bell = left.timetable.bell(slot.number, of: left.id, on: day), !next.contains(where: { $0.key?.lessonID == id }),
                    releases.release(of: pupil, from: slot.subject, on: day) == nil
                else { return nil }
                let cell: DayRegister.Cell? = register.cells[id]?[pupil]
                // Once the new class's lessons have begun, he may be in either room.
                let isAlone: Bool = next.allSatisfy { bell.ends <= $0.starts }
                let isPresent: Bool = isAlone && register.impliesPresence(in: id, bell, passages, isWatched: isWatched)
                return PupilDay.Lesson(
                    number: slot.number, starts: bell.starts, ends: bell.ends, state: cell?.state ?? (isPresent ? .present : nil),
                    reason: cell?.reason, key: key, formerClass: left.id)
            }
        }
    }
}
