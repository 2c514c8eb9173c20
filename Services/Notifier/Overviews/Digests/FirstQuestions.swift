import Foundation
import Kernel
import Postgres
import Web

/// The short form of ``LettersPage`` with which a parent's registration ends: alerts about passages, and how often the digest comes.
struct FirstQuestions: Encodable, Sendable {
    static let isAsked: Input<Bool> = Input.tick("first", value: "1")
    /// Where the browser goes once the answers are saved.
    static let returnPath: Input<String> = Input.raw("to")
    static let passages: Input<PassageChoice.Way> = Input.choice("passages", of: PassageChoice.Way.allCases)

    /// Empty where the question about passages is not asked.
    let ways: [LettersPage.Choice]
    let frequencies: [LettersPage.Choice]
    /// The form does not ask for the hour and the weekday, and sends them back as they are.
    let hour: Int
    let weekday: Int
    let next: String

    init(for visit: Visit, _ choice: LetterChoice, by channels: [AlertChannel], in tx: borrowing Transaction) throws {
        let passages: PassageChoice? = try PassageChoice(of: visit, by: channels, in: tx)
        ways = (passages?.ways ?? []).map { way in
            let label: String =
                switch way {
                case .email: visit.tr("Yes, by e-mail")
                case .phone: visit.tr("Only on my phone, once I switch that on under «Notifications»")
                case .off: visit.tr("No, I will look in my account")
                }
            return LettersPage.Choice(value: way.rawValue, label: label, isChosen: way == passages?.current)
        }
        let day: String = visit.format.weekday(number: choice.weekday)
        frequencies = Rhythm.allCases.filter { [.daily, .weekly, choice.rhythm].contains($0) }.map { rhythm in
            let label: String =
                switch rhythm {
                case .daily: visit.tr("Every day at %@", choice.sendAt.text)
                case .weekly: visit.tr("Once a week: %@, %@", day, choice.sendAt.text)
                case .both: visit.tr("Every day and once a week")
                case .never: visit.tr("Never")
                }
            return LettersPage.Choice(value: rhythm.rawValue, label: label, isChosen: rhythm == choice.rhythm)
        }
        hour = choice.sendAt.hour
        weekday = choice.weekday
        next = ReturnPath.local(visit.query(Self.returnPath)) ?? "/"
    }
}
