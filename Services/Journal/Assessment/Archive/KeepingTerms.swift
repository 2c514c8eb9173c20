import Foundation
import Kernel
import Postgres
import Web

/// The retention periods, in years, of a school's books and summaries, from its records schedule (AR-7).
struct KeepingTerms: Sendable, Equatable {
    static let usual = KeepingTerms(books: 5, summaries: 25)
    static let range = 1...100

    let books: Int
    let summaries: Int

    static func of(_ school: UUID, in tx: borrowing Transaction) throws -> KeepingTerms {
        try tx.first("select book_years, summary_years from archive_terms where school_id = \(school)", as: Int.self, Int.self)
            .map { KeepingTerms(books: $0.0, summaries: $0.1) } ?? usual
    }

    /// Returns the last calendar year of retention, which counts from the 1 January after the school year's end.
    func lastYear(of kind: StoredVolume.Kind, year: Int) -> Int { year + 1 + (kind == .book ? books : summaries) }

    func isOver(for kind: StoredVolume.Kind, year: Int, on day: Day) -> Bool { day.year > lastYear(of: kind, year: year) }

    func words(for kind: StoredVolume.Kind, year: Int, _ visit: Visit) -> String {
        let last = lastYear(of: kind, year: year)
        return kind == .book
            ? visit.tr("Class journals are kept until 31 December %@.", last)
            : visit.tr("Summary sheets are kept until 31 December %@.", last)
    }
}
