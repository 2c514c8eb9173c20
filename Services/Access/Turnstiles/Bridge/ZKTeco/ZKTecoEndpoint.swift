import Foundation
import HTTPTypes
import Hummingbird

/// The paths below `/iclock/` that an attendance terminal calls.
struct ZKTecoEndpoint {
    static let prefix = "/iclock/"
    /// The size limit of an uploaded log: about 100,000 records, which is all that a terminal stores.
    private static let mostLogBytes = 4 << 20
    /// How far beyond the highest user of a list a terminal is searched for users of which there is no record.
    private static let strayMargin = 100

    let bridge: Bridge
    let call: BridgeCall

    func reply() async throws -> BridgeReply {
        let device = try await bridge.signInTerminal(call)
        if isOfAccessControl {
            await noteMode(of: device, isAccessControl: true)
            return try await refusal(.accessControlMode, of: device)
        }
        switch (call.request.method, action) {
        case (.get, "cdata") where call.query("options") != nil:
            await noteMode(of: device, isAccessControl: false)
            return BridgeReply(text: ZKTecoPush.options(for: device, now: call.now))
        case (.post, "cdata") where table == "ATTLOG":
            if bridge.link.lastMemory(of: device)?.state.isInAccessControlMode == true {
                await noteMode(of: device, isAccessControl: false)
            }
            let body = try await bridge.body(of: call, from: device, upTo: Self.mostLogBytes)
            let (translation, count) = ZKTecoPush.attendance(body, from: device)
            try await bridge.publish(translation, from: device, by: CallDeadline(in: Bridge.patience))
            return BridgeReply(text: "OK: \(count)")
        case (.get, "getrequest"):
            return BridgeReply(text: ZKTecoPush.text(of: try await commands(for: device)))
        case (.post, "devicecmd"):
            try await confirm(ZKTecoPush.returns(try await bridge.body(of: call, from: device, upTo: 256 << 10)), of: device)
        case (.post, "cdata") where !ZKTecoPush.unwantedTables.contains(table):
            return try await refusal(.unknownTable, of: device)
        case (.get, "ping"), (.get, "cdata"), (.post, "cdata"), (.post, "fdata"):
            // Names, photographs and biometrics are acknowledged, or they would come again, and never read.
            try await call.discardBody()
        default:
            throw BridgeReply(.notFound)
        }
        return BridgeReply(text: "OK")
    }

    /// The path after `/iclock/`, without the `.aspx` that some firmware adds.
    private var action: Substring { call.path.dropFirst(Self.prefix.count).prefix { $0 != "." } }

    private var table: String { call.query("table")?.uppercased() ?? "" }

    /// Whether only a terminal in access-control mode makes this call.
    private var isOfAccessControl: Bool {
        call.query("DeviceType")?.lowercased() == ZKTecoTerminal.accessControlType || action == "registry" || action == "push"
            || table == "RTLOG" || table == "RTSTATE"
    }

    /// Reports a problem and returns an error reply, which leaves the records in the terminal.
    private func refusal(_ problem: BridgeProblem, of device: BridgedDevice) async throws -> BridgeReply {
        try await call.discardBody()
        await bridge.report(problem, of: device, at: call.now)
        return BridgeReply(.notImplemented)
    }

    /// Stores whether the terminal is in access-control mode, as it polls alike in both modes. Failure is ignored.
    private func noteMode(of device: BridgedDevice, isAccessControl: Bool) async {
        let link = bridge.link
        try? await withDeadline(.seconds(2)) {
            try await link.change(memoryOf: device) { memory in
                // Switching may have erased its users.
                if memory.state.isInAccessControlMode == true, !isAccessControl { memory.state.doubtCards() }
                memory.state.isInAccessControlMode = isAccessControl
            }
        }
    }

    private func commands(for device: BridgedDevice) async throws -> [NumberedCommand] {
        let now = call.now
        let users = ZKTecoPush.userCount(in: call.query("INFO"))
        let (commands, version, problem) = try await change(memoryOf: device) { memory -> ([NumberedCommand], Int64?, BridgeProblem?) in
            memory.state.called(by: device.settings.serial, at: now)
            guard memory.state.isInAccessControlMode != true else { return ([], nil, .accessControlMode) }
            Self.reconsider(&memory, users: users, now: now)
            let planner = CommandPlanner(ZKTecoPush.dialect, for: device, room: ZKTecoPush.commandsInAnswer, now: now)
            return (planner.commands(for: &memory), memory.confirmedVersion(of: device), memory.state.problem)
        }
        await bridge.report(problem, list: version, of: device, at: now)
        return commands
    }

    private func confirm(_ returns: [(id: Int, code: Int)], of device: BridgedDevice) async throws {
        let now = call.now
        let (version, problem) = try await change(memoryOf: device) { memory in
            for (id, code) in returns { memory.state.confirm(id, ZKTecoPush.outcome(of: code, for: memory.state.command(id)), at: now) }
            // Without room nothing is sent, but a list that is complete counts as confirmed.
            _ = CommandPlanner(ZKTecoPush.dialect, for: device, room: 0, now: now).commands(for: &memory)
            return (memory.confirmedVersion(of: device), memory.state.problem)
        }
        await bridge.report(problem, list: version, of: device, at: now)
    }

    /// Marks the terminal's possible stray users for deletion, and has all cards rewritten if users are missing.
    ///
    /// A terminal is never cleared, for that would take its log and its own users too.
    /// Where its contents are not known, every number of the list's range that should be empty is deleted instead.
    private static func reconsider(_ memory: inout ControllerMemory, users: Int?, now: Date) {
        guard memory.list.version > 0 else { return }
        if !memory.state.isKnown, users != 0 {
            let highest = min(100_000, max(0, memory.list.entries.map(\.user).max() ?? 0)) + strayMargin
            for pin in (1...highest).compactMap(ZKTecoTerminal.pin) where memory.state.held[pin] == nil {
                memory.state.held[pin] = ControllerState.stray
            }
        }
        memory.state.isKnown = true
        // Somebody has deleted users at the terminal. Once an hour at most, in case it counts in a way of its own.
        guard let users, users < memory.state.held.count, memory.state.miscountedAt.map({ now > $0 + 3600 }) ?? true,
            users < memory.state.held.values.count(where: { $0 != ControllerState.doubt && $0 != ControllerState.stray })
        else { return }
        memory.state.miscountedAt = now
        memory.state.doubtCards()
    }

    private func change<Result: Sendable>(
        memoryOf device: BridgedDevice, _ change: @escaping @Sendable (inout ControllerMemory) -> Result
    ) async throws -> Result {
        let link = bridge.link
        return try await withDeadline(Bridge.patience) { try await link.change(memoryOf: device, change) }
    }
}
