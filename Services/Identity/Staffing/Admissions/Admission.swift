import Events
import Foundation
import Kernel
import Postgres

/// A span of days for which a director has admitted a caterer to his school (CT-6).
struct Admission: Sendable {
    let id: UUID
    let catererName: String
    let days: CatererAdmission
    /// Whether the director has said which kitchen and cashier roles end with it.
    let areRolesDecided: Bool

    /// Returns a school's admissions, the latest first.
    static func all(at school: UUID, in tx: borrowing Transaction) throws -> [Admission] {
        try tx.records(
            """
            select a.id, a.caterer_id, c.name, a.first_day, a.last_day, a.roles_decided
            from caterer_admission a join school c on c.id = a.caterer_id where a.school_id = \(school) order by a.first_day desc, a.id
            """
        ) { row in
            try Admission(
                id: row["id"], catererName: row["name"],
                days: CatererAdmission(catererID: row["caterer_id"], first: row["first_day"], last: row["last_day"]),
                areRolesDecided: row["roles_decided"])
        }
    }

    /// Returns the caterers that a director can admit, by name.
    static func caterers(in tx: borrowing Transaction) throws -> [(id: UUID, name: String)] {
        try tx.rows("select id, name from school where is_caterer and not ended order by name, id", as: UUID.self, String.self)
    }
}

/// The question to a director which kitchen and cashier roles end with an admission (CT-6).
///
/// It is asked from the admission's last day on, since the roles end at once. A caterer who is admitted again without a gap has not left.
struct RolesQuestion: Sendable {
    /// The admissions that wait for an answer; none while the school has no such role.
    let admissions: [Admission]
    /// The roles that may end, without the director's own.
    let roles: [(holder: PersonName, held: HeldRole)]

    init(among all: [Admission], at school: UUID, director: UUID, today: Day, in tx: borrowing Transaction) throws {
        let ended: [Admission] = all.filter { one in
            guard let last: Day = one.days.last, last <= today, !one.areRolesDecided else { return false }
            return !all.contains { $0.days.catererID == one.days.catererID && $0.days.holds(on: last + 1) }
        }
        let staff: [StaffMember] = ended.isEmpty ? [] : try StaffMember.of(school, in: tx)
        roles = staff.filter { $0.id != director }.flatMap { member in
            member.roles.filter { $0.role == .kitchen || $0.role == .cashier }.map { (holder: member.name, held: $0) }
        }
        admissions = roles.isEmpty ? [] : ended
    }
}
