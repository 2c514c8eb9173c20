import Foundation
import HTTPTypes
import Kernel
import Logging
import RabbitMQ

extension Bridge {
    /// The networks from which a terminal without an address list may call: the bridge's own, or a tunnel into it.
    private static let privateNetworks = ["127.0.0.0/8", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "::1", "fc00::/7"]

    /// Authenticates a device by HTTP Basic, or an IronLogic controller by the key in its URL.
    ///
    /// - Returns: the device, and the access points that sign in through it.
    /// - Throws: ``BridgeReply`` for a caller that is not let in.
    func signIn(_ call: BridgeCall, as make: DeviceMake) async throws -> (device: BridgedDevice, points: [BridgedDevice]) {
        let key = make == .ironLogic ? call.credentialsInAddress : nil
        guard let (user, password) = key ?? call.credentials, !user.isEmpty else { throw await challenge(call, as: make) }
        strangers.signedIn(FailedSignIns.Caller(address: call.address, name: ""))
        // The device's user at the broker ends with its name, and is taken too.
        let name = user.split(separator: ".").last.map(String.init) ?? ""
        let caller = FailedSignIns.Caller(address: call.address, name: Self.isName(name) ? name : "")
        let found = try await devices(.name(caller.name), for: caller, at: call.now)
        let device = found.first { $0.name == name && $0.settings.make == make && $0.settings.server == nil }
        if device == nil { await tell(.unknownCaller, of: caller, as: make, at: call.now) }
        guard let device, device.hasPassword(password) else { throw await refusal(.wrongPassword, of: device, caller) }
        let addresses = device.settings.addresses
        guard addresses.isEmpty || call.comes(from: addresses) else { throw await refusal(.wrongAddress, of: device, caller) }
        failedSignIns.succeeded(caller)
        return (device, found.filter { $0.settings.server == name })
    }

    /// Signs a ZKTeco terminal in. Its serial number is no secret, so its address counts too.
    func signInTerminal(_ call: BridgeCall) async throws -> BridgedDevice {
        let serial = call.query("SN") ?? ""
        let caller = FailedSignIns.Caller(address: call.address, name: Self.isName(serial) ? serial : "")
        let device = try await devices(.serial(caller.name), for: caller, at: call.now).first
        let addresses = device?.settings.addresses ?? []
        // Behind a proxy that nobody has named, the whole world seems to be in the private network.
        let isAllowed = addresses.isEmpty ? !call.isFromUnknownProxy && call.comes(from: Self.privateNetworks) : call.comes(from: addresses)
        if device == nil { await tell(.unknownCaller, of: caller, as: .zkTeco, at: call.now) }
        guard let device, isAllowed else { throw await refusal(.wrongAddress, of: device, caller) }
        failedSignIns.succeeded(caller)
        return device
    }

    private func devices(_ lookup: BridgedDevice.Lookup, for caller: FailedSignIns.Caller, at now: Date) async throws -> [BridgedDevice] {
        guard failedSignIns.mayTry(caller, at: now) else { throw BridgeReply(.tooManyRequests) }
        return caller.name.isEmpty ? [] : try await link.devices(lookup)
    }

    private func refusal(_ reason: RefusedCall.Reason, of device: BridgedDevice?, _ caller: FailedSignIns.Caller) async -> BridgeReply {
        failedSignIns.failed(caller)
        if let device { await note(RefusedCall(reason: reason, address: caller.address), as: device.settings.make, of: device) }
        return BridgeReply(reason == .wrongPassword ? .unauthorized : .forbidden)
    }

    /// Returns the 401 reply that asks for a password. Controllers behind one address are told apart by serial number.
    private func challenge(_ call: BridgeCall, as make: DeviceMake) async -> BridgeReply {
        let body = make == .ironLogic ? try? await call.body(upTo: 16 << 10) : nil
        let serial = body.flatMap(Lenient<IronLogicCall.Wire>.read)?.sn?.text ?? ""
        let caller = FailedSignIns.Caller(address: call.address, name: Self.isName(serial) ? serial : "")
        if strangers.challenge(caller) { await tell(.noPassword, of: caller, as: make, at: call.now) }
        return BridgeReply(.unauthorized)
    }

    /// Reports a refused call that names no known device, at most once a minute for each caller.
    private func tell(_ reason: RefusedCall.Reason, of caller: FailedSignIns.Caller, as make: DeviceMake, at now: Date) async {
        guard strangers.claim(caller, at: now) else { return }
        let ending = String(caller.name.suffix(3))
        let refused = RefusedCall(reason: reason, address: caller.address, nameEnding: ending, name: caller.name)
        await note(refused, as: make, of: nil)
    }

    /// Logs a refused call and records it for the installer, waiting at most a second for the write.
    private func note(_ refused: RefusedCall, as make: DeviceMake, of device: BridgedDevice?) async {
        let name = device?.name ?? "…" + refused.nameEnding
        logger.warning(
            "a call was turned away",
            metadata: ["make": "\(make.rawValue)", "device": "\(name)", "fault": "\(refused.reason)", "from": "\(refused.address)"])
        let noting = Task { try await withDeadline(Self.patience) { try await link.note(refused, as: make, of: device) } }
        try? await withDeadline(.seconds(1)) { try await noting.value }
    }

    /// Whether a text can be a device's name or serial number.
    private static func isName(_ text: String) -> Bool {
        text.utf8.count <= 41 && text.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-" || $0 == "_") }
    }
}

extension BridgedDevice {
    func hasPassword(_ password: String) -> Bool {
        guard let stored = Data(base64Encoded: passwordHash), stored.count > 4 else { return false }
        return PasswordHash.make(password, salt: Array(stored.prefix(4))) == passwordHash
    }
}
