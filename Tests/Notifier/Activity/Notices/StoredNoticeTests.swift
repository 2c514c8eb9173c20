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

@Suite("Notices as they are stored", .database(NotifierService.migrations)) struct StoredNoticeTests {
    let school = SchoolOfTests()

    /// Writes a row as another version of the service would.
    @discardableResult
    private func insert(_ kind: String, _ json: String, topic: String = "diary") async throws -> UUID {
        let id = UUID.v7()
        try await school.database.execute(
            """
            insert into notice (id, child_id, day, happened_at, kind, audience, topic, facts, version)
            values (\(id), \(school.masha), \(school.day), \(school.at(9)), \(kind), 'family', \(topic), \(json)::text::jsonb, 1)
            """)
        return id
    }

    private func notice(_ facts: Notice.Facts) -> Notice {
        Notice(
            id: .v7(), childID: school.masha, schoolID: nil, day: school.day, at: school.at(9), audience: .family, topic: .diary,
            facts: facts, version: 1)
    }

    @Test("every kind has a sample") func kinds() {
        expectEqual(Set(StoredNoticeSample.all.map(\.kind)), Set(Notice.Kind.allCases.map(\.rawValue)))
    }

    @Test("what released versions stored is read") func reading() async throws {
        for sample in StoredNoticeSample.all + StoredNoticeSample.signed {
            let id = try await insert(sample.kind, sample.json)
            let read = try await school.database.read { try Notice.these([id], in: $0) }
            expectEqual(read.map(\.facts), [sample.facts], "\(sample.json)")
        }
    }

    @Test("this version stores what released versions stored") func writing() async throws {
        for sample in StoredNoticeSample.all {
            let written = notice(sample.facts)
            try await school.database.transaction { try Notice.tell([written], in: $0) }
            let same = try await school.database.rows(
                "select kind = \(sample.kind) and facts = \(sample.json)::text::jsonb from notice where id = \(written.id)", as: Bool.self)
            expectEqual(same, [true], "\(sample.json)")
        }
    }

    @Test("each SQL condition finds the notices of its case and no others") func conditions() async throws {
        for sample in StoredNoticeSample.all { try await insert(sample.kind, sample.json) }
        let notices = try await school.notices()
        let conditions: [(SQL, (Notice.Facts) -> Bool)] = [
            (
                StoredFacts.isWithClass,
                { facts in
                    if case .refusal(_, .collective, _, _) = facts { return true }
                    return if case .purchase(_, .collective, _) = facts { true } else { false }
                }
            ),
            (StoredFacts.isOfferedPlace, { if case .course(.offered, _, _) = $0 { true } else { false } }),
            (StoredFacts.isProlongation, { if case .enrolment(.prolonged, _, _) = $0 { true } else { false } }),
            (StoredFacts.isWaitingSplit, { if case .certificate(.splitWaits) = $0 { true } else { false } }),
            (StoredFacts.isShrinkingCertificate, { if case .shrinkingCertificate = $0 { true } else { false } }),
        ]
        for (condition, isMeant) in conditions {
            let found = try await school.database.rows("select id from notice where \(condition)", as: UUID.self)
            expect(!found.isEmpty && Set(found) == Set(notices.filter { isMeant($0.facts) }.map(\.id)))
        }
    }

    @Test("BY-08: a discrepancy names its lessons and the time at the gate") func discrepancies() async throws {
        let words = Words(catalogue: try await school.parts.pages.catalogue, language: .english, zone: .moscow)
        let lines = StoredNoticeSample.all.compactMap { sample -> String? in
            guard case .discrepancy = sample.facts else { return nil }
            return words.line(notice(sample.facts), isWoman: true, showsMoney: true)
        }
        let expected = [
            "At school since 8:07, but marked absent: lessons 1, 2",
            "Left school early at 12:30, before lesson 6",
            "Has not arrived at school, and there is no absence note",
        ]
        expectEqual(lines, expected)
    }

    @Test("a notice that is damaged or unknown is left out; the home page and the letter tell the rest") func damaged() async throws {
        try await school.open()
        try await school.tell(school.mark("5"))
        // A newer version's migration would admit its own kinds.
        try await school.database.execute("alter table notice drop constraint notice_kind_known")
        let unreadable = [
            ("vaccination", #"{"text": "Корь"}"#), ("mark", "null"), ("mark", "[]"), ("mark", #""5""#),
            ("mark", #"{"subject": "Музыка", "value": 5}"#), ("absence", #"{"value": "leftEarly", "text": "first"}"#),
            ("absence", #"{"value": "leftEarly", "by": "25:61"}"#), ("transfer", #"{"place": "7 «А»", "value": "postponed"}"#),
            ("topUp", #"{"amount": 100, "method": "barter"}"#), ("loan", #"{"text": "Муму", "value": "soon", "until": "tomorrow"}"#),
        ]
        for (kind, json) in unreadable + Notice.Kind.allCases.map({ ($0.rawValue, "{}") }) { try await insert(kind, json) }
        for amount in [#""much""#, "1.5", "1e30"] {
            try await insert("purchase", #"{"items": [], "place": "", "amount": \#(amount), "purchaseKind": "collective"}"#)
        }
        try await insert("entered", #"{"place": "Главный вход"}"#, topic: "health")
        try await expectEqual(school.notices().map(\.mark?.value), ["5"])

        let school = school
        let (status, body) = try await school.withClient { try await school.get($0, "/notifier/home", school.mother) }
        expect(status == .ok && body.contains("Алгебра, контрольная"))
        let digests = Digests(pages: try await school.parts.pages, publicAddress: "https://school.test", lag: -5)
        let letters = try await school.database.transaction { try digests.build(at: school.evening, in: $0) }.letters
        expectEqual(letters.map { $0.text.contains("Алгебра, контрольная") }, [true])
    }

    @Test("the price of a day's meals counts the amounts that can be read") func priceOfMeals() async throws {
        for amount in ["8218", "9235", #""much""#] {
            try await insert("purchase", #"{"items": [], "place": "", "amount": \#(amount), "purchaseKind": "collective"}"#)
        }
        let total = try await school.database.rows("select sum(\(StoredFacts.purchaseKopecks))::bigint from notice", as: Money.self)
        expectEqual(total, [Money(kopecks: 17_453)])
    }
}
