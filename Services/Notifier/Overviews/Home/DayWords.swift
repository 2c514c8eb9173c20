import Directory
import Events
import Foundation
import Kernel
import Web

/// A child's balance, formatted in two parts, with a note on how long it lasts.
struct AccountWords: Sendable {
    let whole: String
    let rest: String
    let isAlarm: Bool
    let note: String
}

/// A child's day in words, for the home page and for letters alike.
extension Words {
    /// Returns a short phrase on where the child is, to be shown beside the child's name.
    ///
    /// - Parameter isRecord: whether a letter tells of the day, and so names the start of lessons also after their end.
    func status(of day: ChildDay, isRecord: Bool = false) -> String {
        func lessons(from start: TimeOfDay?) -> String {
            start != nil && day.areLessonsOver && !isRecord ? tr("lessons are over") : schoolDay(from: start)
        }
        if let kind = day.homeKind, day.presence == .unknown, day.trip == nil { return status(atHome: kind) }
        // Who is not told of passages is not told that there was none.
        if !day.sharing.attendance, let routine = day.routine { return lessons(from: routine.start) }
        if !day.sharing.attendance, let first = day.lessons.first { return lessons(from: first.startsAt) }
        if let trip = day.trip { return whereabouts(on: trip, day) }
        if let limited = statusUpToHorizon(of: day) { return limited }
        return switch day.presence {
        case .inside(let since) where day.isUntimed(since): tr("at school, time of entry unknown")
        case .inside(let since): tr("at school since %@", format.time(since))
        case .out(let at): left(at: at, day)
        case .unknown where day.isExcused: tr("absent, the school knows")
        case .unknown where day.awaitsEntry && day.isSeenByStaff: tr("seen at school today")
        case .unknown where day.routine != nil: day.awaitsEntry ? tr("entry not recorded") : lessons(from: day.routine?.start)
        case .unknown where day.lessons.isEmpty: tr("no lessons today")
        case .unknown where day.areLessonsOver: day.awaitsEntry ? tr("no entry was recorded") : tr("lessons are over")
        case .unknown where day.awaitsEntry && day.wasSeenAtSchool: tr("no entry was recorded")
        case .unknown: day.awaitsEntry ? tr("has not arrived yet") : tr("lessons from %@", day.lessons[0].startsAt.text)
        }
    }

    /// «вход в 8:09».
    func entered(at moment: Date, _ day: ChildDay) -> String {
        day.isUntimed(moment) ? tr("%@, time unknown", tr("the entry")) : tr("entered at %@", format.time(moment))
    }

    private func left(at moment: Date, _ day: ChildDay) -> String {
        if day.isUntimed(moment) { return day.isWoman ? tr("she left, time unknown") : tr("he left, time unknown") }
        return day.isWoman ? tr("she left at %@", format.time(moment)) : tr("he left at %@", format.time(moment))
    }

    /// Returns the status that names where the gates' data end; nil where the usual one claims nothing beyond them.
    private func statusUpToHorizon(of day: ChildDay) -> String? {
        if let gap = day.gateGap {
            let first: Day = zone.day(of: gap)
            let missing: String = tr("no turnstile data since %@", first == day.day ? format.time(gap) : format.date(first))
            if case .out(let at) = day.presence { return "\(left(at: at, day)), \(missing)" }
            guard case .inside(let since) = day.presence else { return missing }
            return "\(entered(at: since, day)), \(missing)"
        }
        guard let until = day.horizon?.completeUntil, zone.day(of: until) == day.day, day.awaitsEntry, !day.wasSeenAtSchool,
            !day.isExcused, day.hasSchool, !day.areLessonsOver
        else { return nil }
        let time: String = format.time(until)
        return day.routine == nil ? tr("no entry recorded before %@", time) : tr("entry not recorded before %@", time)
    }

    /// What the school has planned: no gate sees a child on a trip.
    private func whereabouts(on trip: Outing, _ day: ChildDay) -> String {
        let end: String = zone.day(of: trip.ends) == day.day ? format.time(trip.ends) : moment(trip.ends)
        return tr("an event with the class until %@", end)
    }

    /// Returns notes on how many school days an account covers, and whether it is too low.
    func outlook(of account: ChildAccount) -> (notes: [String], isAlarm: Bool) {
        var notes: [String] = []
        if account.held > .zero {
            notes.append(tr("%@ can be spent, %@ is held", format.money(account.free), format.money(account.held)))
        }
        if let shortfall = account.forecast?.shortfall {
            notes.append(tr("not enough for the next school day: %@ more is needed", format.money(shortfall)))
        } else if let forecast = account.forecast, account.free >= .zero {
            notes.append(lasts(forecast))
        }
        if account.owed > .zero { notes.append(dues(of: account)) }
        return (notes, account.free < .zero || account.forecast?.shortfall != nil)
    }

    /// Words the sum of the dues. Ledger charges them by itself once the balance covers them.
    func dues(of account: ChildAccount) -> String {
        let sum: String = format.money(account.owed)
        return account.owed > account.free ? tr("%@ to pay", sum) : tr("%@ will be charged shortly", sum)
    }

    /// What is on the account and how far it goes; nil where the reader sees no money.
    func account(of day: ChildDay) -> AccountWords? {
        guard let account = day.account else { return nil }
        let outlook = outlook(of: account)
        var notes = outlook.notes
        if let limit = account.limit {
            // No limit leaves more than the account has.
            notes.append(tr("%@ left today for personal purchases", format.money(max(.zero, min(limit - account.spent, account.free)))))
        }
        let (whole, rest) = format.parts(account.balance)
        return AccountWords(whole: whole, rest: rest, isAlarm: outlook.isAlarm, note: notes.joined(separator: "; "))
    }
}
