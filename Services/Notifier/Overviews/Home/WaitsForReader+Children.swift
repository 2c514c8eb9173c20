import Directory
import Events
import Foundation
import Kernel
import Web

extension KidView {
    fileprivate var named: WaitsForReader.Child { .init(name: childName, accent: accent) }
}

extension WaitsForReader {
    /// Returns a family's pending items, most urgent first: a missing child, a failed period, too little money, an
    /// unexplained absence.
    ///
    /// - Parameter low: the guardians' balance threshold for each account that has lately fallen below it.
    static func all(
        of children: some Sequence<(ChildDay, KidView)>, failed: [WaitsForReader], low: [UUID: Money],
        _ stopped: ReturnedAddresses.Stopped?, _ words: Words, _ visit: Visit
    ) -> [WaitsForReader] {
        let kids = Array(children)
        let missed = kids.compactMap { day, kid -> WaitsForReader? in
            guard let address = kid.absencePath, day.isToday, day.isMissed else { return nil }
            return WaitsForReader(
                text: words.tr("%@: the school does not know why the child is not there.", kid.childName),
                action: words.tr("Tell the school"), address: address, child: kid.named, headline: words.tr("not in class"),
                detail: words.tr("the school does not know why"))
        }
        let silent = stopped.map {
            WaitsForReader(text: $0.words(visit), action: words.tr("Look what to do"), address: "/notifier/letters")
        }
        let poor: [WaitsForReader] = kids.compactMap { money($0, $1, below: low[$0.child.id], words) }
        let absent: [WaitsForReader] = kids.compactMap { unexplained($0, $1, words) }
        return missed + failed + poor + absent + [silent].compactMap(\.self)
    }

    private static func money(_ day: ChildDay, _ kid: KidView, below: Money?, _ words: Words) -> WaitsForReader? {
        guard let account = day.account else { return nil }
        let free: Money = account.free
        func waits(_ note: String, _ headline: String, _ detail: String?) -> WaitsForReader {
            WaitsForReader(
                text: "\(kid.childName): \(note)", action: words.tr("Top up"),
                address: account.topUp(for: day.child.id).path,
                child: kid.named, headline: headline, detail: detail)
        }
        if kid.isAlarm {
            let overdrawn = words.tr("the account is overdrawn")
            let note = kid.moneyNote.isEmpty ? overdrawn : kid.moneyNote
            guard let shortfall = day.account?.forecast?.shortfall else {
                return waits(note, overdrawn, words.format.money(free))
            }
            let when = day.nextDayOfMeals.map { words.when($0, seenFrom: day.zone.day(of: day.now)) }
            return waits(
                note, words.tr("%@ short", words.format.money(shortfall)),
                when.map { words.tr("for meals %@", $0) } ?? words.tr("for a day’s meals"))
        }
        if !account.dues.isEmpty, account.owed > free {
            let isTrip: Bool = account.dues.allSatisfy { $0.tripPlaceID != nil }
            let headline: String = isTrip ? words.tr("the trip is not paid") : words.tr("a service is not paid")
            let titles: String = account.dues.map(\.what).joined(separator: "; ")
            let detail: String = "\(titles): " + words.tr("%@ short", words.format.money(account.owed - free))
            return waits("\(headline). \(detail)", headline, detail)
        }
        // An older Ledger publishes no dues, only what is unpaid of each trip.
        let unpaid: [Outing] = day.outingsAtHome.filter { $0.unpaid > .zero }
        let lacking: Money = unpaid.map(\.unpaid).total - free
        if !unpaid.isEmpty, lacking > .zero {
            let headline: String = words.tr("the trip is not paid")
            let titles: String = unpaid.map(\.title).joined(separator: ", ")
            let detail: String = "\(titles): " + words.tr("%@ short", words.format.money(lacking))
            return waits("\(headline). \(detail)", headline, detail)
        }
        guard let below, free < below else { return nil }
        let left = words.format.money(free)
        let named = words.format.money(below)
        return waits(
            words.tr("%@ is left, less than the %@ of which you wanted to be told", left, named), words.tr("%@ is left", left),
            words.tr("you asked to be told below %@", named))
    }

    /// Returns the line about the latest earlier day of missed lessons, until a note or a teacher's reason explains it.
    private static func unexplained(_ day: ChildDay, _ kid: KidView, _ words: Words) -> WaitsForReader? {
        let missed = day.earlier.filter { $0.attendance != nil }
        guard kid.absencePath != nil, day.isToday, let last = missed.map(\.day).max() else { return nil }
        let lessons = words.trn(missed.count { $0.day == last }, "%d lesson missed", "%d lessons missed")
        let headline = words.tr("absent without a note")
        let detail = "\(words.when(last, seenFrom: day.day)), \(lessons)"
        return WaitsForReader(
            text: "\(kid.childName): \(headline), \(detail)", action: words.tr("Write a note"),
            address: Routes.address("/journal/children/{child}/absence", day.child.id, query: ["day": last]), child: kid.named,
            headline: headline, detail: detail)
    }

    /// Documents for free meals that end soon, the newest warning of each category. Notifier does not hear of the next document, so a
    /// line stays through the last day.
    static func documents(_ waiting: [Notice], of children: some Sequence<(ChildDay, KidView)>, _ words: Words) -> [WaitsForReader] {
        var lines: [WaitsForReader] = []
        for (day, kid) in children where day.isToday {
            var categories: Set<String> = []
            for notice in waiting.reversed() where notice.childID == day.child.id && notice.schoolID == day.child.schoolID {
                guard case .documentEnds(let category, let lastDay) = notice.facts, day.sharing.shows(notice), day.modules.tells(notice),
                    day.itinerary.isAtSchool(of: day.child, on: lastDay + 1), categories.insert(category).inserted
                else { continue }
                let headline = words.tr("the document for free meals ends")
                let title = day.sharing.benefitGrounds == true ? "«\(category)», " : ""
                let detail = title + words.tr("until %@: bring a new one if you have not yet", words.format.date(lastDay))
                lines.append(
                    WaitsForReader(
                        text: "\(kid.childName): \(headline), \(detail)", action: words.tr("Whom to ask about it"),
                        address: Routes.address("/canteen/children/{child}/menu", day.child.id, fragment: "ask"), child: kid.named,
                        headline: headline, detail: detail))
            }
        }
        return lines
    }

    /// Returns a line for each parent whose rights the school has ended or given back within the last week.
    static func parentRights(
        _ waiting: [Notice], of children: some Sequence<(ChildDay, KidView)>, _ words: Words
    ) -> [WaitsForReader] {
        children.flatMap { day, kid in
            waiting.compactMap { notice -> WaitsForReader? in
                guard case .parentRights(let news) = notice.facts, notice.childID == day.child.id, day.isToday,
                    day.sharing.shows(notice)
                else { return nil }
                let headline: String = words.subjectInSentence(words.headline(news))
                return WaitsForReader(
                    text: "\(kid.childName): \(headline). \(words.detail(news))", action: words.tr("Who has access"),
                    address: "/identity/family", child: kid.named, headline: headline, detail: words.detail(news))
            }
        }
    }

    /// Returns a line for each child whose other parent has changed who may collect him within the last three days.
    static func pickupLists(
        _ waiting: [Notice], of children: some Sequence<(ChildDay, KidView)>, _ words: Words
    ) -> [WaitsForReader] {
        children.compactMap { day, kid in
            let changes: [String] = waiting.compactMap { notice in
                guard case .pickupList(let news) = notice.facts, notice.childID == day.child.id else { return nil }
                return day.sharing.shows(notice) ? words.line(news) : nil
            }
            guard day.isToday, !changes.isEmpty else { return nil }
            let headline: String = words.subjectInSentence(words.tr("The list of who collects your child has changed"))
            let detail: String = changes.suffix(2).joined(separator: ". ")
            return WaitsForReader(
                text: "\(kid.childName): \(headline). \(detail)", action: words.tr("Who collects the child"),
                address: Routes.address("/journal/children/{child}/pickup", day.child.id), child: kid.named, headline: headline,
                detail: detail)
        }
    }

    /// Returns a line for each child whose certificate of study became ready within the last week.
    static func studyCertificates(
        _ waiting: [Notice], of children: some Sequence<(ChildDay, KidView)>, _ words: Words
    ) -> [WaitsForReader] {
        children.compactMap { day, kid in
            let isReady: Bool = waiting.contains {
                $0.childID == day.child.id && $0.facts == .studyCertificateReady && day.sharing.shows($0)
            }
            guard isReady, day.isToday else { return nil }
            let headline: String = words.tr("the certificate of study is ready")
            let detail: String = words.tr("collect it from the secretary")
            return WaitsForReader(
                text: "\(kid.childName): \(headline), \(detail)", action: words.tr("Certificates of study"),
                address: "/identity/family/study-certificates", child: kid.named, headline: headline, detail: detail)
        }
    }

    /// Returns a line for each notice of the last week that names seats lost to an order.
    static func lostSeats(_ waiting: [Notice], of children: some Sequence<(ChildDay, KidView)>, _ words: Words) -> [WaitsForReader] {
        children.flatMap { day, kid in
            waiting.filter { $0.childID == day.child.id && day.isToday && day.sharing.shows($0) }.compactMap { notice -> WaitsForReader? in
                guard case .seatsLost = notice.facts else { return nil }
                let detail: String = words.line(notice, isWoman: day.isWoman, showsMoney: false)
                return WaitsForReader(
                    text: "\(kid.childName). \(detail).", action: words.tr("Open the diary"), address: kid.diaryPath, child: kid.named,
                    headline: words.tr("places in clubs or courses were not kept"), detail: detail)
            }
        }
    }

    /// Returns lines for contracts that await the family: a price split to accept, a prolongation to refuse (CE-7,
    /// SE-17).
    static func contracts(_ waiting: [Notice], of children: some Sequence<(ChildDay, KidView)>, _ words: Words) -> [WaitsForReader] {
        children.flatMap { day, kid in
            waiting.filter { $0.childID == day.child.id && day.isToday && day.sharing.shows($0) }.compactMap { notice -> WaitsForReader? in
                switch notice.facts {
                case .certificate(.splitWaits(let programme, let parents, let contract)):
                    let text = words.certificate(.splitWaits(programme: programme, parents: parents, contractID: contract))
                    return WaitsForReader(
                        text: "\(kid.childName). \(text).", action: words.tr("Answer"),
                        address: Routes.address("/journal/children/{child}/contracts/{contract}", day.child.id, contract),
                        child: kid.named, headline: words.tr("the contract waits for your yes"),
                        detail: words.tr("«%@», you would pay %@", programme, words.format.money(parents)))
                case .enrolment(.prolonged, let programme, let until?):
                    let text = words.tr(
                        "The contract for «%@» goes on by itself unless you refuse it until %@", programme, words.format.date(until))
                    return WaitsForReader(
                        text: "\(kid.childName). \(text).", action: words.tr("Open the contract"),
                        address: Routes.address("/journal/contracts", query: ["tab": "waiting"]), child: kid.named,
                        headline: words.tr("the contract goes on"),
                        detail: words.tr("«%@», you can refuse until %@", programme, words.format.date(until)))
                default: return nil
                }
            }
        }
    }
}

extension ChildDay {
    /// The next day with class meals: this day while it has lessons ahead and no paid meal, else the next school day.
    fileprivate var nextDayOfMeals: Day? {
        let hasEaten = notices.contains { if case .purchase(_, .collective, _) = $0.facts { true } else { false } }
        if next?.day == day, !hasEaten, !isExcused, homeKind == nil { return day }
        return comes.nextDay?.homeKind == nil ? nextSchoolDay : nil
    }

    /// Whether the latest lesson with an entry in the register was missed without a reason or note, and the child is not in the building.
    fileprivate var isMissed: Bool {
        guard let last = notices.compactMap(\.attendance).max(by: { $0.lessonNumber < $1.lessonNumber }) else { return false }
        if case .inside = presence { return false }
        if let homeKind, homeKind != .remote { return false }
        if let trip, now < trip.ends { return false }
        return last.state == .absent && !absences.contains { $0.contains(last.lessonNumber) }
    }
}
