import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The cashier's page: a card is held to the reader, goods are touched, one button pays.
struct TillPage: Page {
    struct Buyer: Encodable, Sendable, Equatable {
        let name: String
        let className: String
        let accent: String
        let initials: String
        let balance: String
        /// What the child can spend of it, where that is less.
        let free: String?
        let asOf: String
        /// What he must not eat (BY-07).
        let diets: [String]
        /// What the parents' limit leaves for today; nil without a limit.
        let limitLeft: String?
        let limit: String?
        /// The meals that he has had today, and a limit that is used up.
        let warnings: [String]
    }

    /// Asked when the bill has a meal that the child has had today.
    struct SecondPortion: Encodable, Sendable, Equatable {
        /// What the button that confirms it sends.
        let meals: String
        /// Whether the bill was to be paid in cash.
        let isCash: Bool
    }

    /// A meal of today that a card alone can buy.
    struct ScanMeal: Encodable, Sendable, Equatable {
        let meal: MealKind
        let title: String
        /// The minute of the day until which it is the meal of the hour.
        let endsAt: Int
    }

    /// Whom and what the page shows after a form.
    struct Shown: Sendable {
        /// Nil to read the buyer from the address.
        var card: String?
        var person: UUID?
        var isGuest: Bool = false
        var typed: Form?
        /// What stands on the bill before anything is touched.
        var proposed: UUID?
        var paid: String?
        /// The sale that was paid just now.
        var sold: UUID?
        var refused: String?
        var secondPortion: SecondPortion?
    }

    struct Tile: Encodable, Sendable, Equatable {
        let item: String
        let name: String
        let price: String
        let kopecks: Int64
        let quantity: String
        /// Said on what the parents do not want to be sold to this child; the sale is refused all the same (BY-05).
        let ban: String?
        /// What of it the child must not eat, as far as names and the kitchen's words tell (BY-07).
        let care: String?
        /// Whether the cashier has confirmed the item in a bill that has come back.
        let isConfirmed: Bool
        /// For a child with an allergy: what of it is not known to be safe.
        let unchecked: String?
        /// Said on a meal that the child has had today.
        let served: String?
        /// The kind of a meal whose first portion the budget may still pay for.
        let coveredMeal: String?
        /// The kind of an ordered meal whose first portion the parents' limit leaves out.
        let orderedMeal: String?
    }

    /// The goods that lie together.
    struct Shelf: Encodable, Sendable, Equatable {
        let title: String
        var tiles: [Tile]
        /// What others eat: there when it is asked for.
        let isFolded: Bool
    }

    /// One of several whom the cashier may mean.
    struct Match: Encodable, Sendable, Equatable {
        let name: String
        let className: String
        let address: String
    }

    /// One of the cashier's latest sales, while she can take it back.
    struct LastSale: Encodable, Sendable, Equatable {
        let words: String
        let action: String
        /// The page's script keeps the rest, and counts the sale if the network goes before the next supply comes.
        let saleID: String
        let person: String
        let kopecks: Int64
        let budgetKopecks: Int64
        let orderedKopecks: Int64
        let day: String
        /// The kinds of the meals in it, separated by spaces.
        let meals: String
        /// Milliseconds since 1970.
        let soldAt: Int64
        let time: String
        let isCash: Bool
    }

    struct TillChoice: Encodable, Sendable, Equatable {
        let id: String
        let name: String
        let isChosen: Bool
    }

    static let template = "till/show"
    let title: String
    let section = "till"
    /// The till that sells here: its name stands in the family's history.
    let till: String
    let tills: [TillChoice]
    let hasTills: Bool
    /// Whether the school has several tills, and this browser has not said which it is.
    let asksForTill: Bool
    /// Whether nothing is sold before that is answered; the answer to a bill that was sent is shown all the same.
    let waitsForTill: Bool
    /// Who sells, and where; an offline sale keeps both until it is sent.
    let cashierID: String
    let tillID: String
    let card: String
    /// Who was chosen without a card; empty otherwise.
    let person: String
    let cardField: Field
    let matches: [Match]
    /// The first of `recent`.
    let last: LastSale?
    let recent: [LastSale]
    let scanMeals: [ScanMeal]
    /// Whether the buyer has no card and pays in cash.
    let isGuest: Bool
    /// The cash that was typed into a bill which has come back.
    let given: String
    let buyer: Buyer?
    /// Kopecks that can be spent as last heard; empty when nothing is known.
    let balanceKopecks: String
    /// Kopecks that the parents' limit leaves for today; empty without a limit.
    let limitKopecks: String
    /// What the budget still pays for him today.
    let covers: [Coverage.Offer]
    let secondPortion: SecondPortion?
    let saleID: String
    let shelves: [Shelf]
    let most: Int
    /// How the last sale ended, to be read aloud.
    let paid: String?
    /// Whose sale that was, and of what.
    let paidFor: String?
    let refused: String?
    let isEmpty: Bool
    let isWaiting: Bool
}

extension TillPage {
    /// The cookie in which a browser keeps which till it is.
    static let cookie = "__Host-till"

    /// Opens a bill for a buyer without a card.
    static let guest = Input.tick("cash", value: "1")
    static let query: any Inputs = BuyerInputs.card.and(BuyerInputs.person, guest)

    init(for visit: Visit, _ database: Database, _ shown: Shown = Shown()) async throws {
        let code = (shown.card ?? visit.query(BuyerInputs.card) ?? "").trimmingCharacters(in: .whitespaces)
        let chosen = shown.person ?? (shown.card == nil ? visit.query(BuyerInputs.person) : nil)
        let read = try await database.read { try Self.read(code, chosen, visit, in: $0) }
        let isGuest = code.isEmpty && chosen == nil && (shown.isGuest || shown.card == nil && visit.isAsked(Self.guest))
        title = visit.tr("Till")
        till = read.till?.name ?? visit.tr("Till")
        tills = read.tills.map { TillChoice(id: $0.id.text, name: $0.name, isChosen: $0.id == read.till?.id) }
        hasTills = read.tills.count > 1
        asksForTill = hasTills && read.till?.id != visit.cookie(Self.cookie).flatMap(UUID.init(uuidString:))
        waitsForTill = asksForTill && shown.card == nil
        cashierID = visit.viewer.personID.text
        tillID = read.till?.id.text ?? ""
        self.card = code
        self.person = read.child?.id.text ?? ""
        matches = read.matches.map {
            Match(
                name: $0.listedName, className: BuyerNames.group(of: $0, visit),
                address: Routes.address("/canteen/till", query: ["person": $0.id]))
        }
        recent = read.recent.map { LastSale($0, read.recentBuyers, visit) }
        last = recent.first
        paidFor = read.recent.first { $0.id == shown.sold }.map { LastSale.subject(of: $0, read.recentBuyers, visit) }
        scanMeals = MealKind.allCases.filter { kind in read.served.contains { $0.meal.kind == kind } }
            .map { ScanMeal(meal: $0, title: visit.tr($0.title), endsAt: $0.usualEnd) }
        self.isGuest = isGuest
        given = FormRenderer(for: visit, typed: shown.typed).text(TillForm.given)
        let unknown =
            read.blocked.map { visit.tr("This card is blocked. It belongs to: %@", FindBuyer.owner($0)) }
            ?? visit.tr("Nobody of this school has this card")
        cardField = .text(
            "card", visit.tr("Card"), value: read.child == nil ? code : "",
            hint: visit.tr("Forgotten? Type a pupil's surname or account number. Staff need their card."),
            wrong: code.isEmpty || read.child != nil || !read.matches.isEmpty ? nil : unknown, autocomplete: "off",
            isRequired: true, isFocused: read.child == nil && !isGuest)
        buyer = read.child.map { Buyer($0, read.hint, read.diets, read.servings, visit) } ?? (isGuest ? .guest(visit) : nil)
        balanceKopecks = read.hint.map { "\($0.free.kopecks)" } ?? ""
        limitKopecks = read.hint?.limitLeft.map { "\($0.kopecks)" } ?? ""
        covers = read.covers
        secondPortion = shown.secondPortion
        saleID = UUID.v7(at: visit.now).text
        shelves = Self.shelves(read, shown, visit)
        most = Basket.mostOfOne
        isEmpty = read.items.isEmpty
        isWaiting = buyer == nil && !read.items.isEmpty
        paid = shown.paid
        refused = shown.refused
    }

    private static func read(_ code: String, _ chosen: UUID?, _ visit: Visit, in tx: borrowing Transaction) throws -> Reading {
        let (school, till) = try TillForm.place(of: visit, in: tx)
        let day = school.zone.day(of: visit.now)
        var child: ChildRecord?
        var matches: [ChildRecord] = []
        var hint: AccountHint?
        var banned: [UUID] = []
        var own: [UUID] = []
        var diets: [Diet] = []
        var servings: [Serving] = []
        var entitlement: TillEntitlement?
        var blocked: ChildRecord?
        let served = try MenuOfDay.served(school: school.id, day: day, in: tx)
        switch try chosen.map({ try FindBuyer.person($0, school: school.id, at: visit.now, in: tx) })
            ?? (code.isEmpty ? .nobody : FindBuyer.find(code, school: school.id, at: visit.now, in: tx))
        {
        case .one(let found):
            child = found
            hint = try AccountHint.of(found.id, on: day, in: tx)
            banned = try TillAPI.banned(for: found.id, school: school.id, in: tx)
            own = try Eater.of(found, on: day, in: tx).meals(of: served).map(\.id)
            diets = try Diet.of([found.id], on: day, in: tx)[found.id] ?? []
            servings = try Serving.of([found.id], on: day, in: tx)[found.id] ?? []
            entitlement = try TillEntitlement(of: found.id, at: school.id, on: day, in: tx)
        case .blocked(let owner): blocked = owner
        case .several(let found): matches = found
        case .nobody: break
        }
        let recent = try RecentSale.of(visit.viewer.personID, at: visit.now, in: tx)
        return Reading(
            child: child, matches: matches, recent: recent,
            recentBuyers: try BuyerNames.of(recent.compactMap(\.person), at: school.id, in: tx), hint: hint,
            banned: Set(banned), own: own, diets: diets, served: served, items: try TillAPI.items(school: school.id, day: day, in: tx),
            tills: try Till.all(of: school.id, in: tx), till: till,
            servings: servings, blocked: blocked, products: try diets.isEmpty ? [] : Product.all(of: school.id, in: tx),
            covers: entitlement?.coverage?.offers ?? [], ordered: entitlement?.ordered ?? [])
    }

    /// The till that this browser said it is, else the school's first by name.
    static func till(for visit: Visit, school: UUID, in transaction: borrowing Transaction) throws -> Till? {
        let tills = try Till.all(of: school, in: transaction)
        let said = visit.cookie(cookie).flatMap(UUID.init(uuidString:))
        return tills.first { $0.id == said } ?? tills.first
    }

    /// The child's own meals, then the buffet; what others eat comes last.
    private static func shelves(_ read: Reading, _ shown: Shown, _ visit: Visit) -> [Shelf] {
        let form = FormRenderer(for: visit, typed: shown.typed)
        let confirmed: [UUID] = form.reader?[AllergyCheck.confirmed] ?? []
        func tile(_ item: TillAPI.Goods.Item, _ name: String) -> Tile {
            let isBanned = read.banned.contains(item.item)
            let isMeal = read.served.contains { $0.id == item.item }
            let isServed = isMeal && read.servings.contains { $0.meal.rawValue == item.group }
            let isCovered = isMeal && !isServed && read.covers.contains { $0.left > 0 && $0.meals.contains(item.group) }
            let (care, unchecked) = warnings(of: item, read, visit)
            return Tile(
                item: item.item.text, name: name, price: visit.format.money(item.price), kopecks: item.price.kopecks,
                // What may not be sold leaves the bill, so that the rest can be paid at once.
                quantity: isBanned ? "" : form.text(TillForm.quantity.row(item.item.text), item.item == shown.proposed ? 1 : nil),
                ban: isBanned ? visit.tr("banned by the parents") : nil, care: care,
                isConfirmed: confirmed.contains(item.item), unchecked: unchecked,
                served: isServed ? visit.tr("already had today") : nil, coveredMeal: isCovered ? item.group : nil,
                orderedMeal: isMeal && !isServed && read.ordered.contains { $0.rawValue == item.group } ? item.group : nil)
        }
        let meals = read.items.filter { MealKind(rawValue: $0.group) != nil }
        let own = read.own.compactMap { id in meals.first { $0.item == id } }
        let others = meals.filter { !read.own.contains($0.item) }
        var shelves = [Shelf(title: visit.tr("Sets"), tiles: own.map { tile($0, $0.title) }, isFolded: false)]
        for item in read.items where MealKind(rawValue: item.group) == nil {
            let title = item.group.isEmpty ? visit.tr("Buffet") : item.group.prefix(1).uppercased() + item.group.dropFirst()
            if shelves.last?.title != title { shelves.append(Shelf(title: title, tiles: [], isFolded: false)) }
            shelves[shelves.count - 1].tiles.append(tile(item, item.name))
        }
        // Where nothing is known to be his own, the cashier chooses among all.
        shelves.append(
            Shelf(title: visit.tr("Other rations"), tiles: others.map { tile($0, $0.name) }, isFolded: !own.isEmpty))
        return shelves.filter { !$0.tiles.isEmpty }
    }

    /// A bundle names its dish, so that the cashier can offer another; a product is the thing itself.
    private static func warnings(of item: TillAPI.Goods.Item, _ read: Reading, _ visit: Visit) -> (care: String?, unchecked: String?) {
        guard let meal = read.served.first(where: { $0.id == item.item })?.meal else {
            guard let warning = read.products.first(where: { $0.id == item.item }).flatMap({ AllergyWarning($0, for: read.diets) })
            else { return (nil, nil) }
            return warning.isMatch ? (warning.words(visit), nil) : (nil, warning.words(visit))
        }
        return AllergyWarning.sentences(about: meal.dishes, for: read.diets, visit)
    }

    private struct Reading: Sendable {
        let child: ChildRecord?
        let matches: [ChildRecord]
        let recent: [RecentSale]
        let recentBuyers: [UUID: ChildRecord]
        let hint: AccountHint?
        let banned: Set<UUID>
        /// The child's own meals, in the order of the day.
        let own: [UUID]
        let diets: [Diet]
        let served: [MenuOfDay.Served]
        let items: [TillAPI.Goods.Item]
        let tills: [Till]
        let till: Till?
        let servings: [Serving]
        /// The owner of the card, if it is blocked.
        let blocked: ChildRecord?
        /// The buffet with its allergens; read only for a child with a diet.
        let products: [Product]
        let covers: [Coverage.Offer]
        let ordered: Set<MealKind>
    }
}

extension TillPage.LastSale {
    fileprivate init(_ sale: RecentSale, _ buyers: [UUID: ChildRecord], _ visit: Visit) {
        let sum = visit.format.money(sale.isCash ? sale.amount - sale.fromBudget : sale.amount)
        self.init(
            words: "\(Self.subject(of: sale, buyers, visit)), \(sale.isCash ? visit.tr("%@ in cash", sum) : sum)",
            action: Routes.address("/canteen/till/sales/{sale}/undoing", sale.id), saleID: sale.id.text,
            person: sale.person?.text ?? "", kopecks: sale.amount.kopecks, budgetKopecks: sale.fromBudget.kopecks,
            orderedKopecks: sale.ordered.kopecks, day: sale.day.iso,
            meals: Serving.meals(among: sale.items).map(\.rawValue).sorted().joined(separator: " "),
            soldAt: Int64(sale.soldAt.timeIntervalSince1970 * 1000), time: visit.format.time(sale.soldAt),
            isCash: sale.isCash)
    }

    /// Who bought what: a slip may be the goods or the child.
    fileprivate static func subject(of sale: RecentSale, _ buyers: [UUID: ChildRecord], _ visit: Visit) -> String {
        let who = sale.person.map { buyers[$0].map { BuyerNames.words(for: $0, visit) } } ?? visit.tr("Without a card")
        let goods = sale.items.map { $0.quantity == 1 ? $0.name : "\($0.name) × \($0.quantity)" }
        return [who, goods.joined(separator: ", ")].compactMap(\.self).joined(separator: ": ")
    }
}

extension TillPage.Buyer {
    fileprivate static func guest(_ visit: Visit) -> TillPage.Buyer {
        TillPage.Buyer(
            name: visit.tr("Without a card"), className: visit.tr("pays in cash"), accent: "sea", initials: "₽", balance: "",
            free: nil, asOf: "", diets: [], limitLeft: nil, limit: nil, warnings: [])
    }

    fileprivate init(_ child: ChildRecord, _ hint: AccountHint?, _ diets: [Diet], _ servings: [Serving], _ visit: Visit) {
        self.diets = diets.map { $0.words(visit) }
        name = child.name.map { child.distinction == nil ? "\($0.given) \($0.surname)" : child.listedName } ?? child.pupilCode
        className = BuyerNames.group(of: child, visit)
        accent = child.accent.rawValue
        initials = child.name.map { "\($0.given.prefix(1))\($0.surname.prefix(1))" } ?? "•"
        balance = hint.map { visit.format.money($0.balance) } ?? visit.tr("not known yet")
        free = hint.flatMap { $0.free == $0.balance ? nil : visit.tr("%@ can be spent", visit.format.money($0.free)) }
        asOf = hint.map { visit.tr("as of %@", visit.format.time($0.heardAt)) } ?? ""
        limitLeft = hint?.limitLeft.map(visit.format.money)
        limit = hint?.limit.map { visit.tr("of %@ a day", visit.format.money($0)) }
        warnings = servings.map { $0.words(visit) } + (hint?.limitLeft == .zero ? [visit.tr("The parents' limit for today is reached.")] : [])
    }
}

/// What Ledger last said about an account: shown, never decided upon.
struct AccountHint: Sendable, Equatable {
    let balance: Money
    /// What the child can spend of it: the rest is on its way out of the account.
    let free: Money
    let limit: Money?
    let limitLeft: Money?
    let heardAt: Date

    static func of(_ person: UUID, on day: Day, in transaction: borrowing Transaction) throws -> AccountHint? {
        try of([person], on: day, in: transaction)[person]
    }

    static func of(_ people: [UUID], on day: Day, in transaction: borrowing Transaction) throws -> [UUID: AccountHint] {
        let rows = try transaction.records(
            """
            select person_id, balance_kopecks, held_kopecks, daily_limit_kopecks, spent_kopecks, day, heard_at from account_hint
            where person_id = any(\(people))
            """
        ) { row in
            let balance = try row["balance_kopecks", as: Money.self]
            let limit = try row["daily_limit_kopecks", as: Money?.self]
            // What was spent on another day has nothing to do with today's limit.
            let spent = try row["day", as: Day.self] == day ? row["spent_kopecks", as: Money.self] : .zero
            let hint = try AccountHint(
                balance: balance, free: balance - row["held_kopecks", as: Money.self], limit: limit,
                limitLeft: limit.map { max(.zero, $0 - spent) }, heardAt: row["heard_at"])
            return (try row["person_id", as: UUID.self], hint)
        }
        return Dictionary(rows, uniquingKeysWith: { first, _ in first })
    }
}
