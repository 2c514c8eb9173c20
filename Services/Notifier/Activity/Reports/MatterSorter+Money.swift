import Directory
import Events
import Foundation
import Kernel
import Web

/// Money that lacks, changed meals, and programmes with their contracts and charges.
extension MatterSorter {
    /// One matter of a low balance and of all that it left unpaid, or else of money that will soon run out.
    mutating func takeLackOfMoney() -> [Matter] {
        let notices: [Notice] = take { $0.asksForMoney || $0.isUnpaidMeal }
        let unpaid: [String] = notices.filter { $0.kind != .lowBalance }.map(line).withoutRepeats
        let low: Notice? = notices.last { $0.kind == .lowBalance }
        if !unpaid.isEmpty {
            let more: [String] = unpaid.count > 2 ? [words.tr("%@ more", unpaid.count - 2)] : []
            let refused: String = (unpaid.suffix(2) + more).joined(separator: ". ")
            let headline: String =
                notices.contains(where: \.isUnpaidMeal) ? words.tr("a meal is not paid") : words.tr("no money for a paid service")
            return [Matter(weight: .lackOfMoney, headline: headline, line: refused, note: low.map(line), link: topUp, notices: notices)]
        }
        if let low, case .lowBalance(let available, _) = low.facts {
            let headline: String = words.tr("%@ is left", format.money(available))
            return [Matter(weight: .lowMoney, headline: headline, line: line(low), link: topUp, notices: notices)]
        }
        guard let funds = background.funds, let forecast = funds.forecast, forecast.schoolDays < funds.daysToLast else { return [] }
        let headline: String = words.tr("the balance is %@", words.lasts(forecast))
        return [Matter(weight: .lowMoney, headline: headline, line: headline.asSentence)]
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
