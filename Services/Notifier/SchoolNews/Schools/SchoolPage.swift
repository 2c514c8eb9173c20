import Foundation
import Kernel
import Postgres

/// What a school has decided about its public page (NT-08).
struct SchoolPage: Sendable, Equatable {
    /// An optional section of the page, shown only if the school has ticked it.
    enum Part: String, Sendable, CaseIterable {
        case contacts, bells, holidays, menu
    }

    let schoolID: UUID
    /// Whether the page is published; otherwise it is not found.
    var isOpen = false
    var address = ""
    var about = ""
    /// The sections that are shown; all by default.
    var shows = Set(Part.allCases)

    static func of(_ school: UUID, in tx: borrowing Transaction) throws -> SchoolPage? {
        try tx.record("select is_open, address, about, shows from school_page where school_id = \(school)") { row in
            try SchoolPage(
                schoolID: school, isOpen: row["is_open"], address: row["address"], about: row["about"],
                shows: Set(row["shows", as: [String].self].compactMap(Part.init(rawValue:))))
        }
    }

    /// Schools whose page is open.
    static func open(in tx: borrowing Transaction) throws -> [UUID] {
        try tx.rows("select school_id from school_page where is_open", as: UUID.self)
    }
}
