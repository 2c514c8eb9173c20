import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support

@testable import Notifier

/// Plays Маша's days in ``SchoolOfTests`` through the consumers, and collects what her mother is mailed with the default settings.
struct FamilyMail: Sendable {
    var school: SchoolOfTests = SchoolOfTests()
    private static let subjects = ["Алгебра", "Биология", "Физика", "История", "Музыка"]

    func at(_ day: Day, _ hour: Int, _ minute: Int = 0) -> Date { SchoolZone.moscow.start(of: day) + Double(hour * 3600 + minute * 60) }

    private func lesson(_ number: Int, on day: Day) -> UUID { .derived(from: school.schoolClass, "\(day.iso) \(number)") }

    /// Publishes five lessons for each of these days, the first at 8:30 and one in each hour.
    func open(_ days: [Day]) async throws {
        try await school.open()
        let published = days.map { day in
            let slots = Self.subjects.enumerated().map { index, subject in
                let starts = TimeOfDay.midnight.adding(minutes: (8 + index) * 60 + 30)
                return LessonSlot(
                    lessonID: lesson(index + 1, on: day), number: index + 1, startsAt: starts, endsAt: starts.adding(minutes: 45),
                    subject: subject, isCancelled: false, isClub: false)
            }
            return ClassDayChanged(
                classDayID: .v7(), classID: school.schoolClass, schoolID: school.school, day: day, version: 2, lessons: slots)
        }
        try await school.database.transaction {
            try NotifierHearings.remember(days: published.map { Received($0, isRepublished: true) }, in: $0)
        }
    }

    /// Enters attendance ten minutes into a lesson, and returns the alerts that are mailed before the next one.
    func enter(
        _ state: AttendanceState, _ reason: AbsenceReason? = nil, in number: Int, on day: Day, version: Int64 = 1, at moment: Date? = nil
    ) async throws -> [String] {
        let now = moment ?? at(day, 7 + number, 40)
        let change = AttendanceChanged(
            attendanceID: lesson(number, on: day), version: version, personID: school.masha, classID: school.schoolClass,
            lessonID: lesson(number, on: day), day: day, lessonNumber: number, subject: Self.subjects[number - 1], state: state,
            reason: reason, at: now)
        try await school.database.transaction { try NewsOfAbsences.tell([Received(change)], at: now, in: $0) }
        return try await alerts(at: now + 900)
    }

    /// Tells something else about Маша, and returns the alerts that it causes.
    func tell(_ facts: Notice.Facts, _ topic: Topic, at now: Date, by adult: UUID? = nil) async throws -> [String] {
        let notice = Notice(
            id: .v7(), childID: school.masha, schoolID: school.school, day: SchoolZone.moscow.day(of: now), at: now, audience: .guardians,
            topic: topic, facts: facts, version: 1, doneBy: adult)
        try await school.database.transaction { tx in
            try Notice.tell([notice], in: tx)
            try PlanAlerts.plan([notice], at: now, in: tx)
        }
        return try await alerts(at: now + 900)
    }

    /// Sends the mother's note for a whole day, which cancels a lunch.
    func report(illnessOn day: Day) async throws -> [String] {
        let note = AbsenceNoteChanged(
            noteID: .v7(), version: 1, personID: school.masha, schoolID: school.school, classID: school.schoolClass, from: day, until: day,
            reason: .illness, state: .confirmed, at: at(day, 7, 10))
        try await school.database.transaction { _ = try WhenAbsenceIsTold.remember([Received(note)], in: $0) }
        let lunch = CancelledMeal(day: day, meal: "lunch", price: Money(roubles: 128))
        return try await tell(.mealsCancelled(inTime: [lunch], tooLate: []), .meals, at: at(day, 7, 10))
    }

    func alerts(at now: Date) async throws -> [String] {
        let sender = SendAlerts(
            context: JobContext(school.database, Outbox(service: "test")), pages: try await school.parts.pages,
            publicAddress: "https://school.test")
        _ = try await sender.send(at: now)
        return try await school.database.rows(
            "delete from letter where person_id = \(school.mother) and kind = 'alert' returning body_text", as: String.self
        ).map(\.unbound)
    }

    /// Returns the evening's digests, and counts them as sent.
    func digests(on day: Day) async throws -> [String] {
        let digests = Digests(pages: try await school.parts.pages, publicAddress: "https://school.test", lag: 0)
        return try await school.database.transaction { tx in
            try tx.execute("update notice set changed_at = happened_at")
            let letters = try digests.build(at: at(day, 19), in: tx).letters
            try tx.script(
                "update digest set state = 'sent', sent_at = until where state = 'queued'; delete from letter where kind = 'digest'")
            return letters.filter { $0.personID == school.mother }.map(\.text.unbound)
        }
    }
}
