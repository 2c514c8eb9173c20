import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// What a school's tills and classes sold on a day beside what Ledger charged for it, and everything in which the two differ.
struct DayReport: Sendable, Equatable {
    /// A till's name; nil for meals eaten with the class.
    typealias Place = String?

    struct OfPlace: Sendable, Equatable {
        let place: Place
        var count = 0
        var sold = Money.zero
        var charged = Money.zero
    }

    struct Difference: Sendable, Equatable {
        enum Kind: Sendable, Equatable {
            /// Sold, and Ledger has not answered yet.
            case notAnswered
            /// The sale is being undone, and the money has not returned to the account yet.
            case takenBack
            case chargedOn(Day)
            /// Sold on another day, and charged on this one.
            case soldOn(Day)
            case charged(Money)
            /// Charged, and no till knows of it.
            case unknown(String)
            /// This sum has since been refunded.
            case returned(Money)
            /// Ledger has posted the charge, but its answer has not reached Canteen.
            case notHeard
            /// Ledger has posted the charge, although the sale was refused or undone.
            case notSold
            /// Ledger accepted the charge in its answer, but has no such transaction.
            case notInBooks
            /// Ledger's answer had this sum, which differs from the posted one.
            case told(Money)
            /// An undone sale whose reversal was posted on this later day; `takenBackSince` has the charge's day.
            case takenBackOn(Day)
            case takenBackSince(Day)
        }

        let kind: Kind
        /// The sale's id; nil for a charge without a sale, and then `soldAt` and `sold` are nil too.
        let sale: UUID?
        let person: UUID
        let place: Place
        let soldAt: Date?
        let sold: Money?
        /// Nil where nothing was charged.
        let charged: Money?
    }

    /// The gaps in a till's sequence of sale numbers: sales that have not arrived.
    struct Missing: Sendable, Equatable {
        let till: String
        let numbers: [Int64]
    }

    let places: [OfPlace]
    let differences: [Difference]
    let missing: [Missing]
    /// The part of `places` that staff bought.
    let ofStaff: OfPlace

    init(school: UUID, day: Day, in transaction: borrowing Transaction) throws {
        let sales = try Self.sales(school, on: day, in: transaction)
        var places: [Place: OfPlace] = [:]
        var differences: [Difference] = []
        for sale in sales {
            let place = sale.place
            let soldOn = sale.soldOn
            let amount = sale.amount
            func differs(_ kind: Difference.Kind) {
                differences.append(
                    Difference(
                        kind: kind, sale: sale.id, person: sale.person, place: place, soldAt: sale.soldAt, sold: amount,
                        charged: kind == .notAnswered ? nil : sale.charged ?? amount))
            }
            guard sale.state == Sale.State.completed.rawValue else {
                differs(.notAnswered)
                continue
            }
            let chargedOn = sale.chargedOn ?? soldOn
            let charged = sale.charged ?? amount
            var sums = places[place] ?? OfPlace(place: place)
            if soldOn == day {
                sums.count += 1
                sums.sold += amount
            }
            if chargedOn == day { sums.charged += charged }
            places[place] = sums
            if sale.attemptState == "withdrawing" { differs(.takenBack) }
            if soldOn != day { differs(.soldOn(soldOn)) } else if chargedOn != day { differs(.chargedOn(chargedOn)) }
            if charged != amount { differs(.charged(charged)) }
        }
        differences += try Self.unknownCharges(school, on: day, in: transaction)
        differences += try Self.refunds(school, on: day, in: transaction)
        let zone = try Directory.school(school, in: transaction)?.zone ?? .moscow
        self.differences = Self.joined(differences, try BookedCharges.differences(school, on: day, in: zone, transaction))
        // Tills by their names, and the classes after them.
        self.places = places.values.sorted { ($0.place == nil ? 1 : 0, $0.place ?? "") < ($1.place == nil ? 1 : 0, $1.place ?? "") }
        let bought: [SaleWithCharge] = sales.filter {
            $0.isOfStaff && $0.soldOn == day && $0.state == Sale.State.completed.rawValue
        }
        ofStaff = OfPlace(place: nil, count: bought.count, sold: bought.map(\.amount).total)
        missing = try Self.missingNumbers(school, on: day, in: transaction)
    }

    /// Returns the sales that were made or charged on the day.
    private static func sales(
        _ school: UUID, on day: Day, in transaction: borrowing Transaction
    ) throws -> [SaleWithCharge] {
        // A class's meal may be confirmed and charged days later; a sale without the network has the till's day.
        try transaction.records(
            """
            select s.id, s.person_id, case when s.class_id is null then s.till_name end as place, s.sold_at, s.day, s.amount_kopecks,
                s.state, a.state as attempt_state, a.charged_on, a.charged_kopecks, \(Sale.isOfStaff) as is_staff
            from sale s left join lateral (
                select state, charged_on, charged_kopecks from attempt
                where sale_id = s.id and s.state = 'completed' and state in ('accepted', 'withdrawing') offset 0
            ) a on true
            where s.school_id = \(school) and s.day between \(day - 60) and \(day + 1)
                and (s.day >= \(day - 1) or s.class_id is not null) and (s.day = \(day) or a.charged_on = \(day))
                and s.state in ('pending', 'completed')
            order by s.sold_at, s.id
            """, as: SaleWithCharge.self)
    }

    /// Returns the day's charges that no till knows of.
    private static func unknownCharges(
        _ school: UUID, on day: Day, in transaction: borrowing Transaction
    ) throws -> [Difference] {
        let unknown = try transaction.rows(
            "select person_id, amount_kopecks, what from unknown_charge where school_id = \(school) and day = \(day) order by id",
            as: UUID.self, Money.self, String.self)
        return unknown.map { person, amount, what in
            Difference(kind: .unknown(what), sale: nil, person: person, place: nil, soldAt: nil, sold: nil, charged: amount)
        }
    }

    /// Returns the day's sales that have been refunded since, in whole or in part.
    private static func refunds(
        _ school: UUID, on day: Day, in transaction: borrowing Transaction
    ) throws -> [Difference] {
        try transaction.records(
            """
            select s.id, s.person_id, case when s.class_id is null then s.till_name end as place, s.sold_at, s.amount_kopecks,
                sum(r.amount_kopecks)::bigint as refunded
            from sale s join attempt a on a.sale_id = s.id join known_refund r on r.charge_id = a.charge_id
            where s.school_id = \(school) and s.day = \(day) and s.state <> 'undone' group by s.id order by s.sold_at, s.id
            """
        ) { row in
            let sold = try row["amount_kopecks", as: Money.self]
            let refunded = try row["refunded", as: Money.self]
            return try Difference(
                kind: .returned(refunded), sale: row["id", as: UUID.self], person: row["person_id"], place: row["place"],
                soldAt: row["sold_at", as: Date.self], sold: sold, charged: sold - refunded)
        }
    }

    /// Returns, for each till, the numbers of the day's sales that have not come in.
    private static func missingNumbers(
        _ school: UUID, on day: Day, in transaction: borrowing Transaction
    ) throws -> [Missing] {
        let counted = try transaction.records(
            """
            select till_name, local_sequence from sale
            where school_id = \(school) and day = \(day) and till_id is not null and local_sequence is not null
            """
        ) { row in
            try (till: row["till_name", as: String.self], number: row["local_sequence", as: Int64.self])
        }
        return Dictionary(grouping: counted, by: \.till).compactMap { till, numbers in
            let numbers = Self.missing(among: numbers.map(\.number))
            return numbers.isEmpty ? nil : Missing(till: till, numbers: numbers)
        }.sorted { $0.till < $1.till }
    }

    /// Merges the differences found in Ledger's answers with those found in its posted transactions.
    ///
    /// A posted difference replaces «not answered», and is left out for a sale that is being undone.
    private static func joined(_ told: [Difference], _ booked: [Difference]) -> [Difference] {
        let answered = Set(booked.compactMap(\.sale))
        let onTheirWay = Set(told.filter { $0.kind == .takenBack }.compactMap(\.sale))
        func isOf(_ sales: Set<UUID>, _ one: Difference) -> Bool { one.sale.map { sales.contains($0) } ?? false }
        return told.filter { $0.kind != .notAnswered || !isOf(answered, $0) } + booked.filter { !isOf(onTheirWay, $0) }
    }

    /// The gaps in a till's numbers. A step of more than ten is taken for a new sequence, not for lost sales.
    static func missing(among numbers: [Int64]) -> [Int64] {
        let sorted = Set(numbers).sorted()
        return zip(sorted, sorted.dropFirst()).flatMap { before, after -> [Int64] in
            let (step, isTooFar) = after.subtractingReportingOverflow(before)
            return !isTooFar && step <= 10 ? Array(before + 1..<after) : []
        }
    }
}

/// Stores Ledger's refunds, which the day's report needs.
enum KnownCharges {
    static func remember(_ refunds: [Received<RefundPosted>], in transaction: borrowing Transaction) throws {
        let refunds = refunds.map(\.event)
        try transaction.execute(
            """
            insert into known_refund (id, charge_id, person_id, amount_kopecks, posted_at, month, budget_kopecks, lines, subsidy_kopecks)
            select * from unnest(\(refunds.map(\.refundID)), \(refunds.map(\.chargeID)), \(refunds.map(\.personID)), \(refunds.map(\.amount)),
                \(refunds.map(\.postedAt)), \(refunds.map(\.month)), \(refunds.map { $0.budget?.amount ?? .zero }),
                \(refunds.map { $0.lines.map { JSON($0) } }), \(refunds.map { $0.subsidised ?? .zero }))
            on conflict (id) do nothing
            """)
        try BudgetParts.remember(refunds, in: transaction)
    }
}

/// A sale with the day and the amount of its charge as Ledger's answer had them; those are nil without an accepted attempt.
private struct SaleWithCharge: Record {
    let id: UUID
    let person: UUID
    let place: String?
    let soldAt: Date
    let soldOn: Day
    let amount: Money
    let state: String
    let attemptState: String?
    let chargedOn: Day?
    let charged: Money?
    let isOfStaff: Bool

    init(row: DatabaseRow) throws {
        id = try row["id"]
        person = try row["person_id"]
        place = try row["place"]
        soldAt = try row["sold_at"]
        soldOn = try row["day"]
        amount = try row["amount_kopecks"]
        state = try row["state"]
        attemptState = try row["attempt_state"]
        chargedOn = try row["charged_on"]
        charged = try row["charged_kopecks"]
        isOfStaff = try row["is_staff"]
    }
}
