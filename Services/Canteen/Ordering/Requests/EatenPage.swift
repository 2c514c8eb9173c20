import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The page on which the tutor marks who of a class ate a meal, and sees each charge's result (CA-07, D-02).
struct EatenPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let id: String
        let name: String
        let price: String
        /// Whether the child can be ticked as having eaten: nothing is charged yet, here or at a till.
        let isOpen: Bool
        let isTicked: Bool
        /// What became of the charge.
        let state: Tag?
        let notes: [Tag]
        /// How much ticking this child adds to the sum on the button.
        let kopecks: Int64
        let offer: Offer?
    }

    /// The checkbox that charges a child again, or for a second portion.
    struct Offer: Encodable, Sendable, Equatable {
        let field: String
        let label: String
    }

    /// The charges that can still be taken back.
    struct Undo: Encodable, Sendable, Equatable {
        struct Charge: Encodable, Sendable, Equatable {
            let sale: String
            let name: String
            let price: String
        }

        let action: String
        let charges: [Charge]
        let total: String
    }

    static let template = "requests/eaten"
    let title: String
    let section = "class-meals"
    let address: String
    let back: String
    let day: String
    let dayWords: String
    let meal: String
    let meals: LinkRow
    /// The pupils for whom the meal was ordered or charged.
    let ordered: [Row]
    /// The rest of the class, who may have eaten without an order.
    let others: [Row]
    /// The charges counted by result: «Оплачено 24, нет средств 1».
    let summary: String?
    let hasRefused: Bool
    let hasOpen: Bool
    /// Whether the school charges for meals that were cooked but not eaten.
    let isUneatenPaid: Bool
    /// A sentence counting the children whose meal the budget covers; nil if there are none.
    let covered: String?
    /// Sentences on why the class stays at home.
    let home: String?
    /// The request to check the ticks, while the gates' data are missing.
    let gateGap: String?
    let alarm: String?
    /// A text with the number of portions ordered, and how many of those children are absent.
    let portions: String
    /// The sum on the button for the ticks as rendered; nil when nobody can be ticked.
    let sum: String?
    let sumKopecks: Int64
    /// The part of the sum that the school's rule on uneaten meals charges regardless of the ticks.
    let fixedKopecks: Int64
    let undo: Undo?
}

extension EatenPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let schoolClass = try visit.uuid("class")
        let form = try await FormRenderer(for: visit, errors: errors)
        let inputs = EatenForm.inputs
        let sent = form.reader ?? visit.queryReader
        let day = sent[inputs.day] ?? visit.today
        let read = try await database.read { try Reading(schoolClass, on: day, visit, in: $0) }
        let record = read.record
        let places = read.places
        let rules = read.rules
        let meal = sent[inputs.meal] ?? places.meals.first ?? .lunch
        title = "\(record.name.text): \(visit.tr(meal.title))"
        address = Routes.address("/canteen/classes/{class}/eaten", schoolClass)
        back = Routes.address("/canteen/classes/{class}/meals", schoolClass, query: ["day": day])
        self.day = day.iso
        dayWords = visit.format.longDate(day)
        self.meal = meal.rawValue
        meals = LinkRow(
            visit.tr("Meal"),
            places.meals.map {
                .init(
                    visit.tr($0.title),
                    Routes.address("/canteen/classes/{class}/eaten", schoolClass, query: ["day": day, "meal": $0.rawValue]),
                    isCurrent: $0 == meal)
            })
        let own = places.of(meal)
        let ticks = form.reader.flatMap(Self.ticks) ?? read.proposedTicks(own)
        // Who was charged has eaten, ordered or not.
        ordered = own.filter { $0.isOrdered || $0.bill != nil }.map { Row($0, ticks, read, visit) }
        others = own.filter { !$0.isOrdered && $0.bill == nil }.map { Row($0, ticks, read, visit) }
        summary = Self.summary(own, read.uneaten, visit)
        hasRefused = own.contains { $0.isUnpaid && $0.bill?.isDismissed == false }
        hasOpen = own.contains { $0.box == .eaten }
        isUneatenPaid = rules.isUneatenPaid
        let coveredCount = own.count(where: \.isCovered)
        covered =
            coveredCount == 0
            ? nil
            : visit.tr("With free meals: %@. The budget pays for those who ate, and the family only what is above the rate.", coveredCount)
        home = places.home(of: schoolClass)?.sentence(visit)
        gateGap = read.gateGap(among: own, visit)
        alarm = errors.line
        portions = [visit.trn(places.portions(of: meal), "%d portion", "%d portions"), places.absentWords(of: meal, visit)]
            .compactMap(\.self).joined(separator: "; ")
        let due = ticks.charged(among: own, rules).map(\.price).total
        sum = own.contains { $0.box != nil } ? visit.format.money(due) : nil
        sumKopecks = due.kopecks
        fixedKopecks = MealTicks().charged(among: own, rules).map(\.price).total.kopecks
        undo = Undo(own, of: schoolClass, today: read.today, visit)
    }

    /// Returns the ticks of a resubmitted list; nil if the submitted form was the one that undoes charges.
    private static func ticks(in reader: FormReader) -> MealTicks? {
        let inputs = EatenForm.inputs
        guard reader.has(inputs.shownSum) || reader.has(inputs.eaten) else { return nil }
        return MealTicks(
            eaten: Set(reader[inputs.eaten] ?? []), again: Set(reader[inputs.again] ?? []), second: Set(reader[inputs.second] ?? []))
    }

    private static func summary(_ places: [Place], _ uneaten: UneatenMeals, _ visit: Visit) -> String? {
        let bills = places.compactMap(\.bill)
        guard !bills.isEmpty || places.contains(where: uneaten.contains) else { return nil }
        let unpaid = places.count(where: \.isUnpaid)
        let waiting = bills.count { $0.state == .pending }
        let atTill = places.count { $0.atTill != nil }
        let takenBack = places.count { $0.bill?.isTakenBack == true && $0.atTill == nil }
        let parts: [String?] = [
            visit.tr("Paid: %@", bills.count(where: \.isPaid)), unpaid == 0 ? nil : visit.tr("no money: %@", unpaid),
            waiting == 0 ? nil : visit.tr("being charged: %@", waiting), atTill == 0 ? nil : visit.tr("bought at the till: %@", atTill),
            takenBack == 0 ? nil : visit.tr("taken back: %@", takenBack),
        ]
        return parts.compactMap(\.self).joined(separator: ", ")
    }
}

private struct Reading: Sendable {
    let record: ClassRecord
    let today: Day
    let places: Places
    let rules: OrderRules
    let uneaten: UneatenMeals
    let gates: GateEvidence

    init(_ schoolClass: UUID, on day: Day, _ visit: Visit, in tx: borrowing Transaction) throws {
        guard let record = try Directory.schoolClass(schoolClass, in: tx) else { throw Problem.notFound }
        self.record = record
        today = try Directory.zone(of: record.schoolID, in: tx).day(of: visit.now)
        try ChangedYear.check(.confirmClassMeals, on: day, at: record.schoolID, for: visit, in: tx)
        let roll: MealRoll = try MealRoll(of: [record], at: record.schoolID, on: day, in: tx)
        // The list shows diets and absences, to which a stay that has not begun gives no right.
        let hidden: Set<UUID> = day > today ? roll.coming : []
        places = try Places(of: roll.pupils.filter { !hidden.contains($0.id) }, classes: roll.classOf, school: roll.school, on: day, in: tx)
        rules = try OrderRules.of(record.schoolID, in: tx)
        uneaten = try UneatenMeals(of: places, in: tx)
        gates = try GateEvidence.about(places.pupils.map(\.id), of: record, on: day, at: visit.now, in: tx)
    }

    func gateGap(among places: [Place], _ visit: Visit) -> String? {
        let isInDoubt: Bool = places.contains { $0.box == .eaten && gates.unknown.contains($0.child.id) }
        guard isInDoubt, let until = gates.completeUntil else { return nil }
        let since: String = visit.zone.day(of: until) == today ? visit.format.time(until) : visit.format.date(visit.zone.day(of: until))
        return visit.tr("There are no turnstile data since %@. Check who is at the table before you charge.", since)
    }

    /// Returns the initial ticks: every expected child, unless the gates show that he did not come.
    ///
    /// Once the class has been charged none is preset, and the tutor ticks each latecomer herself.
    func proposedTicks(_ places: [Place]) -> MealTicks {
        // A pupil who has just moved may bring a charge from his old class.
        guard !places.contains(where: { $0.bill?.classID == record.id }) else { return MealTicks() }
        return MealTicks(eaten: Set(places.filter { $0.isExpected && !uneaten.contains($0) }.map(\.child.id)).subtracting(gates.absent))
    }
}

extension EatenPage.Row {
    fileprivate init(_ place: Place, _ ticks: MealTicks, _ read: Reading, _ visit: Visit) {
        id = place.child.id.text
        name = place.child.listedName
        price = visit.format.money(place.bill.flatMap { $0.state == .undone ? nil : $0.amount } ?? place.price)
        isOpen = place.box == .eaten
        isTicked = ticks.isTicked(place)
        kopecks = place.isChargedUnticked(read.rules) ? 0 : place.price.kopecks
        offer =
            switch place.box {
            case .again: EatenPage.Offer(field: EatenForm.inputs.again.name, label: visit.tr("charge again"))
            case .second: EatenPage.Offer(field: EatenForm.inputs.second.name, label: visit.tr("a second portion"))
            case .eaten, nil: nil
            }
        // A refusal is no longer anybody's concern once the meal is paid at a till.
        state = place.bill.flatMap { $0.state == .refused && !place.isUnpaid ? nil : $0.tag(visit) }
        var notes = place.diets.map { Tag.alarm($0.words(visit)) } + [place.absence?.tag(visit)].compactMap(\.self)
        if let home = place.homeTag(besides: read.places.home(of: read.record.id), visit) { notes.append(home) }
        if place.bill == nil, let lapse = place.lapse(visit) { notes.append(lapse) }
        let isGirl = place.child.gender == .female
        if let sold = place.atTill {
            notes.append(.wait(visit.tr("bought at the till at %@", visit.format.time(sold.soldAt))))
        } else {
            if read.gates.absent.contains(place.child.id) {
                let words: String = isGirl ? visit.tr("she has not entered the school") : visit.tr("he has not entered the school")
                notes.append(.wait(read.gates.completeUntil.map { visit.tr("%@ before %@", words, visit.format.time($0)) } ?? words))
            } else if read.gates.unknown.contains(place.child.id), isOpen {
                notes.append(.wait(visit.tr("no data on entry")))
            }
            if place.isOrdered, read.uneaten.contains(place) {
                notes.append(.plain(isGirl ? visit.tr("she did not eat") : visit.tr("he did not eat")))
            }
        }
        self.notes = notes
    }
}

extension Place.Bill {
    fileprivate func tag(_ visit: Visit) -> Tag {
        switch state {
        case .completed where isTakenBack: .wait(visit.tr("being taken back"))
        case .completed: .plain(isRefunded ? visit.tr("refunded") : visit.tr("paid"))
        case .pending: .wait(visit.tr("being charged"))
        case .undone: .plain(visit.tr("the charge was taken back"))
        case .refused: .alarm(reason == .notEnoughMoney ? visit.tr("no money") : visit.tr("not paid"))
        }
    }
}

extension EatenPage.Undo {
    fileprivate init?(_ places: [Place], of schoolClass: UUID, today: Day, _ visit: Visit) {
        let paid = places.compactMap { place in place.bill.map { (child: place.child, bill: $0) } }.filter {
            $0.bill.canBeUndone(on: today)
        }
        guard !paid.isEmpty else { return nil }
        action = Routes.address("/canteen/classes/{class}/eaten/undoing", schoolClass)
        charges = paid.map { child, bill in
            Charge(sale: bill.sale.text, name: child.listedName, price: visit.format.money(bill.amount))
        }
        total = visit.format.money(paid.map(\.bill.amount).total)
    }
}
