import Events
import Kernel
import Web

/// What a top-up will pay: first a balance below zero, then each waiting due whose whole sum is there.
struct TopUpUse: Equatable, Sendable {
    let overdraft: Money
    private(set) var paid: [UnpaidDue] = []
    private(set) var unpaid: [UnpaidDue] = []
    /// The lessons that only their teacher charges.
    let lessons: [UnpaidDue]
    /// What the child can spend afterwards; below zero while the account stays in debt.
    let left: Money

    init(of sum: Money, on account: Account, dues: [UnpaidDue]) {
        var available: Money = account.available + sum
        for due in dues where due.isAutomatic {
            if due.amount <= available {
                available -= due.amount
                paid.append(due)
            } else {
                unpaid.append(due)
            }
        }
        lessons = dues.filter { !$0.isAutomatic }
        overdraft = min(sum, max(.zero, -account.balance))
        left = available + account.holds.allowances
    }

    /// Empty where nothing is owed.
    func sentences(_ visit: Visit) -> [String] {
        guard overdraft > .zero || !paid.isEmpty || !unpaid.isEmpty || !lessons.isEmpty else { return [] }
        var sentences: [String] = overdraft > .zero ? [visit.tr("%@ will cover the debt of the account.", visit.money(overdraft))] : []
        sentences += paid.map { visit.tr("%@ will be charged for «%@».", visit.money($0.amount), visit.format.dueTitle($0.what)) }
        sentences += unpaid.map { visit.tr("It will not yet cover «%@» (%@).", visit.format.dueTitle($0.what), visit.money($0.amount)) }
        var spendable: Money = left
        for lesson in lessons {
            let price: String = visit.money(lesson.amount)
            if lesson.amount <= spendable {
                spendable -= lesson.amount
                sentences.append(visit.tr("Later the teacher will charge %@ for «%@».", price, visit.format.dueTitle(lesson.what)))
            } else {
                sentences.append(visit.tr("It will not yet cover «%@» (%@).", visit.format.dueTitle(lesson.what), price))
            }
        }
        let rest: String = visit.money(spendable.absolute)
        return sentences + [left < .zero ? visit.tr("A debt of %@ will remain.", rest) : visit.tr("%@ will be left for meals.", rest)]
    }
}
