import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Tells parents once that a period is heading for «2» or «н/а». Later figures, and the risk's end, change only pages.
enum NewsOfTermRisks {
    static func tell(_ received: [Received<TermRiskChanged>], in tx: borrowing Transaction) throws {
        let stored: [Notice] = try Notice.these(received.map { id(of: $0.event) }, in: tx)
        let known: [UUID: Date] = Dictionary(stored.map { ($0.id, $0.at) }) { $1 }
        try NotifierHearings.tell(received.sorted { $0.version < $1.version }, in: tx) { heard in
            let event: TermRiskChanged = heard.event
            let risk = TermRisk(
                subject: event.subject, period: event.period, lastDay: event.lastDay, cause: event.cause,
                figure: event.figure)
            let isKnown: Bool = known[id(of: event)].map { abs($0.timeIntervalSince(event.at)) < 1 } ?? false
            return Notice(
                id: id(of: event), childID: event.personID, schoolID: event.schoolID, day: event.day, at: event.at,
                audience: .guardians, topic: .diary, facts: .termRisk(risk), version: heard.version,
                isEnded: event.ended, isOld: event.isQuiet || event.ended || isKnown)
        }
    }

    private static func id(of event: TermRiskChanged) -> UUID { .derived(from: event.riskID, "notice") }
}
