import Directory
import Events
import Foundation
import Kernel

/// Everything that is known of a child's week and may be shown to one reader: facts, without words.
struct ChildWeek: Sendable {
    /// A day at school.
    struct OneDay: Sendable {
        enum Lesson: Sendable, Equatable {
            case there, missed, club
            /// It had not begun when the letter was written.
            case ahead
            /// Neither the register, nor the gate, nor a note says anything of it.
            case unknown
        }

        let day: Day
        /// His first entry, and his exit if it is the last passage.
        let entered: Notice?
        let left: Notice?
        let isLate: Bool
        var lessons: [Lesson]
        /// Nil for a free day, and in a week that is told by its lessons.
        var presence: Presence?
        /// Whether it is a school day for which the class has no timetable.
        var hasRoutine: Bool = false
        /// Whether he was expected at his class's usual start, and working gates have not seen him.
        var missesEntry: Bool = false
    }

    /// The marks of a subject, with Journal's average.
    struct Subject: Sendable {
        let name: String
        let marks: [Notice]
        /// The subject's average in hundredths; nil until Journal has published one.
        let average: Int?
        /// The average before this week; nil if there was none, or no mark of this week counts.
        let before: Int?
        let period: String?
    }

    /// Homework or a control work, under the day for which it is.
    struct Coming: Sendable {
        let day: Day
        let subject: String
        let text: String
        var isWork = false
        var files: [(task: UUID, file: HomeworkFile)] = []

        var entry: SubjectHomework.Entry { SubjectHomework.Entry(subject: subject, text: text, hasFiles: !files.isEmpty) }
    }

    let child: ChildRecord
    let sharing: Sharing
    let week: ClosedRange<Day>
    /// The week's notices and earlier ones that no weekly digest has included, oldest first.
    let notices: [Notice]
    /// The week's days; empty without access to attendance. A weekend day appears only if the child had school.
    let days: [OneDay]
    /// Whether some of its school days have no timetable or no gradebook here, so that days are counted in place of lessons.
    let isToldInDays: Bool
    /// Whether the child's present school keeps its marks here.
    let keepsMarks: Bool
    /// The days with lessons or clubs, and the school days of a class without a timetable.
    let schoolDays: Set<Day>
    let subjects: [Subject]
    /// The week's lessons; empty without the diary.
    let taught: [WeekMaterial.Record]
    let coming: [Coming]
    /// The next school day with its subjects that should have a task and have none; nil without the diary.
    let withoutTask: (day: Day, subjects: [SubjectHomework])?
    /// The lessons of the days ahead that will not be held; empty without the diary.
    let cancelled: [(day: Day, lesson: LessonSlot)]
    /// Changed bells, holidays and the first day back.
    let unusual: [UnusualDay]
    /// The periods at home of the days ahead, other than holidays.
    let homeDays: [HomeDays]
    let outings: [Outing]
    let notes: [AbsenceNote]
    let account: ChildAccount?
    /// Whether the reader may send a note of absence and write to the teachers.
    let isRepresentative: Bool

    var isWoman: Bool { child.gender == .female }
    /// Whether the week has nothing to report; a timetable and a balance alone do not count.
    var isEmpty: Bool { notices.isEmpty && taught.isEmpty && coming.isEmpty && !days.contains(where: \.missesEntry) }
    /// Whether he missed a day or a lesson. An absence note leaves no notice where no register records the absence.
    var hasAbsence: Bool { days.contains { $0.presence == .excused || $0.lessons.contains(.missed) } }
    var standing: [Notice] { notices.filter { !$0.isEnded } }

    /// The days with more missed lessons than the register has entries for.
    var partlyRecordedDays: Set<Day> {
        let recorded: [Day] = standing.filter { $0.attendance != nil && $0.attendance?.state != .late }.map(\.day)
        return Set(days.filter { one in one.lessons.count { $0 == .missed } > recorded.count { $0 == one.day } }.map(\.day))
    }

    /// Builds a child's week from the data read for a digest.
    ///
    /// - Parameter notices: only those that the recipient may see.
    init(
        _ child: LetterMaterial.Child, _ notices: [Notice], for reader: UUID, _ modules: ConnectedModules, at now: Date,
        in zone: SchoolZone,
        from material: WeekMaterial, schoolsWithoutMarks: Set<UUID> = []
    ) {
        let record = child.record
        let sharing = child.sharing
        let week = material.week
        let own = material.own(of: child.record)
        (self.child, self.sharing, self.week) = (record, sharing, week)
        // Passages and purchases belong to their days and sums, and those of an earlier week are in no other.
        let notices = notices.filter { week.contains($0.day) || ![.entered, .left, .purchase].contains($0.kind) }
        self.notices = notices
        let standing = notices.filter { !$0.isEnded }
        let records = material.records(of: record)
        // What his class was taught before he came to it was not his; what it was set for the days ahead is.
        let attended = material.attended(by: record, among: records)
        func hasGradebook(on day: Day) -> Bool { !schoolsWithoutMarks.contains(material.school(of: record, on: day)) }
        keepsMarks = modules.has(.gradebook)
        taught = sharing.diary ? attended.filter { ($0.topic != nil || $0.homework != nil) && hasGradebook(on: $0.day) } : []
        let notes: [AbsenceNote] = sharing.attendance ? material.notes(of: record) : []
        self.notes = notes
        let gateGap: Date? = modules.has(.entrance) ? material.gateGap(of: record, at: now) : nil
        var days = week.map { day -> OneDay in
            let lessons = material.lessons(of: record, on: day).filter { sharing.diary || !$0.isClub }
            // Two shifts or schools number their lessons alike, so each is counted by itself.
            let entered: [LessonSlot] = material.lessonsAtNewSchool(of: record, on: day).filter { (slot: LessonSlot) -> Bool in
                standing.contains { $0.isOfAny([slot]) }
            }
            let later: [LessonSlot] = material.lessonsAfterMove(of: record, on: day) + entered
            func shift(isLater: Bool) -> OneDay {
                let held: [WeekMaterial.Record] = attended.filter { one in
                    one.day == day && one.wasHeld && later.contains { $0.lessonID == one.id } == isLater
                }
                let told: [Notice] = standing.filter { $0.day == day }.filter {
                    $0.mark == nil && $0.attendance == nil || $0.isOfAny(later) == isLater
                }
                return Self.day(day, isLater ? later : lessons, held, told, notes, gateGap: gateGap, at: now, in: zone)
            }
            var whole: OneDay = shift(isLater: false)
            if !later.isEmpty { whole.lessons += shift(isLater: true).lessons }
            return whole
        }
        isToldInDays = week.contains { !hasGradebook(on: $0) || material.hasRoutine(record, on: $0) }
        let hasGate: Bool = modules.has(.entrance) && material.horizon(of: record, at: now) != nil
        if isToldInDays { days = Self.withPresence(days, of: record, standing, hasGate: hasGate, gateGap: gateGap, in: zone, material) }
        let schoolDays: Set<Day> = Set(days.filter { !$0.lessons.isEmpty || $0.hasRoutine }.map(\.day))
        self.schoolDays = schoolDays
        self.days = sharing.attendance ? days.filter { $0.day.weekday <= 5 || schoolDays.contains($0.day) || $0.entered != nil } : []
        subjects = Self.subjects(standing, own.averages, week: week)
        coming = sharing.diary ? Self.coming(of: record, records, own.tasks, material).filter { hasGradebook(on: $0.day) } : []
        let unset: (day: Day, subjects: [SubjectHomework])? = sharing.diary ? Self.withoutTask(of: record, beside: coming, material) : nil
        withoutTask = unset.flatMap { hasGradebook(on: $0.day) ? $0 : nil }
        cancelled = sharing.diary ? material.ahead.flatMap { day in material.cancelled(of: record, on: day).map { (day, $0) } } : []
        unusual = material.unusualDays(of: record)
        homeDays = material.homeDays(of: record)
        account = sharing.money && modules.has(.wallet) ? own.standing.account : nil
        isRepresentative = own.representatives.contains(reader)
        outings = material.outings(of: record).told(to: sharing, reader: reader, isRepresentative: isRepresentative, at: now)
    }

    private static func withPresence(
        _ days: [OneDay], of child: ChildRecord, _ notices: [Notice], hasGate: Bool, gateGap: Date?, in zone: SchoolZone,
        _ material: WeekMaterial
    ) -> [OneDay] {
        // Where Access names no gate in his building, only a passage of his own proves one.
        let isGated: Bool = hasGate || notices.contains { $0.kind == .entered || $0.kind == .left }
        let watch: GateWatch = material.own(of: child).watch
        return days.map { plain in
            var one: OneDay = plain
            one.hasRoutine = material.hasRoutine(child, on: one.day)
            let day: Day = one.day
            let isOnTrip: Bool = material.outings(of: child).contains { $0.kind == .trip && $0.touches(day, in: zone) }
            let isWatched: Bool = isGated && !isOnTrip && material.isEnrolled(child, on: day) && watch.covers(day, in: zone)
            let gatesUntil: Date? = isWatched && !watch.seenDays.contains(day) ? gateGap ?? .distantFuture : nil
            one.presence = material.presence(of: child, on: day, notices, gatesUntil: gatesUntil, in: zone)
            one.missesEntry = one.presence == .noEntry && one.hasRoutine && material.learningDay(day, of: child)?.routine?.start != nil
            return one
        }
    }

    /// Builds one day from the timetable and from recorded lessons, since imported days may have no timetable.
    private static func day(
        _ day: Day, _ slots: [LessonSlot], _ records: [WeekMaterial.Record], _ notices: [Notice],
        _ notes: [AbsenceNote], gateGap: Date?,
        at now: Date, in zone: SchoolZone
    ) -> OneDay {
        let entries = notices.compactMap(\.attendance)
        let written = Set(records.filter { $0.topic != nil || $0.homework != nil }.map(\.number))
            .union(entries.map(\.lessonNumber)).union(notices.compactMap(\.mark?.lessonNumber))
        let lessons = slots.filter { !$0.isClub && !LessonNumber.isOfMeeting($0.number) }
        let ahead = Set(lessons.filter { zone.date(day, $0.startsAt) > now }.map(\.number))
        let numbers: Set<Int> = written.filter { !LessonNumber.isOfMeeting($0) }.union(lessons.map(\.number))
        let held = numbers.sorted().map { number -> OneDay.Lesson in
            let presence = LessonPresence(
                number: number, lessons.first { $0.number == number }, on: day, isWritten: written.contains(number),
                notices,
                notes, gateGap: gateGap, in: zone)
            if presence == .missed { return .missed }
            return ahead.contains(number) ? .ahead : presence == .there ? .there : .unknown
        }
        let apart: [LessonSlot] = slots.filter { !$0.isClub && LessonNumber.isOfMeeting($0.number) }
        let own: [OneDay.Lesson] = apart.map { slot in
            let isWritten: Bool = records.contains { $0.place == slot.groupID && $0.number == slot.number }
            let presence: LessonPresence = LessonPresence(
                number: slot.number, slot, on: day, isWritten: isWritten, notices, notes, gateGap: gateGap, in: zone)
            if presence == .missed { return .missed }
            return zone.date(day, slot.startsAt) > now ? .ahead : presence == .there ? .there : .unknown
        }
        let others: [Notice.Mark] = notices.compactMap(\.mark).filter { mark in !apart.contains { $0.subject == mark.subject } }
        let meetings = Set(others.compactMap(\.lessonNumber)).count(where: LessonNumber.isOfMeeting)
        let doors = notices.filter { $0.kind == .entered || $0.kind == .left }
        return OneDay(
            day: day, entered: doors.first { $0.kind == .entered }, left: doors.last.flatMap { $0.kind == .left ? $0 : nil },
            isLate: held.first == .missed || entries.contains { $0.state == .late && $0.lessonNumber == lessons.first?.number },
            lessons: held + own + Array(repeating: .club, count: max(meetings, slots.count(where: \.isClub))))
    }

    /// Returns the subjects with marks, sorted so that rising averages come first and falling ones last.
    private static func subjects(_ notices: [Notice], _ averages: [SubjectAverage], week: ClosedRange<Day>) -> [Subject] {
        let marks = notices.filter { $0.mark?.lessonNumber != nil }.sorted {
            ($0.day, $0.mark?.lessonNumber ?? 0, $0.at) < ($1.day, $1.mark?.lessonNumber ?? 0, $1.at)
        }
        let subjects = Dictionary(grouping: marks) { $0.mark?.subject ?? "" }.map { name, marks -> Subject in
            let last = marks.last?.day ?? week.upperBound
            let known = averages.first { $0.subject == name && $0.from <= last && last <= $0.until }
            let steps = known?.steps.filter { $0.day <= week.upperBound } ?? []
            let hasMoved = steps.last.map { week.contains($0.day) } ?? false
            return Subject(
                name: name, marks: marks, average: steps.last?.hundredths,
                before: hasMoved ? steps.last { $0.day < week.lowerBound }?.hundredths : nil, period: known?.period)
        }
        return subjects.sorted { (-$0.movement, $0.name) < (-$1.movement, $1.name) }
    }

    /// Returns the upcoming homework and major tests. Homework without a due day is for the subject's next day.
    private static func coming(
        of child: ChildRecord, _ records: [WeekMaterial.Record], _ tasks: [WeekMaterial.Task], _ material: WeekMaterial
    ) -> [Coming] {
        let days: ClosedRange<Day> = material.homeworkDays(of: child)
        let oldest: Day = material.oldestLessonDay(of: child)
        let planned = (oldest...days.upperBound).flatMap { day in
            material.lessons(of: child, on: day, forHomework: true).map {
                (day: day, number: $0.number, subject: $0.subject, work: $0.work)
            }
        }
        // A lesson that is written down was held, whatever the timetable says.
        let held = planned + records.filter { $0.day <= material.week.upperBound }.map { ($0.day, $0.number, $0.subject, nil) }
        // What his present class is set for a day after he has left it is not his.
        let itinerary: Itinerary = material.itinerary(of: child)
        let homework = records.compactMap { record -> Coming? in
            guard let text = record.homework, !text.isEmpty, record.due != nil || record.isCarried || record.day >= oldest else {
                return nil
            }
            let isOfMeeting: Bool = LessonNumber.isOfMeeting(record.number)
            let alike = held.filter { $0.subject == record.subject && LessonNumber.isOfMeeting($0.number) == isOfMeeting }
            let later = alike.filter { $0.day > record.day }
            guard let due = record.due ?? later.map(\.day).min(), record.isCarried || itinerary.isAtHome(on: due) else { return nil }
            guard material.isSubject(record, of: child, on: due) else { return nil }
            return Coming(day: due, subject: record.subject, text: text, files: record.files)
        }
        let works = planned.compactMap { lesson in
            lesson.work.map { Coming(day: lesson.day, subject: lesson.subject, text: $0, isWork: true) }
        }
        let extra = tasks.filter { material.isSet($0, to: child) }.map { task in
            Coming(day: task.due, subject: task.subject, text: task.text, files: task.files.map { (task.id, $0) })
        }
        // The sort is stable: a day begins with its control works.
        return (works + homework + material.homeworkOfComingClasses(for: child) + extra).filter { days.contains($0.day) }.sorted {
            $0.day < $1.day
        }
    }

    private static func withoutTask(
        of child: ChildRecord, beside coming: [Coming], _ material: WeekMaterial
    ) -> (day: Day, subjects: [SubjectHomework])? {
        guard let day = material.nextSchoolDay(of: child) else { return nil }
        let all: [SubjectHomework] = SubjectHomework.list(
            material.lessons(of: child, on: day, forHomework: true), coming.filter { $0.day == day && !$0.isWork }.map(\.entry)
        ) { material.previousLessons(to: $0, of: child, on: day) }
        return (day, all.filter { $0.state.task == nil })
    }

    /// Money for fewer school days than these will not last the next week.
    private static let daysToLast = 5

    func report(sentOn day: Day, asked: [OpenMatter], trips: [TripStory.Told], _ words: Words) -> ChildReport {
        let background = ChildReport.Background(
            childID: child.id, isWoman: isWoman, today: day, topUp: account?.topUp(for: child.id),
            isRepresentative: isRepresentative, notes: notes,
            funds: account.map { ChildReport.Funds(free: $0.free, forecast: $0.forecast, daysToLast: Self.daysToLast) },
            taught: taught.map {
                TaughtLesson(day: $0.day, number: $0.number, subject: $0.subject, topic: $0.topic, id: $0.isOfMoveDay ? $0.id : nil)
            },
            asked: asked.map(\.matter), trips: trips)
        var plans: [Matter] = homeDays.map { Matter.calendar($0, leads: true, words) }
        plans += unusual.map { Matter.calendar($0, leads: true, words) }
        plans += outings.map { Matter.outing($0, leads: true, words) }
        plans += cancelled.map(\.day).withoutRepeats.compactMap { day in
            Matter.cancellation(of: cancelled.filter { $0.day == day }.map(\.lesson), on: day, beside: notices, words)
        }
        plans += coming.filter(\.isWork).map { Matter.work($0.text, in: $0.subject, on: $0.day, leads: $0.day <= day + 7, words) }
        return ChildReport(notices.filter { !$0.repeatsCalendar }, background, plans: plans, words)
    }
}

extension ChildWeek.Subject {
    /// 1 when the average rose, -1 when it fell.
    var movement: Int { average.flatMap { now in before.map { (now - $0).signum() } } ?? 0 }
}
