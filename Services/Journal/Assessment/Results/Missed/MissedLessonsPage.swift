import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The lessons that a pupil missed, each with its topic, so that he can catch up (JR-11).
struct MissedLessonsPage: Page {
    struct Lesson: Encodable, Sendable, Equatable {
        let number: Int
        let subject: String
        let topic: String?
        let homework: String?
        /// The absence's sign as the diary writes it: н, у/п, оп.
        let sign: String
        let words: String
    }

    struct DayPart: Encodable, Sendable, Equatable {
        let title: String
        let isWhole: Bool
        let lessons: [Lesson]
    }

    static let template = "results/missed"
    let title: String
    let section = "results"
    let name: String
    let fullName: String
    let className: String
    let accent: String
    let period: String
    let periods: Pager
    let siblings: LinkRow?
    let parts: LinkRow
    /// The number of missed lessons as text, `12 уроков`; `details` breaks it down.
    let total: String
    let details: String
    let days: [DayPart]
    let isEmpty: Bool
}

extension MissedLessonsPage {
    init(for visit: Visit, _ database: Database) async throws {
        let (head, missed) = try await database.read(keepingPlans: true) { tx in
            let head = try ResultHead(.missed, for: visit, in: tx)
            let child = head.shown.child
            let period = head.shown.period
            return (head, try MissedTopics.of(child, from: period.starts, to: period.ends, in: tx))
        }
        title = visit.tr("Missed lessons")
        (name, className, accent) = (head.heading.name, head.heading.className, head.heading.accent)
        fullName = head.heading.fullName
        (period, periods, siblings, parts) = (head.period, head.periods, head.siblings, head.parts)
        let count = missed.count
        total = visit.trn(count.lessons, "%d lesson", "%d lessons")
        details = [
            count.days == 0 ? nil : visit.trn(count.days, "%d whole day among them", "%d whole days among them"),
            count.illLessons == 0 ? nil : visit.trn(count.illLessons, "%d through illness", "%d through illness"),
            count.withoutReason == 0 ? nil : visit.trn(count.withoutReason, "%d without a good reason", "%d without a good reason"),
            count.open == 0 ? nil : visit.trn(count.open, "%d without a reason so far", "%d without a reason so far"),
            count.late == 0 ? nil : visit.trn(count.late, "late %d time", "late %d times"),
        ].compactMap(\.self).joined(separator: " · ")
        days = Dictionary(grouping: missed.lessons, by: \.entry.day).sorted { $0.key > $1.key }.map { day, lessons in
            DayPart(
                title: visit.format.longDate(day), isWhole: missed.wholeDays.contains(day),
                lessons: lessons.map { Self.lesson($0, seesDiary: head.may(.seeDiary), visit) })
        }
        isEmpty = days.isEmpty
    }

    /// - Parameter seesDiary: whether the user may see the diary; if not, topic and homework are left out.
    private static func lesson(_ lesson: MissedTopics.Lesson, seesDiary: Bool, _ visit: Visit) -> Lesson {
        let entry = lesson.entry
        let words =
            switch entry.state {
            case .late: lesson.lateMinutes.map { visit.tr("late by %@ min", $0) } ?? visit.tr("late")
            case .excused: entry.reason == .illness ? visit.tr("absent through illness") : visit.tr("absent with a reason")
            case .absent, .present: visit.tr("absent")
            }
        return Lesson(
            number: entry.number, subject: lesson.subject, topic: seesDiary ? lesson.topic : nil,
            homework: seesDiary ? visit.homework(lesson.homework) : nil,
            sign: RegisterSign.text(entry.state, entry.reason) ?? "", words: words)
    }
}
