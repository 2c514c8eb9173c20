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

@testable import Access

@Suite("The roll call", .database(AccessService.migrations)) struct RollCallTests {
    private typealias Tick = RollCallMarks.Tick
    private let school = SchoolWithLibrary()

    private static func milliseconds(_ date: Date) -> Double { date.timeIntervalSince1970 * 1000 }

    /// A press as a telephone reports it, whose clock was set by `jump` between the press and the sending.
    private static func press(_ start: UUID, at time: Date, heard: Date, sent: Date, jump: TimeInterval = 0) -> RollCallMarks.Press {
        let age = (sent.timeIntervalSince(time) + jump) * 1000
        return RollCallMarks.Press(
            start: start, moment: RollCallMarks.Moment(heardAt: milliseconds(heard), at: milliseconds(time), age: age))
    }

    @Test("BY-09: the time of a press does not depend on the telephone's clock, and is never later than it was") func clocks() {
        let now = Date(timeIntervalSince1970: 1_800_000_000)
        let heard = now - 3600
        let pressed = now - 600
        for jump in [0, 86_400, -86_400, 4e9, -4e9, -300] as [TimeInterval] {
            expectEqual(Self.press(.v7(), at: pressed, heard: heard, sent: now, jump: jump).moment.time(receivedAt: now), pressed)
        }
        // The clock was set before the press.
        for jump in [86_400, -86_400, 300] as [TimeInterval] {
            let moment = RollCallMarks.Moment(heardAt: Self.milliseconds(heard), at: Self.milliseconds(pressed + jump), age: 600_000)
            expectEqual(moment.time(receivedAt: now), pressed)
        }
        for wild in [1e308, -1e308, 0] {
            let time = RollCallMarks.Moment(heardAt: wild, at: wild, age: wild).time(receivedAt: now)
            #expect(time <= now && time >= now - 366 * 86_400)
        }
    }

    @Test("BY-09: telephones that began apart give the same roll calls in any order, with repeats and clocks that were set")
    func merging() async throws {
        try await school.open()
        let place = school.school
        let sender = school.gateGuard
        let pupils = school.pupils
        let now = Date(timeIntervalSince1970: 1_800_000_000)
        // Yesterday's drill that nobody ended, today's that the guard ended, and an alarm half an hour after it.
        let alarms = [now - 86_400, now - 3600, now - 1200]
        for seed in 0..<8 as Range<UInt64> {
            var dice = SeededGenerator(seed: seed)
            var batches = [[RollCallMarks]]()
            var expected = [Set<UUID>]()
            for (number, alarm) in alarms.enumerated() {
                var standing: [UUID: UUID] = [:]
                for phone in 0..<3 {
                    let start = UUID.v7()
                    let jump = [0, 0, 3 * 86_400, -3 * 86_400].randomElement(using: &dice) ?? 0
                    let began = alarm + Double(Int.random(in: 0..<240, using: &dice))
                    let first = RollCallMarks(starts: [Self.press(start, at: began, heard: alarm - 900, sent: now, jump: Double(jump))])
                    var ticked = first
                    var unticked = first
                    ticked.ticks = pupils.filter { _ in Bool.random(using: &dice) }.map { Tick(id: .v7(), start: start, person: $0) }
                    unticked.ticks = ticked.ticks.filter { _ in Bool.random(using: &dice) }.map {
                        Tick(id: $0.id, start: start, person: $0.person, isWithdrawn: true)
                    }
                    if number == 1, phone == 0 { unticked.ends = [Self.press(start, at: alarm + 600, heard: alarm - 900, sent: now)] }
                    for tick in ticked.ticks { standing[tick.id] = tick.person }
                    for tick in unticked.ticks { standing[tick.id] = nil }
                    batches.append([ticked, unticked, ticked])
                }
                expected.append(Set(standing.values))
            }
            let order = batches.flatMap(\.self).shuffled(using: &dice)
            let found = try await school.database.transaction { tx in
                try tx.execute("delete from roll_call_start")
                for marks in order { try marks.merge(at: place, from: sender, mayEnd: true, now: now, in: tx) }
                return try RollCall.all(at: place, in: tx).map { (call: $0, out: Set(try $0.ticks(at: place, in: tx).map(\.person))) }
            }
            expectEqual(found.map(\.out), expected, "seed \(seed)")
            expectEqual(found.map(\.call.starts.count), [3, 3, 3], "seed \(seed)")
            expectEqual(found.map(\.call.endedAt), [nil, alarms[1] + 600, nil], "seed \(seed)")
            expectEqual(found.map { $0.call.isRunning(at: now) }, [false, false, true], "seed \(seed)")
        }
    }

    @Test("BY-09: a phone whose clock was changed by hours, long after its last contact, joins the alarm's roll call")
    func changedClock() async throws {
        try await school.open()
        let (place, sender) = (school.school, school.gateGuard)
        let now = Date(timeIntervalSince1970: 1_800_000_000)
        let (heard, alarm, change) = (now - 36_000, now - 1800, 10_800.0)
        let (own, guards) = (UUID.v7(), UUID.v7())
        func press(_ start: UUID, _ time: Date, jump: TimeInterval = 0) -> RollCallMarks.Press {
            Self.press(start, at: time, heard: heard, sent: now, jump: jump)
        }
        func stored(_ batches: [RollCallMarks]) async throws -> [RollCall] {
            try await school.database.transaction { tx in
                try tx.execute("delete from roll_call_start")
                for marks in batches { try marks.merge(at: place, from: sender, mayEnd: true, now: now, in: tx) }
                return try RollCall.all(at: place, in: tx)
            }
        }
        let guarded = RollCallMarks(starts: [press(guards, alarm + 60)])
        // The clock was set forward after the press, or back before it.
        for start in [press(own, alarm, jump: change), press(own, alarm - change, jump: -change)] {
            let phone = RollCallMarks(starts: [start])
            for batches in [[phone, guarded], [guarded, phone, phone]] {
                let calls = try await stored(batches)
                expect(calls.map(\.starts) == [[own, guards]] && calls.map(\.beganAt) == [alarm])
            }
        }
        let ended = RollCallMarks(starts: [press(own, alarm, jump: change)], ends: [press(own, alarm + 600, jump: change)])
        let endOnly = RollCallMarks(starts: [press(own, alarm)], ends: ended.ends)
        for phone in [ended, endOnly] {
            let calls = try await stored([phone, guarded])
            expectEqual(calls.map(\.endedAt), [alarm + 600])
        }
        // A drill of three hours ago stays apart, although its phone's clock was set back by just that much.
        let drill = RollCallMarks(starts: [press(own, alarm - change, jump: -change), press(.v7(), alarm - change + 60)])
        let apart = try await stored([drill, guarded])
        expectEqual(apart.map(\.starts.count), [2, 1])
    }

    private struct Result: Decodable {
        struct Somebody: Decodable {
            let name: String
            let note: String
        }
        struct Group: Decodable { let people: [Somebody] }
        let missing: [Group]
        let out: [Group]
    }

    private func send(_ marks: RollCallMarks, by browser: Browser) async throws -> RollCallList {
        let answer = try await browser.postJSON("/access/roll-call/marks", String(decoding: try JSONEncoder().encode(marks), as: UTF8.self))
        return try JSONDecoder().decode(RollCallList.self, from: Data(answer.body.utf8))
    }

    private func result(_ address: String, _ browser: Browser) async throws -> (missing: [Result.Somebody], out: [Result.Somebody]) {
        let found = try JSONDecoder().decode(Result.self, from: Data(try await browser.get(address, accept: "application/json").body.utf8))
        return (found.missing.flatMap(\.people), found.out.flatMap(\.people))
    }

    @Test("BY-09: a drill: who went out by the turnstile is still asked for, strangers are ticked by name, and the result stays")
    func drill() async throws {
        try await school.story { [self] client in
            try await school.openGate()
            let now = Date()
            let start = UUID.v7()
            let pupils = school.pupils
            for place in 0..<3 { try await school.pass(place, .entered, at: max(now - 240, SchoolZone.moscow.start(of: school.today))) }
            try await school.pass(1, .left, at: now)
            let teacher = try await school.browser(client, school.teacher)
            let keeper = try await school.browser(client, school.gateGuard)
            let begin = RollCallMarks.Press(start: start, now: now)
            let ticks = [
                Tick(id: .v7(), start: start, person: pupils[0], by: school.teacher), Tick(id: .v7(), start: start, person: pupils[4]),
                Tick(id: .v7(), start: start, person: school.mother, name: " <b>Курьер\u{7} "),
                Tick(id: .v7(), start: start, person: school.mother),
                Tick(id: .v7(), start: .v7(), person: pupils[2]),
            ]
            let list = try await send(RollCallMarks(starts: [begin], ends: [begin], ticks: ticks), by: teacher)
            let call = try #require(list.call, "a teacher does not end it")
            expect(list.own == "class-7Б" && !list.mayEnd && call.ticks.count == 3)
            expectEqual(list.groups.first?.people.map(\.isInside), [true, false, true, false, false])
            let running = try await result(call.address, teacher)
            expect(
                running.missing.map(\.name) == ["Волков Егор", "Гусева Анна"] && running.missing.first?.note.hasPrefix("выход в") == true)
            expectEqual(running.out.map(\.name), ["Белова Маша", "Ежова Нина", "<b>Курьер"])
            try await expect(teacher.get(call.address).body.contains("&lt;b&gt;Курьер"))

            // The same without scripts.
            try await expectEqual(keeper.post(call.address + "/ticks", ["out": pupils[1].text]).status, .seeOther)
            try await expectEqual(keeper.post(call.address + "/ticks", ["back": pupils[4].text]).status, .seeOther)
            try await expectEqual(teacher.post(call.address + "/end").status, .notFound)
            try await expectEqual(keeper.post(call.address + "/end").location, call.address)
            try await school.pass(3, .entered, at: Date() + 60)
            try await expectEqual(result(call.address, keeper).missing.map(\.name), ["Гусева Анна"])
            let after = try await send(RollCallMarks(ticks: [Tick(id: .v7(), start: start, person: pupils[2])]), by: teacher)
            expect(after.call == nil && after.ended?.address == call.address)
            let kept = try await result(call.address, keeper)
            expect(kept.missing.isEmpty && kept.out.map(\.name) == ["Белова Маша", "Волков Егор", "Гусева Анна", "<b>Курьер"])
            expectEqual(kept.out.map { $0.note.contains("после завершения") }, [false, false, true, false])

            let next = try #require(try await keeper.post("/access/roll-calls").location)
            try await expect(result(next, keeper).out.isEmpty)
            try await expect(keeper.get("/access/roll-calls").body.contains(call.address))
            let beginner = PersonChanged(
                personID: school.teacher, version: 1, name: PersonName(surname: "Ветрова", given: "Анна"), gender: .female, accent: .sea,
                rosterNumber: nil, schoolID: nil, classID: nil, isPupil: false, ended: false)
            try await school.database.transaction { try Directory.apply([Told(beginner)], in: $0) }
            let name = beginner.name.initials
            for path in [call.address, "/access/roll-calls"] { try await expect(keeper.get(path).body.contains("Кто начал: \(name)")) }

            let sweeper = SweepRollCalls(try await AccessService.parts(database: school.database))
            try await expectEqual(sweeper.round(at: now + 399 * 86_400), 0)
            try await expectEqual(sweeper.round(at: now + 401 * 86_400), 2)
            try await expectEqual(school.database.rows("select count(*) from roll_call_tick", as: Int.self), [0])
        }
    }

    @Test("BY-09: everybody stays expected if the gates knew of nobody at the start", arguments: [false, true])
    func emptyAtStart(isSomebodyInside: Bool) async throws {
        try await school.story { [self] client in
            try await school.openGate()
            let now = Date()
            if isSomebodyInside { try await school.pass(0, .entered, at: now - 2) }
            let keeper = try await school.browser(client, school.gateGuard)
            let begin = RollCallMarks.Press(start: .v7(), now: now - 1)
            let before = try #require(try await send(RollCallMarks(starts: [begin]), by: keeper).call)
            try await school.pass(1, .entered, at: Date() + 1)
            let after = try #require(try await send(RollCallMarks(), by: keeper).call)
            let expected: Bool? = isSomebodyInside ? nil : true
            expect(before.expectsEverybody == expected && after.expectsEverybody == expected)
            let warns = try await keeper.get(after.address).body.contains("Сверьтесь со списками классов")
            expectEqual(warns, !isSomebodyInside)
        }
    }

    @Test("BY-09, BY-10: families, pupils and the staff of another school neither read a roll call nor change it") func strangers()
        async throws
    {
        try await school.story { [self] client in
            let start = UUID.v7()
            let keeper = try await school.browser(client, school.gateGuard)
            let begin = RollCallMarks.Press(start: start, now: Date())
            let call = try #require(try await send(RollCallMarks(starts: [begin]), by: keeper).call)
            try await expect(keeper.get("/access/roll-call").body.contains("data-school=\"\(school.school.text)\""))
            let neighbour = try await school.neighbour().gateGuard
            let query = "?school=\(school.school.text)"
            for stranger in [school.mother, school.masha, neighbour] {
                let browser = try await school.browser(client, stranger)
                for path in ["/access/roll-call" + query, "/access/roll-call/list" + query, "/access/roll-calls" + query, call.address] {
                    try await expectEqual(browser.get(path).status, .notFound, "\(path)")
                }
                try await expectEqual(
                    browser.postJSON("/access/roll-call/marks" + query, #"{"starts":[],"ends":[],"ticks":[]}"#).status,
                    .notFound)
                try await expectEqual(browser.post(call.address + "/end").status, .notFound)
            }
            // At his own school, with our identifiers.
            let marks = RollCallMarks(starts: [begin], ticks: [Tick(id: .v7(), start: start, person: school.masha)])
            let other = try await school.browser(client, neighbour)
            try await expectEqual(send(marks, by: other).call?.ticks.isEmpty, true)
            try await expect(send(RollCallMarks(ends: [begin]), by: other).call == nil)
            try await expectEqual(send(RollCallMarks(), by: keeper).call?.ticks.isEmpty, true)
            try await expectEqual(keeper.postJSON("/access/roll-call/marks", #"{"starts":7}"#).status, .badRequest)
        }
    }

    @Test("BY-09: a result in which more are missing than a class has begins folded, but not while ticks are taken") func folded()
        async throws
    {
        try await school.story { [self] client in
            let keeper = try await school.browser(client, school.gateGuard)
            for number in 1...31 {
                _ = try await keeper.post("/access/schools/\(school.school.text)/visitors", ["name": "Гость \(number)"])
            }
            let call = try #require(try await keeper.post("/access/roll-calls").location)
            try await expect(keeper.get(call).body.contains(#"id="missing-visitors" open"#))
            _ = try await keeper.post(call + "/end")
            try await expectEqual(result(call, keeper).missing.count, 31)
            try await expect(keeper.get(call).body.contains(#"id="missing-visitors" data-printed"#))
        }
    }

    @Test("BY-09: outside an alarm, list and result tell a reader only where those are whom he may see anyway") func sight() async throws {
        try await school.story { [self] client in
            try await school.openGate()
            let now = Date()
            let place = school.school
            let other = UUID.v7()
            for pupil in 0..<2 { try await school.pass(pupil, .entered, at: max(now - 240, SchoolZone.moscow.start(of: school.today))) }
            try await school.pass(1, .left, at: now)
            let roles = [
                RoleHeld(schoolID: place, role: .subjectTeacher), RoleHeld(schoolID: place, role: .classTeacher, classID: .v7()),
                RoleHeld(schoolID: .v7(), role: .director),
            ]
            try await school.database.transaction {
                try Directory.apply([Told(RightsChanged(personID: other, version: 1, roles: roles, children: []))], in: $0)
            }
            let teacher = try await school.browser(client, school.teacher)
            let keeper = try await school.browser(client, school.gateGuard)
            let colleague = try await school.browser(client, other)
            _ = try await keeper.post("/access/schools/\(place.text)/visitors", ["name": "Гость"])
            @Sendable func located(_ reader: Browser) async throws -> [String] {
                try await send(RollCallMarks(), by: reader).groups.flatMap(\.people).filter { $0.isInside || $0.leftAt != nil }.map(\.name)
            }
            let pupils = ["Белова Маша", "Волков Егор"]
            let all = ["Белова Маша", "Волков Егор", "Гость"]
            try await expectEqual([located(keeper), located(teacher), located(colleague)], [all, pupils, []])
            let copy = try await send(RollCallMarks(), by: colleague).groups
            expect(copy.first?.people.count { $0.isWithheld == true } == 5 && !copy.contains { $0.id == "visitors" })

            try await school.database.transaction { try FireMode.start(school: place, by: other, at: now, in: $0) }
            try await expectEqual(located(colleague), all)
            try await school.database.transaction { try FireMode.end(school: place, by: other, at: now, in: $0) }
            try await expect(located(colleague).isEmpty)

            let call = try #require(try await keeper.post("/access/roll-calls").location)
            try await expectEqual(located(colleague), all)
            try await expectEqual(result(call, colleague).missing.map(\.name), all)
            _ = try await keeper.post(call + "/ticks", ["out": school.masha.text, "name": "Курьер"])
            _ = try await keeper.post(call + "/end")
            try await expect(located(colleague).isEmpty)
            let own = try await result(call, teacher)
            expectEqual((own.out + own.missing).map(\.name), pupils)
            let page = try await colleague.get(call).body
            expect(page.contains("Вышли: 2") && page.contains("Полный итог") && !(all + ["Курьер"]).contains { page.contains($0) })
        }
    }
}
