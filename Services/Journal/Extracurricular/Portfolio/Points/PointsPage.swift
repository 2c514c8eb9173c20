import Directory
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// The page where a school's heads set the sections of its portfolios and their points (PF-13).
struct PointsPage: Page {
    struct Round: Encodable, Sendable, Equatable {
        let legend: String
        let fields: [Field]
    }

    /// A section's own form.
    struct SectionForm: Encodable, Sendable, Equatable {
        let id: String
        /// The section's identifier; empty for a new section.
        let section: String
        let heading: String
        let detail: String
        /// Whether the form is shown open, because it was just sent with errors.
        let isUnfolded: Bool
        let title: Field
        /// Nil for an existing section, whose kind cannot change.
        let kind: Field?
        let rounds: [Round]
        let forms: Field
        let openField: Field?
    }

    static let template = "portfolio/points"
    let title: String
    let section = "gradebook"
    let schoolName: String
    let address: String
    let saved: String?
    let forms: [SectionForm]
}

extension PointsPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school = try visit.uuid("school")
        let form = try await FormRenderer(for: visit, errors: errors)
        let (record, sections) = try await database.read { tx in
            guard let record = try Directory.school(school, in: tx) else { throw Problem.notFound }
            return (record, try AchievementSection.of(school: school, in: tx))
        }
        title = visit.tr("Points of the portfolio")
        schoolName = record.name
        address = Routes.address("/journal/schools/{school}/portfolio-points", school)
        saved = visit.isAsked(.saved) ? visit.tr("Saved. The achievements of this school year are counted by it now.") : nil
        let asked = form.reader?[PointsForm.inputs.section]
        forms = sections.map { SectionForm($0, form.ifSent($0.id == asked)) } + [SectionForm(nil, form.ifSent(asked == nil))]
    }
}

extension PointsPage.SectionForm {
    /// Builds the form of an existing section, or of a new one when `section` is nil.
    init(_ section: AchievementSection?, _ form: FormRenderer) {
        let inputs = PointsForm.inputs
        let visit = form.visit
        let key = section?.id.text ?? "new"
        id = "section-\(key)"
        self.section = section?.id.text ?? ""
        heading = section?.title ?? visit.tr("One more section")
        detail = section.map { $0.isOpen ? Self.points(of: $0) : visit.tr("closed: nothing new is added") } ?? ""
        isUnfolded = form.typed != nil
        func field<Value>(_ input: Input<Value>, _ value: Value? = nil, label: String? = nil) -> Field {
            form.field(input, value, label: label, id: "\(input.name)-\(key)")
        }
        title = field(inputs.title, section?.title)
        kind = section == nil ? field(inputs.kind) : nil
        let places = section?.kind.results ?? AchievementResult.allCases
        let count = section?.kind == .presence ? max(section?.rounds.count ?? 0, 2) : AchievementSection.maximumRounds
        rounds = (1...count).map { number in
            let round = section?.rounds.indices.contains(number - 1) == true ? section?.rounds[number - 1] : nil
            let points = places.map { place in
                let label =
                    switch (section?.kind, place) {
                    case (.presence, _): visit.tr("Points")
                    case (_, .part): visit.tr("Took part")
                    default: visit.tr("Place %@", place.rawValue)
                    }
                let value: Int? = round.map { $0.points[place.rawValue] ?? 0 }
                return field(inputs.points(number, place), value, label: label)
            }
            return PointsPage.Round(legend: visit.tr("Round %@", number), fields: [field(inputs.round.row(number), round?.title)] + points)
        }
        forms = field(inputs.forms, section?.forms)
        openField = section.map { field(inputs.isOpen, $0.isOpen) }
    }

    /// Returns each round's range of points: `Школьный 5–1, Муниципальный 10–2`.
    private static func points(of section: AchievementSection) -> String {
        section.rounds.map { round in
            let values = section.kind.results.map { round.points[$0.rawValue] ?? 0 }
            let highest = values.max() ?? 0
            let lowest = values.min() ?? 0
            return "\(round.title) \(highest)" + (highest == lowest ? "" : "–\(lowest)")
        }.joined(separator: ", ")
    }
}
