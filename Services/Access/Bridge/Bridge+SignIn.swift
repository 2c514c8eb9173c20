import Foundation
import HTTPTypes
import Kernel
import RabbitMQ

extension Bridge {
    /// From where a terminal without a list of addresses may call: the bridge's own network, or a tunnel into it.
    private static let privateNetworks = ["127.0.0.0/8", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "::1", "fc00::/7"]

    /// Signs a device in by HTTP Basic.
    ///
    /// - Returns: it, and the access points that sign in through it.
    /// - Throws: ``BridgeReply`` for whoever is not let in.
    func signIn(_ call: BridgeCall, as make: DeviceMake) async throws -> (device: BridgedDevice, points: [BridgedDevice]) {
        guard let (user, password) = call.credentials else { throw BridgeReply(.unauthorized) }
        // The device's user at the broker ends with its name, and is taken too.
        let name = user.split(separator: ".").last.map(String.init) ?? ""
        let caller = FailedSignIns.Caller(address: call.address, name: Self.isName(name) ? name : "")
        let found = try await devices(.name(caller.name), for: caller, at: call.now)
        let device = found.first { $0.name == name && $0.settings.make == make && $0.settings.server == nil }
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
        guard let device, isAllowed else { throw await refusal(.wrongAddress, of: device, caller) }
        failedSignIns.succeeded(caller)
        return device
    }

    private func devices(_ lookup: BridgedDevice.Lookup, for caller: FailedSignIns.Caller, at now: Date) async throws -> [BridgedDevice] {
        guard failedSignIns.mayTry(caller, at: now) else { throw BridgeReply(.tooManyRequests) }
        return caller.name.isEmpty ? [] : try await link.devices(lookup)
    }

    private func refusal(_ fault: DeviceMessage.Fault, of device: BridgedDevice?, _ caller: FailedSignIns.Caller) async -> BridgeReply {
        failedSignIns.failed(caller)
        if let device { try? await withDeadline(.seconds(1)) { try await link.noteRefusal(fault, of: device, from: caller.address) } }
        return BridgeReply(fault == .wrongPassword ? .unauthorized : .forbidden)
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
