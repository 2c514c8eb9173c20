import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// The routes of automatic top-up. Each reaches only the reader's own consent.
struct AutoTopUpForms: Sendable {
    let database: Database
    let outbox: Outbox
    /// Nil where no acquirer is configured; a consent can still be read and stopped.
    let settle: SettleCardPayment?

    func add(to book: inout RouteBook) {
        let child: RouteSubject = .child(parameter: "child")
        book.page("/ledger/children/{child}/auto-top-up", .topUpByCard, about: child, inputs: AutoTopUpInputs()) {
            try await AutoTopUpPage(for: $0, database, settle?.shops)
        }
        book.form(
            "/ledger/children/{child}/auto-top-up", .topUpByCard, about: child,
            inputs: AutoTopUpInputs().and(ConsentInputs()).and(FormKey.token),
            again: { try await AutoTopUpPage(for: $0, database, settle?.shops, errors: $1) }
        ) { try await agree($0) }
        book.get(
            "/ledger/children/{child}/auto-top-up/bank", .topUpByCard, about: child, inputs: AutoTopUpInputs().and(CardInputs.isJustMade)
        ) { try await showLinking($0) }
        book.post("/ledger/children/{child}/auto-top-up/stop", .topUpByCard, about: child) { try await stop($0) }
        book.post("/ledger/children/{child}/auto-top-up/resumption", .topUpByCard, about: child) {
            try await resume($0)
        }
    }

    private func agree(_ visit: Visit) async throws -> Answer {
        let child: UUID = try visit.uuid("child")
        guard let settle, let account = try await database.read({ try $0.account(of: child, at: visit.now) }),
            !account.isStaff
        else { throw Problem.notFound }
        let reader: FormReader = try await visit.formReader()
        let inputs = ConsentInputs()
        var errors = FieldErrors()
        let sums: AutoTopUp.Sums? = AutoTopUpInputs().read(reader, noting: &errors)
        if reader[inputs.agrees] != true { errors[inputs.agrees] = visit.tr("Tick this if you agree to the terms.") }
        let (source, kopecks, email) = try reader.read(inputs.source, inputs.fee, inputs.email, besides: errors)
        guard let sums else { throw errors }
        let fee = Money(kopecks: Int64(kopecks))
        let payer: UUID = visit.viewer.personID
        let payee: DebitingPayee = try await database.read { try DebitingPayee(of: account, settle.shops, in: $0) }
        let consent = AgreeToAutoTopUp(
            id: reader.form.newID("automatic top-up by \(payer.text)", of: child, at: visit.now), child: child,
            payer: payer, sums: sums, fee: fee, source: source, email: email,
            terms: AutoTopUpWords(visit: visit).terms(sums, fee: fee, account: account.number, payee: payee))
        do {
            try await database.transaction { try consent.run(settle.shops, in: $0, outbox, at: visit.now) }
        } catch let refusal as AgreeToAutoTopUp.Refused {
            throw Self.errors(refusal, consent, visit)
        }
        return source == .saved ? Self.back(to: child) : .seeOther(LinkMethod.path(of: child, goesToBank: true))
    }

    private static func errors(_ refusal: AgreeToAutoTopUp.Refused, _ consent: AgreeToAutoTopUp, _ visit: Visit)
        -> FieldErrors
    {
        let inputs = ConsentInputs()
        let total: String = visit.money(consent.sums.amount + consent.fee)
        return switch refusal {
        case .notTaken: FieldErrors(inputs.source, visit.tr("This account cannot be topped up online just now."))
        case .feeChanged: FieldErrors(inputs.agrees, visit.tr("The fee has changed. Read the terms once more."))
        case .capTooLow:
            FieldErrors(AutoTopUpInputs().cap, visit.tr("The limit must cover at least one debit: %@.", total))
        case .noAddress: FieldErrors(inputs.email, visit.tr("Write an e-mail address: the receipt is sent there."))
        case .nothingSaved:
            FieldErrors(inputs.source, visit.tr("Nothing is linked any more. Link a card or an account."))
        }
    }

    /// The way to the bank and back. A form may lead to our own pages only, so the browser goes on from here.
    private func showLinking(_ visit: Visit) async throws -> Answer {
        let child: UUID = try visit.uuid("child")
        let own: [AutoTopUp] = try await database.read {
            try AutoTopUp.unended(of: visit.viewer.personID, for: child, in: $0)
        }
        if let settle, visit.method != .head, let topUp = own.first(where: { $0.state == .linking }) {
            try await LinkMethod(settle: settle).run(topUp.id, at: visit.now)
        }
        let page = try await AutoTopUpPage(for: visit, database, settle?.shops, isFromBank: true)
        guard let linking = page.linking else { return .page(page) }
        let goesToBank: Bool = visit.isAsked(CardInputs.isJustMade)
        if goesToBank, let address = linking.bankAddress {
            return Answer.page(page).with(.refresh, "0; url=\(address)")
        }
        return Answer.page(page).with(.refresh, "5; url=\(LinkMethod.path(of: child, goesToBank: goesToBank))")
    }

    private func stop(_ visit: Visit) async throws -> Answer {
        let child: UUID = try visit.uuid("child")
        try await database.transaction {
            try AutoTopUp.stop(of: visit.viewer.personID, for: child, in: $0, outbox, at: visit.now)
        }
        return Self.back(to: child)
    }

    private func resume(_ visit: Visit) async throws -> Answer {
        let child: UUID = try visit.uuid("child")
        try await database.transaction { try AutoTopUp.resume(of: visit.viewer.personID, for: child, in: $0) }
        return Self.back(to: child)
    }

    private static func back(to child: UUID) -> Answer {
        .seeOther(Routes.address("/ledger/children/{child}/auto-top-up", child))
    }
}
