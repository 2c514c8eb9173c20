import Foundation
import Kernel
import Postgres

/// Who orders or cancels a child's meals.
enum OrderSide: String, Sendable, CaseIterable {
    /// The class's request, by its teacher (CA-06).
    case schoolClass = "class"
    /// The parents or the pupil. Their order overrides the class's, since it is their money.
    case family
}

/// Whether a child's class and his family have ordered one meal; nil for a side that has said nothing.
struct MealOrder: Sendable, Equatable {
    var schoolClass: Bool?
    var family: Bool?
    /// Who has said the family's word.
    var giver: UUID?
    /// Whether an order has ended because the meal is free no more; such an order counts as not made.
    var hasLapsed = false
    /// Whether a recent move to another shift has ended the class's latest order; such an order counts as not made.
    var isEndedByMove: Bool = false
    /// The sides that have said that the child comes on a day on which he may stay at home.
    var comesBy: Set<OrderSide> = []

    var comes: Bool { !comesBy.isEmpty }

    var isWanted: Bool { family ?? schoolClass ?? false }

    /// Whether the meal was ordered while it was free, is free no more, and is not ordered anew.
    var awaitsNewOrder: Bool { hasLapsed && family == nil && schoolClass != true }
}

/// The meal orders of some children on a day.
///
/// An order under which a meal was free never becomes a paid one: it holds only on days on which the budget pays.
struct MealOrders: Sendable, Equatable {
    fileprivate struct Key: Hashable {
        let child: UUID
        let school: UUID
        let meal: MealKind
    }

    private let said: [Key: MealOrder]

    /// Returns a child's order for a meal at a school; orders made at another school do not count.
    subscript(child: UUID, meal: MealKind, at school: UUID) -> MealOrder {
        said[Key(child: child, school: school, meal: meal)] ?? MealOrder()
    }

    /// Returns a child's meals that a parent or the class teacher has ordered, and nobody has cancelled. His own order is not enough.
    func mealsOrderedByAdults(for child: UUID, at school: UUID) -> [MealKind] {
        MealKind.allCases.filter { meal in
            let order: MealOrder = self[child, meal, at: school]
            return order.isWanted && (order.schoolClass == true || order.giver != child)
        }
    }

    /// Returns the meals that a child has lost by a recent move to another shift, and that nobody has decided about since.
    func mealsEndedByMove(of child: UUID, at school: UUID) -> [MealKind] {
        MealKind.allCases.filter { meal in
            let order: MealOrder = self[child, meal, at: school]
            return order.isEndedByMove && order.family == nil && !order.isWanted
        }
    }

    /// - Parameter isStandingOnly: whether to pass over what was said for that day alone.
    init(
        of children: [UUID], at schools: [UUID], on day: Day, isStandingOnly: Bool = false,
        in transaction: borrowing Transaction
    ) throws {
        let query: SQL = Self.rows(of: children, at: schools, on: day, isStandingOnly: isStandingOnly)
        try self.init(transaction.records(query) { try Self.wish(in: $0, on: day) })
    }

    /// Returns the query whose rows `wish(in:on:)` reads.
    static func rows(of children: [UUID], at schools: [UUID], on day: Day, isStandingOnly: Bool = false) -> SQL {
        """
        select w.person_id, w.school_id, w.meal, w.side, w.is_wanted, w.from_on, w.was_free, w.says_he_comes,
            w.free_counts_from, w.said_by, w.ended_on, free.free_from, free.free_until,
            \(FreeDays.isFree(onBegunDay: "\(day)")) as is_free_as_begun
        from (
            select distinct on (person_id, school_id, meal, side, ended_on) w.*,
                \(OtherShift.endOfOrder(on: "\(day)")) as ended_on,
                row_number() over (partition by w.person_id, w.school_id, w.meal, w.side order by \(MealWishes.precedence)) as place
            from \(MealWishes.rows(of: children)) w
            where school_id = any(\(schools)) and \(MealWishes.holdsByRights(on: "\(day)"))
                and (is_standing and from_on <= \(day) or from_on = \(day) and not \(isStandingOnly))
            order by person_id, school_id, meal, side, ended_on, \(MealWishes.precedence)
        ) w left join \(FreeDays.rows(of: children)) free using (person_id, school_id, meal)
        where w.ended_on is null or w.place = 1
        """
    }

    /// Returns the orders of each of some days, and on which of them a note has cancelled each child's meals.
    static func ofDays(
        _ days: [Day], of children: [UUID], at schools: [UUID], in transaction: borrowing Transaction
    ) throws -> (orders: [Day: MealOrders], away: [UUID: Set<Day>]) {
        var wishes: [Day: [Wish?]] = [:]
        var away: [UUID: Set<Day>] = [:]
        let rows: [(day: Day, wish: Wish?, isAway: Bool)] = try transaction.records(
            """
            select w.day, w.person_id, w.school_id, w.meal, w.side, w.is_wanted, w.from_on, w.was_free, w.says_he_comes,
                w.free_counts_from, w.said_by, w.ended_on, free.free_from, free.free_until,
                \(FreeDays.isFree(onBegunDay: "w.day")) as is_free_as_begun,
                exists (
                    select from absence a where a.person_id = w.person_id and a.day = w.day and a.is_in_time
                ) as is_away
            from (
                select distinct on (asked.day, w.person_id, w.school_id, w.meal, w.side, ended_on) asked.day, w.*,
                    \(OtherShift.endOfOrder(on: "asked.day")) as ended_on,
                    row_number() over (
                        partition by asked.day, w.person_id, w.school_id, w.meal, w.side order by \(MealWishes.precedence)) as place
                from unnest(\(days)) as asked (day)
                join \(MealWishes.rows(of: children)) w on w.from_on = asked.day or w.is_standing and w.from_on < asked.day
                where w.school_id = any(\(schools)) and \(MealWishes.holdsByRights(on: "asked.day"))
                order by asked.day, w.person_id, w.school_id, w.meal, w.side, ended_on, \(MealWishes.precedence)
            ) w left join \(FreeDays.rows(of: children)) free using (person_id, school_id, meal)
            where w.ended_on is null or w.place = 1
            """
        ) { row in
            let wish: Wish? = try Self.wish(in: row, on: row["day"])
            return try (day: row["day"], wish: wish, isAway: row["is_away"])
        }
        for row in rows {
            wishes[row.day, default: []].append(row.wish)
            if row.isAway, let child = row.wish?.key.child { away[child, default: []].insert(row.day) }
        }
        return (Dictionary(days.map { ($0, MealOrders(wishes[$0] ?? [])) }) { $1 }, away)
    }

    struct Wish {
        fileprivate let key: Key
        let side: OrderSide
        let isWanted: Bool
        let hasLapsed: Bool
        let comes: Bool
        let giver: UUID?
        let isEndedByMove: Bool
    }

    /// Nil for a meal or a side that only a newer version knows, and for an order whose end by a move is no news.
    static func wish(in row: DatabaseRow, on day: Day) throws -> Wish? {
        guard let meal = try MealKind(rawValue: row["meal"]), let side = try OrderSide(rawValue: row["side"]) else {
            return nil
        }
        let key = try Key(child: row["person_id"], school: row["school_id"], meal: meal)
        let isWanted: Bool = try row["is_wanted"]
        let free = try FreeDays(row: row)
        let first: Day = try row["from_on"]
        let counted: Day = try max(first, row["free_counts_from", as: Day?.self] ?? first)
        let isFree: Bool = try row["is_free_as_begun", as: Bool?.self] ?? free.contains(day)
        // An order that was given as a paid one holds through a begun day on which his stay makes the meal free.
        let wasFree: Bool = try row["was_free", as: Bool.self] || free.hasAny(from: counted, before: day) && !free.contains(day)
        let comes: Bool = try row["says_he_comes"]
        let hasLapsed: Bool = isWanted && wasFree && !isFree
        let ended: Day? = try row["ended_on", as: Day?.self]
        if let ended {
            // A move may end the free meal too. On the day of an order that takes effect at once, his stay is already in the new class.
            let hadLapsed: Bool = hasLapsed && !free.hasAny(from: ended - 2, before: ended)
            if hadLapsed || ended + OtherShift.daysOfNews <= day { return nil }
        }
        return Wish(
            key: key, side: side, isWanted: isWanted, hasLapsed: hasLapsed, comes: isWanted && comes && ended == nil,
            giver: try row["said_by"], isEndedByMove: ended != nil)
    }

    init(_ wishes: [Wish?]) {
        var said: [Key: MealOrder] = [:]
        for case let wish? in wishes {
            if wish.comes, !wish.hasLapsed { said[wish.key, default: MealOrder()].comesBy.insert(wish.side) }
            switch wish.side {
            case _ where wish.isEndedByMove: said[wish.key, default: MealOrder()].isEndedByMove = true
            case _ where wish.hasLapsed: said[wish.key, default: MealOrder()].hasLapsed = true
            case .schoolClass: said[wish.key, default: MealOrder()].schoolClass = wish.isWanted
            case .family:
                said[wish.key, default: MealOrder()].family = wish.isWanted
                said[wish.key, default: MealOrder()].giver = wish.giver
            }
        }
        self.said = said
    }
}
