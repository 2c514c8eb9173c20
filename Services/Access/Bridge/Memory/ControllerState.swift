import Foundation
import Kernel

/// What a controller is told, whatever its make. A slot is what the make stores a card under: its number, or a user's.
enum ControllerCommand: Codable, Sendable, Equatable {
    case clear
    /// What each slot is to hold.
    case add([String: String])
    case remove([String])
    /// Everybody passes, or cards decide again.
    case setFree(Bool)
    /// It asks at every card, or decides by itself.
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

    /// In `held`: the slot may hold anything.
    static let doubt = "?"
    /// In `held`: the bridge has no record of writing the slot, and empties it when all else is done.
    static let stray = "~"
    /// After so many calls without a confirmation the installer is told.
    static let mostUnanswered = 3
    private static let mostSent = 300
    /// After this time another bridge may have served the controller.
    private static let longestSilence: TimeInterval = 3 * 86_400

    /// The newest version of the list of which the controller has confirmed every command.
    var confirmedVersion: Int64 = 0
    var held: [String: String] = [:]
    /// False while the controller may hold cards that `held` does not name.
    var isKnown = false
    /// Whether cards that should open may be missing from it in numbers.
    var isRefilling = false
    var settled: Settled?
    /// By slot, or by the subject of a command without slots.
    var failures: [String: Failure] = [:]
    private(set) var sent: [NumberedCommand] = []
    /// Answers with commands since the last confirmation.
    var unanswered = 0
    /// Whether the bridge has opened it for everybody; nil in doubt.
    var isFree: Bool? = false
    var isOnline: Bool?
    /// The school's mode.
    var isFire = false
    /// A backlog has told of a fire input, and not yet of its end.
    var hasUntoldFire = false
    /// When a terminal last had fewer users than it had confirmed.
    var miscountedAt: Date?
    /// What an IronLogic controller said of its readers when it last started.
    var readerProtocol: String?
    /// True from a ZKTeco terminal's call in the access-control dialect until one in that of attendance.
    var isInAccessControlMode: Bool?
    /// The last call that brought records of earlier days, or without a time.
    var backlog: Backlog?
    private var serial: String?
    /// To the hour, so that an idle call changes nothing.
    private var calledAt: Date?
    private var lastID: Int?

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
        if silence ?? .infinity > 3600 { calledAt = now }
    }

    /// Has every card written again, without taking any away first.
    mutating func doubtCards() {
        held = held.mapValues { $0 == Self.stray ? $0 : Self.doubt }
        sent.removeAll { !$0.command.slots.isEmpty }
        (settled, isRefilling) = (nil, true)
    }

    mutating func forgetCards() {
        (held, failures, sent, settled, isKnown, isRefilling) = ([:], [:], [], nil, false, false)
    }

    /// Gives a command its number, and puts in doubt what it touches.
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

    /// Takes the controller's word on a command. An unknown number means nothing.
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

    /// The worst that is wrong at present.
    var problem: BridgeProblem? {
        if isInAccessControlMode == true { return .accessControlMode }
        if unanswered >= Self.mostUnanswered { return .noConfirmation }
        if failures.values.contains(where: \.isRemoval) { return .removalsRefused }
        if ControllerCommand.subjects.contains(where: { failures[$0] != nil }) { return .commandRefused }
        if failures.values.contains(where: \.isFull) { return .full }
        return failures.isEmpty ? nil : .additionsRefused
    }

    /// What failed is tried again at once, then after pauses that double. Whatever lets people out or keeps a card out waits least.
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

    /// What the confirmation of an earlier command still proves once a later one is sent; nil if nothing.
    ///
    /// A repeat leaves the earlier one valid, or a controller that confirms one call late would never get on.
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
