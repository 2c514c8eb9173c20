import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A till sells: the sale is stored as pending and the charge is asked for, in one transaction.
///
/// The till makes the sale's id. Sent again with the same contents it changes nothing; with others it is refused.
struct SellGoods {
    /// How long Ledger may take before its answer comes too late for the queue in front of the till.
    static let timeToLive: TimeInterval = 1.0

    let saleID: UUID
    let school: UUID
    let till: Till?
    let buyer: Buyer
    let basket: Basket
    let kind: PurchaseKind
    /// The till's own time, believed within a day.
    let soldAt: Date?
    let localSequence: Int64?
    let soldBy: UUID?
    /// The meals of which the cashier has confirmed a second portion. Nil for a till that cannot ask her: it sells in one step.
    var secondPortions: Set<MealKind>?

    /// Who stands at the till.
    enum Buyer: Sendable, Equatable {
        /// As it was read or typed.
        case card(String)
        case person(UUID)
    }

    enum Refused: Error, Equatable {
        case unknownCard
        case blockedCard(ChildRecord)
        case noPupilHere
        /// The child has had these meals today, and the cashier has not confirmed a second portion.
        case alreadyServed([Serving])
        case basket(Basket.Refused)
        /// The same id with other contents.
        case differs
        /// Sold without the network by prices that no till of this school was given.
        case unknownPrices
        case schoolClosed
    }

    /// Gives the sale as it stands now: pending when it is new, ended when it has been repeated.
    func run(now: Date, in transaction: borrowing Transaction, outbox: Outbox) throws -> Sale {
        let usual: UsualBuyer? = try UsualBuyer.find(buyer, school: school, at: now, in: transaction)
        let person = try usual?.person ?? buyerID(at: now, in: transaction)
        let record: SchoolRecord? = try usual == nil ? Directory.school(school, in: transaction) : nil
        let zone: SchoolZone = usual?.zone ?? record?.zone ?? .moscow
        let time = soldAt.map { $0 <= now && $0 > now.addingTimeInterval(-86_400) ? $0 : now } ?? now
        let day = zone.day(of: time)
        if let closedOn: Day = usual?.closedOn ?? record?.closedOn, closedOn <= day {
            if let known = try Sale.locked(saleID, in: transaction) { return try same(known, person, in: transaction) }
            throw Refused.schoolClosed
        }
        let priced: Basket.Priced
        do {
            priced = try basket.priced(school: school, day: day, titles: Self.russianTitle, in: transaction)
        } catch let refused as Basket.Refused {
            // A repeat counts although the goods have gone off the menu since.
            if let known = try Sale.locked(saleID, in: transaction) { return try same(known, person, in: transaction) }
            throw Refused.basket(refused)
        }
        let meal = priced.meal?.rawValue ?? "buffet"
        let isFree: Bool = priced.goods.isEmpty || usual?.mayHaveBans == false
        let bans = try isFree ? Bans.none : Bans.holding(for: person, in: transaction)
        let banned = priced.goods.compactMap { bans.ban(on: $0) }
        guard banned.isEmpty else {
            let sale = Sale(
                id: saleID, schoolID: school, tillID: till?.id, tillName: till?.name ?? "", personID: person, kind: kind, meal: meal,
                amount: priced.amount, items: priced.items, soldAt: time, day: day, state: .refused, reason: .banned, available: nil,
                limitLeft: nil, banned: banned)
            return try refuse(sale, at: now, in: transaction, outbox: outbox)
        }
        let (had, meals) = try servings(priced, of: person, on: day, in: transaction)
        if !had.isEmpty, secondPortions != nil {
            if let known = try Sale.locked(saleID, in: transaction) { return try same(known, person, in: transaction) }
            throw Refused.alreadyServed(had)
        }
        let charge = Attempt.chargeID(of: saleID, number: 1)
        // The sale and its first attempt; neither when the sale is known already.
        let inserted = try transaction.execute(
            """
            with sold as (
                insert into sale (id, school_id, till_id, till_name, local_sequence, person_id, kind, meal, amount_kopecks,
                    items, basket, sold_by, sold_at, day, state, portions, benefit)
                values (\(saleID), \(school), \(till?.id), \(till?.name ?? ""), \(localSequence), \(person), \(kind.rawValue),
                    \(meal), \(priced.amount), \(JSON(priced.items)), \(JSON(basket.lines)), \(soldBy), \(time), \(day), 'pending',
                    \(meals.storedPortions), \(meals.storedBenefit))
                on conflict (id) do nothing
                returning id)
            insert into attempt (charge_id, sale_id, number, state) select \(charge), id, 1, 'asked' from sold
            """)
        guard inserted == 1 else { return try repeated(by: person, in: transaction) }
        try ReturnDoubleCharges.note(had, tillSale: saleID, in: transaction)
        try RepeatedMeal.note(saleID, repeating: had, secondPortions: secondPortions, in: transaction)
        try outbox.publish(
            Charge(
                chargeID: charge, saleID: saleID, attempt: 1, personID: person, amount: priced.amount, kind: kind,
                what: priced.description, tillID: till?.id, by: soldBy, soldAt: time,
                expiresAt: now.addingTimeInterval(Self.timeToLive), offlineDay: nil, allowanceID: nil, mealDay: day,
                portions: meals.portions, benefit: meals.benefit, schoolID: school),
            in: transaction)
        return Sale(
            id: saleID, schoolID: school, tillID: till?.id, tillName: till?.name ?? "", personID: person, kind: kind,
            meal: meal, amount: priced.amount, items: priced.items, soldAt: time, day: day, state: .pending, reason: nil,
            available: nil, limitLeft: nil, banned: [])
    }

    /// The child's servings that this basket repeats without the cashier's confirmation, and what its charge says of its meals. Holds
    /// `Serving.lock` if the basket has a meal.
    ///
    /// A second portion that she confirmed is the family's. One that she was not asked about is named to Ledger, which pays a meal once.
    func servings(
        _ priced: Basket.Priced, of person: UUID, on day: Day, isLate: Bool = false,
        in transaction: borrowing Transaction
    ) throws -> (repeated: [Serving], meals: SoldMeals) {
        guard priced.meal != nil else { return ([], SoldMeals()) }
        try Serving.lock([person], in: transaction)
        let meals = Serving.meals(among: priced.items).subtracting(secondPortions ?? [])
        let had = try Serving.of([person], on: day, in: transaction)[person]?.filter { $0.sale != saleID } ?? []
        let seconds = Set(had.map(\.meal)).intersection(secondPortions ?? [])
        let entitlement: TillEntitlement = try TillEntitlement(of: person, at: school, on: day, in: transaction)
        var coverage: Coverage? = entitlement.coverage
        if coverage == nil, isLate { coverage = try Coverage.ofLeaver(person, at: school, on: day, in: transaction) }
        let benefit = coverage?.benefit(for: priced.portions, but: seconds)
        // A class's charge for the same meal is returned unless she confirmed a second portion, so this one is the first.
        let portions: [SoldPortions] = entitlement.marking(priced.portions, but: seconds.union(had.filter { $0.till != nil }.map(\.meal)))
        return (had.filter { meals.contains($0.meal) }, SoldMeals(portions: portions, benefit: benefit))
    }

    /// What the parents have banned is not sold, and nobody is asked for money (BY-05): there is no attempt. The refusal is kept under
    /// the sale's id, so a repeat is answered with it also after the ban is lifted.
    private func refuse(
        _ sale: Sale, at now: Date, in transaction: borrowing Transaction, outbox: Outbox
    ) throws -> Sale {
        let inserted = try transaction.execute(
            """
            insert into sale (id, school_id, till_id, till_name, local_sequence, person_id, kind, meal, amount_kopecks, items, basket,
                sold_by, sold_at, day, state, reason, banned)
            values (\(saleID), \(school), \(sale.tillID), \(sale.tillName), \(localSequence), \(sale.personID), \(kind.rawValue),
                \(sale.meal), \(sale.amount), \(JSON(sale.items)), \(JSON(basket.lines)), \(soldBy), \(sale.soldAt), \(sale.day),
                'refused', \(DeclineReason.banned.rawValue), \(JSON(sale.banned)))
            on conflict (id) do nothing
            """)
        // It was sold before the ban, or refused before: a repeat changes nothing.
        guard inserted == 1 else { return try repeated(by: sale.personID, in: transaction) }
        try outbox.publish(
            SaleRefused(
                saleID: saleID, personID: sale.personID, schoolID: school, amount: sale.amount, reason: .banned, items: sale.items,
                tillName: sale.tillName, at: now, day: sale.day, banned: sale.banned, kind: kind),
            in: transaction)
        return sale
    }

    /// The sale that was stored under this id before.
    private func repeated(by person: UUID, in transaction: borrowing Transaction) throws -> Sale {
        guard let known = try Sale.locked(saleID, in: transaction) else { throw NotYet("the sale is being written") }
        return try same(known, person, in: transaction)
    }

    /// The known sale, if it is this one; prices may have changed since, so what was asked for is compared.
    func same(_ known: Sale, _ person: UUID, in transaction: borrowing Transaction) throws -> Sale {
        let asked = try transaction.first("select basket from sale where id = \(saleID)", as: JSON<[Basket.Line]>.self)
        guard known.personID == person, known.schoolID == school, known.kind == kind, asked?.value == basket.lines else {
            throw Refused.differs
        }
        return known
    }

    /// What is sold keeps its name in the books, and the books are Russian.
    static func russianTitle(_ kind: MealKind) -> String {
        switch kind {
        case .breakfast: "Завтрак"
        case .secondBreakfast: "Второй завтрак"
        case .lunch: "Обед"
        case .snack: "Полдник"
        case .dinner: "Ужин"
        case .secondDinner: "Второй ужин"
        }
    }

    func buyerID(at now: Date, in transaction: borrowing Transaction) throws -> UUID {
        let person: UUID
        switch buyer {
        case .person(let id): person = id
        case .card(let text):
            switch try FindBuyer.card(text, school: school, at: now, in: transaction) {
            case .one(let child): return child.id
            case .blocked(let child): throw Refused.blockedCard(child)
            case .several, .nobody: throw Refused.unknownCard
            }
        }
        // A card of another school opens no purse here.
        guard try FindBuyer.buyer(person, school: school, at: now, in: transaction) != nil else {
            throw Refused.noPupilHere
        }
        return person
    }
}

/// The till waited in vain: the attempt is closed. A charge that was posted is taken back, one that was not can never be
/// any more; the sale ends as refused when Ledger has said which.
struct GiveUpSale {
    let saleID: UUID

    /// Gives the sale as it is: it may have been decided in the last moment, and then that counts.
    func run(in transaction: borrowing Transaction, outbox: Outbox) throws -> Sale? {
        guard let sale = try Sale.locked(saleID, in: transaction) else { return nil }
        guard sale.state == .pending else { return sale }
        let asked = try transaction.rows(
            """
            update attempt set state = 'withdrawing' where sale_id = \(saleID) and state = 'asked'
            returning charge_id, number
            """, as: UUID.self, Int.self)
        for (charge, number) in asked {
            try outbox.publish(
                WithdrawCharge(
                    chargeID: charge, saleID: saleID, attempt: number, personID: sale.personID,
                    reason: "no answer in time"),
                in: transaction)
        }
        return sale
    }
}
