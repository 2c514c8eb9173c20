import Foundation
import JournalCore
import Kernel
import Web

/// The fields of a section of the portfolio.
struct PointsInputs: Inputs {
    /// The longest name, in characters.
    private static let maximumNameLength = 60

    /// The section's identifier; empty for a new section.
    let section = Input.identifier("section").optional
    let title = Input.line("title", .tr("Name of the section"), maximumLength: maximumNameLength).ifEmpty(.tr("Write at least a word."))
    let kind = Input.choice("kind", .tr("What is counted"), of: AchievementSection.Kind.allCases) { kind in
        switch kind {
        case .rounds: .tr("rounds with places: olympiads, contests, sport")
        case .presence: .tr("attended and defended: clubs, courses")
        }
    }.optional
    /// The name of a round, by its number.
    let round = Input.line("round-{row}", .tr("Name"), maximumLength: maximumNameLength).optional
    private let points = Input.whole("points-{row}", in: 0...1000).optional
    let forms = Input.line(
        "forms", .tr("How one can take part"), maximumLength: 1000, hint: .tr("With commas between them; empty where it is not asked.")
    ).converted(
        .tr("Each of them may have up to %@ characters.", maximumNameLength),
        read: { text -> [String]? in
            let forms = text.split(separator: ",").map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }
            return forms.allSatisfy { $0.count <= PointsInputs.maximumNameLength } ? forms : nil
        },
        written: { $0.joined(separator: ", ") }
    ).or([])
    let isOpen = Input.choice(
        "open", .tr("New achievements"), among: [("yes", true, .tr("can be added")), ("no", false, .tr("are not added any more"))]
    ).or(true)

    /// Returns the field for the points of one result in one round, named like `points-2-1`.
    func points(_ round: Int, _ place: AchievementResult) -> Input<Int?> {
        points.row("\(round)-\(place == .part ? "part" : place.rawValue)")
    }

    /// Whether the form creates a new section: its `section` field is absent or empty, not merely invalid.
    func isNew(_ reader: FormReader) -> Bool { reader.sentText(of: section)?.isEmpty ?? true }
}
