import Kernel

/// A controller, terminal or access point as the bridge knows it.
struct BridgedDevice: Sendable, Equatable {
    enum Lookup: Sendable, Equatable {
        /// The device of this name, with the access points that sign in through it.
        case name(String)
        /// The ZKTeco terminal with this serial number.
        case serial(String)

        func matches(_ device: BridgedDevice) -> Bool {
            switch self {
            case .name(let name): device.name == name || device.settings.server == name
            case .serial(let serial): device.settings.make == .zkTeco && device.settings.serial == serial
            }
        }
    }

    let name: String
    /// The hash of the device's password, in the broker's format.
    let passwordHash: String
    let settings: DeviceSettings
    /// The direction of a one-way device; nil if people pass it both ways.
    let direction: Direction?
    /// The time zone of the device's school.
    let zone: SchoolZone
}
