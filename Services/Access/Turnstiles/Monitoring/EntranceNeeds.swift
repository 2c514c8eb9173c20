import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Access's lines of what a school still needs: cards, and a gate that speaks to us.
enum EntranceNeeds {
    static func page(for visit: Visit, _ database: Database) async throws -> SchoolNeeds {
        try await SchoolNeeds(for: visit, database) { school, tx in
            var needs: [(kind: SchoolNeeds.Kind, gap: SchoolNeeds.Gap?)] = []
            let hasGates: Bool = school.has(module: "entrance")
            if hasGates || school.has(module: "canteen") { try needs.append((.cards, cards(school.id, visit, in: tx))) }
            if hasGates { try needs.append((.gate, gate(school.id, visit, in: tx))) }
            return needs
        }
    }

    private static func cards(_ school: UUID, _ visit: Visit, in tx: borrowing Transaction) throws -> SchoolNeeds.Gap? {
        let pupils: [FindCards.Holder] = try FindCards(school: school).pupils(in: tx)
        guard !pupils.isEmpty else { return .init(visit.tr("After the list of pupils.")) }
        let without: Int = pupils.count(where: \.hasNone)
        guard without > 0 else { return nil }
        return .init(
            visit.tr("Pupils without a card: %@.", without),
            at: Routes.address("/access/schools/{school}/card-row", school), needing: .manageCards)
    }

    private static func gate(_ school: UUID, _ visit: Visit, in tx: borrowing Transaction) throws -> SchoolNeeds.Gap? {
        let devices: [UUID: DeviceHealth] = try DeviceHealth.all(of: school, at: visit.now, in: tx)
        let silent: Int = devices.values.count(where: \.isSilent)
        let missing: String
        if devices.isEmpty {
            missing = visit.tr("Register a turnstile or a reader.")
        } else if devices.values.allSatisfy({ $0.heardAt == nil }) {
            missing = visit.tr("No device has sent anything yet.")
        } else if silent > 0 {
            missing = visit.tr("Devices that have fallen silent: %@.", silent)
        } else {
            return nil
        }
        return .init(missing, at: Routes.address("/access/schools/{school}/devices", school), needing: .manageDevices)
    }
}
