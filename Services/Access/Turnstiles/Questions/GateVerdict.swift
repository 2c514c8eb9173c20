import Foundation
import Web

/// What a gate is told about a card, and why.
enum GateVerdict: Sendable, Equatable {
    case admitted
    /// A young pupil leaves early by a permission, a note of absence or with a trip.
    case permitted
    case fireMode
    /// The card does not open, but this is the way out.
    case letOut(despite: RefusalReason)
    /// Nothing could be decided, and this may be the way out.
    case undecided
    case refused(RefusalReason)

    /// What is known when a card is held to a gate.
    struct Facts: Sendable, Equatable {
        var isFire = false
        /// Why the card does not open; nil when it does.
        var fault: RefusalReason?
        /// The direction of passage; nil when neither the gate nor its settings give one.
        var direction: Direction?
        /// Whether somebody whose card it may be is inside.
        var isInside = false
        var exit = PupilsDay.Exit.free
    }

    /// Decides from the facts. Only the early-leave rule closes the way out, and nothing does in fire mode.
    init(_ facts: Facts) {
        let isLeaving = facts.direction.map { $0 == .left } ?? facts.isInside
        if facts.isFire {
            self = .fireMode
        } else if isLeaving, facts.exit == .held {
            self = .refused(.earlyLeave)
        } else if let fault = facts.fault {
            self = isLeaving ? .letOut(despite: fault) : .refused(fault)
        } else {
            self = isLeaving && facts.exit == .permitted ? .permitted : .admitted
        }
    }

    /// Returns the verdict for when the database fails or is slow; nil on the way in.
    ///
    /// A gate without an answer decides by its own list, where a refusal would shut everybody out.
    static func afterFailure(direction: Direction?) -> GateVerdict? { direction == .entered ? nil : .undecided }

    var allows: Bool {
        if case .refused = self { false } else { true }
    }

    /// The card's problem that the guard is shown; nil if it has none.
    var fault: RefusalReason? {
        switch self {
        case .letOut(let reason), .refused(let reason): reason
        case .admitted, .permitted, .fireMode, .undecided: nil
        }
    }

    /// The `reason` of the answer.
    var code: String {
        switch self {
        case .admitted: "admitted"
        case .permitted: "permitted"
        case .fireMode: "fireMode"
        case .letOut: "wayOut"
        case .undecided: "undecided"
        case .refused(let reason): reason.rawValue
        }
    }

    /// The English text for the gate's display, which `ru.po` translates.
    var english: String {
        switch self {
        case .admitted, .undecided: "Please pass"
        case .permitted: "Leaving is permitted"
        case .fireMode: "Fire mode: pass freely"
        case .letOut: "Please pass, and show your card to the guard"
        case .refused(let reason): reason.english
        }
    }

    func answer(to question: GateQuestion) -> GateAnswer {
        GateAnswer(id: question.id, allow: allows, reason: code, text: Self.catalogue.text(english, .russian))
    }

    /// Access's translations. Load errors are ignored here, since an unreadable file has already stopped the start.
    static let catalogue: Catalogue = {
        var catalogue = Catalogue()
        try? catalogue.add(Bundle.module.bundleURL.appendingPathComponent("Views/ru.po").path)
        return catalogue
    }()
}
