import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Web

/// The page of a school's turnstiles and terminals with their health, and a form to register a new one.
struct DevicesPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let name: String
        let place: String
        /// Nil at a school with one building.
        let building: String?
        let seen: String
        let clock: String?
        /// The confirmation dialog for retiring the device, which cannot be undone.
        let retire: Confirmation
        let address: String
        /// The device's problems that need the operator's attention.
        let warnings: [Tag]
    }

    /// A link to the registration form for one make.
    struct Make: Encodable, Sendable, Equatable {
        let title: String
        let address: String
        let isCurrent: Bool
    }

    /// The device that has just been registered.
    struct Registered: Encodable, Sendable, Equatable {
        let address: String
        let connection: Connection
    }

    static let template = "devices/show"
    let title: String
    let section = "devices"
    let address: String
    let devices: [Row]
    let isEmpty: Bool
    let nothing: StateBlock
    let fields: [Field]
    /// The URL of the card import; nil for a viewer who may not manage cards.
    let cards: String?
    /// The URL for importing terminals' stored logs; `users` is that for importing their users.
    let logs: String
    let users: String
    /// The URL of the setting for how long visitors' records are stored.
    let visitorTerm: String
    /// The new device's credentials, shown once, right after registering.
    let credentials: RegisterDevice.Credentials?
    let registered: Registered?
    let makes: [Make]
    /// The make that the registration form is for.
    let make: String
    let settings: DeviceInputs.Shown
}

extension DevicesPage {
    init(for visit: Visit, _ desk: DeviceDesk, errors: FieldErrors = FieldErrors(), credentials: RegisterDevice.Credentials? = nil)
        async throws
    {
        let school = try visit.uuid("school")
        let now = visit.now
        let form = try await FormRenderer(for: visit, errors: errors)
        let (all, health, mayLoadCards, record) = try await desk.database.read { tx in
            (
                try Device.all(of: school, in: tx), try DeviceHealth.all(of: school, at: now, in: tx),
                try Directory.schools(of: visit.viewer, .manageCards, in: tx).contains { $0.id == school },
                try Directory.school(school, in: tx)
            )
        }
        let devices = all.filter { !$0.isEnded }
        title = visit.tr("Devices")
        address = Routes.address("/access/schools/{school}/devices", school)
        let rows = devices.map { device in
            Row(
                name: device.ownName, place: device.place,
                building: record.flatMap { $0.nameOfBuilding($0.buildingID(named: device.buildingID)) },
                seen: visit.lastHeard(health[device.id]), clock: visit.clock(of: device),
                retire: visit.retirement(of: device), address: Routes.address("/access/devices/{device}", device.id),
                warnings: visit.warnings(about: device, health[device.id], among: all))
        }
        self.devices = rows.filter { !$0.warnings.isEmpty } + rows.filter(\.warnings.isEmpty)
        isEmpty = devices.isEmpty
        nothing = .empty(visit.tr("No device yet."), visit.tr("Register one, and it gets a password of its own."))
        let chosen = (form.reader ?? visit.queryReader)[DeviceDesk.inputs.make] ?? .own
        makes = DeviceMake.allCases.map { make in
            let address = Routes.address("/access/schools/{school}/devices", school, query: ["make": make.rawValue])
            return Make(title: visit.title(of: make), address: address + "#new", isCurrent: make == chosen)
        }
        make = chosen.rawValue
        settings = DeviceDesk.inputs.shown(nil, of: chosen, among: all, at: record, in: form)
        fields = settings.fields
        cards = mayLoadCards ? ListDoor.cards.address(of: school) : nil
        logs = ListDoor.terminalLogs.address(of: school)
        users = ListDoor.terminalUsers.address(of: school)
        visitorTerm = Routes.address("/access/schools/{school}/visitor-term", school)
        self.credentials = credentials
        registered = devices.first { $0.id == credentials?.deviceID }.map { device in
            Registered(
                address: Routes.address("/access/devices/{device}", device.id),
                connection: Connection(of: device, password: credentials?.password, desk.addresses, desk.broker, visit))
        }
    }
}
