import Events
import Foundation
import Kernel
import Postgres

/// One movement of one pupil, as it stands in an order or waits for one (MV-3).
struct OrderLine: Sendable, Equatable {
    enum State: String, Sendable {
        /// The line's effective day has not come yet.
        case ahead
        case done
        case cancelled
        /// On its day the pupil or the class was not there any more.
        case lapsed

        /// English; the catalogue has the Russian.
        var title: String {
            switch self {
            case .ahead: "waits for its day"
            case .done: "carried out"
            case .cancelled: "line cancelled"
            case .lapsed: "not carried out"
            }
        }
    }

    var id: UUID = .v7()
    let schoolID: UUID
    let personID: UUID
    var kind: OrderKind
    /// The pupil's first day in the new class, or first day away.
    var effectiveOn: Day
    var fromClassID: UUID?
    var toClassID: UUID?
    var reason: LeavingReason?
    var elsewhere: String?
    /// The school year that a promotion, repeating or graduation concludes.
    var year: Int?
    var council: SignedPaper?
    var isConditional = false
    /// The ID of the change of year that owns this line and alone carries it out or cancels it.
    var changeID: UUID?
    /// The line's order; nil while the line waits for an order number.
    var orderID: UUID?
    /// Whether the line is one half of a transfer between two schools.
    var isTransfer = false
    var state: State = .ahead
    /// When the line was carried out, which orders the movements of one day; set by the database.
    var doneAt: Date?

    var isLive: Bool { state == .ahead || state == .done }

    /// The lines of a change of year that are ahead or done.
    static func ofChange(_ change: UUID, in tx: borrowing Transaction) throws -> [OrderLine] {
        try all(where: "l.change_id = \(change) and l.state in ('ahead', 'done')", in: tx)
    }

    /// Returns the matching lines in chronological order. `condition` refers to the line as `l`.
    static func all(where condition: SQL, in tx: borrowing Transaction) throws -> [OrderLine] {
        try tx.records(
            """
            select l.id, l.school_id, l.person_id, l.kind, l.effective_on, l.from_class_id, l.to_class_id, l.reason, l.elsewhere, l.year,
                l.council_number, l.council_on, l.is_conditional, l.change_id, l.order_id, l.is_transfer, l.state, l.done_at
            from order_line l where \(condition) order by l.effective_on, l.done_at, l.kind = 'enrolment', l.id
            """, as: OrderLine.self)
    }
}

extension OrderLine: Record {
    init(row: DatabaseRow) throws {
        // The table's checks allow only these words.
        try self.init(
            id: row["id"], schoolID: row["school_id"], personID: row["person_id"], kind: OrderKind(rawValue: row["kind"]) ?? .otherClass,
            effectiveOn: row["effective_on"], fromClassID: row["from_class_id"], toClassID: row["to_class_id"],
            reason: row["reason", as: String?.self].flatMap(LeavingReason.init(rawValue:)), elsewhere: row["elsewhere"], year: row["year"],
            council: SignedPaper(row["council_number"], on: row["council_on"]), isConditional: row["is_conditional"],
            changeID: row["change_id"], orderID: row["order_id"], isTransfer: row["is_transfer"],
            state: State(rawValue: row["state"]) ?? .cancelled, doneAt: row["done_at"])
    }
}

extension SignedPaper {
    /// From two columns that a left join may not have found.
    init?(_ number: String?, on day: Day?) {
        guard let number, let day else { return nil }
        self.init(number: number, day: day)
    }
}

extension OrderKind {
    /// Whether the pupil is not at the school afterwards.
    var endsStudies: Bool { self == .leaving || self == .graduation }

    /// Whether this kind of order records the teachers' council's decision about a school year.
    var concludesYear: Bool { self == .promotion || self == .repeating || self == .graduation }

    /// English; the catalogue has the Russian.
    var title: String {
        switch self {
        case .enrolment: "Admission"
        case .leaving: "Withdrawal"
        case .otherClass: "Move to another class"
        case .promotion: "Promotion to the next grade"
        case .repeating: "Repeating of the year"
        case .graduation: "Graduation from school"
        }
    }
}

extension LeavingReason {
    /// English; the catalogue has the Russian.
    var title: String {
        switch self {
        case .finished: "studies completed"
        case .familysWish: "at the family's wish, also a transfer"
        case .familyEducation: "change to family education"
        case .expulsion: "expulsion as a disciplinary measure"
        case .unlawfulAdmission: "unlawful admission"
        case .outsideCauses: "causes beyond family and school"
        }
    }
}
