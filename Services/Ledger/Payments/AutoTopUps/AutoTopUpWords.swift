import Events
import Foundation
import Kernel
import Web

/// What the payer reads of his automatic top-up.
struct AutoTopUpWords {
    let visit: Visit

    /// The terms that he agrees to, which are kept in these words.
    func terms(_ sums: AutoTopUp.Sums, fee: Money, account: String, payee: DebitingPayee) -> [String] {
        let fees: [String] =
            fee == .zero
            ? [] : [visit.tr("A fee of %@ is added to each debit, and counts in the limit.", visit.money(fee))]
        return [
            visit.tr(
                "When account %@ has less than %@, we take %@ from your card or bank account and put it there.",
                account.spacedNumber, visit.money(sums.below), visit.money(sums.amount)),
            visit.tr("The money is debited by %@, through ЮKassa.", name(of: payee)),
            visit.tr("At most once a day, and at most %@ in a calendar month.", visit.money(sums.cap)),
        ] + fees + [
            visit.tr(
                "We warn you at least two hours before each debit, by e-mail or on your phone, and tell you after it."),
            visit.tr("If your bank reissues the card, the new card may be debited too."),
            visit.tr("If money is refunded, paid out or moved from the account, debits wait for your yes. Disputing a payment ends them."),
            visit.tr("You can stop it on this page at any time, also after a warning."),
        ]
    }

    private func name(of payee: DebitingPayee) -> String {
        guard let inn = payee.inn else { return payee.name }
        return payee.name.isEmpty ? visit.tr("the organisation with INN %@", inn) : visit.tr("%@ (INN %@)", payee.name, inn)
    }

    /// Why a consent waits for its payer's yes.
    func pause(of topUp: AutoTopUp) -> String {
        guard let intervention = topUp.intervention else {
            return visit.tr("The school's records were restored after a failure. Nothing is taken until you confirm.")
        }
        return sentence(about: intervention) + " " + visit.tr("That was not a purchase, so we begin no debit until you confirm.")
    }

    func sentence(about intervention: AutoTopUpIntervention) -> String {
        switch intervention {
        case .chargeback: visit.tr("A payment to this account was disputed at the bank.")
        case .cardRefund: visit.tr("A refund from this account to a payer was ordered.")
        case .cashOut: visit.tr("The family has asked for money of this account to be paid out.")
        case .familyTransfer: visit.tr("Money of this account was moved to another child.")
        case .paymentMoved: visit.tr("The accountant has moved a payment from this account to another.")
        case .topUpCancelled: visit.tr("A credit to this account was cancelled or lowered.")
        case .stoppedBySchool: visit.tr("The school's accountant has stopped it.")
        }
    }

    func source(of topUp: AutoTopUp) -> String {
        topUp.card.map { visit.tr("Card ···· %@", $0) } ?? visit.tr("The account linked through SBP")
    }

    /// Nil for a debit that was never sent and will not be.
    func line(_ debit: AutoDebit, in zone: SchoolZone) -> String? {
        let outcome: String
        switch debit.state {
        case .announced, .warned, .dropped: return nil
        case .sent, .made: outcome = visit.tr("we are asking the bank; it will not be taken twice")
        case .paid: outcome = visit.tr("debited")
        case .refused: outcome = visit.tr("not debited")
        }
        return "\(moment(debit.sentAt ?? debit.dueAt, in: zone)): \(visit.money(debit.total)), \(outcome)"
    }

    func moment(_ date: Date, in zone: SchoolZone) -> String {
        Format(visit.format.language, zone: zone).moment(date, now: visit.now)
    }

    /// Nil where nothing needs to be said.
    func sentence(_ cause: AutoTopUpCause) -> String? {
        switch cause {
        case .replaced: nil
        case .stopped: visit.tr("You have stopped it.")
        case .notLinked: visit.tr("The bank did not save your card or account.")
        case .notEnoughMoney: visit.tr("Your card or bank account lacks funds.")
        case .bankLimit: visit.tr("Your bank's limit on payments is used up.")
        case .declined: visit.tr("Your bank refused the payment.")
        case .revoked: visit.tr("The permission for debits was withdrawn at your bank.")
        case .unusable: visit.tr("The card has expired or is blocked. Set it up with another.")
        case .guardianshipEnded: visit.tr("It ended with your earlier access to this account.")
        case .accountClosed: visit.tr("It ended when the child's account was closed.")
        case .shopChanged: visit.tr("The school now takes payments in another way. Set it up again.")
        case .shopRefused: visit.tr("The school's bank does not allow automatic payments.")
        case .termsChanged: visit.tr("The school's terms of payment have changed. Set it up again.")
        }
    }
}
