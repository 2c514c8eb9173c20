import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

@Suite("One account drowns nobody", .database(NotifierService.migrations)) struct WritingRateTests {
    /// Sends a form several times at once; gives how many were taken.
    private static func taken(_ count: Int, _ path: String, _ form: [(String, String)], by writer: Browser) async throws -> Int {
        try await withThrowingTaskGroup(of: Bool.self) { group in
            for _ in 0..<count {
                group.addTask {
                    let answer = try await writer.post(path, form)
                    let isKept = answer.status == .tooManyRequests && answer.body.contains("Не теряется")
                    expect(answer.status == .seeOther || isKept && answer.body.contains("Вы много написали"))
                    return answer.status == .seeOther
                }
            }
            var taken = 0
            for try await isTaken in group where isTaken { taken += 1 }
            return taken
        }
    }

    @Test("messages have a rate by the hour and by the day, each account its own") func messages() async throws {
        let school = TalkingSchool(seed: 21)
        let (inHour, inDay) = WritingRate.messages.maximum(isStaff: false)
        let to = Recipient(Audience(.administration, school.schools[0]), school.person(.director).id).key
        let form = [("to", to), ("text", "Не теряется")]
        try await school.story { browsers in
            let mother = try await browsers.of(school.mother(0))
            let database = school.database
            try await expectEqual(Self.taken(inHour + 3, "/notifier/messages", form, by: mother), inHour)
            try await expectEqual(Self.taken(1, "/notifier/messages", form, by: browsers.of(school.mother(1))), 1)
            try await database.execute("update message set sent_at = sent_at - interval '61 minutes'")
            try await database.execute(
                """
                insert into message (id, written_by, subject, body, school_ids, audiences, files, sent_at, words)
                select gen_random_uuid(), \(school.mother(0).id), '', '', '{}', '{}', 0, now() - interval '5 hours', ''
                from generate_series(1, \(inDay - inHour - 2))
                """)
            try await expectEqual(Self.taken(4, "/notifier/messages", form, by: mother), 2)
            try await database.execute("update message set sent_at = sent_at - interval '1 day'")
            try await expectEqual(Self.taken(1, "/notifier/messages", form, by: mother), 1)
        }
    }

    @Test("appeals have a rate, and so has what is added to them") func appeals() async throws {
        let school = TalkingSchool(seed: 22)
        let appeals = WritingRate.appeals.maximum(isStaff: false).inHour
        let words = WritingRate.appealWords.maximum(isStaff: false).inHour
        let form = [("addressee", "school"), ("subject", "Вопрос"), ("text", "Не теряется")]
        try await school.story { browsers in
            let mother = try await browsers.of(school.mother(0))
            try await expectEqual(Self.taken(appeals + 2, "/notifier/appeals", form, by: mother), appeals)
            let first = try await school.database.rows("select id from appeal limit 1", as: UUID.self)[0]
            let path = "/notifier/appeals/\(first.text)"
            try await expectEqual(Self.taken(words, path, form, by: mother), words - appeals)
            try await expectEqual(Self.taken(1, path, form, by: browsers.of(school.person(.director))), 1)
        }
    }

    @Test("the school sees every open appeal, and the latest of the others") func everyOpenOne() async throws {
        let school = TalkingSchool(seed: 23)
        try await school.story { browsers in
            try await school.database.execute(
                """
                insert into appeal (id, school_id, written_by, addressee, subject, state, asked_at, due_on, seen_at)
                select gen_random_uuid(), \(school.schools[0]), \(school.mother(0).id), 'school', state || ' ' || n, state,
                    now() - (400 - n) * interval '1 minute', current_date + 30, now()
                from generate_series(1, 320) n, unnest(array['asked', 'closed']) state
                """)
            let page = try await browsers.of(school.person(.director)).json("/notifier/appeals")
            let titles = (page["waiting"] as? [[String: Any]] ?? []).compactMap { $0["title"] as? String }
            expectEqual(Array(titles.prefix(321)), (1...320).map { "asked \($0)" } + ["closed 320"])
            try await expectEqual(school.database.read { try Appeal.waiting(for: school.person(.director).id, in: $0) }, 320)
        }
    }
}
