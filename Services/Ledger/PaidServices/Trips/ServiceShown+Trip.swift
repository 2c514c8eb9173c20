import Events
import Foundation
import Kernel
import Web

extension ServiceShown {
    /// The price of a trip among a child's services.
    init(ofTrip service: PaidService, _ reading: ServicesReading, for visit: Visit) {
        let unpaid: Money = reading.dues.filter { $0.serviceID == service.id && $0.state == .due }.map(\.amount).total
        let isPaid: Bool = reading.dues.contains {
            $0.serviceID == service.id && $0.state == .paid && $0.refunded < $0.amount
        }
        let price: Money = service.prices.first?.price ?? .zero
        let first: Day = service.terms.from
        let last: Day = service.terms.until ?? first
        let state: String =
            if unpaid > .zero {
                visit.tr("not paid: %@, there is not enough money", visit.money(unpaid))
            } else if isPaid {
                visit.tr("paid")
            } else {
                visit.tr("nothing is owed")
            }
        self.init(
            id: service.id, title: service.title, about: nil, provider: service.provider,
            rhythm: service.rhythm.rawValue, price: price, priceText: visit.money(price),
            term: first == last ? visit.date(first) : visit.tr("from %@ to %@", visit.date(first), visit.date(last)),
            places: nil, state: state,
            next: unpaid > .zero ? visit.tr("It is charged as soon as the money is there.") : nil,
            isWaiting: unpaid > .zero,
            path: Routes.address("/ledger/children/{child}/services/{service}", reading.account.personID, service.id))
    }
}
