import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

@Suite("Each school owns its days of a pupil", .database(School.migrations)) struct DaysAcrossSchoolsTests {
    let school = School(database: TestDatabase.current.database)
    let today = SchoolZone.moscow.day(of: Date())
    var two: TwoSchools { TwoSchools(school: school) }

    /// Анна's stays as Directory has them, and her lines, in days from today.
    private func days() async throws -> [String] {
        let id = try await school.id("P1")
        return try await school.database.read { [today] tx in
            let stays = try Directory.stays(ofPupils: [id], in: tx).map { stay in
                [stay.from, stay.until].map { $0.map { "\(today.days(until: $0))" } ?? "" }.joined(separator: "…")
            }
            let lines = try OrderLine.all(where: "l.person_id = \(id) and l.state = 'done'", in: tx)
            return stays + lines.map { "\($0.kind.rawValue) \(today.days(until: $0.effectiveOn))" }
        }
    }

    /// The offices of both schools, which live in one zone.
    private func offices(_ tell: @escaping @Sendable (Browser, Browser) async throws -> Void) async throws {
        try await two.open()
        try await school.database.execute("update school set time_zone = 'Europe/Moscow'")
        try await school.withPages { try await tell(school.signedIn("S1", at: $0), school.signedIn("X1", at: $0)) }
    }

    private func begin(on day: Int, _ office: Browser) async throws -> Browser.Seen {
        let form = [
            "surname": "Ветрова Анна Михайловна", "birth": "07.03.2013", "class": try await two.classOfOther(7).text,
            "since": (today + day).iso,
        ]
        return try await office.post("/identity/people/\(try await school.id("P1").text)/data", form)
    }

    private func line(_ kind: OrderKind) async throws -> String {
        let line = try #require(try await school.database.read { try OrderLine.all(where: "l.kind = \(kind.rawValue)", in: $0) }.first)
        return "/identity/schools/\(line.schoolID.text)/order-lines/\(line.id.text)"
    }

    @Test(
        "MV-3: whatever days two schools write after a transfer, each changes its own, and they never overlap", arguments: Seeds.of(0..<8))
    func late(seed: Int) async throws {
        try await offices { [today] former, next in
            try await two.confirm(two.ask("P1", to: two.classOfOther(7), by: "G1"), by: "X1")
            let leaving = try await line(.leaving)
            try await expect(former.get(leaving).body.contains("name=\"effective\""))
            try await expect(begin(on: -1, next).body.contains("ещё числился в прежней школе"))
            var dice = SeededGenerator(seed: seed)
            var left = 0
            var came = 0
            for _ in 1...14 {
                let day = -dice.below(8)
                if dice.chance(50) {
                    let seen = try await former.post(leaving, ["effective": (today + day).iso])
                    expectEqual(seen.status == .seeOther, day <= came, "seed \(seed)")
                    if day <= came { left = day }
                } else {
                    try await expectEqual(begin(on: day, next).status == .seeOther, day >= left, "seed \(seed)")
                    if day >= left { came = day }
                }
                try await expectEqual(days(), ["…\(left - 1)", "\(came)…", "leaving \(left)", "enrolment \(came)"], "seed \(seed)")
            }
        }
    }

    @Test("SC-01: a pupil is taken in although his school has recorded the leaving", arguments: [true, false])
    func leaver(askedBefore: Bool) async throws {
        try await offices { [today] former, next in
            let (anna, target) = try await (school.id("P1"), two.classOfOther(7))
            var wish = askedBefore ? try await two.ask("P1", to: target, by: "G1") : nil
            try await expectEqual(former.post("/identity/people/\(anna.text)/leaving", ["left": (today - 9).iso]).status, .seeOther)
            if wish == nil { wish = try await two.ask("P1", to: target, by: "G1") }
            try await two.confirm(#require(wish), by: "X1")
            try await expectEqual(begin(on: -7, next).status, .seeOther)
            try await expectEqual(days(), ["…-10", "-7…", "leaving -9", "enrolment -7"])
            try await expectEqual([two.sees("X1", "P1"), two.sees("S1", "P1")], [true, false])
            try await expectEqual(school.database.rows("select ended from person where id = \(anna)", as: Bool.self), [false])
            try await expect(two.said().last?.fromClassID == nil)
            // Neither school takes it back alone.
            _ = try await former.post(line(.leaving) + "/cancellation", ["keep": ""])
            _ = try await next.post(line(.enrolment) + "/cancellation", ["keep": ""])
            try await expectEqual(days(), ["…-10", "-7…"])
        }
    }

    @Test("SC-01: a leaver's mother finds him in her profile, with the way to another school") func profile() async throws {
        try await two.open()
        let leaving = try await DismissPupil(personID: school.id("P3"), by: school.id("S1"), now: Date())
        try await school.database.transaction { try leaving.run(in: $0, school.outbox) }
        try await school.withPages { client in
            let mother = try await school.signedIn("G3", at: client)
            let transfer = "/identity/children/\(leaving.personID.text)/transfer"
            let profile = try await mother.get("/identity/profile").body
            expect(profile.contains(transfer) && profile.contains("больше там не учится") && !profile.contains("Детей пока нет"))
            #expect(profile.contains("/identity/children/\(leaving.personID.text)/deletion"))
            #expect(profile.contains("href=\"/notifier/children\""))
            try await expect(mother.get(transfer).body.contains("больше там не учится"))
        }
    }
}
