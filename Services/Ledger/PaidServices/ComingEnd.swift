import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The subscriptions of a child that a scheduled change of year will end, as his family's letter names them.
struct ComingEnd: Sendable {
    /// The months in which a change of year can lie before a subscription's next charge.
    private static let months: ClosedRange<Int> = 5...10

    let day: Day
    private let isLeaving: Bool
    private let titles: [String]

    func ends(_ service: PaidService) -> Bool { isLeaving || titles.contains(service.title) }

    /// Returns it for the children whom a scheduled change names, by child.
    static func of(_ accounts: [Account], in tx: borrowing Transaction) throws -> [UUID: ComingEnd] {
        guard accounts.contains(where: { months.contains($0.today.month) }) else { return [:] }
        let rows: [(UUID, Day, Bool, JSON<NewYearServicesChanged>?)] = try tx.rows(
            """
            select c.person_id, c.day, c.class_id is null as is_leaving, y.told from \(Directory.comingPlaces) c
            left join year_change y on y.school_id = c.school_id and y.day = c.day and y.is_pending
            where c.school_id = any(\(accounts.map(\.schoolID))) and c.person_id = any(\(accounts.map(\.personID)))
            """, as: UUID.self, Day.self, Bool.self, JSON<NewYearServicesChanged>?.self)
        var ends: [UUID: ComingEnd] = [:]
        for (child, day, isLeaving, told) in rows {
            let titles: [String] = told?.value.children.first { $0.personID == child }?.ending ?? []
            ends[child] = ComingEnd(day: day, isLeaving: isLeaving, titles: titles)
        }
        return ends
    }
}
