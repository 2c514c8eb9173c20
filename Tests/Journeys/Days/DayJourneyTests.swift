import Support
import Testing

@testable import Access

@Suite("Every class's own school day through all six services", .serialized) struct DayJourneyTests {
    @Test(
        "HM-1 to HM-5, HM-10, BY-09: diary, home, letter, kitchen, gate, roll call and report agree about every pupil and day",
        arguments: Seeds.of(0..<8))
    func week(seed: Int) async throws {
        var dice = SeededGenerator(seed: 8600 + seed)
        var drawn = DayModel(plan: DayPlan(using: &dice))
        for _ in 0..<50 {
            guard !drawn.idleShapes.isEmpty else { break }
            drawn = DayModel(plan: DayPlan(using: &dice))
        }
        let model: DayModel = drawn
        try #require(model.idleShapes == [], "every shape must change what some page says")
        try await DaySchool.with(model.plan) { [dice] school in
            var week = PlayedWeek(school: school, model: model, dice: dice)
            try await week.play()
            let wrong: [String] = week.seen.subtracting(model.facts).map { "wrong \($0)" }
            let missing: [String] = model.facts.subtracting(week.seen).map { "missing \($0)" }
            let differences: [String] = (wrong + missing).map { $0.replacing(/JourneysTests\.\w+\.\w+\./, with: "") }.sorted()
            #expect(differences.isEmpty, "seed \(seed):\n\(differences.joined(separator: "\n"))\n\(model.plan)")
        }
    }
}

/// Lives through a week hour by hour, and notes what the pages say.
private struct PlayedWeek {
    typealias Moment = DayPlan.Moment

    let school: DaySchool
    let model: DayModel
    var dice: SeededGenerator
    var seen: Set<DayModel.Fact> = []
    /// How many of the plan's steps are done.
    var done: Int = 0
    var periods: [DayPlan.Shape: String] = [:]

    mutating func play() async throws {
        try await school.writeRemarks()
        try await wait(until: DayModel.evening(of: -1))
        for day in DayPlan.days {
            seen.formUnion(try await school.portions(on: day))
            try await wait(until: Moment(day, 6))
            try await school.announceLessons()
            for shift in [1, 2] { try await begin(shift, on: day) }
            try await end(day)
            try await wait(until: DayModel.evening(of: day))
            seen.formUnion(try await school.letters() + school.homePage())
        }
        try await wait(until: DayModel.afterWeek)
        for day in DayPlan.days { seen.formUnion(try await school.portions(on: day)) }
        for pupil in DayPlan.pupils { seen.formUnion(try await school.diary(of: pupil)) }
        for schoolClass in DayPlan.classes { seen.formUnion(try await school.report(of: schoolClass)) }
        seen.formUnion(try await school.alarms().map { .alarmAfterWeek(pupil: $0.pupil, day: $0.day) })
    }

    /// A shift's pupils come in. Whoever is missing is found after the bell, and his parents are told an hour later.
    private mutating func begin(_ shift: Int, on day: Int) async throws {
        let bell: Int = DayModel.firstBell(of: shift, on: day).minute
        try await wait(until: Moment(day, 0, bell - 20))
        let isOfShift: (Int) -> Bool = { [model] in model.attended($0, on: day).map { model.plan.shift(of: $0, on: day) } == shift }
        try await school.pass(passing(on: day).filter(isOfShift), .entered)
        try await wait(until: Moment(day, 0, bell + 10))
        for pupil in DayPlan.pupils where model.hasCardAtHome(pupil, on: day) && isOfShift(pupil) { try await school.mark(pupil, on: day) }
        for minutes in [15, 80] {
            try await wait(until: Moment(day, 0, bell + minutes))
            try await school.lookForMissing()
        }
        try await school.portal.six.carry(using: &dice)
        seen.formUnion(try await school.alarms().filter { $0.day == day }.map { .alarm(pupil: $0.pupil, day: day, inShift: shift) })
        for moment in DayModel.looks(at: shift, on: day) {
            school.setClock(to: moment)
            let inside: [Int] = DayPlan.pupils.filter { model.hasEntered($0, on: day, by: moment) }
            seen.formUnion(try await school.heldAtGate(among: inside, at: moment) + school.roll(at: moment))
        }
    }

    /// Everybody goes home, and the day's lessons are recorded.
    private mutating func end(_ day: Int) async throws {
        try await wait(until: Moment(day, 17))
        try await school.pass(passing(on: day), .left)
        for schoolClass in DayPlan.classes {
            let absent: [Int] = DayPlan.pupils.filter {
                model.listed($0, on: day, at: Moment(day, 17)) == schoolClass && !model.takesPart($0, on: day)
            }
            for number in model.recorded(schoolClass, on: day) { try await school.record(number, of: schoolClass, on: day, absent: absent) }
        }
    }

    private func passing(on day: Int) -> [Int] { DayPlan.pupils.filter { model.passesGate($0, on: day) } }

    /// Takes the plan's steps up to a moment, each at its own time, and delivers all messages.
    private mutating func wait(until moment: Moment) async throws {
        for step in model.plan.steps.dropFirst(done) where step.at <= moment {
            school.setClock(to: step.at)
            try await school.perform(step.act, periods: &periods)
            try await school.portal.six.carry(using: &dice)
            done += 1
        }
        school.setClock(to: moment)
        try await school.portal.six.carry(using: &dice)
    }
}
