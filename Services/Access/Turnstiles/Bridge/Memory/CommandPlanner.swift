import Foundation
import Kernel

/// Chooses the commands of one answer: the difference between the list and what a controller holds, the most urgent first.
///
/// The order is fire mode, removals, new cards, cards in doubt, strays. So a blocked card waits for one call while thousands are loading.
struct CommandPlanner {
    /// How a make of device stores cards, and how large its commands are.
    struct Dialect: Sendable {
        /// Returns the key under which the device stores a card, and the value stored there.
        let slot: @Sendable (_ user: Int, _ number: UInt64) -> (slot: String, content: String)?
        /// Whether the make understands `clear`, `setFree` and `setOnline`, and takes many cards in one command.
        let isController: Bool
        /// The room in an answer taken by one command, and below by one added or removed card.
        let commandSize: Int
        let additionSize: Int
        let removalSize: Int
    }

    /// The number of failed removals of a card after which the controller is cleared and refilled.
    private static let mostRemovalFailures = 5
    /// How many cards can be removed and rewritten in another form within one answer.
    private static let mostReplacedAtOnce = 20

    let dialect: Dialect
    let device: BridgedDevice
    let now: Date
    /// The room left in the answer, in the units of the dialect's sizes.
    var room: Int
    private var commands: [NumberedCommand] = []

    init(_ dialect: Dialect, for device: BridgedDevice, room: Int, now: Date) {
        self.dialect = dialect
        self.device = device
        self.room = room
        self.now = now
    }

    /// Whether a controller should ask the server at every card.
    ///
    /// It also does while its cards are being written, so that nobody has to wait for a card to load.
    static func wantsOnline(_ device: BridgedDevice, _ memory: ControllerMemory) -> Bool {
        device.settings.asksOnline || memory.list.version > 0 && (memory.state.isRefilling || !memory.state.isKnown)
    }

    consuming func commands(for memory: inout ControllerMemory) -> [NumberedCommand] {
        if dialect.isController {
            set(.setFree(memory.state.isFire), isDone: memory.state.isFree == memory.state.isFire, &memory.state)
            if memory.state.failures.values.contains(where: { $0.isRemoval && $0.count >= Self.mostRemovalFailures }) {
                memory.state.isKnown = false
            }
        }
        let work = compare(&memory)
        if dialect.isController {
            let isOnline = Self.wantsOnline(device, memory)
            set(.setOnline(isOnline), isDone: memory.state.isOnline == isOnline, &memory.state)
        }
        if let work { write(work, &memory.state) }
        memory.state.unanswered = commands.isEmpty ? 0 : min(memory.state.unanswered + 1, ControllerState.mostUnanswered)
        return commands
    }

    /// Returns what each slot should hold; nil without a list, or if the controller has confirmed exactly that.
    ///
    /// In the latter case the list's version is marked as confirmed.
    private func compare(_ memory: inout ControllerMemory) -> [String: String]? {
        guard memory.list.version > 0 else { return nil }
        let settled = ControllerState.Settled(stamp: memory.list.stamp, day: device.zone.day(of: now))
        if memory.state.settled != settled || !memory.state.isKnown {
            let slots = memory.list.cards(on: settled.day).compactMap { dialect.slot($0.user, $0.number) }
            let wanted = Dictionary(slots.map { ($0.slot, $0.content) }, uniquingKeysWith: min)
            guard memory.state.isKnown, memory.state.held == wanted else {
                memory.state.settled = nil
                let kept = wanted.keys.count { memory.state.held[$0] != nil }
                if min(wanted.count, memory.state.held.count) - kept > Self.mostReplacedAtOnce { memory.state.isRefilling = true }
                return wanted
            }
            (memory.state.settled, memory.state.isRefilling) = (settled, false)
            memory.state.failures = memory.state.failures.filter { ControllerCommand.subjects.contains($0.key) }
        }
        memory.state.confirmedVersion = memory.list.version
        return nil
    }

    private mutating func write(_ wanted: [String: String], _ state: inout ControllerState) {
        let isCleared = dialect.isController && !state.isKnown && set(.clear, isDone: false, &state)
        let held = state.held
        let surplus = isCleared ? [] : held.keys.filter { wanted[$0] == nil }.sorted()
        let missing = wanted.filter { held[$0.key] != $0.value }.keys.sorted()
        pack(surplus.filter { held[$0] != ControllerState.stray }, adding: nil, &state)
        pack(missing.filter { held[$0] == nil } + missing.filter { held[$0] != nil }, adding: wanted, &state)
        pack(surplus.filter { held[$0] == ControllerState.stray }, adding: nil, &state)
    }

    /// Adds a command without slots to the answer if it is needed, due and fits; returns whether it was added.
    @discardableResult
    private mutating func set(_ command: ControllerCommand, isDone: Bool, _ state: inout ControllerState) -> Bool {
        let failure = state.failures[command.subject ?? ""]
        if isDone, failure != nil { state.failures[command.subject ?? ""] = nil }
        guard !isDone, failure?.retryAt ?? now <= now, room >= dialect.commandSize else { return false }
        room -= dialect.commandSize
        commands.append(state.send(command))
        return true
    }

    /// Sends as many of the slots as there is room for. One that has failed goes alone, so that it holds up no other.
    ///
    /// - Parameters:
    ///   - slots: the most urgent first.
    ///   - wanted: what they are to hold; nil empties them.
    ///   - state: notes what is sent.
    private mutating func pack(_ slots: [String], adding wanted: [String: String]?, _ state: inout ControllerState) {
        let failures = state.failures.filter { $0.value.isRemoval == (wanted == nil) }
        let size = wanted == nil ? dialect.removalSize : dialect.additionSize
        let fresh = slots.filter { failures[$0] == nil }
        let due = slots.filter { failures[$0].map { $0.retryAt <= now } ?? false }
        let groups = dialect.isController ? [fresh] + due.prefix(room).map { [$0] } : (fresh + due).prefix(room).map { [$0] }
        for group in groups {
            let fitting = Array(group.prefix(max(0, room - dialect.commandSize) / size))
            guard !fitting.isEmpty else { continue }
            room -= dialect.commandSize + fitting.count * size
            let contents = wanted.map { wanted in Dictionary(uniqueKeysWithValues: fitting.map { ($0, wanted[$0] ?? "") }) }
            commands.append(state.send(contents.map(ControllerCommand.add) ?? .remove(fitting)))
        }
    }
}
