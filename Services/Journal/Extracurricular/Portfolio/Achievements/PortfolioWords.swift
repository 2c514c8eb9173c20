import Foundation
import Kernel
import Web

/// The texts that all pages use for achievements.
enum PortfolioWords {
    static func result(_ result: AchievementResult, in section: AchievementSection, _ visit: Visit) -> String {
        if section.kind == .presence { return visit.tr("yes") }
        return result == .part ? visit.tr("took part") : visit.tr("won place %@", result.rawValue)
    }

    /// Returns a result's symbol in the table: the place, «у» for participation, or a tick in a section without places.
    static func sign(_ result: AchievementResult, in section: AchievementSection) -> String {
        section.kind == .presence ? "✓" : result.rawValue
    }

    /// Returns the results of all rounds as text: `Школьный: 1 место, Муниципальный: участие`.
    static func results(_ achievement: Achievement, in section: AchievementSection, _ visit: Visit) -> String {
        section.rounds.enumerated().compactMap { index, round in
            achievement.results[index + 1].map { "\(round.title): \(result($0.value, in: section, visit))" }
        }.joined(separator: ", ")
    }

    /// Returns the subject, form of participation and date: `Биология · очно · 12 ноября`.
    static func detail(_ achievement: Achievement, _ visit: Visit) -> String {
        [achievement.subject, achievement.form, visit.format.date(achievement.day, thisYear: visit.today.year)].compactMap(\.self)
            .joined(separator: " · ")
    }

    /// Returns the tag «returned» or «not confirmed» (`н/п`, as schools write it, PF-11); nil once confirmed.
    static func tag(_ achievement: Achievement, _ visit: Visit) -> Tag? {
        if achievement.returned != nil { return .alarm(visit.tr("returned")) }
        return achievement.isUnconfirmed ? .wait(visit.tr("not confirmed")) : nil
    }
}

/// The outcome of an action on the portfolio, which the next page shows as a message.
enum PortfolioDone: String, CaseIterable {
    case added, saved, removed, confirmed, returned, changed, locked

    static let input = Input.choice("done", of: allCases)

    var words: String {
        switch self {
        case .added: "Added to the portfolio."
        case .saved: "Saved"
        case .removed: "Removed from the portfolio."
        case .confirmed: "Confirmed: it counts now."
        case .returned: "Returned; the family reads why."
        case .changed: "This entry has changed. Check it again."
        case .locked: "This is confirmed: only a teacher can change it."
        }
    }

    static func said(_ visit: Visit) -> String? { visit.query(input).map { visit.tr($0.words) } }
}

/// A table cell with one round's result and the buttons that change it.
/// The buttons open on a press, so they work with a keyboard and on a touch screen.
struct RoundCell: Encodable, Sendable, Equatable {
    struct Choice: Encodable, Sendable, Equatable {
        let value: String
        let title: String
    }

    struct Change: Encodable, Sendable, Equatable {
        let id: String
        /// What the button shows: the result or a plus.
        let shown: String
        let isEmpty: Bool
        /// The label for screen readers.
        let words: String
        let heading: String
        let address: String
        let choices: [Choice]
    }

    /// The result's symbol; empty when the round has no result.
    let sign: String
    let isWaiting: Bool
    /// The controls that change the result; nil when the user may only read.
    let change: Change?
}

extension RoundCell {
    init(_ achievement: Achievement, _ section: AchievementSection, round number: Int, mayChange: Bool, _ visit: Visit) {
        let result = achievement.results[number]
        let round = section.rounds[number - 1]
        let sign = result.map { PortfolioWords.sign($0.value, in: section) } ?? ""
        self.sign = sign
        isWaiting = achievement.isConfirmed && result?.isConfirmed == false
        guard mayChange else {
            change = nil
            return
        }
        let choices = section.kind.results.map { one in
            Choice(
                value: one.rawValue,
                title: "\(PortfolioWords.result(one, in: section, visit)) (\(section.points(one, in: number, on: achievement.day)))")
        }
        let words = result.map { PortfolioWords.result($0.value, in: section, visit) } ?? visit.tr("nothing yet")
        change = Change(
            id: "round-\(achievement.id.text)-\(number)", shown: result == nil ? "+" : sign, isEmpty: result == nil,
            words: "\(round.title): \(words)", heading: "\(achievement.title): \(round.title)",
            address: Routes.address(
                "/journal/children/{child}/achievements/{achievement}/rounds/{number}", achievement.personID, achievement.id, number),
            choices: choices + (result == nil ? [] : [Choice(value: "", title: visit.tr("Delete"))]))
    }
}
