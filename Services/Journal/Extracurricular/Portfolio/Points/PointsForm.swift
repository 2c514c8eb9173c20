import Foundation
import Kernel
import Postgres
import Web

/// Handles the form by which a school's heads change or add a section of the portfolio.
/// New points apply to this school year's achievements at once (PF-10, PF-13).
struct PointsForm {
    let database: Database

    static let inputs = PointsInputs()
    /// How many sections a school can have.
    private static let maximumSections = 30

    func save(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let inputs = Self.inputs
        let reader = try await visit.formReader()
        let asked = reader[inputs.section]
        let id = try await database.transaction { tx -> UUID in
            // Two heads at once: one after the other.
            try tx.execute("select pg_advisory_xact_lock(hashtext('achievement_section'), hashtext(\(school.text)))")
            var sections = try AchievementSection.of(school: school, in: tx)
            let place = sections.firstIndex { $0.id == asked }
            guard place != nil || inputs.isNew(reader), sections.count < Self.maximumSections || place != nil else {
                throw Problem.badRequest
            }
            // The same new section sent twice is one; another name written into the form after Back is another.
            let title = reader[inputs.title] ?? ""
            let new =
                reader.form["once"].flatMap { $0.isEmpty ? nil : UUID.derived(from: school, "achievement section \(title) \($0)") }
                ?? .v7(at: visit.now)
            let old =
                place.map { sections[$0] }
                ?? AchievementSection(
                    id: new, schoolID: school, place: (sections.map(\.place).max() ?? 0) + 1, title: "",
                    kind: reader[inputs.kind] ?? .rounds, rounds: [])
            let used =
                try tx.first(
                    """
                    select coalesce(max(number), 0) from achievement_result join achievement on achievement.id = achievement_id
                    where section_id = \(old.id)
                    """, as: Int.self) ?? 0
            var section = try Self.read(reader, old, used: used)
            section.keepForEarlierYears(old.rounds, today: visit.today)
            if let place { sections[place] = section } else { sections.append(section) }
            // With the first change the school has sections of its own: all that were proposed.
            for one in sections { try one.save(in: tx) }
            return section.id
        }
        return .seeOther(
            Routes.address("/journal/schools/{school}/portfolio-points", school, query: ["saved": 1], fragment: "section-\(id.text)"))
    }

    /// Returns the section as the form edits it; rounds up to `used` hold pupils' results and cannot be removed.
    private static func read(_ reader: FormReader, _ old: AchievementSection, used: Int) throws -> AchievementSection {
        var errors = FieldErrors()
        /// Records an error on a round's name, unless it already has one (for being too long).
        func refuse(round: Int, _ message: String) {
            let input = inputs.round.row(round)
            errors[input] = errors[input] ?? message
        }
        var section = old
        section.rounds = []
        for number in 1...AchievementSection.maximumRounds {
            var points: [AchievementResult: Int] = [:]
            for place in old.kind.results { points[place] = reader.read(inputs.points(number, place), noting: &errors) ?? 0 }
            if let name = reader.read(inputs.round.row(number), noting: &errors) {
                if number > 1, reader[inputs.round.row(number - 1)] == nil {
                    refuse(round: number - 1, reader.visit.tr("Name the rounds one after the other."))
                }
                section.rounds.append(AchievementSection.Round(name, points))
            } else if number <= used {
                refuse(round: number, reader.visit.tr("Somebody has a result in it: it needs a name."))
            }
        }
        if section.rounds.isEmpty { refuse(round: 1, reader.visit.tr("One round at least.")) }
        (section.title, section.forms) = try reader.read(inputs.title, inputs.forms, besides: errors)
        section.isOpen = reader[inputs.isOpen] ?? true
        return section
    }
}
