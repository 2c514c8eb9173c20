import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The page «Добавить» for a new achievement: a choice of its type, then that type's fields (PF-04, PF-05).
struct NewAchievementPage: Page {
    static let template = "portfolio/new"
    let title: String
    let section = "portfolio"
    let name: String
    let accent: String
    let portfolio: String
    let types: LinkRow
    /// What the chosen type is called.
    let type: String
    let fields: AchievementFields
    /// Whether the new achievement will need a teacher's confirmation.
    let waits: Bool
}

extension NewAchievementPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let child = try visit.uuid("child")
        let form = try await FormRenderer(for: visit, errors: errors)
        let (record, sections, teachers, isStaff) = try await database.read { tx in
            guard let record = try Directory.child(child, in: tx), !record.hasLeft else { throw Problem.notFound }
            return (
                record, try AchievementSection.of(school: record.schoolID, in: tx).filter(\.isOpen),
                try AchievementText.teachers(of: record, on: visit.today, in: tx),
                try Directory.decide(visit.viewer, .enterLessons, about: .child(child), on: visit.today, in: tx) == .allowed
            )
        }
        let asked = (form.reader ?? visit.queryReader)[AchievementInputs.adding.section]
        guard let chosen = Self.chosen(asked, among: sections) else { throw Problem.notFound }
        title = visit.tr("Add an achievement")
        name = record.name?.given ?? record.pupilCode
        accent = record.accent.rawValue
        portfolio = Routes.address("/journal/children/{child}/portfolio", child)
        let address = Routes.address("/journal/children/{child}/new-achievement", child)
        types = LinkRow(
            visit.tr("Type"),
            sections.map {
                .init(
                    $0.title, Routes.address("/journal/children/{child}/new-achievement", child, query: ["section": $0.id]),
                    isCurrent: $0.id == chosen.id)
            })
        type = chosen.title
        fields = AchievementFields(address: address, chosen, teachers: teachers, form)
        waits = !isStaff
    }

    /// The section that was asked for, or the first.
    static func chosen(_ id: UUID?, among sections: [AchievementSection]) -> AchievementSection? {
        sections.first { $0.id == id } ?? sections.first
    }
}
