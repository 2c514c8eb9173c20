import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Everything that is known of a child's day and may be shown to one reader.
struct ChildDay: Sendable {
    struct Coming: Sendable { let day: Day; let lesson: LessonSlot; let homework: String? }

    let child: ChildRecord
    let sharing: Sharing
    let day: Day
    let now: Date
    let zone: SchoolZone
    /// What his school has connected (SC-03).
    let modules: ConnectedModules
    /// Where he is on the days that he does not spend in his present class.
    let itinerary: Itinerary
    /// The kind of the period that keeps him at home on this day, or lets him stay there.
    let homeKind: HomePeriodKind?
    /// Set on a school day for which his class has no timetable (BS-3).
    let routine: ClassRoutine?
    /// Whether the reader has the diary, and the school of this day keeps its marks here (BS-2).
    let showsGradebook: Bool
    /// Whether the reader may be told that no entry was seen. A building other than the main one may have no gate.
    let awaitsEntry: Bool
    /// Whether the gates recorded others on this day, and could have recorded him.
    private let isWatched: Bool
    /// Whether Journal says that somebody has seen him at school on this day; false without the topic of attendance.
    let isSeenByStaff: Bool
    /// Nil if the gates' data cover the whole day, if Access does not say, and for a reader who is not told of passages.
    let horizon: GateHorizon?
    let notices: [Notice]
    /// Remarks of the days before, newest first.
    let earlier: [Notice]
    /// What the parents' notes cover of the day; empty for the pupil, and without the topic of attendance.
    let absences: [WhenAbsenceIsTold.Lessons]
    /// The day within a week on which the next note begins; for the same readers as `absences`.
    let comingAbsence: Day?
    /// The notes of the last weeks; nil for whom `absences` is always empty.
    let notes: [AbsenceNote]?
    /// The lessons that are written down, of earlier days too in a letter; empty without the diary.
    let taught: [TaughtLesson]
    /// The day's lessons that were held and are written down.
    let writtenLessons: [TaughtLesson]
    /// What the child has at his school, its clubs included.
    let lessons: [LessonSlot]
    /// The lessons in which he may have an entry: `lessons`, then on the day of a transfer the new school's.
    let registerLessons: [LessonSlot]
    /// Programmes of other organisations. The school's gates say nothing about them.
    let elsewhere: [LessonSlot]
    let termName: String?
    /// Counts from 1; nil where the school says no terms.
    let termWeek: Int?
    let next: Coming?
    let comes: WhatComes
    /// `comes.unusual` with the day's own changed bells, while its lessons last.
    let unusualDays: [UnusualDay]
    let account: ChildAccount?
    /// Nil without the topic of attendance, and while only Access knows them all.
    let cards: [CardBlock.Card]?
    /// It is not filtered for the reader.
    let standing: ChildStanding
    /// Control works of the next seven days.
    let works: [(day: Day, lesson: LessonSlot)]
    private let allOutings: [Outing]
    /// The coming trips that the family has answered. They are not filtered for the reader.
    let trips: [TripStory]

    // Where these four are inlined into the daily letter, the optimiser of Swift 6.3.1 crashes.
    @inline(never) var nextSchoolDay: Day? { comes.nextDay?.day }
    /// Homework for the next school day, by subject.
    /// Every subject of that day that has a task or should have one.
    @inline(never) var homeworkSubjects: [SubjectHomework] { comes.nextDay?.subjects ?? [] }
    /// What hangs on its tasks, in the same order.
    @inline(never) var homeworkFiles: [(task: UUID, file: HomeworkFile)] { comes.nextDay?.homeworkFiles ?? [] }
    /// The days of the period of ``homeKind``; only this day if ``comes`` does not list the period.
    @inline(never) var daysAtHome: HomeDays? {
        guard let homeKind else { return nil }
        let listed: HomeDays? = comes.homeDays.first { $0.kind == homeKind && $0.first <= day && day <= $0.last }
        return listed ?? HomeDays(kind: homeKind, first: day, last: day)
    }
    var isToday: Bool { zone.day(of: now) == day }
    /// Lessons and clubs wherever they are held, in the order in which they begin.
    var timetable: [LessonSlot] { (lessons + elsewhere).sorted { $0.startsAt < $1.startsAt } }
    var isWoman: Bool { child.gender == .female }
    var name: String { child.name?.given ?? child.accountNumber }
    /// Whether the journal can say how the term goes (JR-19).
    var hasStatistics: Bool { isToday && showsGradebook && child.classID != nil }
    /// Whether he has anything at his school on this day, with or without a timetable.
    var hasSchool: Bool { routine != nil || !lessons.isEmpty }

    init(_ child: ChildRecord, on day: Day, for sharing: Sharing, at now: Date, in tx: borrowing Transaction) throws {
        let isPast = try day < Directory.zone(of: child.schoolID, in: tx).day(of: now)
        let material: DayMaterial = try DayMaterial(
            of: [child], on: day, looksBack: true, isPast: isPast, shownTo: sharing.viewerID, in: tx)
        self.init(child, for: sharing, at: now, from: material)
    }

    init(_ child: ChildRecord, for granted: Sharing, at now: Date, from material: DayMaterial) {
        let sharing: Sharing = material.sharing(granted, about: child, at: now)
        let (day, zone) = (material.day, material.zone(of: child.schoolID))
        self.child = child
        self.sharing = sharing
        self.day = day
        self.now = now
        self.zone = zone
        let modules = material.modules(of: child.schoolID)
        self.modules = modules
        itinerary = material.lessons.itinerary(of: child)
        homeKind = material.lessons.learningDay(day, of: child)?.homeKind
        routine = material.lessons.routine(of: child, on: day)
        let showsGradebook: Bool = sharing.diary && material.modules(of: material.lessons.school(of: child)).has(.gradebook)
        self.showsGradebook = showsGradebook
        awaitsEntry = sharing.attendance && modules.has(.entrance) && material.mayEnter(child)
        let watch: GateWatch = material.watch(of: child.id)
        isWatched = watch.covers(day, in: zone) && (watch.hasCard || routine != nil)
        isSeenByStaff = sharing.attendance && watch.seenDays.contains(day)
        horizon = sharing.attendance && modules.has(.entrance) ? material.horizon(of: child, at: now) : nil
        notices = material.notices(of: child.id)
            .filter { sharing.shows($0) && material.tells($0, of: child) && ($0.kind != .unusualDay || $0.homeDaysNews != nil) }
            .map(sharing.told)
        earlier = material.earlier(of: child.id).filter(sharing.shows).map(sharing.told)
        absences = material.absences(of: child.id).filter { sharing.shows($0) }
        let coming: ClosedRange<Day> = (material.day + 1)...(material.day + 7)
        comingAbsence = material.lessons.notes(about: child).filter { sharing.shows($0.lessons) }.map(\.from).filter(coming.contains).min()
        notes = sharing.attendance && !sharing.isPupil ? material.lessons.notes(about: child) : nil
        let written = material.lessons.taught(to: child)
        taught = showsGradebook ? written : []
        writtenLessons = written.filter { $0.day == day && $0.wasHeld }
        let days = material.lessons.days(of: child)
        let today = days.first { $0.day == day }
        // A child's clubs are part of his diary.
        let clubs = sharing.diary ? material.lessons.clubs(of: child, on: day, atSchool: true) : []
        lessons = (material.lessons.lessons(of: child, on: day) + clubs).sorted { $0.startsAt < $1.startsAt }
        registerLessons = lessons + material.lessons.lessonsAtNewSchool(of: child)
        elsewhere = sharing.diary ? material.lessons.clubs(of: child, on: day, atSchool: false) : []
        let term = today ?? days.first { !$0.lessons.isEmpty }
        termName = term?.termName
        // The week of the term, counted from the Monday of the week in which it began.
        termWeek = term?.termStarts.map { $0.monday.days(until: day.monday) / 7 + 1 }.flatMap { $0 > 0 ? $0 : nil }
        let time = zone.timeOfDay(of: now)
        let isToday = zone.day(of: now) == day
        let rest = isToday ? lessons.first { $0.startsAt > time && !$0.isClub } : nil
        let comes: WhatComes = material.whatComes(to: child, for: sharing)
        self.comes = comes
        let isOver: Bool = material.lessons.hours(of: child, on: day).map { $0.ends <= time } ?? true
        unusualDays = isOver ? comes.unusual : material.lessons.unusualDays(of: child)
        allOutings = material.lessons.outings(of: child)
        trips = material.lessons.trips(of: child)
        works = (sharing.diary ? material.lessons.works(of: child) : []).filter { work in
            material.modules(of: material.lessons.itinerary(of: child).school(of: child, on: work.day)).has(.gradebook)
        }
        if let rest {
            next = Coming(day: day, lesson: rest, homework: nil)
        } else if let later = comes.nextDay, let first = later.timetable.first(where: { !$0.isClub }) {
            next = Coming(day: later.day, lesson: first, homework: later.subjects.first { $0.subject == first.subject }?.state.task)
        } else {
            next = nil
        }
        cards = sharing.attendance ? material.cards(of: child.id) : nil
        standing = material.standing(of: child.id)
        account = sharing.money && !sharing.isPupil && modules.has(.wallet) ? standing.account : nil
    }

    /// Returns the kind of the period at home in which a coming lesson lies.
    func homeKind(of coming: Coming) -> HomePeriodKind? { coming.day == day ? homeKind : comes.nextDay?.homeKind }

    // MARK: - Where the child is

    enum Presence: Equatable { case inside(Date), out(Date), unknown }

    var presence: Presence {
        guard let last = notices.first(where: { $0.kind == .entered || $0.kind == .left }) else { return .unknown }
        guard last.kind == .entered else { return .out(last.at) }
        let entries = notices.reversed().drop { $0.kind != .entered }
        let lastExit = notices.first { $0.kind == .left }?.at
        return .inside(entries.first { $0.kind == .entered && $0.at > (lastExit ?? .distantPast) }?.at ?? last.at)
    }

    /// Whether a moment of ``presence`` is that of a passage whose time is unknown.
    func isUntimed(_ moment: Date) -> Bool { notices.contains { $0.isTimeUnknown && $0.at == moment } }

    /// Until when he may have something at school; nil on a free day.
    var latestEnd: Date? { (routine?.latestEnd ?? lessons.last?.endsAt).map { zone.date(day, $0) } }

    /// Since when the gates' data are missing, if the child may have come or left unseen since then.
    var gateGap: Date? {
        guard let horizon, horizon.isOverdue else { return nil }
        switch presence {
        case .out(let left):
            // He may have come back while he still had lessons.
            let unseen: Date = max(left, horizon.completeUntil)
            return latestEnd.map { unseen < $0 } == true ? unseen : nil
        case .inside(let since): return max(since, horizon.completeUntil)
        case .unknown:
            guard awaitsEntry, !isExcused, homeKind == nil, let latestEnd else { return nil }
            return horizon.completeUntil < latestEnd ? horizon.completeUntil : nil
        }
    }

    /// Whether nothing has seen him half an hour after he was due, though the gates worked and nothing explains his absence (BS-3).
    var missesEntry: Bool {
        guard awaitsEntry, isWatched, !sharing.isPupil, gateGap == nil, homeKind == nil, trip == nil, !wasSeenAtSchool else { return false }
        guard !notices.contains(where: { $0.mark?.lessonNumber != nil || $0.attendance.map { $0.state != .absent } == true }) else {
            return false
        }
        let due: LessonSlot? = lessons.first { lesson in
            !lesson.isClub && !absences.contains { $0.contains(lesson.number, lesson: lesson.lessonID) }
        }
        guard let start = routine == nil ? due?.startsAt : absences.isEmpty ? routine?.start : nil else { return false }
        // He may merely be late in the first half hour.
        return zone.date(day, start) + 30 * 60 <= min(now, horizon?.completeUntil ?? now)
    }

    /// Whether a day without a timetable is over for him: he has left the school, or it is evening.
    var hasGoneHome: Bool {
        if case .out = presence { true } else { zone.date(day, WhatComes.evening) <= now }
    }

    /// Whether a gate, a till or a teacher has seen the child on this day.
    var wasSeenAtSchool: Bool { isSeenByStaff || notices.contains { [.entered, .left, .purchase].contains($0.kind) } }

    /// Whether the reader is told of something that the child did at school on this day.
    var wasAtSchool: Bool {
        let kinds: Set<Notice.Kind> = [.entered, .left, .mark, .late, .remark, .comment, .purchase, .refusal]
        return notices.contains { kinds.contains($0.kind) }
    }

    /// The trips and booked meetings of this day and the next seven that the reader is told of, the nearest first.
    func outings(reader: UUID?, isRepresentative: Bool) -> [Outing] {
        allOutings.told(to: sharing, reader: reader, isRepresentative: isRepresentative, at: now)
    }

    /// The day's trip, where it explains that the gate does not have him inside: while it lasts, and after it if the
    /// gate has not seen him at all. Nil without the topic of attendance.
    var trip: Outing? {
        if case .inside = presence { return nil }
        return allOutings.last { outing in
            sharing.attendance && outing.kind == .trip && outing.touches(day, in: zone) && outing.hasBegun(at: now)
                && (presence == .unknown || isToday && now < outing.ends)
        }
    }

    /// Whether notes cover all his lessons of the day, and the gate has not seen him.
    var isExcused: Bool {
        if routine != nil { return presence == .unknown && absences.contains(where: \.isWholeDay) }
        return presence == .unknown && !lessons.isEmpty
            && lessons.allSatisfy { lesson in absences.contains { $0.contains(lesson.number, lesson: lesson.lessonID) } }
    }

    func isMarkedAbsent(from lesson: LessonSlot) -> Bool {
        notices.contains { $0.kind == .absence && $0.isAbout(lesson, among: registerLessons) }
    }

    /// Whether the day's last lesson has ended; false on a day without lessons.
    var areLessonsOver: Bool {
        if let routine { return zone.date(day, routine.latestEnd) <= now }
        return (lessons.last { !$0.isClub } ?? lessons.last).map { zone.date(day, $0.endsAt) <= now } ?? false
    }

    /// The lesson that runs now.
    var current: LessonSlot? {
        guard isToday else { return nil }
        let time = zone.timeOfDay(of: now)
        return lessons.first { $0.startsAt <= time && time < $0.endsAt }
    }

    // MARK: - The line

    var line: DayLine {
        func time(_ date: Date) -> TimeOfDay { zone.timeOfDay(of: date) }
        func middle(_ lesson: LessonSlot) -> TimeOfDay {
            lesson.startsAt.adding(minutes: (lesson.endsAt.minutes - lesson.startsAt.minutes) / 2)
        }
        // Without one of the passages, the others would draw a stay that he has not had.
        let doors: [Notice] = notices.contains(where: \.isTimeUnknown) ? [] : notices.filter { $0.kind == .entered || $0.kind == .left }
        let commented = Set(notices.compactMap { notice -> String? in if case .comment(let subject, _) = notice.facts { subject } else { nil } })
        return DayLine(
            lessons: timetable.map { lesson in
                let attendance =
                    lesson.isClub ? nil : notices.first { $0.attendance != nil && $0.isAbout(lesson, among: registerLessons) }?.attendance
                let presence: DayLine.Lesson.Presence =
                    attendance.map { $0.state == .late ? .late($0.minutesLate ?? 1) : .missed }
                    ?? (!lesson.isClub && self.attendance(of: lesson) == .missed ? .missed : .there)
                return .init(from: lesson.startsAt, to: lesson.endsAt, isClub: lesson.isClub, presence: presence)
            },
            doors: doors.map { .init(at: time($0.at), entered: $0.kind == .entered) },
            marks: notices.compactMap { notice in
                // The result of a period belongs to no hour of the day.
                guard let mark = notice.mark, mark.lessonNumber != nil else { return nil }
                return .init(
                    at: registerLessons.first { !$0.isClub && notice.isAbout($0, among: registerLessons) }.map(middle) ?? time(notice.at),
                    value: mark.value,
                    hasComment: mark.comment != nil || commented.contains(mark.subject))
            },
            sums: notices.compactMap { notice in
                guard let listed = notice.listedAmount, notice.isTimely(in: zone) else { return nil }
                let amount = showsAmounts ? listed : nil
                guard case .purchase(_, let kind, _) = notice.facts else { return .init(at: time(notice.at), kind: .topUp, amount: amount) }
                return .init(at: time(notice.at), kind: kind == .personal ? .personal : .meal, amount: amount)
            },
            now: isToday ? time(now) : nil, isOver: day < zone.day(of: now))
    }

    /// CA-02: what a purchase cost reads whoever reads purchases, the pupil too; what comes in and what is left he does not (AC-06).
    var showsAmounts: Bool { sharing.purchases }
}
