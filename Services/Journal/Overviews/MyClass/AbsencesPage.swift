import Directory
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// A class's absences of the last month and the coming days. It is all that a class teacher's substitute sees of the class.
struct AbsencesPage: Page {
    private struct Fragment: Encodable, Sendable {
        let absences: AbsenceBoard
    }

    static let template: String = "class/absences-page"
    let title: String
    let section: String
    let className: String
    /// The address of the class's page; nil for a user who may not open it.
    let classPage: String?
    let done: String?
    let absences: AbsenceBoard
}

extension AbsencesPage {
    static let day: Input<Day> = Input.day("day")

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let (record, read, links) = try await database.read { tx -> (ClassRecord, AbsenceBoard.Reading, StaffLinks) in
            guard let record = try Directory.schoolClass(visit.uuid("class"), in: tx) else { throw Problem.notFound }
            return (record, try AbsenceBoard.Reading(withComingPupilsOf: record, visit, in: tx), try StaffLinks(visit, pupils: [], in: tx))
        }
        title = visit.tr("Who is absent")
        className = record.name.description
        classPage = links.schoolClass(record)
        section = classPage == nil ? "gradebook" : "class"
        done = ClassForms.Done.answer(read.today, visit)
        absences = AbsenceBoard(read, of: record.id, shownOn: .list, form)
    }

    /// Responds with the board of one day, as a fragment of Canteen's meal order (BS-4).
    static func fragment(_ visit: Visit, _ database: Database, _ pages: Pages) async throws -> Answer {
        let schoolClass: UUID = try visit.uuid("class")
        let read: AbsenceBoard.Reading = try await database.read { tx in
            guard let record = try Directory.schoolClass(schoolClass, in: tx) else { throw Problem.notFound }
            return try AbsenceBoard.Reading(withComingPupilsOf: record, visit, in: tx)
        }
        let origin: AbsenceOrigin = .meals(visit.query(day) ?? visit.today)
        let board: AbsenceBoard = AbsenceBoard(read, of: schoolClass, shownOn: origin, FormRenderer(for: visit, typed: nil))
        let text: String? = pages.render(Fragment(absences: board), template: "class/absences", language: visit.language)
        return .bytes(Data((text ?? "").utf8), type: "text/html; charset=utf-8")
    }
}
