import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// One paid service for one child: what it is and costs, what is charged now and later when one subscribes, what is owed when one
/// leaves; said before either is confirmed (ID-35).
struct ServicePage: Page {
    struct Offer: Encodable, Sendable, Equatable {
        let id: UUID
        let action: String
        let nowTyped: String
        let lines: [String]
        let isAffordable: Bool
    }

    struct Leave: Encodable, Sendable, Equatable {
        let action: String
        let lines: [String]
    }

    static let template = "service/show"
    let title: String
    let section = "services"
    let child: String
    let accent: String
    let service: ServiceShown
    /// Another price from a day on.
    let coming: String?
    /// What was paid for days after the pupil's departure.
    let unused: [UnusedDaysShown]
    let offer: Offer?
    let leave: Leave?
    /// Why nothing can be done here.
    let closed: String?
    let wrong: String?
    let charges: [ServiceChargeShown]
    let backPath: String
    let balanceText: String
}

extension ServicePage {
    init(for visit: Visit, _ database: Database, wrong: FieldErrors = FieldErrors()) async throws {
        let child = try visit.uuid("child")
        let id = try visit.uuid("service")
        let (found, mayAskRefund, maySubscribe) = try await database.read { tx in
            (
                try tx.servicesReading(of: child, at: visit.now), try visit.may(.askRefund, child, in: tx),
                try visit.may(.subscribeServices, child, in: tx)
            )
        }
        guard let reading = found, let service = reading.service(id) else { throw Problem.notFound }
        let known = reading.subscription(to: id)
        // What is offered to others is not there for him.
        guard known != nil || reading.offered.contains(id) else { throw Problem.notFound }
        let form: FormRenderer = try await FormRenderer(for: visit, errors: wrong)
        let today = reading.account.today
        let running = known.flatMap { $0.endsOn == nil ? $0 : nil }
        let isFull = service.placesLeft == 0 && !(known?.isAlive(on: today) ?? false)
        let charges = reading.dues.filter { $0.serviceID == id }
        let closed: String? =
            if service.isOfContract {
                visit.tr("This is the parents' part of a contract. To end it, terminate the contract under «Contracts».")
            } else if service.isOfTrip {
                visit.whenTripIsReturned
            } else if let last = reading.lastDay(at: service), last < today, known?.endsOn == last {
                visit.endByLeaving(on: last, today: today)
            } else if let day = service.closingDay, day <= max(today, service.terms.from), running == nil {
                visit.nothingCharged(fromClosing: day)
            } else if !maySubscribe {
                visit.tr("Only the parent who gave you access to this account can subscribe or unsubscribe.")
            } else if running != nil || reading.isOpen(service) && !isFull {
                nil
            } else if isFull, reading.isOpen(service) {
                visit.tr("All places are taken.")
            } else {
                visit.tr("This service is not available now.")
            }
        let leave = running.flatMap { maySubscribe ? Self.leave($0, service, reading, visit) : nil }
        self.init(
            title: service.title, child: visit.childName(reading.account),
            accent: visit.viewer.claim(about: child)?.accent.rawValue ?? "sea",
            service: ServiceShown(service, reading, for: visit),
            coming: (service.isInCatalogue ? service.coming(after: today) : nil).map {
                visit.tr("From %@ on it costs %@.", visit.date($0.from), visit.words($0.price, service.rhythm))
            },
            unused: UnusedDays.all(of: service, reading).map { UnusedDaysShown($0, of: child, mayAskRefund: mayAskRefund, for: visit) },
            offer: closed == nil && running == nil
                ? Self.offer(service, known, reading, form.reader?[FormKey.token], wrong, visit) : nil,
            leave: leave, closed: closed, wrong: wrong["id"] ?? wrong["agreed"] ?? wrong["service"],
            charges: charges.map { ServiceChargeShown($0, reading, mayAskRefund: mayAskRefund, for: visit) },
            backPath: Routes.address("/ledger/children/{child}/services", child), balanceText: visit.money(reading.account.balance))
    }

    private static func offer(
        _ service: PaidService, _ known: Subscription?, _ reading: ServicesReading, _ typed: UUID?, _ wrong: FieldErrors,
        _ visit: Visit
    ) -> Offer {
        let today = reading.account.today
        let startsOn = max(today, service.terms.from)
        let isPaid = reading.paidUntil(service.id) != nil || known?.isAlive(on: today) ?? false
        let period = service.rhythm == .visit || isPaid ? nil : service.period(holding: today, startsOn: startsOn)
        let now = period?.amount ?? .zero
        var lines: [String] = []
        if let period {
            lines.append(
                service.rhythm == .month && period.amount != service.price(on: period.first)
                    ? visit.tr("You pay %@ now, for the part of the month until %@.", visit.money(now), visit.date(period.last))
                    : visit.tr("Now %@ is charged.", visit.money(now)))
        } else if service.rhythm == .visit {
            lines.append(visit.tr("Nothing is charged now; each lesson is charged when the teacher notes it."))
        } else if isPaid {
            lines.append(visit.tr("The current period is paid: nothing is charged now."))
        } else if let first = service.next(after: today, startsOn: startsOn) {
            lines.append(visit.tr("Nothing is charged now. %@ is charged on %@.", visit.money(first.amount), visit.date(first.first)))
        }
        if service.rhythm == .month, startsOn <= today, period != nil || isPaid,
            let next = service.next(after: today, startsOn: startsOn), reading.attends(service, on: next.first)
        {
            let goesOn: Bool = service.next(after: next.last, startsOn: startsOn).map { reading.attends(service, on: $0.first) } ?? false
            let (sum, day): (String, String) = (visit.money(next.amount), visit.date(next.first))
            lines.append(
                goesOn
                    ? visit.tr("Then %@ on %@, and so on every month until you unsubscribe.", sum, day)
                    : visit.tr("Then %@ on %@, for the days until %@. That is the last charge.", sum, day, visit.date(next.last)))
        }
        if service.rhythm == .month {
            lines.append(
                service.terms.holidaysPaidFrom == nil
                    ? visit.tr("Months without school days are not charged.")
                    : visit.tr("Months without school days are charged too."))
        }
        if let day = service.closingDay { lines.append(visit.nothingCharged(fromClosing: day)) }
        if now > reading.account.available {
            lines.append(
                visit.tr("There is not enough on the account: %@ can be spent. Top it up first.", visit.money(max(reading.account.available, .zero))))
        }
        return Offer(
            id: wrong.messages.isEmpty ? typed ?? .v7(at: visit.now) : .v7(at: visit.now),
            action: Routes.address("/ledger/children/{child}/services/{service}/subscription", reading.account.personID, service.id),
            nowTyped: now.typed, lines: lines,
            isAffordable: now <= reading.account.available)
    }

    private static func leave(
        _ subscription: Subscription, _ service: PaidService, _ reading: ServicesReading, _ visit: Visit
    ) -> Leave? {
        // A leaver's subscription is over even before the job has ended it.
        guard !service.isInCatalogue || reading.attends(service, on: reading.account.today) else { return nil }
        let lines: [String]
        switch Leaving(service.rhythm, paidUntil: reading.paidUntil(service.id), today: reading.account.today) {
        case .paidForGood: return nil
        case .afterPaid(let paid) where service.isSchoolClosed(on: paid):
            lines = [visit.tr("The service ends with the school's closing, and does not go on if the school is reopened.")]
        case .afterPaid(let paid):
            let last: Day = min(paid, reading.lastDay(at: service) ?? paid)
            lines = [
                last < paid
                    ? visit.tr("The service continues until %@, the pupil's last day at the school.", visit.date(last))
                    : visit.tr("The current period is paid and is not refunded: the service continues until %@.", visit.date(last)),
                visit.tr("After that nothing is charged any more."),
            ]
        case .atOnce: lines = [visit.tr("Nothing is owed: the service ends at once, and nothing is charged any more.")]
        }
        return Leave(
            action: Routes.address(
                "/ledger/children/{child}/services/{service}/subscriptions/{subscription}/end", reading.account.personID, service.id,
                subscription.id), lines: lines)
    }
}

/// Subscribing and unsubscribing, from the page or by a program.
struct SubscriptionForm {
    /// The sum that the page has shown. `SubscribeChild` compares it with what is due.
    static let agreed = Input.sum("agreed", in: (Money.zero - .mostWritten)...Money.mostWritten)

    let database: Database
    let outbox: Outbox

    func subscribe(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let form = try await visit.formReader()
        let subscribe = SubscribeChild(
            id: try await FormKey.subscription.of(form.form, child: child, visit, database),
            service: try visit.uuid("service"), child: child,
            agreed: form[Self.agreed], by: visit.viewer.personID)
        do {
            try await database.once { [outbox] in try subscribe.run(in: $0, outbox, at: visit.now) }
        } catch let refusal as SubscriptionRefused {
            throw try Self.errors(refusal, visit)
        }
        return .seeOther(Routes.address("/ledger/children/{child}/services/{service}", child, subscribe.service))
    }

    func end(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let end = EndSubscription(
            id: try await FormKey.subscription.named("subscription", visit, database), child: child, by: visit.viewer.personID)
        do {
            try await database.transaction { [outbox] in _ = try end.run(in: $0, outbox, at: visit.now) }
        } catch let refusal as SubscriptionRefused {
            throw try Self.errors(refusal, visit)
        }
        return .seeOther(Routes.address("/ledger/children/{child}/services/{service}", child, try visit.parameter("service")))
    }

    private static func errors(_ refusal: SubscriptionRefused, _ visit: Visit) throws -> FieldErrors {
        switch refusal {
        case .noService, .noAccount: throw Problem.notFound
        case .schoolClosed(let day): FieldErrors(["service": visit.nothingCharged(fromClosing: day)])
        case .noPlaces: FieldErrors(["service": visit.tr("All places are taken.")])
        case .subscribedAlready: FieldErrors(["service": visit.tr("The child is subscribed already.")])
        case .priceChanged(let due):
            FieldErrors(["agreed": visit.tr("The amount has changed: you would pay %@ now. Check it and confirm.", visit.money(due))])
        case .notEnough(let due, let available):
            FieldErrors([
                "agreed": visit.tr(
                    "%@ is due at once, and %@ can be spent. Nothing was charged; top up the account first.", visit.money(due),
                    visit.money(max(available, .zero)))
            ])
        case .paidForGood:
            FieldErrors(["service": visit.tr("It is paid as a whole. If that was a mistake, ask for a refund beside the charge.")])
        case .repeatedWithOtherContents:
            FieldErrors(["id": visit.tr("This form was already sent with other contents. Nothing was charged a second time.")])
        }
    }
}
