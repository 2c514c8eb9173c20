import Events
import Foundation
import Kernel
import Web

extension ServiceShown {
    /// The parents' part of a contract among a child's services.
    init(ofContract service: PaidService, _ reading: ServicesReading, for visit: Visit) {
        let today = reading.account.today
        let owed = reading.dues.filter { $0.serviceID == service.id && $0.state == .due }.map(\.amount).total
        let coming = service.prices.first { $0.from > today && $0.price > .zero }
        let price = service.price(on: today) ?? .zero
        // The months of a contract differ, so the sum names its month.
        let month = (service.prices.last { $0.from <= today } ?? service.prices.first)?.from ?? service.terms.from
        let priceText = visit.tr("%@ for the month of %@", visit.money(price), visit.format.month(month, thisYear: today.year))
        let isRunning = reading.subscription(to: service.id)?.isAlive(on: today) ?? false
        let state =
            if owed > .zero {
                visit.tr("not paid: %@, there is not enough money", visit.money(owed))
            } else if isRunning {
                visit.tr("the parents' part of a contract")
            } else {
                visit.tr("the contract has ended")
            }
        let next =
            owed > .zero
            ? visit.tr("It is owed by the contract, and is charged as soon as the money is there.")
            : coming.map { month -> String in
                if let day = service.closingDay, day <= month.from { return visit.nothingCharged(fromClosing: day) }
                return reading.isPupil(on: month.from)
                    ? visit.tr("%@ is charged on %@", visit.money(month.price), visit.date(month.from))
                    : visit.tr("It ends with the pupil's leaving the school; nothing more is charged.")
            }
        self.init(
            id: service.id, title: service.title, about: nil, provider: service.provider, rhythm: service.rhythm.rawValue, price: price,
            priceText: priceText, term: visit.term(service.terms, today: today), places: nil, state: state,
            next: next, isWaiting: owed > .zero,
            path: Routes.address("/ledger/children/{child}/services/{service}", reading.account.personID, service.id))
    }
}
