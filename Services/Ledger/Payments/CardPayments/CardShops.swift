import Foundation
import Kernel
import Postgres

/// A payee's shop at the acquirer, ready to be asked.
struct CardShop: Sendable {
    /// The acquirer's number of it, by which a payment remembers it.
    let number: String
    let acquirer: any Acquirer
    /// Whether it stands in the configuration, and serves every school that has none of its own.
    let isInstallations: Bool
}

/// Finds the shop that takes a school's payments, and the one that took a payment.
///
/// A school's fee and receipts are its ``CardTerms``.
struct CardShops: Sendable {
    /// Nil where the configuration names none.
    var installation: CardShop?
    /// Nil where `secrets.key` is not given: then no school's shop can be entered or asked.
    var secrets: ShopSecrets?
    /// Whether test shops are accepted, whose payments bring no money.
    var isTrial = false
    let connect: @Sendable (_ number: String, _ secret: String) -> any Acquirer

    /// The shop of a school's new payments. Nil when it has none, or when the secret of its own cannot be opened:
    /// its money must not go to the installation's shop then.
    func shop(ofSchool school: UUID, in transaction: borrowing Transaction) throws -> CardShop? {
        try shop(numbered: transaction.ownShop(of: school)?.number, in: transaction)
    }

    /// The shop that took a payment, whatever its school and pupil have done since.
    ///
    /// Throws ``AcquirerFailure/notTrusted(_:)`` when there is no secret for it.
    func shop(of payment: CardPayment, in transaction: borrowing Transaction) throws -> CardShop {
        let number: String? = try payment.shop ?? transaction.first("select number from first_shop", as: String.self)
        guard let shop = try shop(numbered: number, in: transaction) else {
            throw AcquirerFailure.notTrusted("no secret of shop \(number ?? "acquirer.shop") can be read")
        }
        return shop
    }

    /// A shop by its number, where nil stands for the installation's; nil when there is no secret for it.
    func shop(numbered number: String?, in transaction: borrowing Transaction) throws -> CardShop? {
        guard let number, number != installation?.number else { return installation }
        return try transaction.storedShop(number).flatMap(open)
    }

    /// Every shop that can be asked, the installation's first; also those that no school names any more.
    func all(in transaction: borrowing Transaction) throws -> [CardShop] {
        let stored: [StoredShop] = try transaction.storedShops().filter { $0.number != installation?.number }
        return [installation].compactMap(\.self) + stored.compactMap(open)
    }

    /// Nil when no key opens its secret.
    func open(_ stored: StoredShop) -> CardShop? {
        guard let secret = secrets?.open(stored.sealedSecret, of: stored.number) else { return nil }
        return CardShop(number: stored.number, acquirer: connect(stored.number, secret), isInstallations: false)
    }
}

extension CardShops {
    /// An installation with one shop for all its schools.
    init(only acquirer: any Acquirer, number: String = "100500", isTrial: Bool = true) {
        self.init(
            installation: CardShop(number: number, acquirer: acquirer, isInstallations: true), isTrial: isTrial,
            connect: { _, _ in acquirer })
    }
}
