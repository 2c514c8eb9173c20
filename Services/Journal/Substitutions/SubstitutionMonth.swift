import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Spreadsheet
import Web

/// A school's substitution hours in one month, with the teachers sorted by name (LS-13).
struct SubstitutionMonth: Sendable {
    /// Any day of the month to show.
    static let month = Input.day("month")

    let first: Day
    /// The first day of the month after it.
    let next: Day
    let hours: SubstitutionHours
    let given: [(name: String, hours: SubstitutionHours.Given)]
    let missed: [(name: String, hours: SubstitutionHours.Missed)]

    /// The month that the address names, or the present one.
    init(_ visit: Visit, in transaction: borrowing Transaction) throws {
        let school = try visit.uuid("school")
        let day = visit.query(Self.month) ?? visit.today
        let first = day - (day.day - 1)
        let next = first + 31 - ((first + 31).day - 1)
        (self.first, self.next) = (first, next)
        let planner = try Planner(school, in: transaction)
        let changes = try Self.withoutAbsentSubstitutes(
            try LessonChange.of(school: school, from: first, to: next - 1, in: transaction), school, in: transaction)
        // A lesson counts in the month in which it was to be.
        hours = SubstitutionHours(changes.filter { (first..<next).contains($0.home?.day ?? $0.held.day) })
        let order = Dictionary(planner.staff.enumerated().map { ($1.id, $0) }, uniquingKeysWith: { $1 })
        func sorted<Value>(_ all: [UUID: Value]) -> [(name: String, hours: Value)] {
            all.sorted { (order[$0.key] ?? .max, $0.key) < (order[$1.key] ?? .max, $1.key) }.map { (planner.name($0.key), $0.value) }
        }
        given = sorted(hours.given)
        missed = sorted(hours.missed)
    }

    /// Takes substitutes out of the lessons of days on which they were absent themselves, unless the lesson is
    /// recorded. A lesson that is left without a substitute is undecided, and counts for nobody.
    private static func withoutAbsentSubstitutes(
        _ changes: [LessonChange], _ school: UUID, in transaction: borrowing Transaction
    ) throws -> [LessonChange] {
        let days = changes.map(\.held.day)
        guard let first = days.min(), let last = days.max() else { return [] }
        let absences = try AbsentTeacher.of(school: school, from: first, to: last, in: transaction)
        let recorded = try transaction.rows("select id from lesson where id = any(\(changes.map(\.heldID)))", as: UUID.self)
        return changes.compactMap { change in
            let substitutes = change.now.teachers.filter { change.was?.teachers.contains($0) != true }
            let absent = substitutes.filter { teacher in
                absences.contains { $0.person == teacher && ($0.from...$0.until).contains(change.held.day) }
            }
            guard !absent.isEmpty, !recorded.contains(change.heldID) else { return change }
            var rest = change
            rest.now.teachers.removeAll(where: absent.contains)
            return absent == substitutes ? nil : rest
        }
    }

    /// Downloads the month's hours as an XLSX file, for payroll.
    static func sheet(_ visit: Visit, _ database: Database) async throws -> Answer {
        let month = try await database.read { try SubstitutionMonth(visit, in: $0) }
        let facts: [(String, TableCell)] = [
            (visit.tr("Month"), .text(visit.format.month(month.first, thisYear: 0))), (visit.tr("As of"), .day(visit.today)),
        ]
        func column(_ title: String) -> TableColumn { .init(visit.tr(title), .figure, width: 14) }
        let teacher = TableColumn(visit.tr("Teacher"), width: 30)
        let given = DataTable(
            columns: [teacher, column("Substitutions"), column("Groups together"), column("Hours")],
            rows: month.given.map { name, hours in
                TableRow([.text(name), .number(hours.substituted), .number(hours.together), .number(hours.all)])
            })
        let missed = DataTable(
            columns: [
                teacher, column("Lessons"), column("Substitutions"), column("Groups together"), column("cancelled"),
                column("Plan behind by"),
            ],
            rows: month.missed.map { name, hours in
                TableRow([
                    .text(name), .number(hours.all), .number(hours.substituted + hours.otherSubject),
                    .number(hours.together), .number(hours.cancelled), .number(hours.short),
                ])
            })
        let heading = visit.tr("Hours of substitution")
        let sheets = [
            Spreadsheet(name: visit.tr("Taught for others"), heading: heading, facts: facts, table: given),
            Spreadsheet(name: visit.tr("Did not come"), heading: heading, facts: facts, table: missed),
        ]
        return .bytes(try Spreadsheet.xlsx(sheets), type: Spreadsheet.type)
            .with(.contentDisposition, "attachment; filename=\"substitutions-\(month.first.iso.prefix(7)).xlsx\"")
    }
}
