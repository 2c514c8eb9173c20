import Directory
import Events
import Foundation
import Kernel
import Web

/// What the child's account needs.
extension ChildMatters {
    private var account: ChildAccount? { reader.sharing.money && modules.has(.wallet) ? standing.account : nil }

    /// One matter for everything that a top-up would settle.
    var money: OpenMatter? {
        guard let account else { return nil }
        let notices: [Notice] = causes.filter(\.asksForMoney)
        let link: Matter.Link = Matter.Link(title: words.tr("Top up"), path: account.topUp(for: child.id).path)
        let lacks: [Lack] = [lackForMeals(account), lackForDues(account), unpaidMeals(among: notices)].compactMap(\.self)
        if let first = lacks.first {
            let detail: String = lacks.map(\.detail).joined(separator: ". ")
            var open: OpenMatter = matter(.lackOfMoney, first.headline, detail, link: link, from: notices)
            open.summary = account.forecast?.shortfall.map { words.tr("the account is %@ short for meals", words.format.money($0)) }
            open.isPressing = lackForMeals(account) != nil
            return open
        }
        // Only the newest warning has the family's present threshold.
        guard let newest = standing.notices.last(where: { $0.kind == .lowBalance }), notices.contains(newest),
            case .lowBalance(_, let threshold) = newest.facts
        else { return nil }
        return matter(
            .lowBalance, words.tr("%@ is left", words.format.money(account.free)),
            words.tr("you asked for a warning below %@", words.format.money(threshold)), link: link, from: notices)
    }

    /// Only its payer is asked to confirm an automatic top-up.
    var pausedTopUp: OpenMatter? {
        guard account != nil, standing.pausedPayers.contains(reader.id) else { return nil }
        let link: Matter.Link = Matter.Link(
            title: words.tr("Resume or stop"), path: Routes.address("/ledger/children/{child}/auto-top-up", child.id))
        return matter(
            .pausedTopUp, words.tr("automatic top-up is paused"), words.tr("nothing is paid in until you confirm"), link: link, from: [])
    }

    private typealias Lack = (headline: String, detail: String)

    private func lackForMeals(_ account: ChildAccount) -> Lack? {
        guard let shortfall = account.forecast?.shortfall else {
            return account.free < .zero ? (words.tr("the account is overdrawn"), words.format.money(account.free)) : nil
        }
        let purpose: String? = nextDayOfMeals.map { words.tr("for meals %@", words.when($0, seenFrom: standing.day)) }
        return (words.tr("%@ short", words.format.money(shortfall)), purpose ?? words.tr("for the meals of the next school day"))
    }

    private func lackForDues(_ account: ChildAccount) -> Lack? {
        guard !account.dues.isEmpty, account.owed > account.free else { return nil }
        let titles: String = account.dues.map { words.format.dueTitle($0.title) }.joined(separator: "; ")
        return (
            account.dues.allSatisfy(\.isTrip) ? words.tr("the trip is not paid") : words.tr("a service is not paid"),
            "\(titles): " + words.tr("%@ short", words.format.money(account.owed - account.free))
        )
    }

    private func unpaidMeals(among notices: [Notice]) -> Lack? {
        let bills: [Notice.Bill] = notices.compactMap { if case .refusal(let bill, _, _, _) = $0.facts { bill } else { nil } }
        guard !bills.isEmpty else { return nil }
        let days: String = words.dates(Set(notices.filter(\.isUnpaidMeal).map(\.day)).sorted())
        return (words.tr("a meal is not paid"), words.tr("Unpaid meals of %@: %@", days, words.format.money(bills.map(\.amount).total)))
    }
}
