import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What will end a child's services by itself: an order that takes him from his school, or a scheduled change of year.
struct ComingEnd: Sendable {
    /// His first day away from the school of his account, which may have come already.
    var awayFrom: Day?
    /// His first day at no school at all.
    var goneFrom: Day?
    /// The day of the scheduled change of year that names him.
    var changeDay: Day?
    /// The titles of the services that the change ends, as his family's letter names them.
    var titles: [String] = []

    /// Whether the change of year ends a service by a day, for a pupil who stays until then.
    func changeEnds(_ service: PaidService, by day: Day) -> Bool {
        guard let changeDay, changeDay <= day, changeDay <= awayFrom ?? changeDay else { return false }
        return awayFrom == changeDay || titles.contains(service.title)
    }

    /// Returns it for the children of these accounts, by child.
    static func of(_ accounts: [Account], in tx: borrowing Transaction) throws -> [UUID: ComingEnd] {
        let rows: [(UUID, ComingEnd)] = try tx.records(
            """
            select a.person_id, c.day, y.told, \(Departure.firstDay(of: "a.person_id", from: "a.school_id", today: "a.today")) as away_from,
                \(Departure.firstDay(of: "a.person_id", from: nil, today: "a.today")) as gone_from
            from unnest(\(accounts.map(\.personID))::uuid[], \(accounts.map(\.schoolID))::uuid[], \(accounts.map(\.today))::date[])
                as a (person_id, school_id, today)
            left join lateral (
                select c.day from \(Directory.comingPlaces) c where c.school_id = a.school_id and c.person_id = a.person_id limit 1
            ) c on true
            left join year_change y on y.school_id = a.school_id and y.day = c.day and y.is_pending
            """
        ) { row -> (UUID, ComingEnd) in
            let child: UUID = try row["person_id"]
            let told: JSON<NewYearServicesChanged>? = try row["told"]
            let titles: [String] = told?.value.children.first { $0.personID == child }?.ending ?? []
            return try (child, ComingEnd(awayFrom: row["away_from"], goneFrom: row["gone_from"], changeDay: row["day"], titles: titles))
        }
        return Dictionary(rows) { first, _ in first }
    }
}
