import Events
import Foundation
import Kernel
import Web

/// Money that lacks, changed meals, and programmes with their contracts and charges.
extension MatterSorter {
    /// One matter of a low balance and of all that it left unpaid.
    mutating func takeLackOfMoney() -> [Matter] {
        let funds: ChildReport.Funds? = background.funds
        let today: Day = background.today
        let known: [Notice] = untaken
        let unpaid: [Notice] = take { notice in
            guard case .service(.refused(let amount, _, let until), let title) = notice.facts else {
                return notice.isUnpaidMeal
            }
            let isPaid: Bool = known.contains { $0.at >= notice.at && $0.facts == .service(.charged(amount: amount), title: title) }
            return !isPaid && (until ?? notice.day) >= today && (funds?.free ?? .zero) < amount
        }
        let low: [Notice] = take { notice in
            guard case .lowBalance(_, let threshold) = notice.facts else { return false }
            return funds.map { $0.free < threshold } ?? true
        }
        let lines: [String] = unpaid.map(line).withoutRepeats
        let more: String? = lines.count > 2 ? words.tr("%@ more", lines.count - 2) : nil
        let refused: String = (lines.suffix(2) + [more].compactMap(\.self)).joined(separator: ". ")
        func lack(_ weight: Matter.Weight, _ headline: String, line: String? = nil, note: String? = nil) -> [Matter] {
            let notices: [Notice] = (unpaid + low).sorted { $0.at < $1.at }
            return [
                Matter(
                    weight: weight, headline: headline, line: line ?? headline.asSentence,
                    note: note?.isEmpty == false ? note : nil, link: topUp, notices: notices)
            ]
        }
        // The balance may have changed since.
        let warning: String? = low.last.map { last in
            guard let funds, case .lowBalance(_, let threshold) = last.facts else { return line(last) }
            var now: Notice = last
            now.facts = .lowBalance(available: funds.free, threshold: threshold)
            return line(now)
        }
        if let shortfall = funds?.forecast?.shortfall {
            let needed: String = words.tr("%@ short", format.money(shortfall))
            let why: String = words.tr("for the meals of the next school day")
            return lack(
                .lackOfMoney, words.tr("%@ short for meals", format.money(shortfall)),
                line: "\(needed.asSentence) \(why)", note: refused)
        }
        if let funds, funds.free < .zero {
            return lack(.lackOfMoney, words.tr("the account is overdrawn"), note: refused)
        }
        if !unpaid.isEmpty {
            let headline: String =
                unpaid.contains(where: \.isUnpaidMeal)
                ? words.tr("a meal is not paid") : words.tr("no money for a paid service")
            return lack(.lackOfMoney, headline, line: refused, note: warning)
        }
        if case .lowBalance(let available, _)? = low.last?.facts {
            return lack(.lowMoney, words.tr("%@ is left", format.money(funds?.free ?? available)), line: warning)
        }
        guard let funds, let forecast = funds.forecast, forecast.schoolDays < funds.daysToLast else { return [] }
        return lack(.lowMoney, words.tr("the money is %@", words.lasts(forecast)))
    }

    /// One matter of the meals that the pupil himself has ordered or cancelled, those for good first.
    mutating func takeChangedMeals() -> [Matter] {
        let forGood: [Notice] = take { if case .mealChangedByPupil(_, _, true, _) = $0.facts { true } else { false } }
        let changes: [Notice] = forGood + take { if case .mealChangedByPupil = $0.facts { true } else { false } }
        guard let first = changes.first else { return [] }
        var one: Matter = matter(first)
        one.note = changes.count > 1 ? changes.dropFirst().map(line).joined(separator: ". ") : nil
        let path: String = Routes.address("/canteen/children/{child}/menu", background.childID)
        one.link = Matter.Link(title: words.tr("Open the meal orders"), path: path)
        one.notices = changes.sorted { $0.at < $1.at }
        return [one]
    }

    /// One matter for each programme or paid service: its place, its contract, the certificate's part and the charges.
    mutating func takeProgrammes() -> [Matter] {
        // The longest first: one name may begin with another.
        let names: [String] = untaken.compactMap(Self.programme).withoutRepeats.sorted { $0.count > $1.count }
        var matters: [Matter] = []
        for name in names {
            var notices: [Notice] = take { Self.programme(of: $0) == name || Self.isCharge($0, for: name) }
            if notices.contains(where: Self.usesCertificate) {
                notices += take { notice in
                    if case .shrinkingCertificate = notice.facts { return true }
                    return notice.facts == .certificate(.activated)
                }
            }
            // Of equals, the one that names the programme.
            guard let main = notices.min(by: { order(of: $0) < order(of: $1) }) else { continue }
            var one: Matter = matter(main)
            let asides: [String] = notices.filter { $0.id != main.id }.compactMap { aside($0, among: notices) }
            one.note = asides.isEmpty ? nil : asides.withoutRepeats.joined(separator: "; ")
            one.notices = notices.sorted { $0.at < $1.at }
            matters.append(one)
        }
        return matters
    }

    private func order(of notice: Notice) -> (Matter.Weight, Int) {
        (weight(of: notice), Self.programme(of: notice) == nil ? 1 : 0)
    }

    private static func programme(of notice: Notice) -> String? {
        switch notice.facts {
        case .enrolment(_, let name, _), .prolongationReminder(let name, _), .service(.subscribed, let name),
            .service(.ended, let name), .certificate(.reserved(let name, _, _)),
            .certificate(.splitWaits(let name, _, _)),
            .certificate(.reserveRefused(let name, _)):
            name
        default: nil
        }
    }

    /// A charge's title is the programme's, with the month or the day after a comma.
    private static func isCharge(_ notice: Notice, for programme: String) -> Bool {
        guard case .service(_, let title) = notice.facts else { return false }
        return title == programme || title.hasPrefix(programme + ", ")
    }

    private static func usesCertificate(_ notice: Notice) -> Bool {
        switch notice.facts {
        case .certificate(.reserved), .certificate(.splitWaits), .enrolment(.enrolled, _, _): true
        default: false
        }
    }

    /// What a notice adds to the line of its programme; nil where that line has outdated it or says the same.
    private func aside(_ notice: Notice, among all: [Notice]) -> String? {
        func isFamilysPart(_ amount: Money) -> Bool {
            all.contains { if case .certificate(.reserved(_, _, amount)) = $0.facts { true } else { false } }
        }
        return switch notice.facts {
        case .service(.charged(let amount), _) where isFamilysPart(amount): words.tr("your part is charged")
        case .shrinkingCertificate: nil
        case .prolongationReminder, .enrolment(.prolonged, _, _): nil
        case .certificate(.activated): words.tr("the certificate is activated")
        case .certificate(.reserved(_, let certificate, .zero)):
            words.tr("the certificate pays %@", format.money(certificate))
        case .certificate(.reserved(_, let certificate, let parents)):
            words.tr("the certificate pays %@, you pay %@", format.money(certificate), format.money(parents))
        case .service(.charged(let amount), _): words.tr("%@ is charged", format.money(amount))
        default: words.subjectInSentence(line(notice))
        }
    }
}
