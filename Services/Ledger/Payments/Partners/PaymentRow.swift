import Foundation
import Kernel
import Web

/// A payment of a register or a statement as pages show it.
struct PaymentRow: Encodable, Sendable, Equatable {
    let number: String
    /// «№ 17 of 20 November, Sberbank».
    let document: String
    let partnerName: String
    /// The account as it was written, or as a former number means it; empty where none was.
    let account: String
    let amount: Money
    let amountText: String
    let payer: String
    let purpose: String
    /// Why it waits, or what became of it; empty for one that is ready to be credited.
    let state: String
    let address: String
    /// Credits it to the account that it names; nil unless it is ready for that.
    let creditPath: String?

    init(_ payment: ListedPayment, doubt: PaymentQueue.Doubt? = nil, _ visit: Visit) {
        number = payment.number
        document = visit.tr("No. %@ of %@, %@", payment.shownNumber, visit.date(payment.day), payment.partnerTitle)
        partnerName = payment.partnerName
        account = payment.account.spacedNumber
        amount = payment.amount
        amountText = visit.money(payment.amount)
        payer = payment.words.payer
        purpose = payment.words.purpose
        state = Self.state(of: payment, doubt, visit)
        address = Self.address(payment.number, of: payment.partnerName, at: payment.school)
        creditPath =
            payment.waits && doubt == nil
            ? Routes.address("/ledger/schools/{school}/registers/{number}/credit", payment.school, payment.number) : nil
    }

    static func address(_ number: String, of partner: String, at school: UUID) -> String {
        Routes.address("/ledger/schools/{school}/registers/{number}", school, number, query: ["partner": partner])
    }

    private static func holders(of payment: ListedPayment, _ visit: Visit) -> String {
        guard !payment.isCancelled else { return visit.tr("cancelled with us") }
        return state(ofHolders: payment.holders, visit)
    }

    /// Says which accounts have the money of a credited payment.
    static func state(ofHolders holders: [String], _ visit: Visit) -> String {
        let numbers: String = holders.map(\.spacedNumber).joined(separator: ", ")
        return switch holders.count {
        case 0: visit.tr("taken off the accounts")
        case 1: visit.tr("credited to the account %@", numbers)
        default: visit.tr("divided between the accounts %@", numbers)
        }
    }

    private static func state(of payment: ListedPayment, _ doubt: PaymentQueue.Doubt?, _ visit: Visit) -> String {
        if payment.paidAccount != nil { return holders(of: payment, visit) }
        if payment.isOfAcquirer { return visit.tr("ЮKassa's transfer of card payments, which are credited one by one") }
        if payment.isDeposit { return visit.tr("cash from the desk, which is on the accounts already") }
        if payment.paysSupplier { return visit.tr("a school's payment to its supplier, which the school has recorded") }
        if payment.beyondOrder > .zero {
            return visit.tr(
                "another holder's payment, of which %@ is in no order; the school records the order as it was paid",
                visit.money(payment.beyondOrder))
        }
        if payment.paysHolder { return visit.tr("another holder's payment of money that is on the pupils' accounts already") }
        if payment.outcome == .notOurs { return visit.tr("not for pupils' accounts") }
        if payment.outcome == .returned {
            return payment.paper.map { visit.tr("returned to the payer by order no. %@", $0) }
                ?? visit.tr("returned to the payer")
        }
        if payment.isHeldRepeat {
            return visit.tr("it stands twice in a statement that exceeds its own total; if it came once, mark this one as not ours")
        }
        return switch doubt {
        case .noAccount where payment.isFromFormerOperator:
            visit.tr("from the former operator: if these are the opening balances, do not credit it; the school records his order")
        case .noAccount: visit.tr("waits: the account is not clear")
        case .unknownAccount: visit.tr("the school has no account %@", payment.account.spacedNumber)
        case .closedAccount: visit.tr("the pupil has left, and owes less than this")
        case .writtenOff:
            visit.tr("the pupil has left, and his debt was written off; if you credit it, it covers that debt first")
        case .maybeCredited:
            visit.tr("its account has got this sum from another source in these days; if it is the same money, mark it as not ours")
        case .sharedFormerNumber: visit.tr("its former account number fits several accounts")
        case .beforeOpening: visit.tr("it is not later than the opening day, so the opening balance may contain it")
        case .setAside: visit.tr("its number is among the set-aside rows of the opening balances; the director sees whose it is")
        case .beyondTotal: visit.tr("its statement's payments exceed the bank's own total")
        case nil: ""
        }
    }
}
