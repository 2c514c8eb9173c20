import Foundation
import Messaging
import Postgres

/// A gate's status is a sign of life, confirms its list, may start fire mode, and is answered with the school's mode.
enum WhenStatusArrives {
    /// Returns the consumer of statuses, with its own queue so that a fire input does not wait behind readings.
    static func hearing(replies: ModeReplies.Owed) -> Hearing {
        Hearing(
            queue: "access.status", exchange: .edge, order: .single,
            [.raw(routingKey: "device.*.status") { messages, tx, _ in try react(to: messages, replies: replies, in: tx) }])
    }

    static func react(to messages: [RawMessage], replies: ModeReplies.Owed, in tx: borrowing Transaction) throws {
        let names = messages.map { Device.name(inKey: $0.routingKey) }
        let devices = try Device.named(Set(names), in: tx)
        let all = zip(names, messages).compactMap { name, message in
            devices[name].flatMap {
                $0.isEnded ? nil : (device: $0, at: message.receivedAt, body: message.body, read: ReadStatus(message.body))
            }
        }
        for one in all where one.device.settings.make != .own {
            try one.read.status.refusedCall?.note(for: [one.device], at: one.at, in: tx)
        }
        let heard = all.filter { $0.device.settings.make == .own || $0.read.status.refusedCall == nil }
        guard let last = heard.last else { return }
        try DueLists.hear(heard.map { ($0.device, $0.read.status.list) }, at: last.at, in: tx)
        for one in heard {
            if let fire = one.read.status.fire { try FireMode.heard(fire, from: one.device, at: one.at, in: tx) }
            if one.read.status.readerProtocol == "wiegand" { try narrowToWiegand(one.device, in: tx) }
        }
        try DeviceMessage.note(
            heard.map { DeviceMessage(device: $0.device.name, kind: .status, receivedAt: $0.at, body: $0.body, fault: $0.read.fault) },
            in: tx)
        try Device.noteSeen(heard.map { ($0.device.id, $0.at, nil) }, withClocks: false, in: tx)
        let gates = heard.map(\.device)
        tx.afterCommit { replies.add(gates) }
    }

    /// Sets an IronLogic device's card width to 24 bits, since in Wiegand mode it compares three bytes.
    ///
    /// A reversed number cannot be cut, so a width chosen for it stays.
    /// A locked row is skipped: the next status says the same.
    private static func narrowToWiegand(_ device: Device, in tx: borrowing Transaction) throws {
        let cards = device.settings.cards
        guard device.settings.make == .ironLogic, cards.bits != 24, !cards.isReversed || cards.bits == nil else { return }
        try tx.execute(
            """
            update device set settings = jsonb_set(settings, '{cards,bits}', '24')
            where id = (select id from device where id = \(device.id) and version = \(device.version) for no key update skip locked)
            """)
        ListSenders.wake(after: tx)
    }
}

/// As much of a status as can be read: a wrong field must not hide the fire input beside it.
struct ReadStatus: Sendable, Equatable {
    private(set) var status = GateStatus()
    private(set) var fault: DeviceMessage.Fault?

    init(_ body: [UInt8]) {
        guard body.count <= MessageLimits.mostBytes else {
            fault = .tooLarge
            return
        }
        if let read = try? JSONDecoder().decode(Self.self, from: Data(body)) { self = read } else { fault = .notJSON }
    }
}

extension ReadStatus: Decodable {
    private enum Field: String, CodingKey { case list, fire, problem, readerProtocol, deviceType, refusedCall }

    init(from decoder: any Decoder) throws {
        let fields = try decoder.container(keyedBy: Field.self)
        var isWrong = false
        func value<Value: Decodable>(of field: Field) -> Value? {
            do { return try fields.decodeIfPresent(Value.self, forKey: field) } catch {
                isWrong = true
                return nil
            }
        }
        status = GateStatus(list: value(of: .list), fire: value(of: .fire), problem: value(of: .problem))
        fault = isWrong ? .wrongFields : status.problem?.isEmpty == false ? .reportsProblem : nil
        // These are the bridge's. Another device may have fields of the same names for itself, so a wrong one is no fault.
        status.readerProtocol = value(of: .readerProtocol)
        status.deviceType = value(of: .deviceType)
        status.refusedCall = value(of: .refusedCall)
        if fault == .reportsProblem, status.deviceType == ZKTecoTerminal.accessControlType { fault = .accessControlMode }
    }
}
