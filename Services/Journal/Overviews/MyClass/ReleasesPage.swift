import Directory
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// The page that lists a class's pupils who are exempt from a subject, and until when.
struct ReleasesPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let name: String
        let subject: String
        let days: String
        /// The address that ends the release; nil for a user who may only read.
        let ending: String?
    }

    struct Giving: Encodable, Sendable, Equatable {
        let address: String
        let pupil: Field
        let subject: Field
        let from: Field
        let until: Field
    }

    static let template = "releases/show"
    let title: String
    let section = "class"
    let className: String
    let links: LinkRow
    let done: String?
    let rows: [Row]
    let isEmpty: Bool
    let giving: Giving?

    static let done = Input.tick("done", value: "1")
    /// How far ahead releases are shown, in days.
    private static let ahead = 400

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let schoolClass = try visit.uuid("class")
        let form = try await FormRenderer(for: visit, errors: errors)
        let viewer = visit.viewer
        let today = visit.today
        let (record, pupils, releases, subjects, mayGive) = try await database.read { tx in
            guard let record = try Directory.schoolClass(schoolClass, in: tx) else { throw Problem.notFound }
            let pupils = try Directory.pupils(of: schoolClass, in: tx)
            return (
                record, pupils, try Releases(of: pupils.map(\.id), from: today, to: today + Self.ahead, in: tx).all,
                try Self.subjects(of: schoolClass, on: today, in: tx),
                try Directory.decide(viewer, .giveReasons, about: .schoolClass(schoolClass), on: today, in: tx) == .allowed
            )
        }
        let address = Routes.address("/journal/classes/{class}/releases", schoolClass)
        title = visit.tr("Releases")
        className = record.name.description
        links = .ofClass(schoolClass, current: "releases", visit)
        done = visit.isAsked(Self.done) ? visit.tr("«осв» stands in the register by itself until then.") : nil
        let names = Dictionary(pupils.map { ($0.id, $0.listedName) }, uniquingKeysWith: { first, _ in first })
        rows = releases.map {
            Row(
                name: names[$0.personID] ?? "", subject: $0.subject, days: visit.format.days($0.from, $0.until),
                ending: mayGive ? Routes.address("/journal/classes/{class}/releases/{release}/end", schoolClass, $0.id) : nil)
        }
        isEmpty = rows.isEmpty
        let inputs = ReleaseForms.inputs
        let blank = visit.tr("Choose")
        giving =
            mayGive
            ? Giving(
                address: address,
                pupil: form.field(inputs.pupil, among: pupils.map { ($0.id, $0.listedName) }, blank: blank),
                subject: form.field(inputs.subject, among: subjects.map { ($0, $0) }, blank: blank),
                from: form.field(inputs.days.first, today), until: form.field(inputs.days.last))
            : nil
    }

    /// Returns the subjects that a class or its groups have in the school year of `day`.
    static func subjects(of schoolClass: UUID, on day: Day, in transaction: borrowing Transaction) throws -> [String] {
        guard let record = try Directory.schoolClass(schoolClass, in: transaction) else { return [] }
        let timetable = try SchoolTimetable.of(school: record.schoolID, only: schoolClass, in: transaction)
        let parts: [UUID?] = [nil] + timetable.parts(of: schoolClass, inYearWith: day).map(\.id)
        return Set(parts.flatMap { timetable.subjects(of: schoolClass, part: $0, inYearWith: day) }).sorted()
    }
}
