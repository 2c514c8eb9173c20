import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A child who has left its school, on the family's home page, with what the reader may still open.
struct LeaverView: Encodable, Sendable {
    struct Link: Encodable, Sendable {
        let title: String
        let address: String
    }

    let id: UUID
    let name: String
    let accent: String
    let links: [Link]

    /// - Parameter family: the reader's children.
    static func all(of family: [ChildRecord], for visit: Visit, in tx: borrowing Transaction) throws -> [LeaverView] {
        // Whoever has had no class has not come yet.
        try family.filter { $0.hasLeft && $0.classID != nil }.map { child in
            let powers = try Directory.powers(of: visit.viewer, about: [child.id], at: visit.now, on: visit.today, in: tx)
            let id = child.id
            let modules: ConnectedModules = ConnectedModules(try Directory.school(child.schoolID, in: tx)?.modules ?? [])
            let hasWallet: Bool = modules.has(.wallet)
            let pages: [(isOpen: Bool, title: String, address: String)] = [
                (
                    modules.has(.gradebook) && powers.may(.seeMarks, id), visit.tr("Marks"),
                    Routes.address("/journal/children/{child}/results", id)
                ),
                (
                    powers.may(.seeMarks, id), visit.tr("Documents for the new school"),
                    Routes.address("/journal/children/{child}/leaving", id)
                ),
                (
                    hasWallet && powers.may(.seeMoney, id), visit.tr("Account statement"),
                    Routes.address("/ledger/children/{child}/statement", id)
                ),
                (
                    hasWallet && powers.may(.takeMoneyOut, id), visit.tr("Get the balance refunded"),
                    Routes.address("/ledger/children/{child}/cash-outs", id)
                ),
                (
                    powers.may(.askTransfer, id), visit.tr("Transfer to another school"),
                    Routes.address("/identity/children/{child}/transfer", id)
                ),
            ]
            return LeaverView(
                id: id, name: child.name?.given ?? child.pupilCode, accent: child.accent.rawValue,
                links: pages.filter(\.isOpen).map { Link(title: $0.title, address: $0.address) })
        }
    }
}
