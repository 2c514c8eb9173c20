import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The complaints about purchases on the days of a caterer's admissions, unanswered ones first (CT-6, CT-10).
///
/// It has neither the child nor the author. The family's words and the answer often name them, so these stay at the school too.
struct CatererComplaintsPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let title: String
        let school: String
        /// What was bought on which day, and for how much.
        let what: String
        let state: Tag
    }

    static let template: String = "portions/complaints"
    static let maximumRows: Int = 200
    /// For how many days an answered complaint is listed.
    static let daysListed: Int = 60

    let title: String
    let section: String = "caterer-complaints"
    let rows: [Row]
    /// Says that the list is cut short.
    let more: String?
    let nothing: StateBlock
}

extension CatererComplaintsPage {
    init(of caterer: UUID, for visit: Visit, in tx: borrowing Transaction) throws {
        let admitted: AdmittedDays = try AdmittedDays(of: caterer, in: tx)
        let names: [UUID: String] = Dictionary(admitted.schools.map { ($0.id, $0.name) }) { $1 }
        let since: Date = visit.now - TimeInterval(Self.daysListed * 86_400)
        let found: [Row] = try tx.records(
            """
            select c.school_id, c.about, c.state, s.day, s.items, s.amount_kopecks
            from complaint c cross join lateral (select day, items, amount_kopecks from sale where id = c.sale_id offset 0) s
            where c.school_id = any(\(admitted.schools.map(\.id))) and (c.state <> 'answered' or c.said_at > \(since))
                and exists (
                    select from \(admitted.table(at: visit.now))
                    where admitted.school_id = c.school_id and s.day between admitted.first_on and admitted.last_on)
            order by c.state = 'answered', c.said_at desc, c.id limit \(Self.maximumRows + 1)
            """
        ) { row in
            let about: Complaint.About = try Complaint.About(rawValue: row["about"]) ?? .other
            let state: Complaint.State = try Complaint.State(rawValue: row["state"]) ?? .said
            let items: [SoldItem] = try row["items", as: JSON<[SoldItem]>.self].value
            let goods: String = items.map { $0.quantity == 1 ? $0.name : "\($0.name) × \($0.quantity)" }.joined(separator: ", ")
            let what: [String] = try [goods, visit.format.money(row["amount_kopecks"]), visit.format.date(row["day"])]
            let school: UUID = try row["school_id"]
            return Row(
                title: visit.tr(about.title), school: names[school] ?? "", what: what.filter { !$0.isEmpty }.joined(separator: " · "),
                state: state.tag(visit))
        }
        title = visit.tr("Complaints")
        rows = Array(found.prefix(Self.maximumRows))
        more = found.count > Self.maximumRows ? visit.tr("Only the first %@ complaints are shown.", Self.maximumRows) : nil
        nothing = .empty(visit.tr("Nobody complains"), visit.tr("Complaints about purchases at your schools appear here."))
    }
}
