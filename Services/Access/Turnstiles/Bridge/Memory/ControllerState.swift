import Foundation
import Kernel

/// A command to a controller of any make. A slot is the key of a stored card: its number, or a user's number.
enum ControllerCommand: Codable, Sendable, Equatable {
    case clear
    /// Stores cards: the content for each slot.
    case add([String: String])
    case remove([String])
    /// Lets everybody pass (true), or checks cards again (false).
    case setFree(Bool)
    /// Makes the controller ask the server at every card (true), or decide by itself (false).
    case setOnline(Bool)

    var slots: [String] {
        switch self {
        case .add(let cards): cards.keys.sorted()
        case .remove(let slots): slots
        default: []
        }
    }

    /// The name under which a failure of a command without slots is noted.
    var subject: String? {
        switch self {
        case .clear: "clear"
        case .setFree: "free"
        case .setOnline: "online"
        case .add, .remove: nil
        }
    }

    static let subjects = [ControllerCommand.clear, .setFree(true), .setOnline(true)].compactMap(\.subject)
}

struct NumberedCommand: Codable, Sendable, Equatable {
    let id: Int
    var command: ControllerCommand
}

/// What a controller holds, as far as it has confirmed it.
///
/// Whatever a command touches is in doubt from when it is sent until it is confirmed, and what is in doubt is sent again at the next call.
/// So a lost answer, a lost confirmation and a restart of either side need no handling of their own.
struct ControllerState: Codable, Sendable, Equatable {
    enum Outcome: Sendable, Equatable {
        case done, failed
        /// There is no room for the card.
        case full
    }

    struct Failure: Codable, Sendable, Equatable {
        var count = 0
        var isRemoval = false
        var isFull = false
        var retryAt = Date.distantPast
    }

    /// The list and the day for which nothing was left to send.
    struct Settled: Codable, Sendable, Equatable {
        let stamp: UUID?
        let day: Day
    }

    /// The value in `held` of a slot whose content is unknown.
    static let doubt = "?"
    /// The value in `held` of a slot that the bridge has no record of writing; such slots are emptied last.
    static let stray = "~"
    /// The number of unconfirmed answers after which a problem is reported to the installer.
    static let mostUnanswered = 3
    private static let mostSent = 300
    /// After this time another bridge may have served the controller.
    private static let longestSilence: TimeInterval = 3 * 86_400
    /// The silence after which stored records are a backlog. Up to an hour of it may be the age of `calledAt`.
    private static let silenceBeforeBacklog: TimeInterval = 2 * 3600

    /// The newest version of the list of which the controller has confirmed every command.
    var confirmedVersion: Int64 = 0
    var held: [String: String] = [:]
    /// False while the controller may hold cards that `held` does not name.
    var isKnown = false
    /// Whether many cards that should open may be missing from the controller.
    var isRefilling = false
    var settled: Settled?
    /// Failed commands by slot, or by `subject` for a command without slots.
    var failures: [String: Failure] = [:]
    private(set) var sent: [NumberedCommand] = []
    /// The number of answers with commands since the last confirmation.
    var unanswered = 0
    /// Whether the bridge has set the controller to let everybody pass; nil while unconfirmed.
    var isFree: Bool? = false
    var isOnline: Bool?
    /// Whether the school is in fire mode.
    var isFire = false
    /// Whether a backlog showed the fire input on, with no end yet, and this is still to be published.
    var hasUntoldFire = false
    /// When a terminal last had fewer users than it had confirmed.
    var miscountedAt: Date?
    /// What an IronLogic controller said of its readers when it last started.
    var readerProtocol: String?
    /// True from a ZKTeco terminal's call in the access-control dialect until one in that of attendance.
    var isInAccessControlMode: Bool?
    /// The last call that brought records of earlier days, or without a time.
    var backlog: Backlog?
    /// For a turnstile of PERCo-Web: how far the server's log is published.
    var perco: PercoPosition?
    private var serial: String?
    /// The time of the last call, updated at most hourly, so that an idle call changes nothing.
    private var calledAt: Date?
    private var lastID: Int?

    /// The same state without anything that grows with the list of cards.
    var withoutCards: ControllerState {
        var small: ControllerState = self
        small.held = [:]
        small.failures = [:]
        small.sent = []
        return small
    }

    /// Notes a call.
    ///
    /// - Parameters:
    ///   - serial: by which a replaced controller is noticed.
    ///   - now: the time of the call.
    mutating func called(by serial: String?, at now: Date) {
        let silence = calledAt.map { abs(now.timeIntervalSince($0)) }
        if silence ?? 0 > Self.longestSilence || (serial != nil && self.serial != nil && serial != self.serial) {
            doubtCards()
            (isKnown, confirmedVersion, isOnline) = (false, 0, nil)
        }
        self.serial = serial ?? self.serial
        if silence ?? .infinity > Self.silenceBeforeBacklog { backlog = Backlog(afterSilenceUntil: now) }
        if silence ?? .infinity > 3600 { calledAt = now }
    }

    /// Whether a call arriving now would follow an old record or a long silence.
    func isInBacklog(at now: Date) -> Bool {
        backlog?.isAmongOld(at: now) == true || now > (calledAt ?? now) + Self.silenceBeforeBacklog
    }

    /// Marks every held card as in doubt, so that all are rewritten without being removed first.
    mutating func doubtCards() {
        held = held.mapValues { $0 == Self.stray ? $0 : Self.doubt }
        sent.removeAll { !$0.command.slots.isEmpty }
        (settled, isRefilling) = (nil, true)
    }

    mutating func forgetCards() {
        (held, failures, sent, settled, isKnown, isRefilling) = ([:], [:], [], nil, false, false)
    }

    /// Numbers a command, records it as sent, and marks the slots or mode that it changes as in doubt.
    mutating func send(_ command: ControllerCommand) -> NumberedCommand {
        switch command {
        case .clear: doubtCards()
        case .add: for slot in command.slots { held[slot] = Self.doubt }
        // A stray stays one, or its unconfirmed removal would go before blocked and new cards.
        case .remove(let slots): for slot in slots where held[slot] != Self.stray { held[slot] = Self.doubt }
        case .setFree: isFree = nil
        case .setOnline: isOnline = nil
        }
        // Numbers begin anywhere, so that a late confirmation of what an earlier memory sent means nothing.
        let id = lastID.map { $0 % 2_000_000_000 + 1 } ?? .random(in: 1_000_000..<1_000_000_000)
        lastID = id
        sent = sent.suffix(Self.mostSent).compactMap { earlier in
            Self.rest(of: earlier.command, after: command).map { NumberedCommand(id: earlier.id, command: $0) }
        }
        sent.append(NumberedCommand(id: id, command: command))
        return NumberedCommand(id: id, command: command)
    }

    /// The command that waits for its confirmation under a number.
    func command(_ id: Int) -> ControllerCommand? { sent.first { $0.id == id }?.command }

    /// Applies the outcome that the controller reports for a command. An unknown ID is ignored.
    mutating func confirm(_ id: Int, _ outcome: Outcome, at now: Date) {
        guard let index = sent.firstIndex(where: { $0.id == id }) else { return }
        let command = sent.remove(at: index).command
        unanswered = 0
        guard outcome == .done else { return fail(command, isFull: outcome == .full, at: now) }
        for key in command.subject.map({ [$0] }) ?? command.slots { failures[key] = nil }
        switch command {
        case .clear:
            let later = Set(sent[index...].flatMap(\.command.slots))
            held = held.filter { $0.value != Self.doubt || later.contains($0.key) }
            failures = failures.filter { !$0.value.isRemoval }
            isKnown = true
        case .add(let cards): held.merge(cards) { $1 }
        case .remove(let slots): for slot in slots { held[slot] = nil }
        case .setFree(let isOn): isFree = isOn
        case .setOnline(let isOn): isOnline = isOn
        }
    }

    /// The controller's most serious current problem, if any.
    var problem: BridgeProblem? {
        if isInAccessControlMode == true { return .accessControlMode }
        if unanswered >= Self.mostUnanswered { return .noConfirmation }
        if failures.values.contains(where: \.isRemoval) { return .removalsRefused }
        if ControllerCommand.subjects.contains(where: { failures[$0] != nil }) { return .commandRefused }
        if failures.values.contains(where: \.isFull) { return .full }
        return failures.isEmpty ? nil : .additionsRefused
    }

    /// Records a failed command, to be retried at once and then after pauses that double.
    ///
    /// Mode changes and removals, which let people out or keep a card out, have the shortest pauses.
    private mutating func fail(_ command: ControllerCommand, isFull: Bool, at now: Date) {
        let (isRemoval, longest): (Bool, TimeInterval) =
            switch command {
            case .remove: (true, 60)
            case .setFree, .setOnline: (false, 10)
            case .add, .clear: (false, 600)
            }
        for key in command.subject.map({ [$0] }) ?? command.slots {
            let count = min(20, (failures[key].map { $0.isRemoval == isRemoval ? $0.count : 0 } ?? 0) + 1)
            let pause = command == .clear ? longest : count == 1 ? 0 : min(longest, 1.25 * Double(1 << count))
            failures[key] = Failure(count: count, isRemoval: isRemoval, isFull: isFull, retryAt: now + pause)
        }
    }

    /// Returns the part of an earlier command that a later one does not override; nil if nothing remains.
    ///
    /// A repeat leaves the earlier one valid, or a controller that confirms one call late would never make progress.
    private static func rest(of earlier: ControllerCommand, after later: ControllerCommand) -> ControllerCommand? {
        let rest: ControllerCommand
        switch (earlier, later) {
        case (.add(let cards), .add(let new)): rest = .add(cards.filter { new[$0.key] ?? $0.value == $0.value })
        case (.add(let cards), .remove(let slots)): rest = .add(cards.filter { !slots.contains($0.key) })
        case (.remove(let slots), .add(let new)): rest = .remove(slots.filter { new[$0] == nil })
        case (.setFree, .setFree), (.setOnline, .setOnline): return earlier == later ? earlier : nil
        default: return earlier
        }
        return rest == .add([:]) || rest == .remove([]) ? nil : rest
    }
}
