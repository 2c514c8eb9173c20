import Foundation
import JournalCore
import Kernel
import Web

/// The fields of an achievement. Labels that depend on its section are given by ``AchievementFields``.
struct AchievementInputs: Inputs {
    /// The fields that only the form of a new achievement has.
    struct Adding: Inputs {
        let section = Input.identifier("section").optional
        let round = Input.whole("round", .tr("Round"), in: 1...AchievementSection.maximumRounds).or(1)
        let result = AchievementInputs.result
        let isDefended = Input.choice("defence", among: [("", false, .tr("not yet")), ("yes", true, .tr("yes"))]).or(false)
    }

    /// The fields of the form by which a teacher confirms an achievement.
    struct Confirming: Inputs {
        enum List: String, CaseIterable {
            case schoolClass = "class"
            case teacher
        }

        /// The version of the achievement that the teacher saw.
        let version = Input.whole("version", in: 0...Int(Int32.max))
        /// The list page to redirect to afterwards.
        let from = Input.choice("from", of: List.allCases).optional
    }

    static let adding = Adding()
    static let confirming = Confirming()
    /// The result of a round; an empty value clears the round.
    static let result = Input.choice("result", .tr("How it ended"), of: AchievementResult.allCases).optional
    /// The teacher's reason for returning an achievement to the family.
    static let reason = Input.line("reason", .tr("What has to be put right"), maximumLength: Achievement.maximumLineLength)
        .ifEmpty(.tr("Write at least a word."))

    /// How many days in the past an achievement may be dated: a portfolio goes back to the first grade.
    private static let maximumDaysAgo = 12 * 366

    let title = Input.line("title", maximumLength: Achievement.maximumTitleLength).ifEmpty(.tr("Enter a title."))
    let subject = Input.line("subject", .tr("Subject or field"), maximumLength: Achievement.maximumLineLength).optional
    let participation = Input.storedName("form", .tr("Form of participation")).optional
    let day = Input.day("day").within(days: -maximumDaysAgo...0).explained(.tr("Enter today's date or an earlier one."))
    let teacher = Input.identifier("teacher", .tr("Teacher who coached"), hint: .tr("It will also appear in the teacher's portfolio."))
        .optional
    let files = Input.file("files", hint: .tr("Any file will do, a photo as well.")).many
}
