import Foundation
import Kernel
import Postgres
import Web

extension SubstitutionForms {
    static let firstDayBack = Input.day(
        "back", .tr("At school again from"),
        hint: .tr("From that day on the lessons are as in the timetable. The first day of absence takes all of it back."))

    /// Changes the day on which an absent teacher returns. If it is earlier, he gets his lessons from that day back.
    func comeBack(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let id = try visit.uuid("absence")
        let reader = try await visit.formReader()
        let next = try await database.transaction { tx -> String in
            // Taken back already by the same form sent before.
            guard try AbsentTeacher.find(id, school: school, in: tx) != nil else {
                return Routes.address("/journal/schools/{school}/substitutions", school)
            }
            let (_, absence, days) = try AbsentTeacherReading.read(id, school, in: tx)
            let first = try reader.read(Self.firstDayBack)
            guard abs(first.days(until: absence.from)) <= AbsentTeacherReading.longest else {
                throw FieldErrors(Self.firstDayBack, visit.tr("Within two months of the first day."))
            }
            let lessons = days.filter { $0.day >= first }.flatMap { day in
                day.lessons(of: absence.person).map { (day: day, meeting: $0) }
            }
            let given = lessons.filter { $0.meeting.slot.change?.isWithout(absence.person) ?? false }
            // Whoever has marked somebody in a lesson has held it.
            let held = try Self.marked(given.filter(\.meeting.slot.isHeld).flatMap { $0.meeting.lessons.map(\.key.lessonID) }, in: tx)
            let changes = given.filter { lesson in !lesson.meeting.lessons.contains { held.contains($0.key.lessonID) } }.flatMap {
                $0.day.withJoinedGroups($0.meeting.changes(on: $0.day.day) { $0.giveBack(to: absence.person) })
            }
            try keep(changes, school, visit, in: tx)
            let wasAway: Bool = try AbsentTeacher.end(absence, before: first, in: tx)
            try PublishBusyTimes(school: school).run(at: visit.now, in: tx, outbox: outbox)
            return wasAway
                ? Routes.address("/journal/schools/{school}/absent-teachers/{absence}", school, id, query: ["saved": 1])
                : Routes.address("/journal/schools/{school}/substitutions", school, query: ["day": absence.from, "saved": 1])
        }
        return .seeOther(next)
    }

    /// Which of these lessons have a mark or a recorded absence.
    private static func marked(_ lessons: [UUID], in transaction: borrowing Transaction) throws -> Set<UUID> {
        Set(
            try transaction.rows(
                """
                select lesson_id from mark where lesson_id = any(\(lessons)) and not ended
                union select lesson_id from attendance where lesson_id = any(\(lessons)) and state <> 'present'
                """, as: UUID.self))
    }
}

extension AbsentTeacher {
    /// Ends an absence on the day before `day`, or deletes it if it had not begun.
    ///
    /// - Returns: whether he was away at all.
    static func end(_ absence: AbsentTeacher, before day: Day, in transaction: borrowing Transaction) throws -> Bool {
        guard absence.from < day else {
            try transaction.execute("delete from absent_teacher where id = \(absence.id)")
            return false
        }
        try transaction.execute("update absent_teacher set until_on = \(day - 1) where id = \(absence.id)")
        return true
    }
}
