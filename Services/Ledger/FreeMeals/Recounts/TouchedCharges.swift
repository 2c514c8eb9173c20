import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The fragment for other services' forms that counts the charges which an order, days at home, a document or a rate would touch.
struct TouchedCharges: Page {
    /// The names are those of the forms' own fields, whose values the script `touched-charges.js` sends.
    struct Query: Inputs {
        let pupils: Input<[UUID]> = Input<UUID>.identifier("pupil").many
        /// The day on which an order takes effect, and the day that it has before a correction.
        let day: Input<Day> = Input<Day>.day("day")
        let former: Input<Day> = Input<Day>.day("former")
        let classes: Input<[UUID]> = Input<UUID>.identifier("class").many
        let shift: Input<Int> = Input<Int>.whole("shift", in: 1...9)
        let first: Input<Day> = Input<Day>.day("first")
        let last: Input<Day> = Input<Day>.day("last")
        let category: Input<UUID> = Input<UUID>.identifier("category")
        /// The document that is being corrected.
        let document: Input<UUID> = Input<UUID>.identifier("document")
        let rate: Input<Money> = Input<Money>.sum("rate", upTo: Money(roubles: 5000))
        /// The document that is being deleted.
        let deleted: Input<UUID> = Input<UUID>.identifier("deleted")
        /// The first day of the rate that is being removed.
        let removed: Input<Day> = Input<Day>.day("removed")
        /// The period at home that loses these days.
        let period: Input<UUID> = Input<UUID>.identifier("period")
    }

    static let template: String = "month/touched-charges"
    static let query: Query = Query()

    let title: String = ""
    let section: String = ""
    let count: Int
    /// Nil if no charge is touched.
    let words: String?

    /// How many charges were refunded as not eaten because of the order or period that is being changed.
    let refundedCount: Int
    let refunded: String?

    /// - Parameter isOfOrder: whether these are all meals of an order's days, of which a change of class may contradict none.
    private init(_ charges: [StandingCharge], refunds: [UneatenRefund] = [], isOfOrder: Bool = false, _ visit: Visit) {
        refundedCount = refunds.count
        let sum: String = visit.money(refunds.map(\.amount).total)
        refunded =
            refunds.isEmpty ? nil : visit.tr("Charges of these days that were refunded as not eaten: %@, for %@.", refunds.count, sum)
        count = charges.count
        let total: String = visit.money(charges.map(\.sale.left).total)
        let sentence: String =
            isOfOrder
            ? visit.tr(
                "Charges for meals on these days: %@, for %@. A change of class touches only those whose free meals differ.", count, total)
            : visit.tr("Charges for meals that this touches: %@, for %@.", count, total)
        words = charges.isEmpty ? nil : sentence
    }

    static func add(to book: inout RouteBook, _ database: Database) {
        let school: RouteSubject = .school(parameter: "school")
        book.page(
            "/ledger/schools/{school}/touched-charges/order", .keepOrders, about: school, inputs: query.pupils.and(query.day, query.former)
        ) { visit in try await database.read { try byOrder(visit, in: $0) } }
        book.page(
            "/ledger/schools/{school}/touched-charges/home", .manageTimetable, about: school,
            inputs: query.pupils.and(query.classes, query.shift, query.first, query.last, query.period)
        ) { visit in
            try await database.read { try TouchedCharges(byDaysAtHome(visit, in: $0), refunds: refundsOfPeriod(visit, in: $0), visit) }
        }
        book.page(
            "/ledger/schools/{school}/touched-charges/document", .giveMealCategories, about: school,
            inputs: query.pupils.and(query.category, query.document, query.first, query.last, query.deleted)
        ) { visit in try await TouchedCharges(database.read { try byDocument(visit, in: $0) }, visit) }
        book.report(
            "/ledger/schools/{school}/touched-charges/rate", .keepMealCategories, about: school,
            inputs: query.category.and(query.rate, query.first, query.removed)
        ) { visit in try await TouchedCharges(database.read { try byRate(visit, in: $0) }, visit) }
    }

    /// The meals since the order's day, or between its two days where the day is corrected.
    ///
    /// These are the days on which `Entitlements.isEnrolled` changes for a pupil who leaves.
    private static func byOrder(_ visit: Visit, in tx: borrowing Transaction) throws -> TouchedCharges {
        let former: Day? = visit.query(query.former)
        // An order that takes effect today leaves today's meals as they are.
        guard let day = visit.query(query.day), former != nil || day < visit.today else { return TouchedCharges([], visit) }
        let school: UUID = try visit.uuid("school")
        let pupils: [UUID] = visit.query(query.pupils) ?? []
        let first: Day = min(day, former ?? day)
        let last: Day = former.map { max(day, $0) - 1 } ?? visit.today
        let rights: Entitlements = try Entitlements(of: pupils, at: school, in: tx)
        let charges: [StandingCharge] = try meals(of: pupils, since: first, visit, in: tx).filter { charge in
            rights.isFinishing(charge.personID, on: charge.day) ? day < charge.day : charge.day <= last
        }
        let accounts: Set<UUID> = Set(pupils.map { Account.id(of: $0) })
        let refunds: [UneatenRefund] = try UneatenRefund.all(at: school, from: first, through: last, in: tx)
            .filter { $0.cause == ContradictionCause.order.key && accounts.contains($0.accountID) }
        return TouchedCharges(charges, refunds: refunds, isOfOrder: true, visit)
    }

    private static func refundsOfPeriod(_ visit: Visit, in tx: borrowing Transaction) throws -> [UneatenRefund] {
        guard let period = visit.query(query.period), let first = visit.query(query.first), let last = visit.query(query.last)
        else { return [] }
        return try UneatenRefund.all(at: visit.uuid("school"), from: first, through: last, in: tx)
            .filter { $0.cause == ContradictionCause.key(ofPeriod: period) }
    }

    private static func byDaysAtHome(_ visit: Visit, in tx: borrowing Transaction) throws -> [StandingCharge] {
        let school: UUID = try visit.uuid("school")
        guard let first = visit.query(query.first), let last = visit.query(query.last), first <= visit.today else { return [] }
        let named: [UUID] = visit.query(query.pupils) ?? []
        guard named.isEmpty else { return try meals(of: named, since: first, visit, in: tx).filter { $0.day <= last } }
        let classes: [UUID] = visit.query(query.classes) ?? []
        let pupils: [UUID] = try tx.rows(
            "select distinct person_id from \(Directory.allStays) s where school_id = \(school) and class_id = any(\(classes))",
            as: UUID.self)
        let charges: [StandingCharge] = try meals(of: pupils, since: first, visit, in: tx).filter { $0.day <= last }
        guard !charges.isEmpty else { return [] }
        let rights: Entitlements = try Entitlements(of: pupils, at: school, in: tx)
        let calendar: SchoolDays = try Directory.schoolDays(of: school, in: tx)
        let shift: Int? = visit.query(query.shift)
        return charges.filter { charge in
            guard let own = rights.schoolClass(of: charge.personID, on: charge.day), classes.contains(own) else { return false }
            return shift == nil || shift == calendar.shift(of: own, on: charge.day)
        }
    }

    private static func byDocument(_ visit: Visit, in tx: borrowing Transaction) throws -> [StandingCharge] {
        guard let child = visit.query(query.pupils)?.first else { return [] }
        let oldest: Day = Recount.firstDay(today: visit.today)
        if let deleted = visit.query(query.deleted) {
            let charges: [StandingCharge] = try meals(of: [child], since: oldest, visit, in: tx)
            return try repriced(charges, visit, in: tx) { $0.assumeDeleted(document: deleted, of: child) }
        }
        guard let category = visit.query(query.category), let first = visit.query(query.first) else { return [] }
        let document = Entitlements.Document(
            id: visit.query(query.document), category: category, from: first, until: visit.query(query.last))
        let charges: [StandingCharge] = try meals(of: [child], since: oldest, visit, in: tx)
        return try repriced(charges, visit, in: tx) { $0.assume(document, of: child) }
    }

    private static func byRate(_ visit: Visit, in tx: borrowing Transaction) throws -> [StandingCharge] {
        let removed: Day? = visit.query(query.removed)
        let amount: Money? = removed == nil ? visit.query(query.rate) : nil
        guard let category = visit.query(query.category), let first = removed ?? visit.query(query.first), first <= visit.today,
            removed != nil || amount != nil
        else { return [] }
        let charges: [StandingCharge] = try Recount.charges(
            at: visit.uuid("school"), [.school(first...visit.today)], today: visit.today, in: tx)
        return try repriced(charges, visit, in: tx) { rights in
            guard let amount else { return rights.assumeRemoved(rateFrom: first, of: category) }
            rights.assume(amount, from: first, of: category)
        }
    }

    /// Returns the meals that the route's school has served to these children, so another school's pupil has none.
    private static func meals(of children: [UUID], since first: Day, _ visit: Visit, in tx: borrowing Transaction) throws
        -> [StandingCharge]
    {
        guard !children.isEmpty, first <= visit.today else { return [] }
        let accounts: [UUID: Day] = Dictionary(children.map { (Account.id(of: $0), first) }, uniquingKeysWith: min)
        return try Recount.charges(at: visit.uuid("school"), [.accounts(accounts)], today: visit.today, in: tx)
            .filter { $0.sale.left > .zero && !($0.sale.portions.isEmpty && $0.parts.isEmpty) }
    }

    /// Returns the charges of which the budget would owe other parts after a change of the entitlements.
    private static func repriced(
        _ charges: [StandingCharge], _ visit: Visit, in tx: borrowing Transaction, by change: (inout Entitlements) -> Void
    ) throws -> [StandingCharge] {
        guard !charges.isEmpty else { return [] }
        let before: Entitlements = try Entitlements(of: Array(Set(charges.map(\.personID))), at: visit.uuid("school"), in: tx)
        var after: Entitlements = before
        change(&after)
        return Dictionary(grouping: charges) { Recount.ChildDay(child: $0.personID, day: $0.day) }.flatMap { key, own -> [StandingCharge] in
            let old: BudgetDay = BudgetDay(sales: own.map(\.sale), categories: before.categories(of: key.child, on: key.day))
            let new: BudgetDay = BudgetDay(sales: own.map(\.sale), categories: after.categories(of: key.child, on: key.day))
            return own.filter { old.parts[$0.sale.id] ?? [] != new.parts[$0.sale.id] ?? [] }
        }
    }
}
