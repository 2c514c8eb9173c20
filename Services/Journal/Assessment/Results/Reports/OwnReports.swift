import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The links to the reports of whole classes.
struct OwnReports: Encodable, Sendable, Equatable {
    struct Link: Encodable, Sendable, Equatable {
        let title: String
        let address: String
    }

    /// Links to the reports of the classes whose marks the user may see.
    let classes: [Link]
    let hasClasses: Bool
    /// Whether the user may close periods, and so open the page of periods, which lists missing results.
    let mayClose: Bool

    init(_ visit: Visit, in tx: borrowing Transaction) throws {
        let powers = try Directory.groupPowers(of: visit.viewer, on: visit.today, in: tx)
        classes = try powers.schools(for: .seeMarks).flatMap { try Directory.classes(ofSchool: $0, in: tx) }
            .filter { powers.may(.seeMarks, $0.id) }.sorted { $0.name < $1.name }
            .map { Link(title: $0.name.description, address: Routes.address("/journal/classes/{class}/report", $0.id)) }
        hasClasses = !classes.isEmpty
        mayClose = !powers.schools(for: .closePeriods).isEmpty
    }
}
