import Directory
import Foundation
import Kernel
import Postgres

/// Who has written the menus of a caterer's schools on some days, read by one statement for all of them (CT-8).
struct CateredDays: Sendable {
    enum Author: Sendable, Equatable {
        /// The day has no menu, or that of a caterer who is no longer admitted on it.
        case nobody
        case caterer
        /// The school has published, changed or withdrawn the day, or has a draft of it.
        case school
        /// Another caterer, who is admitted on the same day.
        case otherCaterer
    }

    private let caterer: UUID
    /// By school and day: the caterers who have published it, with nil for each change of the school's own.
    private var writers: [UUID: [Day: [UUID?]]] = [:]

    init(of caterer: UUID, at schools: [UUID], from first: Day, through last: Day, in tx: borrowing Transaction) throws {
        self.caterer = caterer
        let asked: SQL = "school_id = any(\(schools)) and day between \(first) and \(last)"
        let rows: [(UUID, Day, UUID?)] = try tx.rows(
            """
            select school_id, day, caterer_id from menu where \(asked)
            union all select school_id, day, null from menu_draft where \(asked)
            union all select school_id, day, null from withdrawn_menu where \(asked) and caterer_id is null
            """, as: UUID.self, Day.self, UUID?.self)
        for (school, day, writer) in rows { writers[school, default: [:]][day, default: []].append(writer) }
    }

    func author(at school: SchoolRecord, on day: Day) -> Author {
        let written: [UUID?] = writers[school.id]?[day] ?? []
        if written.contains(nil) { return .school }
        guard let publisher: UUID = written.compactMap(\.self).first else { return .nobody }
        if publisher == caterer { return .caterer }
        return school.admits(caterer: publisher, on: day) ? .otherCaterer : .nobody
    }
}

extension SchoolRecord {
    /// Whether a caterer may publish the school's menu of a day.
    func takesMenu(of caterer: UUID, on day: Day) -> Bool {
        admits(caterer: caterer, on: day) && !isClosed(on: day) && has(module: "canteen")
    }
}
