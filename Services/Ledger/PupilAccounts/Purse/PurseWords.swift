import Directory
import Events
import Kernel
import Web

extension Visit {
    /// What of the balance can be spent, and what the rest is held for; nil where nothing is held.
    func whatIsHeld(_ account: Account) -> String? {
        let holds = account.holds
        var parts: [String] = []
        if holds.cashOuts > .zero { parts.append(tr("%@ is held: the family has asked for it to be paid out", money(holds.cashOuts))) }
        if holds.cardReturns > .zero { parts.append(tr("%@ is on its way back to the payer", money(holds.cardReturns))) }
        if holds.allowances > .zero {
            parts.append(tr("%@ of it is kept for a lunch in case the canteen has no connection", money(holds.allowances)))
        }
        guard !parts.isEmpty else { return nil }
        return tr("%@ can be spent; %@.", money(account.free), parts.joined(separator: "; "))
    }

    /// A few sentences under the balance: for how many school days it is enough, and what of it is held. Nil when
    /// nothing can be said.
    func howLongItLasts(_ account: Account, outlook: AccountOutlook) -> String? {
        var sentences: [String] = []
        if account.balance < .zero {
            sentences.append(tr("The account is in debt. The next top-up covers it."))
        } else if account.balance == .zero {
            sentences.append(tr("The account is empty."))
        } else if !account.isOpen {
            sentences.append(tr("The pupil has left the school. The family can ask for the rest to be paid back."))
        } else if let forecast = account.forecast(by: outlook) {
            if let last = forecast.lastDay {
                let days: String = trn(forecast.schoolDays, "for %d school day", "for %d school days")
                sentences.append(tr("Enough %@, through %@.", days, format.date(last)))
            } else {
                sentences.append(forecast.lastsLong ? tr("Enough for months.") : tr("Not enough for a school day."))
            }
            sentences.append(tr("A day costs you about %@.", money(forecast.dailyCost)))
        }
        if let held = whatIsHeld(account) { sentences.append(held) }
        return sentences.isEmpty ? nil : sentences.joined(separator: " ")
    }
}
