import Foundation
import Kernel
import Postgres
import Web

/// A cashier's cash of one shift. A count closes a shift, and what she sells or undoes after it belongs to the next one.
///
/// A sale is placed by the moment at which it was made, so one that arrives late mends the count of its own shift.
struct Drawer: Sendable, Equatable {
    /// Cash that came into the drawer, or left it by an undoing.
    struct Movement: Sendable, Equatable {
        let sale: UUID
        let cashier: UUID
        let day: Day
        let amount: Money
        let madeAt: Date
        /// Whether a colleague's session sent it.
        let isRelayed: Bool
    }

    let cashier: UUID
    /// Counts her shifts of the day from 1.
    let number: Int
    let movements: [Movement]
    /// The closing count and its corrections; empty while the shift is open.
    let counts: [ShiftCount]

    var count: ShiftCount? { counts.last }
    var closedAt: Date? { counts.first?.countedAt }
    var taken: Money { movements.map(\.amount).total }

    /// What was counted, less what the drawer should have held; nil without a count.
    var difference: Money? { count.map { $0.counted - $0.float - taken } }
    /// The typed float, less what the till's previous shift left; zero if there is none.
    var floatDifference: Money {
        guard let count, let proposed = counts.first?.proposed else { return .zero }
        return count.float - proposed
    }
    var isRight: Bool { difference == .zero && floatDifference == .zero }

    /// Returns the shifts in which cash moved or was counted, each cashier's in their order.
    static func all(at school: UUID, on day: Day, in transaction: borrowing Transaction) throws -> [Drawer] {
        try shifts(movements(at: school, on: [day], in: transaction), ShiftCount.all(at: school, on: day...day, in: transaction))
    }

    /// Returns the shifts of those days of a period on which a drawer was counted.
    static func counted(at school: UUID, since: Day, through: Day, in transaction: borrowing Transaction) throws -> [Drawer] {
        let counts: [ShiftCount] = try ShiftCount.all(at: school, on: since...through, in: transaction)
        let days: [Day] = Set(counts.map(\.day)).sorted()
        guard !days.isEmpty else { return [] }
        let moved: [Day: [Movement]] = Dictionary(grouping: try movements(at: school, on: days, in: transaction), by: \.day)
        return days.flatMap { day in shifts(moved[day] ?? [], counts.filter { $0.day == day }) }
    }

    private static func movements(at school: UUID, on days: [Day], in transaction: borrowing Transaction) throws -> [Movement] {
        try transaction.records(
            """
            select s.id, s.sold_by, s.day, moved.amount, moved.made_at,
                exists (select from relayed_sale r where r.sale_id = s.id and r.is_undoing = (moved.amount < 0)) as is_relayed
            from (
                select id, sold_by, day, amount_kopecks, sold_at, undone_at from cash_sale
                where school_id = \(school) and day = any(\(days))
                union all
                select id, sold_by, day, cash_kopecks, sold_at, cash_returned_at from sale
                -- Written so that the index of all schools' cash is not chosen.
                where school_id = \(school) and day = any(\(days)) and cash_kopecks <> 0
            ) s
            cross join lateral (values (s.amount_kopecks, s.sold_at), (-s.amount_kopecks, s.undone_at)) moved (amount, made_at)
            where moved.made_at is not null
            """
        ) { row in
            try Movement(
                sale: row["id"], cashier: row["sold_by"], day: row["day"], amount: row["amount"], madeAt: row["made_at"],
                isRelayed: row["is_relayed"])
        }
    }

    private static func shifts(_ movements: [Movement], _ counts: [ShiftCount]) -> [Drawer] {
        Set(movements.map(\.cashier) + counts.map(\.cashier)).sorted().flatMap { cashier in
            shifts(of: cashier, movements.filter { $0.cashier == cashier }, counts.filter { $0.cashier == cashier })
        }
    }

    /// Returns one cashier's shifts, with an open one also if she has sold only from accounts since her last count.
    static func own(of cashier: UUID, at school: UUID, on day: Day, in transaction: borrowing Transaction) throws -> [Drawer] {
        let own: [Drawer] = try all(at: school, on: day, in: transaction).filter { $0.cashier == cashier }
        guard let closedAt = own.last?.closedAt else { return own }
        let hasSold: Bool? = try transaction.first(
            """
            select exists (
                select from sale where school_id = \(school) and day = \(day) and sold_by = \(cashier) and sold_at > \(closedAt)
                    and class_id is null and state <> 'refused')
            """, as: Bool.self)
        return hasSold == true ? own + [Drawer(cashier: cashier, number: own.count + 1, movements: [], counts: [])] : own
    }

    private static func shifts(of cashier: UUID, _ movements: [Movement], _ counts: [ShiftCount]) -> [Drawer] {
        var shifts: [Drawer] = []
        var later: [Movement] = movements
        var closed: Set<UUID> = []
        for closing in counts where closed.insert(closing.shift).inserted {
            shifts.append(
                Drawer(
                    cashier: cashier, number: shifts.count + 1, movements: later.filter { $0.madeAt <= closing.countedAt },
                    counts: counts.filter { $0.shift == closing.shift }))
            later.removeAll { $0.madeAt <= closing.countedAt }
        }
        return later.isEmpty ? shifts : shifts + [Drawer(cashier: cashier, number: shifts.count + 1, movements: later, counts: [])]
    }

    /// Says how many sales brought cash, and how much.
    func takings(_ visit: Visit) -> String {
        let undone: Set<UUID> = Set(movements.filter { $0.amount < .zero }.map(\.sale))
        let relayed: Set<UUID> = Set(movements.filter(\.isRelayed).map(\.sale))
        let standing: [Movement] = movements.filter { !undone.contains($0.sale) }
        let sold: Money = standing.map(\.amount).total
        let parts: [String?] = [
            visit.trn(standing.count, "%d sale", "%d sales"), visit.format.money(sold),
            undone.isEmpty ? nil : visit.tr("taken back: %@", undone.count),
            sold == taken ? nil : visit.tr("paid back for an earlier shift: %@", visit.format.money(sold - taken)),
            relayed.isEmpty ? nil : visit.tr("sent later by another cashier: %@", relayed.count),
        ]
        return parts.compactMap(\.self).joined(separator: " · ")
    }

    /// Says how the count came out.
    func words(_ visit: Visit) -> String {
        guard let count, let closedAt, let difference else { return visit.tr("The drawer is not counted.") }
        let money: (Money) -> String = visit.format.money
        var sentences: [String] = [
            visit.tr(
                "Counted at %@: %@, of which %@ was there at the start.", visit.format.time(closedAt), money(count.counted),
                money(count.float))
        ]
        if difference == .zero {
            sentences.append(visit.tr("It agrees with the sales."))
        } else {
            sentences.append(
                difference < .zero ? visit.tr("Shortage: %@.", money(-difference)) : visit.tr("Surplus: %@.", money(difference)))
        }
        if floatDifference != .zero {
            sentences.append(visit.tr("The change differs from the %@ that the previous shift left.", money(count.float - floatDifference)))
        }
        if count.handedIn > .zero {
            sentences.append(visit.tr("Handed in: %@, left in the drawer: %@.", money(count.handedIn), money(count.left)))
        }
        for (old, new) in zip(counts, counts.dropFirst()) {
            sentences.append(
                visit.tr(
                    "Corrected at %@; it said: change %@, counted %@, handed in %@.", visit.format.time(new.countedAt), money(old.float),
                    money(old.counted), money(old.handedIn)))
        }
        return sentences.joined(separator: " ")
    }
}
