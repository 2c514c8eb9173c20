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
    /// The notes for today or later that excuse nothing, because their writers may not take the child from school.
    package var restricted: [AbsenceNote] = []
    /// The members' notes that hold on recent and coming days.
    package var notes: [AbsenceNote] = []
    package let timetable: SchoolTimetable

    /// How far notes of coming days are shown, in days.
    static let ahead: Int = 180
    /// For how many days after its last day a note still waits to be confirmed.
    package static let back: Int = 60

    /// Returns the period that keeps the whole class at home on a day.
    package func period(on day: Day) -> HomePeriod? { timetable.schoolDays.learningDay(day, of: classID).namedPeriod }

    /// Whether nobody has a lesson. A class whose last pupils finish the day in it is free only by its timetable.
    package func isFree(on day: Day) -> Bool {
        guard !timetable.hasUnlistedLessons(classID, on: day) else { return false }
        return pupils.allSatisfy(\.day.lessons.isEmpty)
            && (!members.isEmpty || pupils.isEmpty || timetable.slots(of: classID, on: day).isEmpty)
    }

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
    ///
    /// - Parameter members: the pupils of each class on that day, by class ID; nil takes the present ones.
    package static func of(
        _ records: [ClassRecord], on day: Day, _ zone: SchoolZone, members: [UUID: [ChildRecord]]? = nil,
        in transaction: borrowing Transaction
    ) throws -> [ClassToday] {
        guard !records.isEmpty else { return [] }
        let snapshots = try TimetableSnapshot.of(schools: Set(records.map(\.schoolID)), in: transaction)
        let timetables: [UUID: SchoolTimetable] = records.reduce(into: [:]) { $0[$1.id] = snapshots[$1.schoolID]?.timetable(only: $1.id) }
        let facts = try Facts(timetables, on: day, zone, members: members, in: transaction)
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
    fileprivate struct Facts {
        static let night: TimeOfDay = .midnight.adding(minutes: 24 * 60)

        let day: Day
        /// The pupils, by class ID.
        let children: [UUID: [ChildRecord]]
        /// The recorded lessons, by class ID and lesson ID.
        let written: [UUID: [UUID: WrittenLesson]]
        let register: DayRegister
        let notes: [AbsenceNote]
        let restricted: [AbsenceNote]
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
        /// The places of the pupils whom an order has moved during the day, by pupil ID.
        var moves: [UUID: DayPlaces] = [:]
        /// The meetings of the groups, by school ID.
        let meetings: [UUID: [ClubTimetable.Meeting]]
        /// The bells of the day's lessons in the classes that those pupils have left, by class ID.
        var formerBells: [UUID: [SchoolTimetable.Bell]] = [:]
        /// The former classes in which pupils still have lessons, by pupil ID.
        let finished: [UUID: FinishedClass]

        /// - Parameter timetables: the timetable of each class, by class ID.
        init(
            _ timetables: [UUID: SchoolTimetable], on day: Day, _ zone: SchoolZone, members: [UUID: [ChildRecord]]? = nil,
            in transaction: borrowing Transaction
        ) throws {
            self.day = day
            if let members {
                children = members
            } else {
                children = try Directory.pupils(ofClasses: Array(timetables.keys), in: transaction)
            }
            let ids: [UUID] = children.values.joined().map(\.id).sorted()
            written = try WrittenLesson.of(timetables, from: day, to: day, in: transaction)
            let sent: [AbsenceNote] = try AbsenceNote.standingOrRestricted(
                of: ids, from: day - ClassToday.back, to: day + ClassToday.ahead, in: transaction)
            notes = sent.compactMap(\.held).filter { $0.term.until >= day - ClassToday.back }
            restricted = sent.filter { $0.mealsUntil.map { day <= $0 } ?? false }
            deferred = ClassToday.forNextSchool(among: notes, of: Array(children.values.joined()), today: day)
            let held: [UUID: [ClubTimetable.Meeting]] = Self.meetings(timetables, on: day)
            meetings = held
            groups = OwnGroups(try GroupPeople.learners(of: Self.groupIDs(timetables, held), in: transaction))
            let away = try ReleasesAndTrips(of: ids, from: day, to: day, in: transaction)
            releases = away.releases
            trips = Dictionary(grouping: away.trips, by: \.personID)
            let schools: [UUID] = Set(timetables.values.map(\.school)).sorted()
            gates = try WatchingGates(of: schools, over: ids, on: day, in: transaction)
            let (passed, moved) = try Self.passagesAndMoves(of: ids, in: timetables.keys.sorted(), at: schools, on: day, zone, transaction)
            let arrived: [DayPlaces] = moved.values.filter { ids.contains($0.pupilID) }
            let finishing: [UUID: FinishedClass] = try FinishedClass.all(arrived, on: day, timetables, written: written, in: transaction)
            let formerIDs: [UUID] = finishing.values.flatMap { $0.lessonIDs(on: day) }
            let lessons: [UUID] = Self.lessonIDs(timetables, held, on: day).union(written.values.flatMap(\.keys) + formerIDs).sorted()
            let others: [UUID] = Set(moved.keys).subtracting(ids).sorted()
            finished = finishing
            register = try DayRegister(of: lessons, at: schools, buyers: ids + others, on: day, zone, in: transaction)
            gone = try Directory.children(others, in: transaction)
            passages = passed
            moves = moved
            let former: [DayPlaces.Place] = arrived.flatMap(\.finishing).map(\.place).filter { schools.contains($0.schoolID) }
            for (school, places) in Dictionary(grouping: former, by: \.schoolID) {
                let whole: SchoolTimetable = try SchoolTimetable.of(school: school, in: transaction)
                for left in places.map(\.classID) {
                    formerBells[left] = whole.slots(of: left, on: day).compactMap { whole.bell($0.number, of: left, on: day) }
                }
            }
        }

        /// Returns the queries that the initialiser sends on a day when nobody moves.
        static func queries(_ timetables: [UUID: SchoolTimetable], on day: Day, members: [UUID: [ChildRecord]]) -> [SQL] {
            let ids: [UUID] = members.values.joined().map(\.id).sorted()
            let schools: [UUID] = Set(timetables.values.map(\.school)).sorted()
            let held: [UUID: [ClubTimetable.Meeting]] = meetings(timetables, on: day)
            let groups: [UUID] = groupIDs(timetables, held)
            return [
                WrittenLesson.query(of: timetables, from: day, to: day),
                AbsenceNote.standingOrRestrictedQuery(of: ids, from: day - ClassToday.back, to: day + ClassToday.ahead),
                ReleasesAndTrips.query(of: ids, from: day, to: day), WatchingGates.query(of: schools, over: ids, on: day),
                passagesQuery(of: ids, in: timetables.keys.sorted(), at: schools, on: day),
                DayRegister.query(of: lessonIDs(timetables, held, on: day).sorted(), at: schools, buyers: ids, on: day),
            ] + (groups.isEmpty ? [] : [GroupPeople.learnersQuery(of: groups)])
        }

        private static func meetings(_ timetables: [UUID: SchoolTimetable], on day: Day) -> [UUID: [ClubTimetable.Meeting]] {
            timetables.values.reduce(into: [:]) { if $0[$1.school] == nil { $0[$1.school] = GroupRecords.meetings($1, on: day) } }
        }

        private static func groupIDs(_ timetables: [UUID: SchoolTimetable], _ held: [UUID: [ClubTimetable.Meeting]]) -> [UUID] {
            Set(timetables.flatMap { $0.value.partIDs(of: $0.key) } + held.values.joined().map(\.group.id)).sorted()
        }

        /// Returns the IDs of the lessons and meetings that the timetables have on a day.
        private static func lessonIDs(_ timetables: [UUID: SchoolTimetable], _ held: [UUID: [ClubTimetable.Meeting]], on day: Day)
            -> Set<UUID>
        {
            let planned: [UUID] = timetables.flatMap { id, timetable in
                timetable.slots(of: id, on: day).map { $0.key(in: id, on: day).lessonID }
            }
            return Set(planned + held.values.joined().map(\.id))
        }

        /// Reads the passages and the moves of some pupils, and of those who began the day in their classes.
        ///
        /// One statement answers both questions, because every class teacher's page asks them.
        private static func passagesAndMoves(
            of pupils: [UUID], in classes: [UUID], at schools: [UUID], on day: Day, _ zone: SchoolZone, _ tx: borrowing Transaction
        ) throws -> (passages: [UUID: [UUID: [PupilDay.Passage]]], moves: [UUID: DayPlaces]) {
            var passages: [UUID: [UUID: [PupilDay.Passage]]] = [:]
            var moves: [UUID: DayPlaces] = [:]
            _ = try tx.records(passagesQuery(of: pupils, in: classes, at: schools, on: day)) { row in
                let person: UUID = try row["person_id"]
                if let at = try row["passed_at", as: Date?.self] {
                    let passage = try PupilDay.Passage(
                        at: at, zone, isEntering: row["is_entering"], building: row["building_id"], isByHand: row["is_by_hand"],
                        isTimeUnknown: row["is_time_unknown"])
                    try passages[person, default: [:]][row["school_id", as: UUID.self], default: []].append(passage)
                } else {
                    moves[person] = try row["places", as: JSON<DayPlaces>.self].value
                }
            }
            return (passages, moves)
        }

        private static func passagesQuery(of pupils: [UUID], in classes: [UUID], at schools: [UUID], on day: Day) -> SQL {
            """
            with moved as materialized (
                select person_id from \(Directory.places(of: "any(\(pupils))", on: "\(day)")) p where is_finishing
                union
                select person_id from \(Directory.places(at: "any(\(schools))", on: "\(day)")) p
                where is_finishing and class_id = any(\(classes)))
            select person_id, is_entering, passed_at, id, school_id, building_id, is_by_hand, is_time_unknown, null::jsonb as places
            from gate_passage
            where person_id = any(\(pupils)::uuid[] || array(select person_id from moved)) and day = \(day) and not ended
            union all
            select person_id, null, null, null, null, null, null, null, \(Directory.dayPlaces(of: "moved.person_id", on: "\(day)"))
            from moved
            order by passed_at, id
            """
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
            let isUnlisted: Bool = timetable.hasUnlistedLessons(schoolClass, on: day)
            let classBells: [Int: SchoolTimetable.Bell] = isUnlisted ? timetable.bells(of: schoolClass, on: day) : [:]
            let ofGroups = GroupRecords(
                school: timetable.school, day: day, meetings: meetings[timetable.school] ?? [], groups: groups, register: register)
            let pupils = children.compactMap { child -> (child: ChildRecord, day: PupilDay)? in
                let passed: [PupilDay.Passage] = passages[child.id]?[timetable.school] ?? []
                let began: [DayPlaces.Place] = moves[child.id]?.finishing.map(\.place) ?? []
                // Who began the day in another class may end it there, so an empty cell here does not say that he is present.
                let former: [DayPlaces.Place] = began.filter { $0.classID != schoolClass }
                let left: FinishedClass? = finished[child.id]
                let isHere: Bool = left?.isInBoth ?? true
                let home: UUID = isHere ? schoolClass : left?.id ?? schoolClass
                let telling: [PupilDay.Passage] = gates.telling(passed, of: home, at: timetable.school)
                let isGateInUse: Bool = gates.watch(child.id, of: home, at: timetable.school)
                let coverage: GateCoverage? = gates.coverage(of: home, at: timetable.school)
                var lessons: [PupilDay.Lesson] = timed.compactMap { slot, bell, id -> PupilDay.Lesson? in
                    guard isHere else { return nil }
                    guard groups.learns(child.id, in: slot.part, slot.subject, of: schoolClass, on: day, by: timetable) else { return nil }
                    // Nobody waits there for who is released.
                    guard releases.release(of: child.id, from: slot.subject, on: day) == nil else { return nil }
                    guard register.cells[id]?[child.id] != nil || former.allSatisfy({ $0.schoolID == timetable.school }) else { return nil }
                    let key: LessonKey = slot.key(in: schoolClass, on: day)
                    return register.lesson(key, bell, of: child.id, id: id, isListed: former.isEmpty)
                }
                let going: [TripPlace] = (trips[child.id] ?? []).filter { $0.schoolID == timetable.school }
                var excuses: [AbsenceNote] = going.flatMap { trip in
                    lessons.compactMap { trip.note(forLesson: $0.number, of: schoolClass, on: day, timetable) }
                }
                var otherBells: [SchoolTimetable.Bell] = former.flatMap { formerBells[$0.classID] ?? [] }
                if let left {
                    let earlier: [PupilDay.Lesson] = formerLessons(of: child.id, in: left, besides: lessons)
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
                    otherBells: otherBells, classBells: classBells)
                let whole: PupilDay = ofGroups.add(to: own, of: child.id, moves[child.id])
                // Who began the day at another school is not expected here until he has been seen.
                let isElsewhere: Bool = !began.isEmpty && began.allSatisfy { $0.schoolID != timetable.school }
                return isElsewhere && passed.isEmpty && !whole.hasCome(by: Self.night) ? nil : (child, whole)
            }
            let finishing = gone.compactMap { child -> (child: ChildRecord, day: PupilDay)? in
                guard child.hasLeft || child.schoolID != timetable.school, let move = moves[child.id],
                    move.finishing(at: timetable.school)?.place.classID == schoolClass
                else { return nil }
                let own: PupilDay = ofGroups.add(to: lastDay(of: move, in: schoolClass, timetable), of: child.id, move)
                return own.hasCome(by: Self.night) ? (child, own) : nil
            }
            return ClassToday(
                classID: schoolClass, pupils: pupils + finishing, members: children, waiting: waiting,
                restricted: restricted.filter { ids.contains($0.personID) },
                notes: notes.map { $0.schoolID == timetable.school ? $0.timed(by: timetable) : $0 }, timetable: timetable)
        }

        /// Returns the day of a pupil whom an order has taken from the school. What has seen him counts, but no lesson waits for him.
        private func lastDay(of move: DayPlaces, in schoolClass: UUID, _ timetable: SchoolTimetable) -> PupilDay {
            let pupil: UUID = move.pupilID
            let school: UUID = timetable.school
            let passed: [PupilDay.Passage] = passages[pupil]?[school] ?? []
            // The register did not list a pupil who had left earlier, so his empty cell says nothing.
            let isListed: Bool = move.finishing(at: school)?.move == .departure
            let own = groups.day(move.limited(to: school), seenAt: [school], [schoolClass: timetable], written: written, cells: [:])
            let lessons: [PupilDay.Lesson] = (own.former?.lessons ?? []).compactMap { lesson in
                timetable.bell(lesson.slot.number, of: schoolClass, on: day).map {
                    register.lesson(lesson.key, $0, of: pupil, id: lesson.key.lessonID, isListed: isListed)
                }
            }
            let seen: PersonPresence = PupilDay(
                passages: passed, lessons: lessons, notes: [], day: day, isGateInUse: true, learning: own.former?.learning,
                seenAt: register.sightings[school]?[pupil]
            ).readingEmptyCells().presence(of: pupil)
            return PupilDay(
                passages: passed, lessons: [], notes: [], day: day, isGateInUse: true, otherRecords: seen.records,
                groupsEndAt: seen.dayEndsAt)
        }

        /// Returns a pupil's lessons in the class that he leaves on this day.
        ///
        /// - Parameter next: his lessons in the new class. A lesson of both classes is not repeated.
        private func formerLessons(of pupil: UUID, in left: FinishedClass, besides next: [PupilDay.Lesson]) -> [PupilDay.Lesson] {
            left.slots.compactMap { slot -> PupilDay.Lesson? in
                let key: LessonKey = slot.key(in: left.id, on: day)
                let id: UUID = key.lessonID
                guard let bell = left.timetable.bell(slot.number, of: left.id, on: day), !next.contains(where: { $0.key?.lessonID == id }),
                    releases.release(of: pupil, from: slot.subject, on: day) == nil
                else { return nil }
                // Once the new class's lessons have begun, he may be in either room.
                let isAlone: Bool = next.allSatisfy { bell.ends <= $0.starts }
                var lesson: PupilDay.Lesson = register.lesson(key, bell, of: pupil, id: id, isListed: isAlone)
                lesson.formerClass = left.id
                return lesson
            }
        }
    }
}

/// Reads the days of some pupils of one school, whatever their classes are. A pupil of another school has none.
struct PupilDays {
    private let members: [UUID: [ChildRecord]]
    private let timetables: [UUID: SchoolTimetable]
    private let day: Day
    private let zone: SchoolZone

    init(of pupils: [ChildRecord], _ snapshot: TimetableSnapshot, on day: Day, _ zone: SchoolZone) {
        let school: UUID = snapshot.timetable().school
        members = pupils.reduce(into: [:]) { found, pupil in
            if let home = pupil.classID, pupil.schoolID == school, !pupil.hasLeft { found[home, default: []].append(pupil) }
        }
        timetables = members.keys.reduce(into: [:]) { $0[$1] = snapshot.timetable(only: $1) }
        self.day = day
        self.zone = zone
    }

    /// For a page to send with its other small queries.
    var queries: [SQL] { members.isEmpty ? [] : ClassToday.Facts.queries(timetables, on: day, members: members) }

    /// Returns the days by pupil ID.
    func read(in tx: borrowing Transaction) throws -> [UUID: PupilDay] {
        guard !members.isEmpty else { return [:] }
        let facts: ClassToday.Facts = try ClassToday.Facts(timetables, on: day, zone, members: members, in: tx)
        return Dictionary(timetables.flatMap { facts.today(of: $0.key, $0.value).pupils }.map { ($0.child.id, $0.day) }) { $1 }
    }
}
