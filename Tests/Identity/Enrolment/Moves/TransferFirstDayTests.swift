import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Identity

@Suite("The first day of a transfer", .database(School.migrations)) struct TransferFirstDayTests {
    private let school: School = School(database: TestDatabase.current.database)
    private let today: Day = SchoolZone.moscow.day(of: Date())
    private var two: TwoSchools { TwoSchools(school: school) }
    private var context: JobContext { JobContext(school.database, school.outbox) }

    /// Opens both schools in one zone.
    private func open() async throws {
        try await two.open()
        try await school.database.execute("update school set time_zone = 'Europe/Moscow'")
    }

    private func accept(_ id: UUID, from day: Int, by: String = "X1") async throws {
        let command = ConfirmTransfer(id: id, by: try await school.id(by), now: Date(), firstDay: today + day)
        _ = try await school.database.transaction { try command.run(in: $0, school.outbox) }
    }

    /// Orders Анна into a class of her school, or out of it.
    private func order(into target: String?, on day: Int) async throws {
        let toClass: UUID? = if let target { try await school.classID(target) } else { nil }
        let order: IssueOrder = try await IssueOrder(
            schoolID: two.place("P1").schoolID, kind: target == nil ? .leaving : .otherClass, pupils: [school.id("P1")],
            effectiveOn: today + day, toClassID: toClass, reason: .familysWish, by: school.id("S1"), now: Date(),
            today: today)
        _ = try await school.database.transaction { try order.run(in: $0, school.outbox) }
    }

    private func lines() async throws -> [String] {
        try await school.database.read { try OrderLine.all(where: "true", in: $0) }
            .map { "\($0.kind.rawValue) \(today.days(until: $0.effectiveOn)) \($0.state.rawValue)" }
    }

    private func days(_ count: Double) -> Date { Date() + count * 86_400 }

    @Test("SC-02: a transfer for a later day gives no rights before it, and counts from it however late the job is")
    func later() async throws {
        try await open()
        let target: UUID = try await two.classOfOther(7)
        let id: UUID = try await two.ask("P1", to: target, by: "G1")
        let path: String = "/identity/transfers/\(id.text)"
        try await school.withPages { client in
            let next: Browser = try await school.signedIn("X1", at: client)
            try await expect(next.get(path).body.contains("value=\"\((today + 1).iso)\""))
            for wrong in [(today - 1).iso, (today + 184).iso, "вчера"] {
                try await expect(next.post(path + "/confirmation", ["from": wrong]).body.contains("from-wrong"), "\(wrong)")
            }
            for day in [1, 2, 2] {
                let seen = try await next.post(path + "/confirmation", ["from": (today + day).iso])
                expectEqual(seen.location, path + "?done=accepted")
            }
            try await expect(next.get(path).body.contains("Изменить день"))
            try await expect(next.get("/identity/transfers").body.contains("Ждут первого дня"))
            let sender: Browser = try await school.signedIn("S1", at: client)
            try await expect(sender.get("/identity/transfers").body.contains("принят с"))
            let card: String = try await sender.get("/identity/people/\(school.id("P1").text)").body
            #expect(card.contains("переводится по заявлению семьи"))
            let family: String = try await school.signedIn("G1", at: client)
                .get("/identity/children/\(school.id("P1").text)/transfer").body
            #expect(family.contains("принят с") && family.contains("Отозвать"))
        }
        try await expectEqual(two.said().map(\.state), [.asked, .asked, .asked])
        try await expectEqual(two.said().map(\.acceptedFrom), [nil, today + 1, today + 2])
        try await expectEqual(school.toldMoves("P1"), ToldMoves(coming: ["2 7А"]))
        try await expectEqual([two.sees("S1", "P1"), two.sees("X1", "P1")], [true, false])

        let job: DueTransfers = DueTransfers(context: context)
        try await expectEqual([job.round(at: days(1)), job.round(at: days(5)), job.round(at: days(5))], [0, 1, 0])
        try await expectEqual(two.said().last?.movedOn, today + 2)
        try await expectEqual(two.place("P1").classID, target)
        try await expectEqual(lines(), ["leaving 2 done", "enrolment 2 done"])
        try await expectEqual(school.toldMoves("P1"), ToldMoves())
    }

    @Test("SC-02: the first day may be sent as «firstDay», «from» wins over it, and a bad one is refused visibly")
    func alias() async throws {
        try await open()
        let id: UUID = try await two.ask("P1", to: two.classOfOther(7), by: "G1")
        let page: String = "/identity/transfers/\(id.text)"
        let path: String = page + "/confirmation"
        let refused: [[String: String]] = [
            ["firstDay": "вчера"], ["firstDay": (today - 1).iso], ["firstDay": (today + 184).iso],
            ["from": (today + 1).iso, "firstDay": "вчера"],
        ]
        let accepted: [[String: String]] = [
            ["firstDay": (today + 2).iso], ["from": (today + 3).iso, "firstDay": (today + 4).iso],
            ["from": "", "firstDay": (today + 5).iso],
        ]
        try await school.withPages { client in
            let next: Browser = try await school.signedIn("X1", at: client)
            let alarm: String = "notice--alarm\" role=\"alert\">"
            try await expectEqual(next.get(page).body.contains(alarm), false)
            for form in refused {
                let seen: Browser.Seen = try await next.post(path, form)
                expectEqual(seen.status, .unprocessableContent, "\(form)")
                expectEqual(seen.body.contains(alarm), true, "\(form)")
                let problem: Browser.Seen = try await next.post(path, form, accept: "application/json")
                expectEqual(problem.status, .unprocessableContent, "\(form)")
                expectEqual(problem.body.contains("firstDay"), true, "\(form)")
            }
            for form in accepted {
                let seen: Browser.Seen = try await next.post(path, form)
                expectEqual(seen.location, page + "?done=accepted", "\(form)")
            }
        }
        try await expectEqual(two.said().map(\.acceptedFrom), [nil, today + 2, today + 3, today + 5])
    }

    @Test("SC-02: until its day it is withdrawn, refused or brought forward to today, which has begun at the old school")
    func changed() async throws {
        try await open()
        let target: UUID = try await two.classOfOther(7)
        try await accept(two.ask("P1", to: target, by: "G1"), from: 2)
        let late: WithdrawTransfer = try await WithdrawTransfer(childID: school.id("P1"), by: school.id("G1"), now: days(2))
        await #expect(throws: TransferRefused.hasBegun) {
            try await school.database.transaction { try late.run(in: $0, school.outbox) }
        }
        try await two.withdraw("P1", by: "G2")
        try await expectEqual(school.toldMoves("P1"), ToldMoves())
        let refused: UUID = try await two.ask("P1", to: target, by: "G1")
        try await accept(refused, from: 2)
        try await two.refuse(refused, because: "Мест нет", by: "X1")
        try await expectEqual(school.toldMoves("P1"), ToldMoves())
        try await expectEqual(DueTransfers(context: context).round(at: days(3)), 0)
        let id: UUID = try await two.ask("P1", to: target, by: "G1")
        for day in [2, 0] { try await accept(id, from: day) }
        try await expectEqual(school.toldMoves("P1"), ToldMoves(begun: ["0 7Б"]))
        try await expectEqual(two.said().last?.movedOn, today)
    }

    @Test("SC-02, MV-3: orders ahead and a transfer take their turns by their days, whichever job is first", arguments: 0..<4)
    func orders(number: Int) async throws {
        let cases: [(into: String?, day: Int, coming: [String], lines: [String])] = [
            ("3А", 2, ["2 3А", "4 7А"], ["otherClass 2 done", "leaving 4 done", "enrolment 4 done"]),
            ("3А", 6, ["4 7А"], ["leaving 4 done", "enrolment 4 done", "otherClass 6 lapsed"]),
            (nil, 2, ["2 away", "4 7А"], ["leaving 2 done", "enrolment 4 done"]),
            (nil, 4, ["4 7А"], ["leaving 4 done", "enrolment 4 done"]),
        ]
        try await open()
        try await accept(two.ask("P1", to: two.classOfOther(7), by: "G1"), from: 4)
        try await order(into: cases[number].into, on: cases[number].day)
        try await expectEqual(school.toldMoves("P1").coming, cases[number].coming)
        if number > 0 { _ = try await DueOrders(context: context).round(at: days(9)) }
        try await expectEqual(DueTransfers(context: context).round(at: days(9)), 1)
        _ = try await DueOrders(context: context).round(at: days(9))
        try await expectEqual(lines(), cases[number].lines)
        try await expectEqual(school.toldMoves("P1"), ToldMoves())
    }

    @Test("SC-02: a transfer within the school brings back nobody who has left before its day") func within() async throws {
        try await open()
        let id: UUID = try await two.ask("P1", to: school.classID("3А"), by: "G1")
        try await accept(id, from: 4, by: "S1")
        try await order(into: nil, on: 2)
        try await expectEqual(school.toldMoves("P1").coming, ["2 away"])
        try await expectEqual(two.record(id)?.isOvertaken, true)
        await #expect(throws: TransferRefused.movesEarlier) { try await accept(id, from: 3, by: "S1") }
        try await expectEqual(DueTransfers(context: context).round(at: days(5)), 0)
        try await expectEqual(two.record(id)?.isUndecided, true)
        try await expectEqual(lines(), ["leaving 2 done"])
    }

    @Test("SC-02, MV-11: on the day of the receiving school's change of year the pupil comes after it into the named class")
    func changeOfYear() async throws {
        try await open()
        let target: UUID = try await two.classOfOther(7)
        try await accept(two.ask("P1", to: target, by: "G1"), from: 2)
        let schools: [UUID] = try await school.database.rows("select id from school", as: UUID.self)
        for id in schools {
            let change: YearChange = YearChange(schoolID: id, year: today.year - 1)
            try await school.database.execute(
                """
                insert into year_change (id, school_id, year, state, day_on, confirmed_by)
                values (\(change.id), \(id), \(change.year), 'scheduled', \(today + 2), \(school.id("S1")))
                """)
        }
        try await expectEqual(DueTransfers(context: context).round(at: days(2)), 0)
        try await expectEqual(DueYearChanges(context: context).round(at: days(2)), 2)
        _ = try await DueTransfers(context: context).round(at: days(2))
        try await expectEqual(two.place("P1").classID, target)
        for number in ["P1", "P3"] { try await expectEqual(school.toldMoves(number), ToldMoves()) }
    }
}
