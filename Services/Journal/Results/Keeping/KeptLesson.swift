import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A lesson of a day that is over, with who held it and what its entry lacks.
struct KeptLesson: Sendable {
    /// How many days after a lesson its topic may be written without being late; enough from Friday to Monday.
    static let daysForTopic = 3
    /// How many days after a lesson its first mark may be given without being late; enough to read essays.
    static let daysForMarks = 10

    let record: ClassRecord
    let day: Day
    let slot: SchoolTimetable.Slot
    /// The lesson's teachers; empty if it had none, or he was absent and nobody substituted.
    let teachers: Set<UUID>
    let lacksTopic: Bool
    let lacksHomework: Bool
    /// The days on which its topic and its first mark were written, where that was late.
    let lateTopic: Day?
    let lateMarks: Day?
    /// Whether teachers may still edit the lesson; false once its period or its age has closed it.
    var isOpen = true

    var groupID: UUID { slot.part?.id ?? record.id }
    var isLate: Bool { lateTopic != nil || lateMarks != nil }
    var title: String {
        "\(Learners.title(slot.part?.classIDs.count ?? 1 == 1 ? record.name : nil, part: slot.part?.title)) \(slot.subject)"
    }
    var address: String { TeacherAddress.gradebook(record.id, slot.subject, day, slot.number, group: slot.part?.id) }
    /// The address at which a substitute teacher records the lesson; nil for an unchanged lesson.
    var substituteAddress: String? { slot.change.map { Routes.address("/journal/lessons/{lesson}", $0.heldID) } }
}

/// The recorded lessons of some classes: whether each has a topic and homework, and which entries were late.
struct LessonWritings: Sendable {
    fileprivate struct Hour: Hashable {
        /// The group, or the class as a whole.
        let group: UUID
        let day: Day
        let number: Int
    }

    fileprivate struct Writing: Sendable {
        let id: UUID
        let hour: Hour
        let subject: String
        let hasTopic: Bool
        let hasHomework: Bool
        /// Whether the class wrote a work that weighs double or more.
        let isTest: Bool
        /// The places of its works that count in no average.
        let weightless: [Int]
        /// When topic and first mark were written, where that may have been late.
        let topicAt: Date?
        let marksAt: Date?
    }

    /// From this grade on homework is also set over a weekend (KT-7).
    private static let firstGradeWithWeekends = 7

    private let written: [Hour: [Writing]]

    /// The works whose marks count in no average.
    var weightless: [(lesson: UUID, place: Int)] {
        written.values.joined().flatMap { one in one.weightless.map { (lesson: one.id, place: $0) } }
    }

    /// - Parameter subjects: nil for all.
    init(_ spans: [SchoolGradebooks.Span], subjects: [String]?, _ timetable: SchoolTimetable, in tx: borrowing Transaction) throws {
        guard let from = spans.map(\.days.starts).min(), let to = spans.map(\.days.ends).max() else {
            written = [:]
            return
        }
        // What several classes have together stands at the first of them.
        let homes = Set(
            spans.flatMap { [$0.record.id] + timetable.partIDs(of: $0.record.id).compactMap { timetable.classes(of: $0).first } })
        let isAsked: SQL = subjects.map { "and subject = any(\($0))" } ?? ""
        let rows = try tx.records(
            """
            select id, coalesce(group_id, class_id) as learners, day, number, subject, topic is not null as has_topic,
                homework is not null or exists (select from homework_task where lesson_id = lesson.id offset 0) as has_homework,
                coalesce(tenths, weight * 10) >= 20 as is_test,
                case when tenths = 0 then array[\(LessonWork.first)::integer] else '{}' end
                    || array(select place from further_work where lesson_id = lesson.id and further_work.tenths = 0) as weightless,
                case when topic_at > day + \(KeptLesson.daysForTopic - 1)::integer then topic_at end as topic_at,
                case when not exists (
                    select from mark where lesson_id = lesson.id
                        and (mark.version > 1 or given_at <= lesson.day + \(KeptLesson.daysForMarks - 1)::integer) offset 0)
                then (select min(given_at) from mark where lesson_id = lesson.id) end as marks_at
            from lesson where class_id = any(\(homes.sorted())) and day between \(from) and \(to) \(isAsked)
            """
        ) { row in
            try Writing(
                id: row["id"], hour: Hour(group: row["learners"], day: row["day"], number: row["number"]), subject: row["subject"],
                hasTopic: row["has_topic"], hasHomework: row["has_homework"], isTest: row["is_test"], weightless: row["weightless"],
                topicAt: row["topic_at"], marksAt: row["marks_at"])
        }
        written = Dictionary(grouping: rows, by: \.hour)
    }

    /// Returns the lessons held before today, ordered by class, day and hour; a shared lesson appears once.
    func lessons(
        of gradebooks: SchoolGradebooks, subjects: [String]?, _ timetable: SchoolTimetable, _ absences: [AbsentTeacher], _ zone: SchoolZone,
        today: Day
    ) -> [KeptLesson] {
        var found: [KeptLesson] = []
        for record in gradebooks.classes {
            guard let span = gradebooks.spans[record.id], !span.pupils.isEmpty, span.days.firstDay <= span.days.ends else { continue }
            let holidays = timetable.calendar.holidays(inYearWith: span.days.firstDay)
            let held = (span.days.firstDay...span.days.ends).flatMap { day in
                timetable.slots(of: record.id, on: day).compactMap { slot -> Held? in
                    guard subjects?.contains(slot.subject) ?? true else { return nil }
                    guard slot.part?.classIDs.first(where: { gradebooks.spans[$0] != nil }) ?? record.id == record.id else { return nil }
                    return self.held(slot, of: record.id, on: day, timetable)
                }
            }
            let withoutHomework = Self.withoutHomework(held, grade: record.name.grade, holidays)
            for one in held where one.hour.day < today {
                let day = one.hour.day
                func late(_ moment: Date?, after days: Int) -> Day? { moment.map(zone.day(of:)).flatMap { $0 > day + days ? $0 : nil } }
                let named =
                    one.slot.teachers.isEmpty ? gradebooks.teachers(of: one.slot.subject, to: one.hour.group) : Set(one.slot.teachers)
                found.append(
                    KeptLesson(
                        record: record, day: day, slot: one.slot,
                        teachers: named.subtracting(absences.filter { $0.from <= day && day <= $0.until }.map(\.person)),
                        lacksTopic: one.writing?.hasTopic != true, lacksHomework: withoutHomework.contains(one.hour),
                        lateTopic: late(one.writing?.topicAt, after: KeptLesson.daysForTopic),
                        lateMarks: late(one.writing?.marksAt, after: KeptLesson.daysForMarks)))
            }
        }
        return found
    }

    private struct Held {
        let hour: Hour
        let slot: SchoolTimetable.Slot
        let writing: Writing?
    }

    /// Returns a slot's lesson with its entry; nil if another lesson is recorded in that hour.
    ///
    /// The recorded lesson was the one held, whatever the timetable says now.
    private func held(_ slot: SchoolTimetable.Slot, of schoolClass: UUID, on day: Day, _ timetable: SchoolTimetable) -> Held? {
        let hour = Hour(group: slot.part?.id ?? schoolClass, day: day, number: slot.number)
        let writing = written[hour]?.first { $0.subject == slot.subject }
        guard writing == nil, slot.change == nil else { return Held(hour: hour, slot: slot, writing: writing) }
        let rivals = [hour.group] + (slot.part == nil ? timetable.partIDs(of: schoolClass) : [schoolClass])
        let isTaken = rivals.contains { written[Hour(group: $0, day: day, number: slot.number)] != nil }
        return isTaken ? nil : Held(hour: hour, slot: slot, writing: nil)
    }

    /// Returns the lessons that should have set homework and did not; of a gradebook's day only the last lesson counts.
    private static func withoutHomework(_ held: [Held], grade: Int, _ holidays: [SchoolCalendar.Holidays]) -> Set<Hour> {
        guard grade > 1 else { return [] }
        var found: Set<Hour> = []
        for (subject, ofSubject) in Dictionary(grouping: held, by: \.slot.subject) where SubjectHabits.hasHomework(subject) {
            for ofGroup in Dictionary(grouping: ofSubject, by: \.hour.group).values {
                let days = Dictionary(grouping: ofGroup, by: \.hour.day).sorted { $0.key < $1.key }
                for ((day, lessons), (next, _)) in zip(days, days.dropFirst()) {
                    guard let last = lessons.last,
                        !lessons.contains(where: { $0.writing?.hasHomework == true || $0.writing?.isTest == true }),
                        grade >= firstGradeWithWeekends || day.monday == next.monday,
                        !holidays.contains(where: { day < $0.last && $0.first < next })
                    else { continue }
                    found.insert(last.hour)
                }
            }
        }
        return found
    }
}
