import Foundation
import Kernel
import Postgres
import Web

/// The partial `early-leave/enforcement`: how far a school's gates keep to the early-leave rule.
struct Enforcement: Encodable, Sendable, Equatable {
    /// Which ways out do not check permissions; nil when all do.
    let warning: String?

    init(at school: UUID, for visit: Visit, in tx: borrowing Transaction) throws {
        let exits = try Device.gates(of: school, in: tx).filter { $0.direction != .entered }
        if exits.contains(where: \.settings.asksOnline) {
            warning = Device.places(of: exits.filter { !$0.settings.asksOnline }).map {
                visit.tr("These gates let a child out without a permission: %@.", $0)
            }
        } else {
            warning =
                Device.places(of: exits).map {
                    visit.tr("No gate of the school checks permissions: %@. Only the guard can stop a child.", $0)
                }
                ?? visit.tr("The school has no gate that checks permissions. Only the guard can stop a child.")
        }
    }
}
