import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The people behind a list of sales: pupils, and the school's staff.
enum BuyerNames {
    static func of(_ people: [UUID], at school: UUID, in tx: borrowing Transaction) throws -> [UUID: ChildRecord] {
        guard !people.isEmpty else { return [:] }
        let pupils: [ChildRecord] = try Directory.children(Array(Set(people)), in: tx)
        let others: [UUID] = Array(Set(people).subtracting(pupils.map(\.id)))
        let staff: [ChildRecord] =
            try others.isEmpty ? [] : Directory.staffAsBuyers(ofSchool: school, among: others, in: tx)
        return Dictionary((pupils + staff).map { ($0.id, $0) }, uniquingKeysWith: { $1 })
    }

    /// What stands beside a buyer's name: his class, or that he works here.
    static func group(of buyer: ChildRecord, _ visit: Visit) -> String {
        buyer.isStaff ? visit.tr("member of staff") : buyer.className?.text ?? ""
    }

    /// «Белова Мария, 3 «Б»».
    static func words(for buyer: ChildRecord, _ visit: Visit) -> String {
        [buyer.listedName, group(of: buyer, visit)].filter { !$0.isEmpty }.joined(separator: ", ")
    }
}
