import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("A teacher who is a parent at parents' evenings", .database(NotifierService.migrations)) struct TeacherAsParentTests {
    private typealias Sent = (status: HTTPResponse.Status, body: String, location: String)

    /// A parent who books one teacher at one evening.
    private struct Booker: Sendable {
        let browser: Browser
        let page: String
        let pair: MeetingPair

        @discardableResult
        func send(_ action: String, _ more: [(String, String)] = []) async throws -> Sent {
            try await browser.post("\(page)/\(action)", [("with", pair.key)] + more)
        }

        func values(_ field: String, _ list: String) async throws -> [String] {
            let booking: [String: Any]? = try await browser.json(page)["booking"] as? [String: Any]
            return (booking?[list] as? [[String: Any]] ?? []).compactMap { $0[field] as? String }
        }

        func times() async throws -> [String] { try await values("time", "booked") }

        func confirm() async throws -> Sent {
            let held: [(String, String)] = try await values("id", "held").map { ("meeting", $0) }
            return try await browser.post("\(page)/confirmation", held)
        }

        func book() async throws {
            try await send("proposal")
            try await expectEqual(confirm().status, .seeOther)
        }
    }

    /// The first class's teacher as a mother, her child's other parent, and a family that wants to meet her.
    private struct Cast: Sendable {
        let mother: Booker
        let father: Booker
        let family: Booker
    }

    private static let ownReason: String = "вы сами принимаете родителей"

    /// Makes the first class's teacher a legal guardian of a child.
    private func makeMother(of child: UUID, _ school: TalkingSchool) async throws {
        let teacher: TalkingSchool.Person = school.person(.classTeacher)
        let rights: RightsChanged = RightsChanged(
            personID: teacher.id, version: 2, roles: teacher.roles,
            children: [Guardianship(childID: child, topics: Topic.allCases, isPrimary: false, until: nil, isLegal: true)])
        try await school.database.transaction { _ = try Directory.apply([Told(rights)], in: $0) }
    }

    /// Announces an evening for one class, and returns its address.
    private func announce(for place: Int, until ends: String, _ school: TalkingSchool, _ browsers: Browsers) async throws -> String {
        let head: Browser = try await browsers.of(school.person(.director, of: place / 2))
        let sent: Sent = try await head.post(
            "/notifier/evenings", [("day", (school.today + 7).iso), ("ends", ends), ("class", school.classes[place].id.text)])
        try #require(sent.status == .seeOther)
        return String(sent.location.prefix { $0 != "?" })
    }

    /// Announces two evenings from 18:00, with ten minutes to meet and ten to walk.
    ///
    /// - Parameter index: the class of the teacher's child: 1 at her own school, 2 at the other.
    private func cast(_ school: TalkingSchool, childIn index: Int, until ends: String, _ browsers: Browsers) async throws -> Cast {
        let teacher: TalkingSchool.Person = school.person(.classTeacher)
        let child: UUID = school.pupil(index).id
        try await makeMother(of: child, school)
        var pages: [String] = []
        for place in [0, index] { pages.append(try await announce(for: place, until: ends, school, browsers)) }
        let pair: MeetingPair = MeetingPair(child: child, teacher: school.lessons[index].teachers[0].personID)
        return Cast(
            mother: Booker(browser: try await browsers.of(teacher), page: pages[1], pair: pair),
            father: Booker(browser: try await browsers.of(school.mother(index)), page: pages[1], pair: pair),
            family: Booker(
                browser: try await browsers.of(school.mother(0)), page: pages[0],
                pair: MeetingPair(child: school.pupil(0).id, teacher: teacher.id)))
    }

    @Test("PO-6: neither she nor a family gets the time of her other meeting, and only she learns why", arguments: [1, 2])
    func bothDirections(index: Int) async throws {
        let school: TalkingSchool = TalkingSchool(seed: 6410 + index)
        try await school.story { browsers in
            let cast: Cast = try await cast(school, childIn: index, until: "19:00", browsers)
            try await cast.family.book()
            try await cast.mother.book()
            try await expectEqual(cast.family.times() + cast.mother.times(), ["18:00", "18:20"])
            let offered: String = try await cast.mother.browser.get(cast.mother.page).body
            expect(offered.contains(Self.ownReason) && offered.contains("value=\"18:30\"") && !offered.contains("value=\"18:00\""))
            for time in ["18:00", "18:10"] {
                let refused: Sent = try await cast.mother.send("move", [("time", time)])
                expect(refused.status == .unprocessableContent && refused.body.contains("не успеете дойти"))
            }
            for time in ["18:10", "18:20", "18:30"] {
                let refused: Sent = try await cast.family.send("move", [("time", time)])
                expect(refused.status == .unprocessableContent && !refused.body.contains("value=\"\(time)\""))
                #expect(!refused.body.contains(Self.ownReason) && !refused.body.contains("как родитель"))
            }
            let list: String = try await cast.mother.browser.get("\(cast.family.page)/list").body
            expectEqual(list.ranges(of: "вы идёте на встречу как родитель").count, 3)
            try await cast.family.send("release")
            try await cast.mother.send("move", [("time", "18:00")])
            try await cast.family.book()
            try await expectEqual(cast.family.times() + cast.mother.times(), ["18:20", "18:00"])
        }
    }

    @Test("PO-6: the other parent can go while she receives, and she cannot take that meeting over")
    func otherParent() async throws {
        let school: TalkingSchool = TalkingSchool(seed: 6413)
        try await school.story { browsers in
            let cast: Cast = try await cast(school, childIn: 1, until: "18:10", browsers)
            try await cast.family.book()
            try await cast.father.send("proposal")
            let refused: Sent = try await cast.mother.confirm()
            expect(refused.status == .unprocessableContent && refused.body.contains("не успеете дойти"))
            try await expectEqual(cast.father.confirm().status, .seeOther)
            try await expectEqual(cast.family.times() + cast.father.times(), ["18:00", "18:00"])
        }
    }

    @Test("PO-6: she cannot book herself, and the other parent can book her")
    func herself() async throws {
        let school: TalkingSchool = TalkingSchool(seed: 6415)
        try await school.story { browsers in
            let teacher: TalkingSchool.Person = school.person(.classTeacher)
            let pair: MeetingPair = MeetingPair(child: school.pupil(0).id, teacher: teacher.id)
            try await makeMother(of: pair.child, school)
            let page: String = try await announce(for: 0, until: "19:00", school, browsers)
            let mother: Booker = Booker(browser: try await browsers.of(teacher), page: page, pair: pair)
            let father: Booker = Booker(browser: try await browsers.of(school.mother(0)), page: page, pair: pair)
            try await expect(!mother.browser.get(page).body.contains(pair.key))
            try await expect(father.browser.get(page).body.contains(pair.key))
            for action in ["proposal", "waiting"] {
                let refused: Sent = try await mother.send(action)
                expect(refused.status == .unprocessableContent && refused.body.contains("к себе нельзя"))
            }
            try await father.send("proposal")
            try await expectEqual(mother.confirm().status, .unprocessableContent)
            try await expectEqual(father.confirm().status, .seeOther)
            try await expectEqual(mother.send("move", [("time", "18:30")]).status, .unprocessableContent)
            try await expectEqual(father.times(), ["18:00"])
        }
    }

    @Test("PO-6: of two requests at once at two schools one gets the time, and a waiting list passes over the other until it is free")
    func raceAndWaiting() async throws {
        let school: TalkingSchool = TalkingSchool(seed: 6414)
        try await school.story { browsers in
            let cast: Cast = try await cast(school, childIn: 2, until: "18:10", browsers)
            let job: SettleEvenings = try await SettleEvenings(school.parts())
            async let first: Sent = cast.mother.send("proposal")
            async let second: Sent = cast.family.send("proposal")
            let lost: [Bool] = try await [first, second].map { $0.location.hasSuffix("partly") }
            try #require(lost[0] != lost[1])
            var order: [Booker] = lost[0] ? [cast.family, cast.mother] : [cast.mother, cast.family]
            try await expectEqual(order[0].confirm().status, .seeOther)
            for _ in 1...2 {
                try await order[1].send("waiting")
                try await job.round(at: Date())
                try await expect(order[1].times().isEmpty)
                try await order[0].send("release")
                try await job.round(at: Date())
                try await expectEqual(order[1].times(), ["18:00"])
                order.reverse()
            }
        }
    }
}
