import Foundation
import HTTPTypes
import Kernel
import Logging

/// `POST /ironlogic`: one call of WEB-JSON.
///
/// A controller takes an error for a server that is down, and then decides by its stored cards. So a failure of the broker or the
/// database only leaves out of the answer what depends on it.
struct IronLogicEndpoint {
    let bridge: Bridge
    let call: BridgeCall

    private static let mostBytes = 256 << 10

    /// The result of applying a call to the controller's memory: the commands to send and the status to report.
    private struct Turn: Sendable {
        let commands: [NumberedCommand]
        let isOnline: Bool
        let tellsFire: Bool
        let isBusy: Bool
        let version: Int64?
        let problem: BridgeProblem?
        let readerProtocol: String?
    }

    func reply() async throws -> BridgeReply {
        let device = try await bridge.signIn(call, as: .ironLogic).device
        let wire = try await bridge.json(IronLogicCall.Wire.self, of: call, from: device, upTo: Self.mostBytes)
        let said = IronLogicCall(wire, from: device, now: call.now)
        bridge.strangers.signedIn(FailedSignIns.Caller(address: call.address, name: said.serial ?? ""))
        let deadline = said.questions.isEmpty ? CallDeadline(in: Bridge.patience) : call.answerDeadline
        var answer = IronLogicAnswer()
        for question in said.questions { answer.grant(try await grants(question, at: device), to: question.id) }

        // The replies to the events count against the room, though what they say is not known yet.
        var longest = answer
        for events in said.events { longest.acknowledge(events.count, to: events.id) }
        async let remembered = said.needsMemory ? takeTurn(said, of: device, room: longest.room, by: deadline) : nil
        let input = said.fire == .on ? [EdgeMessage.status(GateStatus(fire: true))] : []
        let isPublished = await succeeds(device) { try await bridge.publish(said.translation, with: input, from: device, by: deadline) }
        let turn = await remembered
        // Only the memory knows of a fire input in a backlog.
        let isTaken = isPublished && (turn != nil || said.fire != .wasOn)
        for events in said.events { answer.acknowledge(isTaken ? events.count : 0, to: events.id) }
        if let id = said.activation { answer.activate(online: turn?.isOnline ?? device.settings.asksOnline, to: id) }
        if let turn {
            for command in turn.commands { answer.add(command) }
            if turn.tellsFire { await tellFire(of: device, by: deadline) }
            await bridge.report(turn.problem, list: turn.version, readerProtocol: turn.readerProtocol, of: device, at: call.now)
        }
        let interval = turn?.isBusy == true ? 1 : device.settings.pollSeconds
        return BridgeReply(json: answer.json(clock: WallClock(bridge.clock(), in: device.zone), interval: interval))
    }

    /// Whether a card may pass. If Access does not answer, exit is allowed and entry follows the last allow-list.
    private func grants(_ question: IronLogicCall.Question, at device: BridgedDevice) async throws -> Bool {
        let form = CardNumber.Notation.hex12.rawValue
        if let answer = await bridge.answer(
            card: question.card ?? "?", form: form, direction: question.direction, at: device, by: call.answerDeadline)
        {
            return answer.allow
        }
        guard device.direction ?? question.direction == .entered, question.direction != .left else { return true }
        let memory = bridge.link.lastMemory(of: device)
        if memory?.state.isFire == true { return true }
        guard device.settings.keepsList else { return false }
        // The controller has the list, and this process has not seen it.
        guard let list = memory?.list, list.version > 0 else { throw BridgeReply(.serviceUnavailable) }
        return IronLogicAnswer.opens(question.card ?? "", by: list, on: device.zone.day(of: call.now))
    }

    /// Applies a call to the controller's memory and plans the commands; nil if the memory cannot be reached.
    private func takeTurn(_ said: IronLogicCall, of device: BridgedDevice, room: Int, by deadline: CallDeadline) async -> Turn? {
        let link = bridge.link
        let now = call.now
        var turn: Turn?
        await succeeds(device) {
            turn = try await deadline.wait {
                try await link.change(memoryOf: device) { Self.turn(said, of: device, &$0, room: room, now: now) }
            }
        }
        return turn
    }

    private static func turn(_ said: IronLogicCall, of device: BridgedDevice, _ memory: inout ControllerMemory, room: Int, now: Date)
        -> Turn
    {
        for confirmation in said.confirmations { memory.state.confirm(confirmation.id, confirmation.isDone ? .done : .failed, at: now) }
        memory.state.called(by: said.serial, at: now)
        if said.hasStarted { memory.state.readerProtocol = said.readerProtocol }
        if said.hasStartedInactive, !memory.state.held.isEmpty { memory.state.doubtCards() }
        if memory.state.isFree == true, let mode = said.mode, mode != IronLogicAnswer.freeMode { memory.state.isFree = nil }
        if let fire = said.fire { memory.state.hasUntoldFire = fire == .wasOn }
        let isOnline = CommandPlanner.wantsOnline(device, memory)
        // A controller that does not get this `set_active` asks for it again.
        if said.activation != nil { memory.state.isOnline = isOnline }
        let dialect = IronLogicAnswer.dialect(for: device.settings.cards)
        let commands = CommandPlanner(dialect, for: device, room: room, now: now).commands(for: &memory)
        let problem = memory.state.problem
        return Turn(
            commands: commands, isOnline: isOnline, tellsFire: said.hasPinged && memory.state.hasUntoldFire,
            isBusy: !commands.isEmpty && problem != .noConfirmation, version: memory.confirmedVersion(of: device), problem: problem,
            readerProtocol: memory.state.readerProtocol)
    }

    /// Publishes a fire status for a fire input that is still on at the end of a backlog.
    private func tellFire(of device: BridgedDevice, by deadline: CallDeadline) async {
        let link = bridge.link
        await succeeds(device) {
            try await deadline.wait {
                try await link.publish([.status(GateStatus(fire: true))], from: device)
                try await link.change(memoryOf: device) { $0.state.hasUntoldFire = false }
            }
        }
    }

    @discardableResult
    private func succeeds(_ device: BridgedDevice, _ work: () async throws -> Void) async -> Bool {
        do {
            try await work()
            return true
        } catch {
            bridge.logger.warning(
                "a controller's call is answered in part; it calls again", metadata: ["device": "\(device.name)", "error": "\(error)"])
            return false
        }
    }
}
