import Events
import Foundation
import Kernel
import Postgres

/// A child's recent marks for periods, including those that earlier letters have told.
struct ReportCard: Sendable {
    /// Within how many days the marks of one period are given.
    private static let memory: Int = 60

    let results: [Notice.Mark]
    let averages: [SubjectAverage]

    /// Reads the cards of the children who have a period's mark among some notices; without such a child it reads nothing.
    static func of(_ notices: [Notice], on day: Day, in tx: borrowing Transaction) throws -> [UUID: ReportCard] {
        let children: Set<UUID> = Set(notices.filter { $0.mark != nil && $0.mark?.lessonNumber == nil }.map(\.childID))
        guard !children.isEmpty else { return [:] }
        let cards: [(UUID, ReportCard)] = try tx.records(
            """
            select child_id, averages, (
                select coalesce(jsonb_agg(facts), '[]') from notice
                where child_id = a.child_id and day >= \(day - memory) and kind = 'mark' and not ended
                    and \(StoredFacts.lessonNumber) is null) as results
            from child_average a where child_id = any(\(children.sorted()))
            """
        ) { row in
            // A damaged notice leaves the card incomplete and stops no letter.
            let stored: [StoredFacts] = (try? row["results", as: JSON<[StoredFacts]>.self].value) ?? []
            let results: [Notice.Mark] = stored.compactMap { if case .mark(let mark)? = try? $0.facts(of: .mark) { mark } else { nil } }
            return try (row["child_id"], ReportCard(results: results, averages: row["averages", as: JSON<[SubjectAverage]>.self].value))
        }
        return Dictionary(cards) { $1 }
    }

    /// Returns all marks of a period, or nil while a subject in which the child has an average lacks its mark.
    func complete(_ period: String?) -> [Notice.Mark]? {
        let marks: [Notice.Mark] = results.filter { $0.work == period }
        let ofPeriod: [SubjectAverage] = averages.filter { $0.period == period }
        let expected: Set<String> = Set((ofPeriod.isEmpty ? averages : ofPeriod).map(\.subject))
        return !expected.isEmpty && marks.count > 3 && expected.isSubset(of: marks.map(\.subject)) ? marks : nil
    }
}
