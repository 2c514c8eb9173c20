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

@testable import Journal
@testable import JournalCore

@Suite("Whom Journal reports as seen", .serialized, .database(JournalService.migrations)) struct ReportPresenceTests {
    private let group = CareGroup()
    private var school: School { group.school }
    private var page: String { "/journal/classes/\(school.schoolClass.text)/today" }

    /// Runs the job, and returns the people of the reports that it has published.
    private func reported(at time: String) async throws -> [UUID: Sightings] {
        try await school.database.execute("delete from outbox")
        try await school.database.transaction { try ReportPresence.soon(at: school.school, in: $0) }
        try await ReportPresence(context: JobContext(school.database, school.outbox)).round(at: CareGroup.moment(time))
        return try await school.outgoing(PresenceReported.self).flatMap(\.people).reduce(into: [:]) {
            $0[$1.personID] = Sightings($1.records, dayEndsAt: $1.dayEndsAt)
        }
    }

    private func expected(_ people: [UUID: Sightings], at time: String) -> [UUID: PresenceKind] {
        people.compactMapValues { $0.expectation(at: SchoolZone.moscow.second(of: CareGroup.moment(time)))?.record.kind }
    }

    private func buy(_ sale: UUID, _ buyer: UUID, at time: String, isUndone: Bool = false) async throws {
        let moment: Date = CareGroup.moment(time)
        let purchase = WhenSomebodyBuys.Purchase(id: sale, school: school.school, buyer: buyer, day: School.today, at: moment)
        try await school.database.transaction { try WhenSomebodyBuys.store([purchase], areUndone: isUndone, now: moment, in: $0) }
    }

    @Test("BY-09: a mark is a sighting at its lesson's time, unless the lesson is remote", arguments: [false, true])
    func mark(isRemote: Bool) async throws {
        try await school.open()
        for pupil in [school.masha, school.egor] { try await school.tellCard(of: pupil) }
        try await school.tellPassage(of: school.egor)
        try await school.serve(at: CareGroup.moment("10:50")) { client in
            if isRemote {
                let day: String = School.today.iso
                let form: [String: String] = ["kind": "remote", "first": day, "last": day, "everyone": "1", "reason": "Мороз", "sure": "1"]
                let address: String = "/journal/schools/\(school.school.text)/home-periods"
                try await expectEqual(school.reader(school.director, client).post(address, form).status, .seeOther)
            }
            _ = try await school.reader(school.biologist, client).post(school.lesson, ["cell-\(school.masha.text)": "5"])
        }
        let people: [UUID: Sightings] = try await reported(at: "10:51")
        let seen = Sightings([PresenceRecord(kind: .lesson, second: (10 * 60 + 30) * 60)], dayEndsAt: TimeOfDay("13:05"))
        expectEqual(people.filter { $0.key != school.biologist }, isRemote ? [:] : [school.masha: seen])
        expectEqual(["11:00", "12:00"].map { expected(people, at: $0)[school.biologist] }, [isRemote ? nil : .lesson, nil])
        try await expectEqual(reported(at: "10:52"), [:], "nothing has changed")
    }

    @Test("BY-09: «н» beside a mark leaves a pupil in doubt, which only the roll call heeds") func markAndAbsence() async throws {
        try await school.open()
        for pupil in [school.masha, school.egor] { try await school.tellCard(of: pupil) }
        try await school.tellPassage(of: school.egor)
        try await school.serve(at: CareGroup.moment("10:50")) { client in
            _ = try await school.reader(school.biologist, client).post(school.lesson, ["cell-\(school.masha.text)": "н 5"])
            try await expect(school.reader(school.classTeacher, client).get(page).body.contains("Нужно уточнить"))
        }
        try await expectEqual(expected(reported(at: "10:51"), at: "11:00")[school.masha], .absenceWithMark)
    }

    @Test("BY-09: a cash sale under a pupil's name is a purchase, until the cash is given back") func cash() async throws {
        try await school.open()
        let sale = UUID.v7()
        let moment: Date = CareGroup.moment("10:20")
        for (isUndone, isSeen) in [(false, true), (true, false), (false, false)] {
            let sales: [CashSaleChanged] = [(sale, Optional(school.masha)), (UUID.v7(), nil)].map { id, buyer in
                CashSaleChanged(
                    saleID: id, schoolID: school.school, personID: buyer, day: School.today, amount: Money(kopecks: 500), what: "Чай",
                    soldAt: moment, isUndone: isUndone)
            }
            try await school.database.transaction { try WhenSomebodyBuys.store(cash: sales, now: moment, in: $0) }
            try await expectEqual(expected(reported(at: "10:22"), at: "11:00"), isSeen ? [school.masha: .purchase] : [:])
        }
    }

    @Test("BY-09: whoever sells at a till is reported, once for the sales of five minutes") func cashier() async throws {
        try await school.open()
        for time in ["10:20", "10:21", "10:24"] {
            let moment: Date = CareGroup.moment(time)
            let sale: CashSaleChanged = CashSaleChanged(
                saleID: .v7(), schoolID: school.school, day: School.today, amount: Money(kopecks: 500), what: "Чай", soldAt: moment,
                by: school.stranger)
            try await school.database.transaction { try WhenSomebodyBuys.store(cash: [sale], now: moment, in: $0) }
        }
        let records: [PresenceRecord]? = try await reported(at: "10:25")[school.stranger]?.records
        expectEqual(records, [PresenceRecord(kind: .purchase, second: (10 * 60 + 20) * 60)])
    }

    @Test("the class's page names the exit of a pupil who was seen after it") func seenAfterExit() async throws {
        try await school.open()
        try await group.pass(school.masha, .entered, at: "08:10")
        try await group.pass(school.masha, .left, at: "10:00")
        try await buy(.v7(), school.masha, at: "10:20")
        try await school.serve(at: CareGroup.moment("14:00")) { client in
            let body: String = try await school.reader(school.classTeacher, client).get(page).body
            expect(body.contains("выход в 10:00, но позже отмечено присутствие"), "\(body)")
        }
    }

    @Test("a pupil who is withdrawn from today stays on today's door list, and his school is reported again") func withdrawn() async throws
    {
        try await group.open()
        let event = PupilChanged(
            personID: school.masha, version: 2, schoolID: school.school, accountNumber: "0270000001", pupilCode: "I44F2EUE1",
            pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, from: nil, until: School.today - 1)],
            begunDays: [BegunDay(day: School.today, schoolID: school.school, classID: school.schoolClass)], ended: true)
        try await school.database.execute("delete from stale_presence")
        try await school.database.transaction { tx in
            try Directory.apply([Told(event)], in: tx)
            _ = try FollowStays.run(for: [school.masha], at: CareGroup.moment("12:00"), in: tx)
            try ReportPresence.react(to: [school.masha], at: CareGroup.moment("12:00"), in: tx)
        }
        try await expectEqual(school.database.rows("select place_id from stale_presence", as: UUID.self), [school.school])
        try await group.at("13:10") { teacher, _ in
            for (day, isListed) in [(School.today, true), (School.today + 4, false)] {
                try await expectEqual(teacher.get("\(group.page)?day=\(day)").body.contains("Белова"), isListed, "\(day)")
            }
        }
    }

    @Test("BY-08: a purchase shows that a pupil has come, until it is undone") func purchase() async throws {
        try await school.open()
        for pupil in [school.masha, school.egor] { try await school.tellCard(of: pupil) }
        try await school.tellPassage(of: school.egor)
        let sale = UUID.v7()
        try await buy(sale, school.masha, at: "10:20")
        try await buy(.v7(), school.biologist, at: "10:21")
        let people: [UUID: Sightings] = try await reported(at: "10:22")
        expectEqual(expected(people, at: "11:20"), [school.masha: .purchase, school.biologist: .purchase])
        expectEqual(expected(people, at: "13:00"), [school.masha: .purchase])
        for (time, text) in [("11:00", "покупка в столовой в 10:20"), ("14:00", "Были, уроки закончились")] {
            try await school.serve(at: CareGroup.moment(time)) { client in
                let body: String = try await school.reader(school.classTeacher, client).get(page).body
                expect(body.contains(text) && !body.contains("Нужно уточнить"), "\(time)")
            }
        }
        for isUndone in [true, false] { try await buy(sale, school.masha, at: "10:20", isUndone: isUndone) }
        _ = try await reported(at: "10:30")
        try await expectEqual(school.outgoing(PresenceReported.self).map(\.people), [[]])
        try await school.serve(at: CareGroup.moment("11:00")) { client in
            try await expect(school.reader(school.classTeacher, client).get(page).body.contains("Нужно уточнить"))
        }
    }

    @Test("AF-8, BY-09: whom the door list has not handed over stays after closing time, and so does their teacher")
    func door() async throws {
        try await group.open()
        let came: [UUID] = [school.masha, school.egor]
        try await group.at("17:05") { teacher, _ in
            let form: String = #"{"key": "roll", "came": \#(came.map(\.text)), "away": \#(group.others.dropFirst().map(\.text))}"#
            _ = try await teacher.postJSON(group.meeting, form)
            // She has pressed his arrival late, and types when he really left.
            try await expectEqual(group.press(teacher, school.egor, ["key": "alone", "reason": "Звонок", "time": "16:40"]), .seeOther)
        }
        let left: [UUID: PresenceKind] = [school.masha: .doorList, group.others[0]: .awaitedAtDoor, group.carer: .doorList]
        try await expectEqual(expected(reported(at: "17:06"), at: "19:00"), left)
        try await group.at("19:10") { teacher, client in
            try await expect(school.reader(school.classTeacher, client).get(page).body.contains("в продлёнке"))
            try await expectEqual(group.press(teacher, group.others[0], ["key": "absent"]), .seeOther)
        }
        try await group.pass(school.masha, .left, at: "19:20")
        let last: [UUID: Sightings] = try await reported(at: "19:21")
        expectEqual([expected(last, at: "19:19")[group.carer], expected(last, at: "19:21")[group.carer]], [.doorList, nil])
    }

    @Test("a pupil who leaves in three days is in neither the group's list nor his diary's afternoon after that")
    func leaver() async throws {
        try await group.open()
        for (version, isLeaving) in [(Int64(2), true), (3, false)] {
            let event = PupilChanged(
                personID: school.masha, version: version, schoolID: school.school, classID: school.schoolClass, accountNumber: "0270000001",
                pupilCode: "I44F2EUE1", comingMoves: isLeaving ? [ComingMove(day: School.today + 3, schoolID: school.school)] : [])
            try await school.database.transaction { try Directory.apply([Told(event)], in: $0) }
            try await group.at("13:10") { teacher, client in
                let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
                for (day, isListed) in [(School.today, true), (School.today + 4, !isLeaving)] {
                    try await expectEqual(teacher.get("\(group.page)?day=\(day)").body.contains("Белова"), isListed, "\(day)")
                    try await expectEqual(mother.get("\(school.diary)?week=\(day)").body.contains("Продлёнка"), isListed, "\(day)")
                }
            }
        }
    }
}
