import Foundation
import Kernel
import Support
import Testing

@testable import Access

@Suite("Classes without a timetable through all six services", .serialized) struct RoutineJourneyTests {
    @Test(
        "BS-1, BS-3, BS-4: letter, alarm, kitchen, head's page, gate and roll call agree about every pupil and day",
        arguments: Seeds.of(0..<3))
    func week(seed: Int) async throws {
        var dice = SeededGenerator(seed: 11900 + seed)
        let week = RoutineWeek(keepsMarks: seed % 3 == 2, hasTimetable: seed % 3 > 0, using: &dice)
        try await DaySchool.with(week.plan) { [dice] school in
            var played = PlayedRoutines(school: school, week: week, dice: dice)
            try await played.prepare()
            for day in RoutineWeek.days { try await played.play(day) }
            let wrong: [String] = played.seen.subtracting(week.facts).map { "wrong \($0)" }
            let missing: [String] = week.facts.subtracting(played.seen).map { "missing \($0)" }
            let differences: [String] = (wrong + missing).sorted()
            #expect(differences.isEmpty, "seed \(seed):\n\(differences.joined(separator: "\n"))\n\(week)")
        }
    }
}

/// Lives through a `RoutineWeek`, and notes what the pages say.
private struct PlayedRoutines {
    typealias Moment = DayPlan.Moment

    let school: DaySchool
    let week: RoutineWeek
    var dice: SeededGenerator
    var seen: Set<DayModel.Fact> = []

    /// The head says where the marks are kept, and enters the classes' days and a quarantine.
    mutating func prepare() async throws {
        let head: Browser = try await school.head()
        if !week.keepsMarks {
            let choice: [String: String] = ["kept": "elsewhere", "name": "Моя школа", "address": "https://myschool.example/"]
            try await head.submit("/identity/schools/\(school.school.text)/gradebook", choice)
        }
        try await wait(until: Moment(-1, 12))
        for (schoolClass, routine) in week.entered.sorted(by: { $0.key < $1.key }) {
            let form: [String: String] = [
                "class": school.classes[schoolClass].text, "from": school.monday.iso,
                "start": routine.start.map { TimeOfDay.midnight.adding(minutes: $0).iso } ?? "",
            ]
            let weekdays: [String: String] = DaySchool.field("weekday", texts: routine.days.map { "\($0 + 1)" })
            try await school.head().submit("\(school.journal)/school-year/class-days", form.merging(weekdays) { $1 })
        }
        let (ill, day) = week.quarantine
        var periods: [DayPlan.Shape: String] = [:]
        let period = DayPlan.Period(kind: .suspended, who: .schoolClass(ill), first: day, last: day)
        try await school.perform(.enter(.lateQuarantine, period), periods: &periods)
        try await school.writeRemarks()
        try await wait(until: DayModel.evening(of: -1))
    }

    mutating func play(_ day: Int) async throws {
        try await wait(until: Moment(day, 6))
        try await school.announceLessons()
        for illness in week.illnesses where illness.day == day {
            try await wait(until: illness.isBeforeDeadline ? Moment(day, 7, 30) : Moment(day, 8, 5))
            try await record(illness)
        }
        try await wait(until: Moment(day, 8, 10))
        let passing: [Int] = week.passing(on: day)
        try await school.pass(passing, .entered)
        let (morning, dusk) = (RoutineWeek.morning(of: day), RoutineWeek.dusk(of: day))
        for moment in [Moment(day, 8, 45), morning] {
            try await wait(until: moment)
            try await school.lookForMissing()
        }
        try await wait(until: morning)
        seen.formUnion(try await school.alarms().filter { $0.day == day }.map { .alarm(pupil: $0.pupil, day: day, inShift: 1) })
        seen.formUnion(try await school.portions(on: day) + school.headsFigures())
        seen.formUnion(try await school.heldAtGate(among: passing, at: morning) + school.roll(at: morning))
        try await wait(until: Moment(day, 17))
        try await school.pass(passing, .left)
        try await wait(until: dusk)
        seen.formUnion(try await school.roll(at: dusk))
        try await wait(until: DayModel.evening(of: day))
        seen.formUnion(try await school.letters().filter { if case .letter = $0 { true } else { false } })
    }

    private func record(_ illness: RoutineWeek.Illness) async throws {
        let home: Int = DayPlan.schoolClass(of: illness.pupil)
        let teacher: Browser = try await school.portal.browser(of: #require(school.ids["C\(home)"]))
        let form: [String: String] = [
            "from": (school.monday + illness.day).iso, "reason": "illness", "pupil": school.pupils[illness.pupil].text,
        ]
        try await teacher.submit("/journal/classes/\(school.classes[home].text)/reasons", form)
    }

    private mutating func wait(until moment: Moment) async throws {
        school.setClock(to: moment)
        try await school.portal.six.carry(using: &dice)
    }
}
