import Foundation
import Kernel
import Support
import Testing

@testable import Access

@Suite("Where each pupil really is, through all six services", .serialized) struct MorningJourneyTests {
    @Test(
        "BY-08, BY-09: hints, the class's, pupil's, head's and guard's pages, the roll, alerts, home and the letter agree",
        arguments: Seeds.of(0..<8))
    func mornings(seed: Int) async throws {
        var dice = SeededGenerator(seed: 13700 + seed)
        let plan = DayPlan(using: &dice).withTimetable(onlyFor: Array(DayPlan.classes))
        let mornings = (0..<3).map { _ in Morning(in: plan, using: &dice) }
        try await DaySchool.with(plan) { [dice] school in
            try await school.writeRemarks()
            for (day, morning) in mornings.enumerated() {
                var played = PlayedMorning(school: school, morning: morning, day: day, dice: dice)
                try await played.play()
                #expect(played.faults.isEmpty, "seed \(seed), day \(day):\n\(played.faults.joined(separator: "\n"))")
            }
        }
    }
}

/// Lives through a `Morning`, and compares what the pages say with it.
private struct PlayedMorning {
    typealias Minute = Morning.Minute
    typealias Object = [String: Any]

    let school: DaySchool
    let morning: Morning
    let day: Int
    var dice: SeededGenerator
    var faults: [String] = []
    var minute: Int = 0

    mutating func play() async throws {
        try await wait(until: 6 * 60)
        try await school.announceLessons()
        for pupil in DayPlan.pupils where morning.pupils[pupil] == .ill {
            let note = ["reason": "illness", "from": (school.monday + day).iso]
            try await school.mother().submit("/journal/children/\(school.pupils[pupil].text)/absence", note)
        }
        try await wait(until: Minute.entry)
        try await school.pass(morning.watched(.onTime, .runaway), .entered)
        try await teach(1)
        try await wait(until: Minute.lateEntry)
        try await school.pass(morning.watched(.latecomer), .entered)
        try await wait(until: Minute.correction)
        for pupil in DayPlan.pupils where morning.isLateWithAbsence(pupil) { try await correctAbsence(of: pupil) }
        try await look(at: Minute.looks[0])
        try await wait(until: Minute.exit)
        try await school.pass(morning.watched(.runaway), .left)
        try await wait(until: Minute.hints)
        try await compare(.isHinted, with: flagged("isAway", in: 2, among: Array(DayPlan.classes)))
        try await teach(2)
        try await look(at: Minute.looks[1])
        try await wait(until: Minute.alerts, isWatching: true)
        try await compare(.hasAlert, with: school.alarms().filter { $0.day == day }.map(\.pupil))
        try await wait(until: 17 * 60)
        try await school.pass(morning.watched(.onTime, .latecomer), .left)
        try await wait(until: DayModel.evening(of: day).minute)
        try await readAtHome()
    }

    // MARK: - The teachers

    private func lesson(_ number: Int, of schoolClass: Int) -> String {
        "/journal/classes/\(school.classes[schoolClass].text)/lessons/\(school.monday + day)/\(number)"
    }

    private func press(_ key: String, in lesson: String, _ fields: [String: String] = [:]) async throws {
        try await school.head().submit(lesson + "/keypad", fields.merging(["key": key]) { $1 })
    }

    private mutating func teach(_ number: Int) async throws {
        try await wait(until: Minute.acts[number - 1])
        for schoolClass in DayPlan.classes {
            let address = lesson(number, of: schoolClass)
            let own = DayPlan.pupils.filter { DayPlan.schoolClass(of: $0) == schoolClass }
            let there = own.filter { morning.isInClass($0, at: minute) }
            switch morning.teachers[schoolClass][number - 1] {
            case .nothing: break
            case .topicOnly:
                let offered = own.filter { morning.pupils[$0] == .ill }.map { ("cell-\(school.pupils[$0].text)", "б") }
                try await school.head().submit(address, Dictionary(uniqueKeysWithValues: offered + [("topic", "Тема")]))
            case .allPresent: try await press("present", in: address)
            case .marks: for pupil in there { try await press("5", in: address, ["pupil": school.pupils[pupil].text]) }
            case .callsRegister:
                let unseen = try await flagged("isUnseen", in: number, among: [schoolClass]).filter(there.contains)
                let named = DaySchool.field("unseen", texts: unseen.map { school.pupils[$0].text })
                if !unseen.isEmpty { try await press("here", in: address, named) }
                for pupil in own where !there.contains(pupil) { try await press("н", in: address, ["pupil": school.pupils[pupil].text]) }
                if there == own { try await press("present", in: address) }
            }
        }
    }

    private func correctAbsence(of pupil: Int) async throws {
        let (address, id) = (lesson(1, of: DayPlan.schoolClass(of: pupil)), school.pupils[pupil].text)
        switch morning.corrections[pupil] {
        case .kept: break
        case .erased: try await press("erase", in: address, ["pupil": id])
        case .madeLateness where morning.isWatched[pupil]: try await press("late", in: address, ["came": id])
        case .madeLateness: try await press("оп", in: address, ["pupil": id])
        }
    }

    // MARK: - The pages

    /// Returns the pupils who have a flag on the keypads of a lesson.
    private func flagged(_ flag: String, in number: Int, among classes: [Int]) async throws -> [Int] {
        var seats: [Object] = []
        for one in classes { seats += objects(try await school.head().json(lesson(number, of: one) + "/keypad")["pupils"]) }
        return numbers(of: seats.filter { $0[flag] as? Bool == true }, by: "given")
    }

    private mutating func look(at time: Int) async throws {
        try await wait(until: time, isWatching: true)
        let head = try await school.head()
        var rows: [Object] = []
        for schoolClass in school.classes {
            let parts = objects(try await head.json("/journal/classes/\(schoolClass.text)/today")["table"])
            rows += parts.filter { $0["id"] as? String == "here" }.flatMap { objects($0["pupils"]) }
        }
        let here = numbers(of: rows, by: "name")
        compare(.isHere(on: .schoolClass), with: here)
        var byOwnPage: [Int] = []
        for pupil in DayPlan.pupils {
            let state = try await head.json("/journal/children/\(school.pupils[pupil].text)/overview")["state"] as? String ?? ""
            if state.hasPrefix("В школе") || state.hasPrefix("Сейчас в школе") { byOwnPage.append(pupil) }
        }
        compare(.isHere(on: .pupil), with: byOwnPage)
        let list = try await head.json("/access/schools/\(school.school.text)/inside")["list"] as? Object
        // The head is listed too, since she has written in the lessons, and shares a pupil's given name.
        let people = objects(list?["groups"]).flatMap { objects($0["people"]) }
        let inside = numbers(of: people.filter { ($0["name"] as? String)?.contains("Агеева") == true }, by: "name")
        compare(.isHere(on: .guardsDesk), with: inside)
        let counted = (try await head.json("\(school.journal)/today")["presence"] as? Object)?["here"] as? Int
        if byOwnPage != here || inside != here || counted != here.count {
            faults.append("at \(time) the class has \(here), the pupils \(byOwnPage), the guard \(inside), the head \(counted ?? -1)")
        }
        let roll = try await school.roll(at: DayPlan.Moment(day, 0, time))
        compare(.isOnRoll, with: DayPlan.pupils.filter { roll.contains(.onRoll(pupil: $0, day: day, minute: time)) })
    }

    private mutating func readAtHome() async throws {
        let words = "вход в школу не отмечен"
        let kids = objects(try await school.mother().json("/notifier/home")["kids"]).filter { $0["status"] as? String == words }
        compare(.missesEntry(on: .home), with: numbers(of: kids, by: "childName"))
        let headed = try await school.letters().compactMap { if case .letter(let pupil, _, .noEntry, _) = $0 { pupil } else { nil } }
        compare(.missesEntry(on: .letter), with: headed)
    }

    private mutating func compare(_ claim: Morning.Claim, with said: [Int]) {
        for pupil in DayPlan.pupils {
            guard let verdict = morning.verdict(claim, of: pupil, at: minute), verdict != said.contains(pupil) else { continue }
            let acts = morning.teachers[DayPlan.schoolClass(of: pupil)].map { "\($0)" }
            faults.append(
                """
                at \(minute / 60):\(minute % 60) \(claim) must be \(verdict) of pupil \(pupil): \(morning.pupils[pupil]), \
                watched \(morning.isWatched[pupil]), teachers \(acts), an «н» is \(morning.corrections[pupil])
                """)
        }
    }

    private func objects(_ value: Any?) -> [Object] { value as? [Object] ?? [] }

    /// Returns the numbers of the pupils whom some rows name, in order.
    private func numbers(of rows: [Object], by key: String) -> [Int] {
        let words = rows.compactMap { $0[key] as? String }.flatMap { $0.split(whereSeparator: \.isWhitespace).map(String.init) }
        return DayPlan.pupils.filter { words.contains(DaySchool.names[$0]) }
    }

    /// Delivers all messages, and moves the clock.
    ///
    /// - Parameter isWatching: whether Journal's jobs then run.
    private mutating func wait(until time: Int, isWatching: Bool = false) async throws {
        try await school.portal.six.carry(using: &dice)
        minute = time
        school.setClock(to: DayPlan.Moment(day, 0, time))
        guard isWatching else { return }
        try await school.lookForMissing()
        try await school.portal.six.carry(using: &dice)
    }
}
