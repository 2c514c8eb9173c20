import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What is proposed for one class of a new year, with a choice of each teacher.
struct NewClassPage: Page {
    struct Subgroup: Encodable, Sendable, Equatable {
        let title: String
        let pupils: String
    }

    struct Entered: Encodable, Sendable, Equatable {
        let title: String
        let teacher: String
    }

    static let template = "new-year/class"
    let title: String
    let section = "groups"
    let origin: String?
    let address: String
    let newYear: String
    let groups: String
    /// Whether there is a proposal: false before the change of year, without pupils, and once it is accepted.
    let isProposed: Bool
    let teachers: [Field]
    /// The gradebooks that have a teacher already.
    let entered: [Entered]
    let subgroups: [Subgroup]
    /// The subjects for which a lesson plan is proposed, joined by commas.
    let plans: String
    let withoutGroups: Bool
    let withoutPlans: Bool
}

extension NewClassPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let id = try visit.uuid("class")
        let form = try await FormRenderer(for: visit, errors: errors)
        let inputs = NewYearRoutes.exceptions
        let (record, proposal, pupils) = try await database.read { tx -> (ClassRecord, NewYearProposal?, [ChildRecord]) in
            guard let record = try Directory.schoolClass(id, in: tx) else { throw Problem.notFound }
            return try (record, NewYearProposal.latest(at: record.schoolID, in: tx), Directory.pupils(of: id, in: tx))
        }
        let one = proposal?.classes.first { $0.record.id == id && !$0.isTaken }
        let books = one.flatMap { proposal?.books(of: $0) } ?? []
        let staff: [(value: UUID?, title: String)] = (proposal?.staff ?? []).map { ($0.id, $0.listedName) }
        func name(_ book: NewYearProposal.Book) -> String {
            book.group.kind == .wholeClass ? book.subject : "\(book.subject), \(book.group.title)"
        }
        title = visit.tr("%@ in the new year", record.name.text)
        origin = one.map { Self.origin(of: $0, visit) }
        address = Routes.address("/journal/classes/{class}/new-year", id)
        newYear = Routes.address("/journal/schools/{school}/new-year", record.schoolID)
        groups = Routes.address("/journal/classes/{class}/groups", id)
        isProposed = one != nil
        teachers = books.filter { $0.teacher?.reason != .entered }.map { book in
            form.field(
                inputs.teacher.row(book.row.text), book.teacher?.id, among: staff, blank: visit.tr("nobody yet"), label: name(book),
                hint: book.teacher.flatMap { Self.words($0.reason, visit) })
        }
        entered = books.filter { $0.teacher?.reason == .entered }.map { book in
            Entered(title: name(book), teacher: staff.first { $0.value == book.teacher?.id }?.title ?? "—")
        }
        subgroups = books.filter { !$0.pupils.isEmpty }.map { book in
            Subgroup(title: name(book), pupils: pupils.filter { book.pupils.contains($0.id) }.map(\.listedName).joined(separator: ", "))
        }
        plans = Set(books.filter { $0.plan != nil }.map(\.subject)).sorted().joined(separator: ", ")
        withoutGroups = form.reader?[inputs.withoutGroups] ?? false
        withoutPlans = form.reader?[inputs.withoutPlans] ?? false
    }

    /// Returns the text that names the former classes of a class's pupils: `из 7 «Б»`.
    static func origin(of one: NewYearProposal.NewClass, _ visit: Visit) -> String {
        one.sources.isEmpty ? visit.tr("new pupils") : visit.tr("formerly %@", one.sources.map(\.name.text).joined(separator: ", "))
    }

    private static func words(_ reason: NewYearProposal.Book.Reason, _ visit: Visit) -> String? {
        switch reason {
        case .entered, .taughtPupils: nil
        case .taughtGrade: visit.tr("From this grade's last year")
        case .finishedPrimary: visit.tr("From last year's fourth grade")
        }
    }
}
