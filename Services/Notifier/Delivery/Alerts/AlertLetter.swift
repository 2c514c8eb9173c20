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
        let buttons: [Button]
    }

    struct Button: Sendable {
        let title: String
        let address: String
    }

    let subject: String
    let kids: [Kid]
    let home: String
    let settings: String
    let unsubscribe: String

    init(_ told: [Notice], to person: UUID, _ due: DueAlerts, site: String, token: UUID, _ words: Words) {
        let reports: [(id: UUID, name: String, report: ChildReport)] = told.map(\.childID).withoutRepeats.map { id in
            let child: ChildRecord? = due.children[id]
            let own: [Notice] = told.filter { $0.childID == id }
            return (id, child?.name?.given ?? "", due.report(of: own, about: id, for: person, words))
        }.sorted { $0.report.weight < $1.report.weight }
        kids = reports.map { id, name, report in
            let topUp: Button? = due.topUp(after: told.filter { $0.childID == id }, for: person).map {
                Button(title: words.tr("Top up by %@", words.format.money($0.sum)), address: site + $0.path)
            }
            let note: Button? = due.daysToExplain(after: told.filter { $0.childID == id }, for: person).map { days in
                let link: Matter.Link = days.link(toNoteAbout: id, words)
                return Button(title: link.title, address: site + link.path)
            }
            let works: [Button] = told.filter { $0.childID == id }.compactMap(\.returnedWork).map {
                Button(title: words.tr("Open the work") + words.inBrackets($0.subject), address: site + $0.path(of: id))
            }
            return Kid(name: name, lines: report.matters.compactMap { Line($0, words) }, buttons: [note, topUp].compactMap(\.self) + works)
        }
        // BY-11: whom it is about stands first.
        subject = reports.map { _, name, report in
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
    /// The report of some notices of one child, which asks for nothing.
    init(alerts told: [Notice], about child: ChildRecord?, notes: [AbsenceNote]? = nil, trips: [TripStory.Told] = [], _ words: Words) {
        let today: Day = words.zone.day(of: told.map(\.at).max() ?? Date())
        let background = Background(
            childID: told.first?.childID ?? UUID(), isWoman: child?.gender == .female, today: today, notes: notes, trips: trips)
        self.init(told, background, words)
    }
}
