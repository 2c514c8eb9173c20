import Foundation

/// The bridge's access to devices, their stored state and the broker.
///
/// `HostedLink` implements it inside Access with the database;
/// `StandaloneLink` at the school with a file and the broker.
protocol BridgeLink: Sendable {
    /// The status last sent for each device.
    var statuses: SentStatuses { get }

    /// Returns the devices in service that match a caller's name or serial number.
    func devices(_ lookup: BridgedDevice.Lookup) async throws -> [BridgedDevice]

    /// Publishes messages in a device's name, and returns when the broker has confirmed every one.
    func publish(_ messages: [EdgeMessage], from device: BridgedDevice) async throws

    /// Asks Access whether a card may pass. The caller sets the timeout.
    func ask(_ question: GateQuestion, at device: BridgedDevice) async throws -> GateAnswer

    /// Changes a device's memory, one caller at a time, and returns when it is stored.
    ///
    /// The memory passed to `change` holds the newest known allow-list and fire mode.
    func change<Result: Sendable>(
        memoryOf device: BridgedDevice, _ change: @escaping @Sendable (inout ControllerMemory) -> Result
    ) async throws -> Result

    /// The memory as this process last saw it, without waiting for anything.
    func lastMemory(of device: BridgedDevice) -> ControllerMemory?

    /// Records a refused call for the installer. If `device` is nil, it is recorded for every device of the make.
    func note(_ refused: RefusedCall, as make: DeviceMake, of device: BridgedDevice?) async throws
}
