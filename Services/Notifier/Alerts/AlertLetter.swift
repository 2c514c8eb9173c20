import Directory
import Events
import Foundation
import Kernel
import Web

/// The content of an alert e-mail, for both its HTML and its plain-text template.
struct AlertLetter: Sendable {
    struct Line: Sendable {
        let time: String
        let line: String
    }

    struct Kid: Sendable {
        let name: String
        let lines: [Line]
    }

    let subject: String
    let kids: [Kid]
    let home: String
    let settings: String
    let unsubscribe: String

    init(_ told: [Notice], _ due: DueAlerts, site: String, token: UUID, _ words: Words) {
        let reports: [(name: String, report: ChildReport)] = told.map(\.childID).withoutRepeats.map { id in
            let child: ChildRecord? = due.children[id]
            return (
                child?.name?.given ?? "", ChildReport(alerts: told.filter { $0.childID == id }, about: child, words)
            )
        }.sorted { $0.report.weight < $1.report.weight }
        kids = reports.map { name, report in
            Kid(name: name, lines: report.matters.compactMap { Line($0, words) })
        }
        // BY-11: whom it is about stands first.
        subject = reports.map { name, report in
            "\(name): " + report.headlines.prefix(reports.count == 1 ? 2 : 1).joined(separator: "; ").shortened(to: 120)
        }.joined(separator: ". ")
        home = site + "/"
        settings = site + "/notifier/subscription"
        unsubscribe = site + Unsubscribing.path(token, .alert)
    }
}

extension AlertLetter.Line {
    fileprivate init?(_ matter: Matter, _ words: Words) {
        guard let last = matter.notices.last else { return nil }
        let details: [String] = [matter.note, matter.topic.map { words.tr("topic «%@»", $0) }].compactMap(\.self)
        self.init(
            time: words.time(of: last) ?? words.format.date(last.day),
            line: ([matter.text] + details.map(\.asSentence)).joined(separator: ". "))
    }
}

extension ChildReport {
    /// The report of some notices of one child, with nothing known beside them.
    init(alerts told: [Notice], about child: ChildRecord?, _ words: Words) {
        let today: Day = words.zone.day(of: told.map(\.at).max() ?? Date())
        let background = Background(
            childID: told.first?.childID ?? UUID(), isWoman: child?.gender == .female, today: today)
        self.init(told, background, words)
    }
}
