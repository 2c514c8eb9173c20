import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal
@testable import JournalCourses

/// Modular courses on their way to a group. It is Friday, 20 November 2026, 12:47; on Wednesdays there is biology at 9:25.
@Suite("Modular courses", .serialized, .database(JournalService.migrations)) struct CourseTests {
    private let school = School()

    private var making: String { "/journal/schools/\(school.school.text)/course-offers" }

    private func form(_ title: String, _ more: [String: String] = [:]) -> [String: String] {
        [
            "title": title, "kind": "elective", "about": "Собираем роботов", "grades": "5–8", "teacher": school.biologist.text,
            "times": "пн 15:00–15:45", "first": "2026-12-01", "last": "2026-12-25", "smallest": "1", "largest": "1", "opens": "2026-11-20",
            "opens-time": "08:00", "closes": "2026-11-27", "closes-time": "20:00", "once": "a",
        ].merging(more) { $1 }
    }

    /// Makes a course by the page's form; gives its identifier and where a pupil chooses it.
    private func offer(
        _ director: Browser, _ title: String, _ more: [String: String] = [:]
    ) async throws -> (address: String, choosing: String) {
        let address = try #require(try await director.post(making, form(title, more)).location)
        return (address, address.replacing("course-offers", with: "courses"))
    }

    /// The periods of a course, the earliest first.
    private func periods(_ course: String) async throws -> [UUID] {
        let id = try #require(course.split(separator: "/").last.flatMap { UUID(uuidString: String($0)) })
        return try await school.database.rows("select id from course_period where offer_id = \(id) order by from_on", as: UUID.self)
    }

    private func states() async throws -> [String] {
        try await school.database.rows("select state from course_sign_up order by number, state", as: String.self)
    }

    private func settle(after hours: Double = 0) async throws {
        let round = CourseRound(context: JobContext(school.database, school.outbox))
        try await round.round(at: School.noon + hours * 3600)
    }

    private static func isWhole(_ seen: Browser.Seen) {
        expectEqual(seen.status, .ok)
        for wrong in ["[[", "{{", " style=", "missing-asset"] { #expect(!seen.body.contains(wrong), "\(wrong)") }
    }

    @Test("TS-06 to TS-09, CO-1, CO-2: a course is offered, chosen by pupils alone, read by the school, and becomes a group")
    func wholeWay() async throws {
        try await school.story { [self] client in
            let director = try await school.reader(school.director, client)
            for page in ["/journal/groups", "/journal/course-offers", making] { Self.isWhole(try await director.get(page)) }
            let wrong = try await director.post(making, form("Робототехника", ["times": "вчера", "largest": "0"]))
            expect(wrong.status == .unprocessableContent && wrong.body.contains("value=\"вчера\"") && wrong.body.contains("Робототехника"))
            let (address, choosing) = try await offer(director, "Робототехника")
            try await expectEqual(offer(director, "Робототехника").address, address, "sent twice it is one course")

            let masha = try await school.reader(school.masha, client, isPupil: true)
            let egor = try await school.reader(school.egor, client, isPupil: true)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let list = try await masha.get("/journal/courses")
            Self.isWhole(list)
            #expect(list.body.contains("Робототехника") && list.body.contains("1 свободное место"))
            Self.isWhole(try await masha.get(choosing))
            for page in ["/journal/courses", choosing] { try await expectEqual(mother.get(page).status, .notFound, "\(page)") }
            try await expect(!mother.get(school.diary).body.contains("/journal/courses"))
            let wish = ["period": try await periods(address)[0].text]
            try await expectEqual(mother.post(choosing, wish).status, .notFound)
            try await expectEqual(masha.post(choosing).status, .unprocessableContent, "no period")

            for pupil in [masha, masha, egor] { try await expectEqual(pupil.post(choosing, wish).status, .seeOther) }
            try await expectEqual(states(), ["signedUp", "waiting"])
            let own = try await egor.get("/journal/courses")
            Self.isWhole(own)
            #expect(own.body.contains("в очереди") && own.body.contains("в очереди никого нет"))
            let read = try await director.get(address)
            Self.isWhole(read)
            for text in ["Белова Маша", "Агапов Егор", "записан", "в очереди", "Занято мест: 1 из 1"] {
                #expect(read.body.contains(text), "\(text)")
            }
            Self.isWhole(try await school.reader(school.biologist, client).get(address))
            try await expectEqual(school.reader(school.stranger, client).get(address).status, .notFound)

            // She takes it back: the place is his for two days, and he takes it.
            try await expectEqual(masha.post("\(choosing)/withdrawal").status, .seeOther)
            let asked = try await egor.get("/journal/courses")
            Self.isWhole(asked)
            #expect(asked.body.contains("Занять место") && asked.body.contains("22\u{a0}ноября, 12:47"))
            for _ in 1...2 { try await expectEqual(egor.post("\(choosing)/answer", ["answer": "yes"]).status, .seeOther) }
            try await expectEqual(states(), ["declined", "signedUp"])

            try await school.database.execute("update course_offer set closes_at = \(School.noon - 60)")
            for _ in 1...2 { try await settle() }
            try await expectEqual(states(), ["declined", "admitted"])
            let group = try #require(try await school.database.rows("select group_id from course_period", as: UUID?.self).first ?? nil)
            let journal = try await school.reader(school.biologist, client).get("/journal/groups/\(group.text)/journal")
            Self.isWhole(journal)
            #expect(journal.body.contains("Агапов Егор") && !journal.body.contains("Белова Маша"))
            try await expect(egor.get("/journal/courses").body.contains("зачислен"))
            try await expectEqual(masha.post(choosing, wish).status, .conflict, "too late")
            // He may go before it begins.
            try await expectEqual(egor.post("\(choosing)/withdrawal").status, .seeOther)
            let monday = try #require(Day("2026-12-07"))
            try await expect(school.database.read { try Directory.members(of: group, on: monday, in: $0) }.isEmpty)
        }
    }

    @Test("CO-3: who is silent for 48 hours has left his place to the next, and more places go to those who wait")
    func silence() async throws {
        try await school.story { [self] client in
            let director = try await school.reader(school.director, client)
            let (address, choosing) = try await offer(director, "Шахматы")
            let wish = ["period": try await periods(address)[0].text]
            let masha = try await school.reader(school.masha, client, isPupil: true)
            let egor = try await school.reader(school.egor, client, isPupil: true)
            for pupil in [masha, egor] { try await expectEqual(pupil.post(choosing, wish).status, .seeOther) }
            let more = ["title": "Шахматы", "teacher": school.stranger.text, "smallest": "1", "largest": "2"]
            try await expectEqual(director.post(address, more).status, .seeOther)
            try await expectEqual(states(), ["signedUp", "offered"])
            let fewer = more.merging(["largest": "1"]) { $1 }
            try await expectEqual(director.post(address, fewer).status, .unprocessableContent, "both are taken")
            try await settle(after: 47)
            try await expectEqual(states(), ["signedUp", "offered"])
            try await settle(after: 49)
            try await expectEqual(states(), ["signedUp", "declined"])
            try await expect(egor.get("/journal/courses").body.contains("место перешло следующему"))
            try await expectEqual(egor.post("\(choosing)/answer", ["answer": "yes"]).status, .conflict)
        }
    }

    @Test("a leaver's seat is kept for seven days, also while the course opens, and a later cancellation names the course")
    func leaver() async throws {
        try await school.story { [self] client in
            let (address, choosing) = try await offer(try await school.reader(school.director, client), "Шахматы")
            let wish = ["period": try await periods(address)[0].text]
            for pupil in [school.masha, school.egor] { _ = try await school.reader(pupil, client, isPupil: true).post(choosing, wish) }
        }
        try await school.order([(-20, nil)], after: 3)
        for days in [8.0, 9] { try await settle(after: days * 24) }
        try await expectEqual(states(), ["admitted", "waiting"])
        let group = try #require(try await school.database.rows("select group_id from course_period", as: UUID.self).first)
        try await expectEqual(school.publishedDays(in: group), [])
        try await school.order([], after: 9)
        try await settle(after: 11 * 24)
        try await expectEqual(school.publishedDays(in: group), ["8…35"])

        try await school.order([(12, nil)], after: 12)
        try await settle(after: 19 * 24 - 1)
        try await expectEqual(states(), ["admitted", "waiting"])
        try await settle(after: 19 * 24)
        try await expectEqual(states(), ["declined", "offered"])
        try await school.order([], after: 20)
        try await expectEqual(school.publishedDays(in: group), ["8…11"])
        try await expectEqual(school.outgoing(SeatsLost.self).map(\.titles), [["Шахматы"]])
    }

    @Test("a seat that is offered to a leaver does not expire while his sign-up is kept")
    func offeredToLeaver() async throws {
        try await school.story { [self] client in
            let (address, choosing) = try await offer(try await school.reader(school.director, client), "Шахматы")
            let wish = ["period": try await periods(address)[0].text]
            for pupil in [school.egor, school.masha] { _ = try await school.reader(pupil, client, isPupil: true).post(choosing, wish) }
            _ = try await school.reader(school.egor, client, isPupil: true).post("\(choosing)/withdrawal")
        }
        try await school.order([(0, nil)])
        try await settle(after: 72)
        try await expectEqual(states(), ["declined", "offered"])
    }

    @Test("CO-4: what a pupil has at that hour, a lesson or another course, is said in plain words, and nothing typed is lost")
    func clashes() async throws {
        try await school.story { [self] client in
            let director = try await school.reader(school.director, client)
            let (early, choosingEarly) = try await offer(director, "Утренний хор", ["times": "ср 9:30–10:15"])
            let (robots, choosingRobots) = try await offer(director, "Робототехника")
            let (chess, choosingChess) = try await offer(director, "Шахматы", ["times": "пн 15:30–16:15"])
            let masha = try await school.reader(school.masha, client, isPupil: true)
            let busy = try await masha.post(choosingEarly, ["period": try await periods(early)[0].text])
            expect(busy.status == .unprocessableContent && busy.body.contains("среда, 9:25–10:10, Биология"))
            let wish = ["period": try await periods(robots)[0].text]
            let second = try await masha.post(choosingRobots, wish.merging(["second": try await periods(early)[0].text]) { $1 })
            expect(second.status == .unprocessableContent && second.body.contains("Биология"))
            try await expectEqual(masha.post(choosingRobots, wish).status, .seeOther)
            let other = try await masha.post(choosingChess, ["period": try await periods(chess)[0].text])
            expect(other.status == .unprocessableContent && other.body.contains("Робототехника"))
            try await expectEqual(states(), ["signedUp"])
        }
    }

    @Test("CO-5: with too few pupils everybody goes to his second choice if there is room; the others are told")
    func second() async throws {
        try await school.story { [self] client in
            let director = try await school.reader(school.director, client)
            let (robots, choosing) = try await offer(director, "Робототехника", ["smallest": "3", "largest": "5"])
            let (chess, _) = try await offer(director, "Шахматы")
            let wish = ["period": try await periods(robots)[0].text, "second": try await periods(chess)[0].text]
            let masha = try await school.reader(school.masha, client, isPupil: true)
            let egor = try await school.reader(school.egor, client, isPupil: true)
            for pupil in [masha, egor] { try await expectEqual(pupil.post(choosing, wish).status, .seeOther) }
            try await school.database.execute("update course_offer set closes_at = \(School.noon - 60)")
            try await settle()
            try await expectEqual(states().sorted(), ["admitted", "notOpened", "notOpened"], "one place, for who came first")
            try await expect(masha.get("/journal/courses").body.contains("который выбрали вторым: Шахматы"))
            try await expect(egor.get("/journal/courses").body.contains("Можно выбрать другой курс"))
        }
    }

    @Test("a course whose group is closed before it begins is nobody's, and can be taken back") func closedGroup() async throws {
        try await school.story { [self] client in
            let director = try await school.reader(school.director, client)
            let (address, choosing) = try await offer(director, "Робототехника")
            let wish = ["period": try await periods(address)[0].text]
            let masha = try await school.reader(school.masha, client, isPupil: true)
            let egor = try await school.reader(school.egor, client, isPupil: true)
            for pupil in [masha, egor] { try await expectEqual(pupil.post(choosing, wish).status, .seeOther) }
            try await school.database.execute("update course_offer set closes_at = \(School.noon - 60)")
            try await settle()
            try await expectEqual(states(), ["admitted", "waiting"])
            let group = try #require(try await school.database.rows("select group_id from course_period", as: UUID?.self).first ?? nil)
            try await expectEqual(director.post("\(address)/withdrawal").status, .conflict, "its group is there")
            try await expectEqual(director.post("/journal/groups/\(group.text)/end").status, .seeOther)
            for _ in 1...2 { try await settle() }
            try await expectEqual(states(), ["notOpened", "notOpened"])
            try await expectEqual(director.post("\(address)/withdrawal").status, .seeOther)
        }
    }

    @Test("CO-6: two pupils take the last place at once: one has it, the other is the first who waits", arguments: 0..<4)
    func lastPlace(round: Int) async throws {
        try await school.story { [self] client in
            let director = try await school.reader(school.director, client)
            let (address, choosing) = try await offer(director, "Робототехника")
            let wish = ["period": try await periods(address)[0].text]
            let masha = try await school.reader(school.masha, client, isPupil: true)
            let egor = try await school.reader(school.egor, client, isPupil: true)
            async let one = masha.post(choosing, wish)
            async let other = egor.post(choosing, wish)
            let seen = try await [one, other]
            #expect(seen.allSatisfy { $0.status == .seeOther })
            try await expectEqual(states(), ["signedUp", "waiting"])
            // Taken back by the school, it is nobody's.
            try await expectEqual(director.post("\(address)/withdrawal").status, .seeOther)
            try await expectEqual(states(), ["notOpened", "notOpened"])
        }
    }
}
