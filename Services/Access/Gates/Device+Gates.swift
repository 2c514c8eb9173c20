import Foundation
import Postgres

extension Device {
    /// A school's hardware that is in service.
    static func gates(of school: UUID, in tx: borrowing Transaction) throws -> [Device] {
        try all(of: school, in: tx).filter { !$0.isEnded }
    }

    /// Where some devices stand, each place once; nil for none.
    static func places(of devices: [Device]) -> String? {
        devices.isEmpty ? nil : Set(devices.map(\.place)).sorted().map { "«\($0)»" }.joined(separator: ", ")
    }
}
