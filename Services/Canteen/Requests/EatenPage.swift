import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// One meal of a class: the tutor says who ate, and sees what became of each charge (CA-07, D-02).
struct EatenPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let id: String
        let name: String
        let price: String
        /// Nothing is charged yet: he can be ticked.
        let isOpen: Bool
        let isTicked: Bool
        /// He could not pay: he can be charged once more.
        let isRefused: Bool
        /// What became of the charge.
        let state: Tag?
        let notes: [Tag]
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
    /// Those for whom the kitchen has cooked.
    let ordered: [Row]
    let hasOrdered: Bool
    /// The rest of the class: somebody may have eaten all the same.
    let others: [Row]
    let hasOthers: Bool
    /// «Оплачено 24, нет средств 1».
    let summary: String?
    let hasRefused: Bool
    let hasOpen: Bool
    /// The school's rule about what was cooked and not eaten.
    let isUneatenPaid: Bool
    let alarm: String?
}

extension EatenPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let schoolClass = try visit.uuid("class")
        let (form, inputs) = (try await FormRenderer(for: visit, errors: errors), EatenForm.inputs)
        let sent = form.reader ?? visit.queryReader
        let day = sent[inputs.day] ?? visit.today
        let (record, places, rules) = try await database.read { tx -> (ClassRecord, Places, OrderRules) in
            guard let record = try Directory.schoolClass(schoolClass, in: tx) else { throw Problem.notFound }
            return (
                record, try Places(of: Directory.pupils(of: schoolClass, in: tx), school: record.schoolID, on: day, in: tx),
                try OrderRules.of(record.schoolID, in: tx)
            )
        }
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
        let ticked: [UUID]? = form.reader.map { $0[inputs.eaten] ?? [] }
        let rows = places.of(meal).map { place in
            (place: place, row: Row(place, isTicked: ticked?.contains(place.child.id) ?? place.isExpected, visit))
        }
        // Who was charged has eaten, ordered or not.
        ordered = rows.filter { $0.place.isOrdered || $0.place.bill != nil }.map(\.row)
        others = rows.filter { !$0.place.isOrdered && $0.place.bill == nil }.map(\.row)
        (hasOrdered, hasOthers) = (!ordered.isEmpty, !others.isEmpty)
        let bills = places.of(meal).compactMap(\.bill)
        let (paid, refused, waiting) = (
            bills.count { $0.state == .completed }, bills.count { $0.state == .refused }, bills.count { $0.state == .pending }
        )
        summary =
            bills.isEmpty
            ? nil
            : [
                visit.tr("Paid: %@", paid), refused == 0 ? nil : visit.tr("no money: %@", refused),
                waiting == 0 ? nil : visit.tr("being charged: %@", waiting),
            ].compactMap(\.self).joined(separator: ", ")
        hasRefused = refused > 0
        hasOpen = rows.contains { $0.row.isOpen }
        isUneatenPaid = rules.isUneatenPaid
        alarm = errors.line
    }
}

extension EatenPage.Row {
    fileprivate init(_ place: Place, isTicked: Bool, _ visit: Visit) {
        id = place.child.id.text
        name = place.child.name?.listed ?? place.child.pupilCode
        price = visit.format.money(place.served.meal.price)
        isOpen = place.bill == nil
        self.isTicked = isTicked
        isRefused = place.bill?.state == .refused
        state = place.bill.map { bill in
            switch bill.state {
            case .completed: .plain(visit.tr("paid"))
            case .pending: .wait(visit.tr("being charged"))
            case .undone: .plain(visit.tr("not paid"))
            case .refused: .alarm(bill.reason == .notEnoughMoney ? visit.tr("no money") : visit.tr("not paid"))
            }
        }
        notes = place.diets.map { Tag.alarm($0.words(visit)) } + [place.absence?.tag(visit)].compactMap(\.self)
    }
}
