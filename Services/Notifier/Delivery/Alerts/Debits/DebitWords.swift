import Events
import Foundation
import Kernel
import Web

/// What the payer reads of a step of his automatic top-up.
struct DebitWords: Sendable {
    let headline: String
    let paragraphs: [String]
    let button: String

    init(_ news: AutoTopUpStepped, _ words: Words) {
        let sum: String = words.format.money(news.amount)
        let source: String = news.card.map { words.tr("from the card ···· %@", $0) } ?? words.tr("by SBP")
        let cause: [String] = news.cause.map { [Self.sentence($0, words)] } ?? news.intervention.map { [Self.sentence($0, words)] } ?? []
        let stop: String = words.tr("View or turn off")
        switch news.step {
        case .warning:
            let when: String = words.format.moment(news.dueAt ?? news.at, now: .distantPast)
            headline = words.tr("Automatic top-up will take %@", sum)
            paragraphs = [
                words.tr(
                    "The balance is below %@. We will take %@ %@: %@.", words.format.money(news.below), sum, source,
                    when),
                words.tr("Nothing is taken if you stop it, or if the balance is no longer that low."),
            ]
            button = stop
        case .debited:
            headline = words.tr("Automatic top-up has taken %@", sum)
            paragraphs = [words.tr("We have taken %@ %@. The account is topped up.", sum, source)]
            button = stop
        case .refused:
            headline = words.tr("Automatic top-up has failed")
            paragraphs = cause + [words.tr("Nothing was taken. We will try once more tomorrow, and warn you first.")]
            button = stop
        case .capReached:
            headline = words.tr("Automatic top-up has reached the month's limit")
            paragraphs = [
                words.tr("The balance is low, but one more debit would exceed your limit of %@ a month.", sum),
                words.tr("Top up the account yourself, or raise the limit."),
            ]
            button = words.tr("Open in your account")
        case .paused where news.cause != nil:
            // An order about the pupil or the payer has suspended it.
            headline = words.tr("Automatic top-up is suspended")
            paragraphs = cause + [words.tr("Nothing is taken. If the school cancels its order, it works again, and we warn you first.")]
            button = words.tr("Open in your account")
        case .paused where news.intervention != nil:
            headline = words.tr("Please confirm automatic top-up")
            paragraphs = cause + [words.tr("That was not a purchase, so we make no new charge until you confirm.")]
            button = words.tr("Open in your account")
        case .paused:
            headline = words.tr("Please confirm automatic top-up")
            paragraphs = [
                words.tr("The school's records were restored after a failure. Nothing is taken until you confirm.")
            ]
            button = words.tr("Open in your account")
        case .ended:
            headline = words.tr("Automatic top-up is off")
            paragraphs = cause + [words.tr("We will make no new charges.")]
            button = words.tr("Open in your account")
        }
    }

    private static func sentence(_ intervention: AutoTopUpIntervention, _ words: Words) -> String {
        switch intervention {
        case .chargeback: words.tr("A payment to this account was disputed at the bank.")
        case .cardRefund: words.tr("A refund from this account to a payer was ordered.")
        case .cashOut: words.tr("The family has asked to withdraw money from this account.")
        case .familyTransfer: words.tr("Money from this account was moved to another child.")
        case .paymentMoved: words.tr("The accountant has moved a payment from this account to another.")
        case .topUpCancelled: words.tr("A credit to this account was cancelled or lowered.")
        case .stoppedBySchool: words.tr("The school's accountant has stopped it.")
        }
    }

    private static func sentence(_ cause: AutoTopUpCause, _ words: Words) -> String {
        switch cause {
        case .stopped: words.tr("You have stopped it.")
        case .replaced: words.tr("You have agreed to other terms.")
        case .notLinked: words.tr("The bank did not save your card or account.")
        case .notEnoughMoney: words.tr("Your card or bank account lacks funds.")
        case .bankLimit: words.tr("Your bank's limit on payments is used up.")
        case .declined: words.tr("Your bank refused the payment.")
        case .revoked: words.tr("The permission for debits was withdrawn at your bank.")
        case .unusable: words.tr("The card has expired or is blocked. Set it up with another.")
        case .guardianshipEnded: words.tr("You no longer have access to this account.")
        case .accountClosed: words.tr("The child's account is closed.")
        case .shopChanged: words.tr("The school now takes payments in another way. Set it up again.")
        case .shopRefused: words.tr("The school's bank does not allow automatic payments.")
        case .termsChanged: words.tr("The school's terms of payment have changed. Set it up again.")
        }
    }
}
