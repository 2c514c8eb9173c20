import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The data that a till needs to sell offline: the goods of today and the next days, and who may buy.
struct TillSupply: Encodable, Sendable {
    struct OnDay: Encodable, Sendable {
        let day: Day
        /// The identifier of the day's price list, which each offline sale must carry.
        let prices: UUID
        let items: [PriceList.Item]
    }

    struct Pupil: Encodable, Sendable {
        let person: UUID
        /// The surname and given name, by which the cashier searches: «Ким Мария».
        let name: String
        let className: String
        let accent: String
        /// The pupil's account number and pupil code, either of which the cashier may type.
        let numbers: [String]
        let cards: [String]
        /// The money available, by Ledger's latest event; nil if unknown.
        let free: Money?
        let limit: Money?
        let limitLeft: Money?
        /// The sum that Ledger has reserved for the pupil's offline purchases today.
        let aside: Money?
        /// The pupil's diets and allergies, as texts for the cashier to read out.
        let diets: [String]
        /// The ids of the goods that the pupil's parents have banned.
        let banned: [UUID]
        /// The ids of the meals of the pupil's ration, one list for each of `days`.
        let meals: [[UUID]]
        /// The meals that the pupil has already been charged for today.
        let served: [ServedMeal]
        /// The numbers of the pupil's blocked cards.
        let blockedCards: [String]
        /// The items that match one of the pupil's allergies.
        let allergic: [UUID]
        /// The items that are not known to be safe; empty for a pupil without allergies.
        let unchecked: [UUID]
        /// The pupil's free-meal categories with what is left of their rates, one list for each of `days`.
        let covers: [[Coverage.Offer]]
        /// The kinds of meal whose first portion the limit leaves out, one list for each of `days`; empty lists without a limit.
        let ordered: [[MealKind]]
        /// True for a member of staff, who is found by card alone.
        let isStaff: Bool
    }

    struct Place: Encodable, Sendable {
        let till: UUID
        let name: String
    }

    /// When the data was assembled, by the server's clock.
    let at: Date
    let till: Place?
    /// How far beyond the account's balance a child may buy.
    let lend: Money
    let days: [OnDay]
    let pupils: [Pupil]

    /// Covers today and the next two days with a menu within a week, since an outage may last until Monday. It notes the till as heard.
    init(school: SchoolRecord, till: Till?, in tx: borrowing Transaction, _ visit: Visit) throws {
        let today = school.zone.day(of: visit.now)
        let plan: ([Day], Money?)? = try tx.first(
            """
            with heard as (\(Till.noting("id = \(till?.id)")))
            select array(select day from menu where school_id = \(school.id) and day > \(today) and day <= \(today + 7)
                    order by day limit 2),
                (select lend_kopecks from offline_rules where school_id = \(school.id))
            """, as: [Day].self, Money?.self)
        let coming: [Day] = plan?.0 ?? []
        let products = try Product.all(of: school.id, in: tx)
        let menus = try MenuOfDay.served(school: school.id, from: today, until: coming.last ?? today, in: tx)
        let lists: [PriceList] = ([today] + coming).map {
            PriceList(school: school.id, day: $0, served: menus[$0] ?? [], products: products)
        }
        try PriceList.keep(lists, in: tx, at: visit.now)
        let served: [[MenuOfDay.Served]] = lists.map { menus[$0.day] ?? [] }
        let days: [OnDay] = lists.map { OnDay(day: $0.day, prices: $0.id, items: $0.items) }
        let children =
            try FindBuyer.pupils(of: school.id, on: today, in: tx)
            + StaffAccount.buyers(at: school.id, in: tx)
        let ids = children.map(\.id)
        let cards = try KnownCard.numbers(of: ids, on: today, in: tx)
        let blocked = try CardHolder.blockedNumbers(of: ids, on: today, in: tx)
        let servings = try Serving.of(ids, on: today, in: tx)
        let hints = try AccountHint.of(ids, on: today, in: tx)
        let aside = try KnownAllowance.of(ids, on: today, in: tx)
        let diets = try Diet.of(ids, on: today, in: tx)
        let bans = try Bans.of(ids, in: tx)
        // Day by day, since a document may begin or end on any of them.
        var own: [[UUID: [UUID]]] = []
        var coverage: [[UUID: Coverage]] = []
        for (day, meals) in zip(days.map(\.day), served) {
            let eaters = try Eater.of(children, on: day, in: tx).filter { day == today || !$0.value.isAway }
            // A school has many children and few ways to eat.
            var mealsOf: [Eater: [UUID]] = [:]
            for eater in Set(eaters.values) { mealsOf[eater] = eater.meals(of: meals).map(\.id) }
            own.append(eaters.compactMapValues { mealsOf[$0] })
            let covered = eaters.filter { !$0.value.covered.isEmpty }.map(\.key)
            coverage.append(try covered.isEmpty ? [:] : Coverage.of(covered, at: school.id, on: day, in: tx))
        }
        let limited: [UUID] = ids.filter { hints[$0]?.limit != nil }
        let orders: [Day: MealOrders] =
            try limited.isEmpty ? [:] : MealOrders.ofDays(days.map(\.day), of: limited, at: [school.id], in: tx).orders
        let goods: AllergyMarks.Goods = AllergyMarks.Goods(meals: served.flatMap(\.self), products: products)
        at = visit.now
        self.till = till.map { Place(till: $0.id, name: $0.name) }
        lend = plan?.1 ?? OfflineRules().lend
        self.days = days
        pupils = children.map { child in
            let hint = hints[child.id]
            let marks = AllergyMarks(for: diets[child.id] ?? [], among: goods)
            return Pupil(
                person: child.id, name: child.listedName,
                className: child.className?.description ?? "", accent: child.accent.rawValue,
                numbers: child.isStaff ? [] : [child.accountNumber, child.pupilCode],
                cards: cards[child.id] ?? [], free: hint?.free, limit: hint?.limit,
                limitLeft: hint?.limitLeft, aside: aside[child.id], diets: (diets[child.id] ?? []).map { $0.words(visit) },
                banned: bans[child.id].map { bans in products.compactMap { bans.ban(on: $0)?.item } } ?? [],
                meals: own.map { $0[child.id] ?? [] },
                served: (servings[child.id] ?? []).map { ServedMeal($0, visit, zone: school.zone) },
                blockedCards: blocked[child.id] ?? [],
                allergic: marks.allergic, unchecked: marks.unchecked, covers: coverage.map { $0[child.id]?.offers ?? [] },
                ordered: days.map { orders[$0.day]?.mealsOrderedByAdults(for: child.id, at: school.id) ?? [] }, isStaff: child.isStaff)
        }
    }
}
