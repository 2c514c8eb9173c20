import Foundation
import Postgres
import Web

/// Where a reader is no longer reached: an address from which letters came back, and devices whose push subscription is gone.
struct Unreached: Sendable {
    var address: ReturnedAddresses.Stopped?
    /// The names of the devices whose subscription is gone.
    var devices: [String] = []

    static func of(_ person: UUID, in tx: borrowing Transaction) throws -> Unreached {
        let rows = try tx.rows(
            """
            select false as is_device, address, reason, stopped_at from (\(ReturnedAddresses.stoppedRows(of: [person]))) as stopped
            union all
            select true, name, '', max(gone_at) from push_device where person_id = \(person) and gone_at is not null group by name
            order by stopped_at
            """, as: Bool.self, String.self, String.self, Date.self)
        return rows.reduce(into: Unreached()) { found, row in
            let (isDevice, name, reason, since) = row
            if isDevice { found.devices.append(name) } else { found.address = .init(address: name, reason: reason, since: since) }
        }
    }

    func linesOfDevices(_ visit: Visit) -> [WaitsForReader] {
        devices.map { name in
            WaitsForReader(
                text: visit.tr("Notifications no longer reach one of your devices: %@.", name.isEmpty ? visit.tr("A browser") : name),
                action: visit.tr("Look what to do"), address: "/notifier/subscription")
        }
    }
}
