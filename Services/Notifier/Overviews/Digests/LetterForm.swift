import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// Saves how often and when a guardian's letter comes, and the other answer of ``FirstQuestions``.
struct LetterForm: Sendable {
    struct Fields: Inputs {
        let rhythm = Input.choice("rhythm", of: Rhythm.allCases)
        let hour = Input.hour("hour")
        /// Monday is 1.
        let weekday = Input.whole("weekday", in: 1...7)
    }

    static let inputs = Fields()
    static let described: any Inputs = inputs.and(FirstQuestions.passages.conditional, FirstQuestions.returnPath.conditional)
    let database: Database
    let channels: [AlertChannel]

    func choose(_ visit: Visit) async throws -> Answer {
        let (reader, inputs) = (try await visit.formReader(), Self.inputs)
        guard let rhythm = reader[inputs.rhythm], let at = reader[inputs.hour], let weekday = reader[inputs.weekday] else {
            let page = try await LettersPage(
                for: visit, database, error: visit.tr("Choose how often, the hour and the day from the lists."))
            return .page(page, .unprocessableContent)
        }
        let person = visit.viewer.personID
        let way: PassageChoice.Way? = reader[FirstQuestions.passages]
        try await database.transaction { tx in
            _ = try tx.execute(
                """
                insert into letter_choice (person_id, rhythm, with_weekly, send_at, weekday, unsubscribe_token)
                values (\(person), \((rhythm == .both ? .daily : rhythm).rawValue), \(rhythm == .both), \(at.iso)::time, \(weekday), \(UUID()))
                on conflict (person_id) do update set rhythm = excluded.rhythm, with_weekly = excluded.with_weekly, send_at = excluded.send_at,
                    weekday = excluded.weekday, changed_at = now()
                """)
            if rhythm == .never { try QueuedDigests.withdraw(from: [person], in: tx) }
            if let way { try PassageChoice(of: visit, by: channels, in: tx)?.choose(way, in: tx) }
        }
        return .seeOther(ReturnPath.local(reader[FirstQuestions.returnPath]) ?? "/notifier/letters?saved=1")
    }
}
