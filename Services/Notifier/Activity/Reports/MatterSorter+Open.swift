import Events
import Foundation
import Kernel

/// Joins a period's news with what is open at present.
extension MatterSorter {
    /// Returns the open matters, and the other notices as news that asks for nothing.
    ///
    /// An open matter whose causes were all told earlier keeps its line, but has a headline only if money is lacking.
    mutating func takeAll(beside open: [Matter]) -> [Matter] {
        var asked: [Matter] = []
        for var matter in open {
            let causes: [Notice] = matter.notices
            let news: [Notice] = take { notice in !notice.isEnded && causes.contains { $0.id == notice.id || notice.reminds(of: $0) } }
            if news.isEmpty, !causes.isEmpty, matter.weight != .lackOfMoney { matter.headline = nil }
            asked.append(matter)
        }
        let lacksMoney: Bool = open.contains { $0.weight == .lackOfMoney || $0.weight == .lowMoney }
        _ = take { $0.isMereRequest }
        let refused: [Matter] = take { !$0.isEnded && $0.isUnpaidMeal }.map(unpaidMeal)
        let news: [Matter] = takeAll().filter { !lacksMoney || $0.weight != .lackOfMoney && $0.weight != .lowMoney }
        return asked + (news + refused).map(withoutRequest)
    }

    private func unpaidMeal(_ notice: Notice) -> Matter {
        guard case .refusal(let bill, _, .notEnoughMoney, _) = notice.facts, let funds = background.funds, funds.free >= bill.amount else {
            return Matter(weight: .lackOfMoney, headline: words.tr("a meal is not paid"), line: line(notice), notices: [notice])
        }
        return Matter(weight: .other, headline: nil, line: line(notice), note: words.tr("the balance covers it now"), notices: [notice])
    }

    private func withoutRequest(_ matter: Matter) -> Matter {
        var news: Matter = matter
        if matter.weight.rank == .asked || matter.link == topUp { news.link = nil }
        news.isMereNews = true
        return news
    }
}

extension Notice {
    /// Whether it is no news unless it is the cause of an open matter.
    var isMereRequest: Bool {
        switch facts {
        case .lowBalance, .service(.refused, _), .documentEnds, .prolongationReminder, .returnedWork: true
        default: false
        }
    }

    fileprivate func reminds(of cause: Notice) -> Bool {
        guard case .prolongationReminder(let programme, let until) = facts else { return false }
        return cause.facts == .enrolment(.prolonged, programme: programme, objectionUntil: until)
    }
}
