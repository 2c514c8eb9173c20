import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Access
@testable import JournalCore

extension DaySchool {
    /// Returns the reason of a period, by which a letter that names it is recognised.
    static func reason(of period: DayPlan.Shape) -> String { "приказ \(period)" }

    /// Does what the deputy head or the mother does, through their forms.
    ///
    /// - Parameter periods: the address of each period and order that has been entered.
    func perform(_ act: DayPlan.Act, periods: inout [DayPlan.Shape: String]) async throws {
        switch act {
        case .enter(let name, let period):
            let who: [String: String] =
                switch period.who {
                case .everyone: ["everyone": "1"]
                case .grade(let grade): ["grade": "\(grade)"]
                case .schoolClass(let schoolClass): ["class": classes[schoolClass].text]
                case .shift(let shift): ["shift": "\(shift)"]
                }
            let form: [String: String] = [
                "kind": "\(period.kind)", "first": (monday + period.first).iso, "last": (monday + period.last).iso,
                "reason": Self.reason(of: name), "sure": "1",
            ]
            periods[name] = try await head().submit("\(journal)/home-periods", form.merging(who) { $1 })
        case .setLastDay(let name, let last):
            try await head().submit(#require(periods[name]) + "/last-day", ["last": (monday + last).iso, "sure": "1"])
        case .withdraw(let name):
            try await head().submit(#require(periods[name]) + "/withdrawal", ["sure": "1"])
        case .cancel(let schoolClass, let day, let number):
            let address: String = "\(journal)/substitutions/\(monday + day)/\(lesson(number, of: schoolClass, on: day))/cancellation"
            try await head().submit(address, ["sure": "1"])
        case .substitute(let day):
            let teacher: UUID = try #require(ids["T\(Self.teacher(of: DayPlan.combined[0]))"])
            let substitute: UUID = try #require(ids["T\(DayPlan.classes.count)"])
            let absence: String = try await head().submit(
                "\(journal)/absent-teachers", ["teacher": teacher.text, "from": (monday + day).iso, "until": (monday + day).iso])
            let lessons: [String] = DayPlan.combined.flatMap { one in DayPlan.lessons.map { lesson($0, of: one, on: day) } }
            try await head().submit(absence, Dictionary(uniqueKeysWithValues: lessons.map { ("do-\($0)", "teacher-\(substitute.text)") }))
        case .order(let name, let pupil, let home, let from):
            periods[name] = try await order(pupil, to: home, from: from, number: periods.count + 1)
        case .cancelOrder(let name):
            try await head().submit(#require(periods[name]) + "/cancellation")
        case .note(let pupil, let day):
            let form: [String: String] = ["reason": "doctor", "from": (monday + day).iso, "first": "2"]
            try await mother().submit("/journal/children/\(pupils[pupil].text)/absence", form)
        }
    }

    /// Enters an order, and returns its address.
    private func order(_ pupil: Int, to home: Int?, from: Int, number: Int) async throws -> String {
        let today: Day = Self.zone.day(of: now)
        // Identity's trigger notes the day by the database's clock, which this week is ahead of.
        try await portal.at("identity") { tx, _ in
            _ = try tx.execute(
                """
                insert into begun_day (person_id, day, school_id, class_id)
                select person_id, \(today), school_id, class_id from pupil where person_id = \(pupils[pupil])
                """)
        }
        let form: [String: String] = [
            "pupil": pupils[pupil].text, "effective": (monday + from).iso, "order": "\(number)", "signed": today.iso,
        ]
        let kind: [String: String] =
            home.map { ["kind": "otherClass", "class": classes[$0].text] } ?? ["kind": "leaving", "reason": "familysWish"]
        try await head().submit("/identity/schools/\(school.text)/orders/new", form.merging(kind) { $1 })
        let papers: [UUID] = try await portal.six.member("identity").database.rows(
            "select id from pupil_order where number = \("\(number)")", as: UUID.self)
        return "/identity/schools/\(school.text)/orders/\(try #require(papers.first).text)"
    }

    /// Gives a pupil a mark in the first lesson, while it runs.
    func mark(_ pupil: Int, on day: Int) async throws {
        let address: String = "/journal/classes/\(classes[DayPlan.schoolClass(of: pupil)].text)/lessons/\(monday + day)/1"
        try await head().submit(address, ["cell-\(pupils[pupil].text)": "5"])
    }

    private func lesson(_ number: Int, of schoolClass: Int, on day: Int) -> String {
        LessonKey(classID: classes[schoolClass], day: monday + day, number: number).lessonID.text
    }

    /// Publishes the coming days' lessons, as Journal's hourly round does.
    func announceLessons() async throws {
        try await portal.at("journal") { try AnnounceClassDays(school: school).run(at: now, in: $0, outbox: $1) }
    }

    func pass(_ passing: [Int], _ direction: Direction) async throws {
        let now: Date = now
        let arrivals: [RecordReadings.Arrival] = try passing.map { pupil in
            let card: String = Self.card(of: pupil)
            let reading = Reading(
                device: "hall", key: "\(pupil) \(now)", deviceTime: now, card: try CardNumber(card), cardText: card, direction: direction)
            return RecordReadings.Arrival(reading: reading, receivedAt: now, sentAt: now, isStored: false)
        }
        try await portal.at("access") {
            try expectEqual(RecordReadings(arrivals: arrivals).run(in: $0, outbox: $1).passages, passing.count)
        }
    }

    /// Runs Journal's jobs that compare the gate with the register, and tell Access who has been seen.
    func lookForMissing() async throws {
        let parts: Parts = portal.six.member("journal").parts
        let context = JobContext(parts.database, parts.outbox, logger: parts.logger)
        try await ReportPresence(context: context).round(at: now)
        try await DiscrepancyRound(context: context).round(at: now)
    }

    /// Writes a lesson's topic into the gradebook, and a plain «н» for those who took no part.
    func record(_ number: Int, of schoolClass: Int, on day: Int, absent: [Int]) async throws {
        let cells: [String: String] = Dictionary(uniqueKeysWithValues: absent.map { ("cell-\(pupils[$0].text)", "н") })
        let address: String = "/journal/classes/\(classes[schoolClass].text)/lessons/\(monday + day)/\(number)"
        try await head().submit(address, cells.merging(["topic": "Тема \(day).\(number)"]) { $1 })
    }

    /// Gives each pupil a remark, which `letters` renews every evening: a letter leaves out a child without news.
    func writeRemarks() async throws {
        for pupil in pupils {
            try await head().submit(
                "/journal/children/\(pupil.text)/remarks", ["id": UUID.v7().text, "text": "Без сменки", "for": "parents"])
        }
    }
}
