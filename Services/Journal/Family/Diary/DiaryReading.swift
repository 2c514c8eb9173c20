import Directory
import Events
import Files
import Foundation
import Kernel
import Postgres
import Web

/// The data read from the database for one week of a pupil's diary.
struct DiaryReading: Sendable {
    let child: ChildRecord
    let powers: Powers
    /// The first day of the week that was read.
    let monday: Day
    let opening: DiaryOpening
    let clubs: DiaryClubs
    /// The pupil's classes and schools over time; nil for a pupil without a class.
    let places: PupilPlaces?
    let moves: DiaryMoves
    /// The timetables of the pupil's classes in that week, by class ID.
    let timetables: [UUID: SchoolTimetable]
    let childDays: ChildDays
    /// The links of the pupil's remote lessons, by lesson; only he and his family get them.
    private(set) var links: [UUID: String] = [:]
    private(set) var remarks: [Remark] = []
    private(set) var siblings: [ChildRecord] = []
    /// The homework due in the week, by class ID.
    private(set) var due: [UUID: DueHomework] = [:]
    private(set) var groupHomework: GroupHomework = GroupHomework()
    /// What is due on the next school day, in the present week and the one that the diary opens on.
    private(set) var next: (day: Day, tasks: [DueHomework.Task], everySubject: [DueHomework.Task])?
    private(set) var hasClubs = false
    private(set) var offersPickup: Bool = false
    private(set) var notes = NotesInShort()
    private(set) var trips: [TripPlace] = []
    /// The recorded lessons, by class or club ID and then by lesson ID.
    private let written: [UUID: [UUID: WrittenLesson]]
    /// The child's own cells by lesson.
    private let cells: [UUID: LessonCells]
    private let groups: OwnGroups
    private let seesAbsence: Bool
    private var releases = Releases.none
    /// The former class's lessons on each day that he began there before an order moved him.
    private var begunLessons: [Day: [WrittenLesson]] = [:]
    /// Those of these days on which he had none of the new class's lessons.
    private var daysInFormerClass: Set<Day> = []
    /// The two classes of each of the other days.
    private var bothClasses: [Day: (former: ClassRecord, next: ClassRecord)] = [:]

    /// - Parameter asked: a Monday; nil for the week that the diary opens on.
    init(of id: UUID, week asked: Day?, _ visit: Visit, in tx: borrowing Transaction) throws {
        let viewer = visit.viewer
        let today = visit.today
        // Remarks and absences are topics of their own: the one decision is asked anew for them. This reads the children too.
        powers = try Directory.powers(of: viewer, about: [id], at: visit.now, on: today, in: tx)
        guard let child = try Directory.child(id, in: tx) else { throw Problem.notFound }
        self.child = child
        seesAbsence = powers.may(.seeAttendance, id)
        let places: PupilPlaces? = try PupilPlaces(of: child, in: tx)
        self.places = places
        let stays = try OwnStays(of: id, in: tx)
        // The timetable decides which week opens, so the schools of both weeks are read together.
        let weeks: [Day] = asked.map { [$0] } ?? [today.monday, today.monday + 7]
        let schools: [Set<UUID>] = weeks.map { Self.schools(of: child, places, stays, week: $0, today: today) }
        let known: [UUID: TimetableSnapshot] = try TimetableSnapshot.of(schools: Set(schools.joined()), in: tx)
        opening = DiaryOpening(of: child, places, stays.groups, known[child.schoolID], visit)
        let monday: Day = asked ?? opening.week
        let sunday: Day = monday + 6
        self.monday = monday
        let needed: [PupilPlaces.Place] = Self.classes(of: child, places, week: monday, today: today)
        let snapshots: [UUID: TimetableSnapshot] = known.filter { schools[monday == weeks[0] ? 0 : 1].contains($0.key) }
        moves = try DiaryMoves(of: child, places, week: monday, today: today, in: tx)
        let ownClubs = stays.clubs(from: monday, to: sunday, snapshots)
        groups = stays.groups
        timetables = needed.reduce(into: [:]) { $0[$1.classID] = snapshots[$1.schoolID]?.timetable(only: $1.classID) }
        let attended: [UUID] = (places?.places(from: monday - 1, to: sunday + 1) ?? []).map(\.schoolID) + [child.schoolID]
        childDays = ChildDays(
            child: id, places: places, calendars: snapshots.mapValues { $0.timetable().schoolDays },
            outside: try OutsideMarks.schools(among: Set(attended), visit, in: tx))
        let former: Set<UUID> = places?.formerClasses(from: monday, to: sunday) ?? []
        let open: [UUID: SchoolTimetable] = timetables.filter { places?.sight(of: $0.key, from: monday, to: sunday) != .timetable }
        written = try WrittenLesson.of(open, and: ownClubs.groups.map(\.id) + former, from: monday, to: sunday, in: tx)
        cells = try LessonCells.of(written.values.flatMap(\.keys), only: id, in: tx).compactMapValues { $0[id] }
        clubs = DiaryClubs(own: ownClubs, written: written, cells: cells, seesAbsence: seesAbsence)
        // The next school day may lie beyond holidays.
        let ahead: Day = today.monday == monday ? sunday + 21 : sunday
        groupHomework = try GroupHomework(ownClubs, childDays, from: monday, to: ahead, linkingFor: visit, in: tx)
        guard places != nil else { return }
        for move in try Directory.moves(of: former.isEmpty ? [] : [id], during: DayRange(from: monday, until: sunday), in: tx) {
            try readMove(move, snapshots, in: tx)
        }
        try readHomework(of: monday...sunday, snapshots, visit, in: tx)
        remarks = try Remark.of([id], from: monday, to: sunday, withRemarks: powers.may(.seeRemarks, id), in: tx)
        siblings = viewer.isPupil ? [] : try Directory.children(of: viewer, .seeDiary, at: visit.now, in: tx)
        hasClubs = !child.hasLeft && stays.hasClubs(on: today)
        offersPickup = powers.may(.representChild, id) && ownClubs.groups.contains { $0.purpose == .extendedDay }
        let away = try ReleasesAndTrips(of: [id], from: monday, to: sunday, in: tx)
        trips = away.trips
        if seesAbsence { releases = away.releases }
        notes = try NotesInShort(of: child, monday...sunday, powers, known: childDays, for: visit, in: tx)
        if !child.hasLeft, powers.may(.readCalendar, id) { links = try childDays.links(on: monday...sunday, timetables, groups, in: tx) }
    }

    /// Returns the pupil's classes of a week. The next school day of the present week may lie in next week's class.
    private static func classes(of child: ChildRecord, _ places: PupilPlaces?, week monday: Day, today: Day) -> [PupilPlaces.Place] {
        let homes: [PupilPlaces.Place] = places?.places(from: monday, to: monday + 6) ?? []
        let coming: [PupilPlaces.Place] = today.monday == monday ? places?.places(from: monday + 7, to: monday + 7) ?? [] : []
        return homes + coming.filter { $0.schoolID == child.schoolID && $0.classID != child.id }
    }

    private static func schools(
        of child: ChildRecord, _ places: PupilPlaces?, _ stays: OwnStays, week monday: Day, today: Day
    ) -> Set<UUID> {
        stays.schoolsOfClubs(from: monday, to: monday + 6).union(classes(of: child, places, week: monday, today: today).map(\.schoolID))
    }

    /// Gives a day on which an order moved him the lessons of the class where he began it, if they are his.
    private mutating func readMove(_ places: DayPlaces, _ snapshots: [UUID: TimetableSnapshot], in tx: borrowing Transaction) throws {
        let day: Day = places.day
        let seenAt: Set<UUID> = try places.schoolsThatSawHim(in: tx)
        guard let left = places.began(seenAt: seenAt)?.place else { return }
        var known: [UUID: SchoolTimetable] = timetables
        let snapshot: TimetableSnapshot = try snapshots[left.schoolID] ?? TimetableSnapshot.of(school: left.schoolID, in: tx)
        known[left.classID] = snapshot.timetable(only: left.classID)
        let own: DayOfPupil<KeyedSlot> = groups.day(places, seenAt: seenAt, known, written: written, cells: cells)
        guard let former = own.former, former.isOwn else { return }
        begunLessons[day] = former.lessons.map { lesson in
            written[left.classID]?[lesson.key.lessonID]
                ?? WrittenLesson(
                    id: lesson.key.lessonID, classID: left.classID, day: day, number: lesson.slot.number, subject: lesson.slot.subject,
                    topic: nil, homework: nil, works: [:], due: nil, groupID: lesson.slot.part?.id)
        }
        if !own.isInBoth { daysInFormerClass.insert(day) }
        guard own.isInBoth, let next = places.classChange?.next else { return }
        let records: [ClassRecord] = try Directory.classes([left.classID, next.classID], in: tx)
        if let old = records.first(where: { $0.id == left.classID }), let new = records.first(where: { $0.id == next.classID }) {
            bothClasses[day] = (former: old, next: new)
        }
    }

    private mutating func readHomework(
        of week: ClosedRange<Day>, _ snapshots: [UUID: TimetableSnapshot], _ visit: Visit, in tx: borrowing Transaction
    ) throws {
        let showsNext: Bool = week.contains(visit.today) || monday == opening.week
        let pupil = child.id
        func link(_ task: UUID, _ file: AttachedFile) -> AttachedLink {
            file.link(at: Routes.address("/journal/children/{child}/extra-homework/{task}/files/{file}", pupil, task, file.id), for: visit)
        }
        // Two classes in the week of a move.
        for (schoolClass, timetable) in timetables {
            let sight: PupilPlaces.Sight? = places?.sight(of: schoolClass, from: week.lowerBound, to: week.upperBound + 1)
            guard sight != .timetable, !childDays.outside.contains(timetable.school) else { continue }
            let following = showsNext ? childDays.schoolDay(after: visit.today, in: schoolClass, timetable, groups) : nil
            // Beyond a change of year that lies after this week, the class has other pupils.
            let turn = timetable.calendar.scheduledTurn.flatMap { $0.day > week.upperBound ? $0.day : nil }
            let day = following.flatMap { day in
                places?.place(on: day).classID == schoolClass && day < (turn ?? day + 1) ? day : nil
            }
            let spans = [week] + (day.map { [$0...$0] } ?? [])
            let found = try DueHomework.of(
                pupil, in: schoolClass, during: spans, timetable, groups, isAwaited: sight == .texts, in: tx, link: link)
            due[schoolClass] = found[0]
            guard let day, day < (next?.day ?? day + 1), let snapshot = snapshots[timetable.school] else { continue }
            let lessons: [HomeworkExpectation.Lesson] = HomeworkExpectation(of: schoolClass, snapshot).lessons(of: pupil, on: day, groups)
            next = (
                day, found[1].tasks(on: day) + groupHomework.tasks(on: day),
                found[1].everySubject(on: day, lessons) + groupHomework.realTasks(on: day)
            )
        }
    }

    /// Returns the next school day, in the present week and the one that the diary opens on.
    /// At a school that he has yet to enter, the day has lessons but no ``next``, because only the timetable is shown.
    func schoolDay(after today: Day) -> Day? {
        guard monday == today.monday || monday == opening.week else { return nil }
        return next?.day ?? (monday...(monday + 6)).first { $0 > today && slots(on: $0).contains(where: \.isHeld) }
    }

    /// Returns the pupil's lessons on a day, in the class he was in then.
    /// Where the timetable has changed since, the recorded lessons replace the planned ones.
    func slots(on day: Day) -> [SchoolTimetable.Slot] {
        guard !daysInFormerClass.contains(day) else { return [] }
        guard let classID = places?.place(on: day).classID, let timetable = timetables[classID] else { return [] }
        let all = timetable.slots(of: classID, on: day, written: written[classID]?.values.filter { $0.day == day } ?? [], all: true)
        return all.filter { slot in
            // A mark that he got with the class still counts after his curriculum was dated back over it.
            timetable.curricula.exempts(child.id, from: slot.subject, on: day)
                ? cells[slot.key(in: classID, on: day).lessonID]?.marks.isEmpty == false
                : groups.learns(child.id, in: slot.part, slot.subject, of: classID, on: day, by: timetable)
        }
    }

    /// Returns the rows of a day's lessons that gave him a mark or an absence in a class which he has left.
    /// A move may be dated the day of such a lesson, or before it. A day that he began there has all its lessons.
    func rowsOfFormerClasses(on day: Day, _ visit: Visit) -> [DiaryPage.Row] {
        guard let places else { return [] }
        let classID: UUID = places.place(on: day).classID
        let former: Set<UUID> = places.formerClasses(from: day, to: day).subtracting([classID])
        guard !former.isEmpty else { return [] }
        let shown: Set<UUID> = Set(slots(on: day).map { $0.key(in: classID, on: day).lessonID })
        let marked: [WrittenLesson] = former.flatMap { written[$0, default: [:]].values }.filter {
            $0.day == day && !shown.contains($0.id) && (cells[$0.id]?.marks.isEmpty == false || absence(in: cells[$0.id], visit) != nil)
        }
        let all: [WrittenLesson] = marked + (begunLessons[day] ?? []).filter { !shown.contains($0.id) }
        // Two former classes may have had a lesson together.
        return Dictionary(grouping: all, by: \.id).compactMap(\.value.first).sorted { $0.number < $1.number }.map { lesson in
            let id = "l-\(lesson.id.text)"
            let marks: [DiaryPage.Mark] = self.marks(cells[lesson.id], in: lesson.id, lesson, id: id, visit)
            let noted: (words: String, sign: String?)? = absence(in: cells[lesson.id], visit)
            return DiaryPage.Row(
                number: lesson.number, subject: lesson.subject, homework: "", due: [], topic: lesson.topic, mark: marks.first,
                others: Array(marks.dropFirst()), absence: noted?.words, absenceSign: noted?.sign, isNow: false, rowID: id,
                change: ChangeNote(instead: nil, isOff: false, words: visit.tr("in the former class")))
        }
    }

    /// Gives the rows of a day in two classes their bells and their class, and sorts them by time. Other days stay as they are.
    func timed(_ rows: [DiaryPage.Row], on day: Day, _ visit: Visit) -> [DiaryPage.Row] {
        guard let classes = bothClasses[day], let timetable = timetables[classes.next.id] else { return rows }
        let begun: Set<String> = Set((begunLessons[day] ?? []).map { "l-\($0.id.text)" })
        let meetings: [ClubTimetable.Meeting] = ownMeetings(on: day)
        let time: TimeOfDay = visit.zone.timeOfDay(of: visit.now)
        var placed: [(starts: TimeOfDay, row: DiaryPage.Row)] = []
        for var row in rows {
            let id: String = row.rowID
            var starts: TimeOfDay? = meetings.first { "l-\($0.key.lessonID.text)" == id }?.time.starts
            // A row of his own subject has its hours already, and one of a third class has neither of the two classes' bells.
            let home: ClassRecord? = begun.contains(id) ? classes.former : id.hasPrefix("l-\(day)-") ? classes.next : nil
            if let home {
                let bell: SchoolTimetable.Bell? = timetable.bell(row.number, of: home.id, on: day)
                let words: [String?] = [bell.map { "\($0.starts.text)–\($0.ends.text)" }, home.name.description]
                row.bellsAndClass = words.compactMap(\.self).joined(separator: " · ")
                if let bell, begun.contains(id), day == visit.today { row.isNow = bell.starts <= time && time < bell.ends }
                starts = bell?.starts
            }
            // A lesson without a time stays after the one before it.
            placed.append((starts: starts ?? placed.last?.starts ?? TimeOfDay.midnight, row: row))
        }
        return placed.sorted { $0.starts < $1.starts }.map { $0.row }
    }

    /// Returns the words and the sign of an absence or lateness; nil if there is none, or the reader may not know.
    func absence(in cell: LessonCells?, _ visit: Visit) -> (words: String, sign: String?)? {
        guard seesAbsence, let attendance = cell?.attendance else { return nil }
        let words: String? =
            switch attendance.state {
            case .absent: visit.tr("absent")
            case .excused: attendance.reason == .illness ? visit.tr("absent through illness") : visit.tr("absent with a reason")
            case .late: visit.tr("late")
            default: nil
            }
        return words.map { ($0, RegisterSign.text(attendance.state, attendance.reason)) }
    }

    /// Returns what is unusual about a day's hours: another shift than the class's own, and shortened lessons.
    func short(on day: Day, in classID: UUID, _ visit: Visit) -> String? {
        guard let timetable = timetables[classID] else { return nil }
        let weekday: Int = timetable.calendar.weekday(followedOn: day) ?? day.weekday
        let shift: Int = timetable.ringing.source(of: classID, on: day, following: weekday).shift
        let isOtherShift: Bool = shift != timetable.ringing.standingShift(of: classID, on: day)
        let name: String? = timetable.shortDay(day)
        guard isOtherShift || name != nil else { return nil }
        let bells: [SchoolTimetable.Bell] = slots(on: day).filter(\.isHeld).compactMap { timetable.bell($0.number, of: classID, on: day) }
        guard let starts = bells.map(\.starts).min(), let ends = bells.map(\.ends).max() else { return nil }
        let other: String? = isOtherShift ? visit.tr("Shift %@, lessons from %@", shift, starts.text) : nil
        return [other, name.map { visit.tr("%@, until %@", $0, ends.text) }].compactMap { $0 }.joined(separator: ". ")
    }

    /// Returns the caption of a day without lessons, with the holiday's name if the school's calendar has one.
    func whyFree(_ day: Day, in classID: UUID, _ visit: Visit) -> String {
        // Who is in no class on that day waits neither for a timetable nor for the end of holidays.
        guard classID != child.id else {
            return places?.lastDay(before: day).map { DiaryMoves.away(since: $0 + 1, visit) } ?? visit.tr("No lessons")
        }
        let words: String? = timetables[classID]?.whyFree(classID, on: day, visit)
        // A school without marks needs no timetable, so none is awaited.
        if hidesMarks(on: day), words == visit.tr("There is no timetable yet") { return visit.tr("A day off") }
        return words ?? visit.tr("No lessons")
    }

    func row(
        _ slot: SchoolTimetable.Slot, _ key: LessonKey, in classID: UUID, isNow: Bool, _ homework: DiaryPage.Tasks, _ visit: Visit
    ) -> DiaryPage.Row {
        let lessonID = key.lessonID
        let lesson = slot.isHeld ? written[classID]?[lessonID] : nil
        let cell = slot.isHeld ? cells[lessonID] : nil
        // Who has no place yet in a divided class has two lessons at one hour.
        let id = ["l-\(key.day)-\(key.number)", key.groupID?.text, slot.isHeld ? nil : "off"].compactMap(\.self).joined(separator: "-")
        let marks: [DiaryPage.Mark] = self.marks(cell, in: lessonID, lesson, id: id, visit)
        let noted: (words: String, sign: String?)? = self.absence(in: cell, visit)
        let isReleased =
            seesAbsence && slot.isHeld && marks.isEmpty && releases.release(of: child.id, from: slot.subject, on: key.day) != nil
        let sign: String? = noted?.sign ?? (isReleased ? Release.sign : nil)
        let absence: String? = noted?.words ?? (isReleased ? visit.tr("released") : nil)
        return DiaryPage.Row(
            number: slot.number, subject: lesson?.subject ?? slot.subject, homework: lesson?.homework ?? "",
            due: homework.shown(due[classID]?.tasks(for: slot, on: key.day) ?? [], for: key.day), topic: lesson?.topic,
            mark: marks.first, others: Array(marks.dropFirst()), absence: absence,
            absenceSign: sign, isNow: isNow, rowID: id, change: ChangeNote(slot, on: key.day, visit),
            link: slot.isHeld ? links[lessonID] : nil)
    }
}
