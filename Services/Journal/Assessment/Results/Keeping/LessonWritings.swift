import Directory
import Foundation
import Kernel
import Postgres

/// The recorded lessons of some classes: whether each has a topic and homework, and which entries were late.
struct LessonWritings: Sendable {
    private struct Hour: Hashable {
        /// In days since 1970.
        let day: Int
        let number: Int

        init(_ day: Day, _ number: Int) {
            self.day = day.daysSince1970
            self.number = number
        }
    }

    private struct Writing: Sendable {
        let hasTopic: Bool
        /// Whether it has homework, or the class wrote a work that weighs double or more.
        let needsNoHomework: Bool
        /// When topic and first mark were written, where that may have been late.
        let topicAt: Date?
        let marksAt: Date?
    }

    /// The condition of the index `mark_given_late`.
    private static let mayBeLate: SQL = "mark.version = 1 and given_at at time zone 'UTC' > lesson_day + 8"

    /// By the group, or the class as a whole, and then by subject.
    private var written: [UUID: [String: [Hour: Writing]]] = [:]

    /// - Parameters:
    ///   - clubs: the groups whose own journals are read too.
    ///   - subjects: nil for all.
    init(
        _ spans: [SchoolGradebooks.Span], clubs: [UUID], from: Day, to: Day, subjects: [String]?, _ timetable: SchoolTimetable,
        in tx: borrowing Transaction
    ) throws {
        // What several classes have together stands at the first of them.
        let homes: Set<UUID> = Set(
            spans.flatMap { span in
                [span.record.id] + timetable.partIDs(of: span.record.id).compactMap { timetable.classes(of: $0).first }
            })
        let isAsked: SQL = subjects.map { "and subject = any(\($0))" } ?? ""
        _ = try tx.records(
            """
            select gradebook.* from unnest(\(homes.sorted() + clubs)) as home (id) cross join lateral (
                select coalesce(group_id, class_id) as learners, subject collate "C" as subject,
                    array_agg(day) as days, array_agg(number) as numbers, array_agg(topic is not null) as topics,
                    array_agg(
                        homework is not null or \(WrittenLesson.hasMajorWork)
                        or exists (select from homework_task where lesson_id = lesson.id offset 0)) as homework,
                    array_agg(case when topic_at > day + \(KeptLesson.daysForTopic - 1)::integer then topic_at end)
                        as topics_at,
                    array_agg(case when exists (
                        select from mark where lesson_id = lesson.id and \(Self.mayBeLate) offset 0) and not exists (
                        select from mark where lesson_id = lesson.id
                            and (mark.version > 1 or given_at <= lesson.day + \(KeptLesson.daysForMarks - 1)::integer)
                        offset 0)
                    then (select min(given_at) from mark where lesson_id = lesson.id) end) as marks_at
                from lesson where class_id = home.id and day between \(from) and \(to) \(isAsked)
                group by 1, 2) gradebook
            """
        ) { row in
            let days: [Day] = try row["days"]
            let numbers: [Int] = try row["numbers"]
            let topics: [Bool] = try row["topics"]
            let homework: [Bool] = try row["homework"]
            let topicsAt: [Date?] = try row["topics_at"]
            let marksAt: [Date?] = try row["marks_at"]
            var own: [Hour: Writing] = Dictionary(minimumCapacity: days.count)
            for index in days.indices {
                own[Hour(days[index], numbers[index])] = Writing(
                    hasTopic: topics[index], needsNoHomework: homework[index], topicAt: topicsAt[index],
                    marksAt: marksAt[index])
            }
            let learners: UUID = try row["learners"]
            let subject: String = try row["subject"]
            // A group's lessons stand in two journals once it has got another first class.
            written[learners, default: [:]][subject] = written[learners]?[subject]?.merging(own) { $1 } ?? own
        }
    }

    /// Returns the lessons held before today, ordered by class, day and hour; a shared lesson appears once.
    ///
    /// - Parameter isOpen: whether teachers may edit a class's lessons of a day.
    func lessons(
        of gradebooks: SchoolGradebooks, subjects: [String]?, _ timetable: SchoolTimetable, _ absences: [AbsentTeacher],
        _ zone: SchoolZone, today: Day, isOpen: (ClassRecord, Day) -> Bool
    ) -> [KeptLesson] {
        var found: [KeptLesson] = []
        for record in gradebooks.classes {
            guard let span = gradebooks.spans[record.id], !span.pupils.isEmpty, span.days.firstDay <= span.days.ends
            else { continue }
            let days: [HeldDay] = held(span, of: gradebooks, subjects: subjects, timetable)
            let withoutHomework: Set<Place> = Self.withoutHomework(
                days, grade: record.name.grade, timetable.holidays(of: record.id, inYearWith: span.days.firstDay))
            for (day, lessons) in days where day < today {
                let absent: [UUID] = absences.filter { $0.from <= day && day <= $0.until }.map(\.person)
                let isOpen: Bool = isOpen(record, day)
                func late(_ moment: Date?, after days: Int) -> Day? {
                    moment == nil ? nil : Self.day(of: moment, ifAfter: day + days, zone)
                }
                for (line, writing) in lessons {
                    found.append(
                        KeptLesson(
                            planned: line.planned, day: day,
                            teachers: absent.isEmpty ? line.teachers : line.teachers.subtracting(absent),
                            lacksTopic: writing?.hasTopic != true,
                            lacksHomework: withoutHomework.contains(Place(line, on: day)),
                            lateTopic: late(writing?.topicAt, after: KeptLesson.daysForTopic),
                            lateMarks: late(writing?.marksAt, after: KeptLesson.daysForMarks), isOpen: isOpen))
                }
            }
        }
        return found
    }

    /// Returns a group's meetings of a period before today: those of its hours while it had pupils, and all recorded ones.
    ///
    /// No homework is expected of a meeting.
    func meetings(
        of club: ClubTimetable.Group, members: [GroupPeople.Learner], in period: StudyPeriods.Period, _ timetable: SchoolTimetable,
        _ absences: [AbsentTeacher], _ zone: SchoolZone, today: Day, isOpen: (Day) -> Bool
    ) -> [KeptLesson] {
        let last: Day = min(period.ends, today - 1)
        guard period.starts <= last else { return [] }
        let writings: [Hour: Writing] = written[club.id]?[club.subject] ?? [:]
        let recorded: [LessonChange.Place] = writings.keys.map { LessonChange.Place(day: Day(daysSince1970: $0.day), number: $0.number) }
        let wider: SchoolTimetable = timetable.adding(meetings: recorded, of: club.id)
        return (period.starts...last).flatMap { day in
            wider.slots(of: club.id, on: day).compactMap { slot -> KeptLesson? in
                let writing: Writing? = writings[Hour(day, slot.number)]
                guard writing != nil || members.contains(where: { $0.isThere(on: day) }) else { return nil }
                let absent: [UUID] = absences.filter { $0.from <= day && day <= $0.until }.map(\.person)
                return KeptLesson(
                    planned: KeptLesson.Planned(club, slot), day: day, teachers: Set(slot.teachers).subtracting(absent),
                    lacksTopic: writing.map { club.purpose.needsTopics && !$0.hasTopic } ?? true, lacksHomework: false,
                    lateTopic: Self.day(of: writing?.topicAt, ifAfter: day + KeptLesson.daysForTopic, zone),
                    lateMarks: Self.day(of: writing?.marksAt, ifAfter: day + KeptLesson.daysForMarks, zone),
                    isOpen: !club.isClosed && isOpen(day))
            }
        }
    }

    private static func day(of moment: Date?, ifAfter limit: Day, _ zone: SchoolZone) -> Day? {
        moment.map(zone.day(of:)).flatMap { $0 > limit ? $0 : nil }
    }

    /// A lesson of the timetable with what is the same on all its days.
    private struct Line {
        let planned: KeptLesson.Planned
        /// The group, or the class as a whole.
        let group: UUID
        let number: Int
        let teachers: Set<UUID>
        /// The recorded lessons of its gradebook.
        let writings: [Hour: Writing]
        /// Its gradebook's number among those of the class; nil for a subject without homework.
        let homeworkBook: Int?
    }

    private struct Book: Hashable {
        let group: UUID
        let subject: String
    }

    private struct Place: Hashable {
        let group: UUID
        let hour: Hour

        init(_ line: Line, on day: Day) {
            group = line.group
            hour = Hour(day, line.number)
        }
    }

    private typealias HeldDay = (day: Day, lessons: [(line: Line, writing: Writing?)])

    /// Returns a class's lessons with their entries, by day and hour, but for hours in which another one is recorded.
    ///
    /// The recorded lesson was the one held, whatever the timetable says now.
    private func held(
        _ span: SchoolGradebooks.Span, of gradebooks: SchoolGradebooks, subjects: [String]?,
        _ timetable: SchoolTimetable
    ) -> [HeldDay] {
        let id: UUID = span.record.id
        let parts: [UUID] = timetable.partIDs(of: id)
        var books: [Book: Int?] = [:]
        var found: [HeldDay] = []
        for alike in timetable.ofGradebooks.alikeDays(of: id, within: span.days.firstDay...span.days.ends) {
            let lines: [Line] = alike.slots.compactMap { slot in
                guard subjects?.contains(slot.subject) ?? true,
                    slot.part?.classIDs.first(where: { gradebooks.spans[$0] != nil }) ?? id == id
                else { return nil }
                let book = Book(group: slot.part?.id ?? id, subject: slot.subject)
                let kind: SubjectKind = gradebooks.subjects.kind(of: slot.subject, grade: span.record.name.grade, year: span.days.year)
                let number: Int? = books[book] ?? (HomeworkExpectation.isExpected(in: slot.subject, of: kind) ? books.count : nil)
                books.updateValue(number, forKey: book)
                let named: Set<UUID> = Set(slot.teachers)
                return Line(
                    planned: KeptLesson.Planned(span.record, slot), group: book.group, number: slot.number,
                    teachers: named.isEmpty ? gradebooks.teachers(of: slot.subject, to: book.group) : named,
                    writings: written[book.group]?[slot.subject] ?? [:], homeworkBook: number)
            }
            guard !lines.isEmpty else { continue }
            for day in alike.days {
                let lessons: [(line: Line, writing: Writing?)] = lines.compactMap { line in
                    let hour = Hour(day, line.number)
                    let writing: Writing? = line.writings[hour]
                    guard writing == nil, line.planned.slot.change == nil else { return (line, writing) }
                    let rivals: [UUID] = [line.group] + (line.planned.slot.part == nil ? parts : [id])
                    let isTaken: Bool = rivals.contains { written[$0]?.values.contains { $0[hour] != nil } ?? false }
                    return isTaken ? nil : (line, nil)
                }
                found.append((day, lessons))
            }
        }
        return found.sorted { $0.day < $1.day }
    }

    /// Returns the lessons that should have set homework and did not; of a gradebook's day only the last lesson counts.
    private static func withoutHomework(_ days: [HeldDay], grade: Int, _ holidays: [SchoolCalendar.Holidays])
        -> Set<Place>
    {
        var found: Set<Place> = []
        // Each gradebook's latest lesson so far, and whether one of its lessons of that day needs no homework.
        var latest: [Int: (day: Day, place: Place, isDone: Bool)] = [:]
        for (day, lessons) in days {
            for (line, writing) in lessons {
                guard let book = line.homeworkBook else { continue }
                var isDone: Bool = writing?.needsNoHomework ?? false
                if let last = latest[book] {
                    if last.day == day {
                        isDone = isDone || last.isDone
                    } else if !last.isDone, HomeworkExpectation.isExpected(from: last.day, for: day, grade: grade, holidays) {
                        found.insert(last.place)
                    }
                }
                latest[book] = (day, Place(line, on: day), isDone)
            }
        }
        return found
    }
}
