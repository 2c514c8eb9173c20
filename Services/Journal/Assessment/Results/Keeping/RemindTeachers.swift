import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles the button that reminds one teacher, or all who are behind in the classes of a report.
///
/// A reminder covers all of the teacher's gradebooks at the school.
package struct RemindTeachers {
    struct Query: Inputs {
        let whom = Input.identifier("whom")
        let everybody = Input.whole("everybody", in: 1...1)
    }

    static let query = Query()
    /// The query parameter that says how many teachers were just reminded.
    static let reminded = Input.whole("reminded", in: 0...100_000)
    private static let reminder = Input.identifier("id")

    let database: Database
    let outbox: Outbox

    package static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let form = RemindTeachers(database: database, outbox: outbox)
        let ofSchool: any Inputs = ReportScope.query.ofScope(at: .school).and(query).inQuery
        let ofClass: any Inputs = ReportScope.query.ofScope(at: .schoolClass).and(query).inQuery
        book.post("/journal/schools/{school}/teachers/reminders", .closePeriods, about: .school(parameter: "school"), inputs: ofSchool) {
            try await form.remind(.school, $0)
        }
        book.post("/journal/classes/{class}/teachers/reminders", .seeClassToday, about: .schoolClass(parameter: "class"), inputs: ofClass) {
            try await form.remind(.schoolClass, $0)
        }
        book.get("/journal/reminder", .enterLessons, about: .anySchool, inputs: reminder) { try await form.follow($0) }
    }

    /// Returns the address of the form that reminds `teacher`, or for nil all teachers who are behind.
    static func address(_ scope: ReportScope, teacher: UUID?) -> String {
        let grade: Int? = if case .parallel(let grade) = scope.level { grade } else { nil }
        let query: TeacherAddress.Query = [
            "grade": grade, "year": scope.year, "part": scope.part.key, "parallel": scope.filter.grade, "class": scope.filter.schoolClass,
            "teacher": scope.filter.teacher, "whom": teacher, "everybody": teacher == nil ? 1 : nil,
        ]
        if case .schoolClass(let id) = scope.level {
            return Routes.address("/journal/classes/{class}/teachers/reminders", id, query: query)
        }
        return Routes.address("/journal/schools/{school}/teachers/reminders", scope.school.id, query: query)
    }

    private func remind(_ door: ReportLevel.Kind, _ visit: Visit) async throws -> Answer {
        let whom = visit.query(Self.query.whom)
        guard whom != nil || visit.query(Self.query.everybody) != nil else { throw Problem.badRequest }
        let back = try await database.transaction { [outbox] tx -> String in
            let scope = try ReportScope(door, visit, in: tx)
            let only = whom ?? scope.filter.teacher
            let asked = Set(try KeepingReport.keeping(scope, in: tx).late(in: tx).keys.filter { only ?? $0 == $0 })
            var count = 0
            if !asked.isEmpty, let period = KeepingReport.schoolPeriod(scope),
                let keeping = try JournalKeeping.of(asked, in: period, scope.timetable, today: scope.today, in: tx)
            {
                count = try GradebookReminder.send(
                    keeping.late(in: tx).filter { asked.contains($0.key) }, school: scope.school.id, period, by: visit.viewer.personID,
                    at: visit.now, today: scope.today, in: tx, outbox: outbox)
            }
            var address = scope.address
            address.filter = scope.filter
            return KeepingReport.address(address, reminded: count)
        }
        return .seeOther(back)
    }

    /// Leads a teacher from a reminder to his report of its period.
    private func follow(_ visit: Visit) async throws -> Answer {
        let address = try await database.read { tx -> ReportAddress? in
            let found = try tx.rows(
                """
                select school_id, year, part from gradebook_reminder
                where id = \(visit.query(Self.reminder))::uuid and teacher_id = \(visit.viewer.personID)
                """, as: UUID.self, Int.self, String.self)
            if let (school, year, part) = found.first {
                return ReportAddress(school: school, level: .own, year: year, part: ResultPart(part))
            }
            return try ReportScope.ownSchools(visit, in: tx).first.map { ReportAddress(school: $0.id, level: .own) }
        }
        guard let address else { throw Problem.notFound }
        return .seeOther(address.page(KeepingReport.self))
    }
}
