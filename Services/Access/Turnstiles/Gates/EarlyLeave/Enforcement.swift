import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The partial `early-leave/enforcement`: how far a school's gates keep to the early-leave rule.
struct Enforcement: Encodable, Sendable, Equatable {
    /// Which ways out do not check permissions; nil when all do.
    let warning: String?
    /// Which classes the rule cannot hold, because no timetable says when their lessons end (BS-3); nil for none.
    let withoutTimetable: String?

    /// - Parameter concerns: whether the page is about a class, and the rule covers it.
    init(at school: UUID, for visit: Visit, in tx: borrowing Transaction, concerns: (ClassRecord) -> Bool) throws {
        let unlisted: Set<UUID> = try Directory.schoolDays(of: school, in: tx).classesWithoutTimetable(on: visit.today)
        let classes: [ClassRecord] = unlisted.isEmpty ? [] : try Directory.classes(unlisted.sorted(), in: tx)
        let names: String = classes.filter { !$0.hasEnded && concerns($0) }.map(\.name).sorted().map(\.description).joined(separator: ", ")
        withoutTimetable =
            names.isEmpty ? nil : visit.tr("No timetable says when lessons end, so the gates hold nobody during them in: %@.", names)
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
