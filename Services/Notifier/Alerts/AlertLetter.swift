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
        var order: [UUID] = []
        for notice in told where !order.contains(notice.childID) { order.append(notice.childID) }
        func name(_ child: UUID) -> String { due.children[child]?.name?.given ?? "" }
        func line(_ notice: Notice) -> String {
            words.lineWithValue(notice, isWoman: due.children[notice.childID]?.gender == .female)
        }
        kids = order.map { child in
            Kid(
                name: name(child),
                lines: told.filter { $0.childID == child }.map {
                    Line(time: words.time(of: $0) ?? words.format.date($0.day), line: line($0))
                })
        }
        // BY-11: whom it is about stands first.
        subject =
            told.count == 1
            ? "\(name(told[0].childID)): \(line(told[0]))"
            : order.map(name).joined(separator: ", ") + ": " + words.trn(told.count, "%d piece of news", "%d pieces of news")
        home = site + "/"
        settings = site + "/notifier/subscription"
        unsubscribe = site + Unsubscribing.path(token, .alert)
    }
}
