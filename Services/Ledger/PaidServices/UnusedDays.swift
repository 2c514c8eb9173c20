import Events
import Foundation
import Kernel
import Web

/// The days of a paid month that lie after the pupil's last day at the school. Only a request for a refund returns their share.
struct UnusedDays: Equatable {
    let due: ServiceDue
    let first: Day
    /// What was charged above the sum that the period would have cost had the departure been known.
    let share: Money

    /// Returns those of a service whose share has not been given back in full.
    static func all(of service: PaidService, _ reading: ServicesReading) -> [UnusedDays] {
        guard service.rhythm == .month, let last = reading.lastDay(at: service) else { return [] }
        let paid: [ServiceDue] = reading.dues.filter { $0.serviceID == service.id && $0.state == .paid && $0.last > last }
        return paid.compactMap { due -> UnusedDays? in
            guard let price = service.price(on: due.first) else { return nil }
            let first: Day = max(due.first, last + 1)
            let used: Int = due.first.days(until: first)
            let kept: Money = used > 0 ? ServiceTerms.share(of: price, days: used, of: Month(of: due.first).length) : .zero
            let share: Money = due.amount - kept
            return share > due.refunded ? UnusedDays(due: due, first: first, share: share) : nil
        }
    }
}

/// Unused days in the reader's words, with the way to the request for their refund.
struct UnusedDaysShown: Encodable, Sendable, Equatable {
    let text: String
    let refundPath: String?
}

extension UnusedDaysShown {
    init(_ days: UnusedDays, of child: UUID, mayAskRefund: Bool, for visit: Visit) {
        let due: ServiceDue = days.due
        let span: String =
            days.first == due.last ? visit.date(due.last) : visit.tr("from %@ to %@", visit.date(days.first), visit.date(due.last))
        let sentences: [String?] = [
            visit.tr("Paid beyond the pupil's last day at the school: %@, which comes to %@.", span, visit.money(days.share)),
            due.refunded > .zero ? visit.tr("%@ of this charge has been given back.", visit.money(due.refunded)) : nil,
            visit.tr("The money is returned only on request, once the school confirms it."),
        ]
        let left: Money = days.share - due.refunded
        let path: String? = due.chargeID.map {
            Routes.address("/ledger/children/{child}/charges/{charge}/refund", child, $0, query: ["amount": left.typed])
        }
        self.init(text: sentences.compactMap(\.self).joined(separator: " "), refundPath: mayAskRefund ? path : nil)
    }
}
