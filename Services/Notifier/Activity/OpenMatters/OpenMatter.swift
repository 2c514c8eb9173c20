import Events
import Foundation
import Kernel

/// Something that a reader must still answer, pay or read, in the reader's language. It is computed and never stored.
struct OpenMatter: Sendable, Equatable {
    /// The kinds of open matter, the most urgent first.
    enum Kind: Sendable, Comparable {
        case missingChild, failedPeriod, lackOfMoney, lowBalance, pausedTopUp, absence, termRisk, contract
        case returnedWork, dueWork, familyChange, lostSeats, document, studyCertificate, overdueBook
        case question, confirmation, announcement, appealAnswer, message
    }

    let kind: Kind
    /// Nil for a matter of the whole family.
    var childID: UUID?
    /// A few words that follow the child's name and a colon, or the title of an announcement or a message.
    var headline: String
    var detail: String?
    /// The page that settles it, with the child, the day and the sum filled in.
    let link: Matter.Link
    /// A second link, where a consent would cost more than the account holds.
    var topUp: Matter.Link?
    /// The headline for a place that does not show the detail, where the two differ.
    var summary: String?
    var since: Date?
    var due: Date?
    /// Whether it is due today although it has no moment in `due`, as money for the next meals is.
    var isPressing: Bool = false
    /// The notices that have caused it, oldest first.
    var notices: [Notice] = []

    /// Whether the reader must do more than read it.
    var isAsked: Bool { ![.familyChange, .announcement, .appealAnswer, .message].contains(kind) }

    /// Returns whether it cannot wait beyond a day: its deadline ends with that day, or a child is missing from lessons.
    func isDue(on day: Day, in zone: SchoolZone) -> Bool {
        let deadlines: [Date] = [due].compactMap(\.self) + notices.compactMap(\.lastDayToAnswer).map { zone.start(of: $0 + 1) }
        return kind == .missingChild || isPressing || deadlines.contains { $0 <= zone.start(of: day + 1) }
    }

    var weight: Matter.Weight {
        switch kind {
        case .failedPeriod: .failingResult
        case .missingChild, .absence: .unexplainedAbsence
        case .lackOfMoney: .lackOfMoney
        case .lowBalance: .lowMoney
        case .termRisk: .failingTerm
        case .pausedTopUp, .contract, .lostSeats, .document, .studyCertificate, .overdueBook, .returnedWork, .dueWork: .answer
        case .question, .confirmation: .confirmation
        case .familyChange, .announcement, .appealAnswer, .message: .place
        }
    }

    /// Its line in a child's report. A trip, a paused top-up and due work did not happen to the child, so they have no headline there.
    var matter: Matter {
        let isTitle: Bool = kind >= .question
        return Matter(
            weight: weight, headline: isTitle || kind == .pausedTopUp || kind == .dueWork ? nil : summary ?? headline,
            line: isTitle && !headline.contains("«") ? "«\(headline)»" : headline.asSentence, note: detail, link: link, notices: notices,
            topUp: topUp)
    }
}

extension Notice {
    /// The last day on which the family can still do what it asks for.
    var lastDayToAnswer: Day? {
        switch facts {
        case .documentEnds(_, let day), .prolongationReminder(_, let day), .enrolment(.prolonged, _, let day?): day
        default: nil
        }
    }
}
