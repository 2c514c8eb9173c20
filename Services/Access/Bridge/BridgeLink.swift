import Foundation

/// What the bridge needs of the rest of the system. Inside Access the database gives it (`HostedLink`); beside the gates a file and the
/// broker do (`StandaloneLink`).
protocol BridgeLink: Sendable {
    /// What each device's status last said.
    var statuses: SentStatuses { get }

    /// The devices in service that a caller may be.
    func devices(_ lookup: BridgedDevice.Lookup) async throws -> [BridgedDevice]

    /// Returns when the broker has confirmed every message.
    func publish(_ messages: [EdgeMessage], from device: BridgedDevice) async throws

    /// Asks Access. The caller bounds the wait.
    func ask(_ question: GateQuestion, at device: BridgedDevice) async throws -> GateAnswer

    /// Changes a device's memory, one caller at a time, and returns when it is stored. It holds the newest list and mode that are known.
    func change<Result: Sendable>(
        memoryOf device: BridgedDevice, _ change: @escaping @Sendable (inout ControllerMemory) -> Result
    ) async throws -> Result

    /// The memory as this process last saw it, without waiting for anything.
    func lastMemory(of device: BridgedDevice) -> ControllerMemory?

    /// Tells the installer that a call was turned away. Without a device it may be any of that make.
    func note(_ refused: RefusedCall, as make: DeviceMake, of device: BridgedDevice?) async throws
}
