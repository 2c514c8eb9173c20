/// What diary, home page, letter, kitchen, gate, roll call and report must say of a `DayPlan`. It knows nothing of the services.
struct DayModel: Sendable {
    typealias Moment = DayPlan.Moment

    enum Lesson: Hashable {
        case cancelled
        case held(Presence, bySubstitute: Bool)
    }

    enum Presence: Hashable {
        case present, absent, excused
    }

    /// What the daily letter says beside a child's name.
    enum Status: Hashable {
        case passedGate
        case noEntry
        case atHome(DayPlan.Kind)
        case lessons(Int)
        case missed(Int)
        case unknown(String)
    }

    enum Fact: Hashable {
        /// A day with lessons or a period at home, as the diary shows it after the week.
        case diary(pupil: Int, day: Int, [Lesson], atHome: DayPlan.Kind?)
        case letter(pupil: Int, day: Int, Status, topics: Int)
        /// The letter of this day names a period that is still to keep the pupil at home.
        case letterWarns(pupil: Int, day: Int, of: DayPlan.Shape)
        case portions(schoolClass: Int, day: Int, askedOn: Int, Int)
        /// The parents have an open alarm eighty minutes after a shift has begun.
        case alarm(pupil: Int, day: Int, inShift: Int)
        case alarmAfterWeek(pupil: Int, day: Int)
        case missed(pupil: Int, day: Int, lessons: Int, excused: Int)
        /// The share of his lessons in a class that a pupil has attended, in hundredths of a per cent.
        case attended(pupil: Int, schoolClass: Int, share: Int)
        /// The home page has the pupil's day in the evening, with lessons that begin at these minutes.
        case home(pupil: Int, day: Int, lessons: [Int])
        case heldAtGate(pupil: Int, day: Int, minute: Int)
        case onRoll(pupil: Int, day: Int, minute: Int)
        /// The head's first page counts some pupils under one of its figures.
        case counted(day: Int, as: String, Int)
    }

    /// What has been entered about a class's day.
    private struct Known {
        /// The period that counts, with its name.
        var period: (name: DayPlan.Shape, kind: DayPlan.Kind)?
        /// The lessons of the weekly timetable that are not cancelled one by one.
        var planned: [Int] = []
        var hasSubstitute: Bool = false

        var kind: DayPlan.Kind? { period?.kind }
        var held: [Int] { kind == .holidays || kind == .suspended ? [] : planned }
        var isOrdinary: Bool { period == nil && !planned.isEmpty }
    }

    static let afterWeek: Moment = Moment(DayPlan.days.upperBound, 21)

    let plan: DayPlan

    static func firstBell(of shift: Int, on day: Int) -> Moment { Moment(day, shift == 1 ? 8 : 13, 30) }
    static func deadline(of shift: Int, on day: Int) -> Moment { Moment(day, shift == 1 ? 8 : 12) }
    /// When the gate and the roll call are asked: during the second and the third lesson.
    static func looks(at shift: Int, on day: Int) -> [Moment] {
        [80, 130].map { Moment(day, 0, firstBell(of: shift, on: day).minute + $0) }
    }
    static func evening(of day: Int) -> Moment { Moment(day, 20) }

    /// The shapes without which every page would say the same, so that the week would prove nothing about them.
    var idleShapes: [DayPlan.Shape] {
        let own: Set<Fact> = facts
        return DayPlan.Shape.allCases.filter { DayModel(plan: plan.without($0)).facts == own }
    }

    // MARK: - What people do

    /// Pupils know of a quarantine before it is entered.
    func takesPart(_ pupil: Int, on day: Int) -> Bool {
        plan.takesPart[pupil][day] && attended(pupil, on: day).map { !held($0, on: day, at: Self.afterWeek).isEmpty } == true
    }

    func passesGate(_ pupil: Int, on day: Int) -> Bool {
        guard isWatched(pupil), takesPart(pupil, on: day), let home = attended(pupil, on: day) else { return false }
        return !isRemote(home, on: day, at: Self.afterWeek) && !hasCardAtHome(pupil, on: day)
    }

    func hasCardAtHome(_ pupil: Int, on day: Int) -> Bool { plan.cardAtHome?.pupil == pupil && plan.cardAtHome?.day == day }

    func held(_ schoolClass: Int, on day: Int, at moment: Moment) -> [Int] { known(schoolClass, on: day, at: moment).held }

    func isRemote(_ schoolClass: Int, on day: Int, at moment: Moment) -> Bool { known(schoolClass, on: day, at: moment).kind == .remote }

    /// Whether a class's day stays as the timetable has it, all week long.
    func isUntouched(_ schoolClass: Int, on day: Int) -> Bool {
        plan.steps.map { known(schoolClass, on: day, at: $0.at) }
            .allSatisfy { $0.period == nil && $0.planned == DayPlan.lessons && !$0.hasSubstitute }
    }

    /// Returns the lessons that are written into a class's gradebook in the evening.
    func recorded(_ schoolClass: Int, on day: Int) -> [Int] {
        known(schoolClass, on: day, at: plan.recordsEmptyLessons ? Self.evening(of: day) : Self.afterWeek).held
    }

    /// A move keeps a pupil in his building.
    func isWatched(_ pupil: Int) -> Bool {
        pupil != plan.pupilWithoutCard && !plan.classesWithoutGate.contains(DayPlan.schoolClass(of: pupil))
    }

    private func known(_ schoolClass: Int, on day: Int, at moment: Moment) -> Known {
        var known = Known(planned: plan.isInTimetable(schoolClass, on: day) ? DayPlan.lessons : [])
        var periods: [DayPlan.Shape: DayPlan.Period] = [:]
        for step in plan.steps where step.at <= moment {
            switch step.act {
            case .enter(let name, let period): periods[name] = period
            case .setLastDay(let name, let last): periods[name]?.last = last
            case .withdraw(let name): periods[name] = nil
            case .cancel(schoolClass, day, let lesson): known.planned.removeAll { $0 == lesson }
            case .substitute(day): known.hasSubstitute = DayPlan.combined.contains(schoolClass)
            default: break
            }
        }
        let names: [DayPlan.Who] = [
            .everyone, .grade(DayPlan.grades[schoolClass]), .schoolClass(schoolClass), .shift(plan.shift(of: schoolClass, on: day)),
        ]
        known.period = periods.filter { names.contains($1.who) && $1.first <= day && day <= $1.last }
            .map { (name: $0, kind: $1.kind) }.min { $0.kind < $1.kind }
        return known
    }

    // MARK: - What the pages say

    var facts: Set<Fact> {
        var facts: [Fact] = []
        for day in DayPlan.days {
            for schoolClass in DayPlan.classes { facts += portions(of: schoolClass, on: day) }
            for pupil in DayPlan.pupils { facts += alarms(of: pupil, on: day) + letter(of: pupil, on: day) + home(of: pupil, on: day) }
            facts += [1, 2].flatMap { Self.looks(at: $0, on: day) }.flatMap(guarding)
        }
        return Set(facts + DayPlan.pupils.flatMap(register))
    }

    /// The kitchen looks on the evening before, and again after the week. It cooks by what was entered when ordering closed.
    private func portions(of schoolClass: Int, on day: Int) -> [Fact] {
        let deadline: Moment = Self.deadline(of: plan.shift(of: schoolClass, on: day), on: day)
        return [Self.evening(of: day - 1), Self.afterWeek].compactMap { moment in
            let eaters: Int = DayPlan.pupils.count { classes(of: $0, on: day, at: moment).first == schoolClass }
            guard eaters > 0, known(schoolClass, on: day, at: min(moment, deadline)).isOrdinary else { return nil }
            return .portions(schoolClass: schoolClass, day: day, askedOn: moment.day, eaters)
        }
    }

    private func alarms(of pupil: Int, on day: Int) -> [Fact] {
        guard isWatched(pupil), !passesGate(pupil, on: day), !hasCardAtHome(pupil, on: day),
            let schoolClass = classes(of: pupil, on: day, at: Moment(day, 8)).first
        else { return [] }
        let shifts: [Int] = (plan.shift(of: schoolClass, on: day)...2).filter { shift in
            let isGateWorking: Bool = DayPlan.pupils.contains { hasEntered($0, on: day, by: Self.firstBell(of: shift, on: day)) }
            return isGateWorking && known(schoolClass, on: day, at: Self.firstBell(of: shift, on: day)).isOrdinary
        }
        let stays: Bool = shifts.contains(2) && known(schoolClass, on: day, at: Self.afterWeek).isOrdinary
        return shifts.map { .alarm(pupil: pupil, day: day, inShift: $0) } + (stays ? [.alarmAfterWeek(pupil: pupil, day: day)] : [])
    }

    private func home(of pupil: Int, on day: Int) -> [Fact] {
        let evening: Moment = Self.evening(of: day)
        let own: [Int] = classes(of: pupil, on: day, at: evening)
        let starts: [Int] = own.flatMap { hours(of: pupil, in: $0, on: day, at: evening) }.map(\.minutes.lowerBound)
        // The home page has a leaver's last day only if something shows that he was at school.
        guard listed(pupil, on: day, at: evening) != nil || passesGate(pupil, on: day) else { return [] }
        return own.isEmpty ? [] : [.home(pupil: pupil, day: day, lessons: starts)]
    }

    private func letter(of pupil: Int, on day: Int) -> [Fact] {
        let evening: Moment = Self.evening(of: day)
        let own: [Int] = classes(of: pupil, on: day, at: evening)
        guard let schoolClass = own.first else { return [] }
        let today: Known = known(schoolClass, on: day, at: evening)
        // Nobody is told that he may stay away from lessons that are all cancelled.
        let home: DayPlan.Kind? = today.kind == .mayStayHome && today.held.isEmpty ? nil : today.kind
        let missed: Int = takesPart(pupil, on: day) ? 0 : recorded(schoolClass, on: day).count
        let lessons: Int = own.flatMap { hours(of: pupil, in: $0, on: day, at: evening) }.count
        let isGateWorking: Bool = DayPlan.pupils.contains { passesGate($0, on: day) }
        let isUnseen: Bool = lessons > 0 && isGateWorking && isWatched(pupil) && !hasCardAtHome(pupil, on: day)
        let ordinary: Status = isUnseen ? .noEntry : missed > 0 ? .missed(missed) : .lessons(lessons)
        let status: Status = passesGate(pupil, on: day) ? .passedGate : home.map { .atHome($0) } ?? ordinary
        let warnings: [Fact] = DayPlan.days.filter { $0 > day }.compactMap { later in
            let period = listed(pupil, on: later, at: evening).flatMap { known($0, on: later, at: evening).period }
            guard let period, period.kind != .holidays else { return nil }
            return .letterWarns(pupil: pupil, day: day, of: period.name)
        }
        // Topics are listed by subject, and two classes have the same subjects.
        return warnings + [.letter(pupil: pupil, day: day, status, topics: recorded(schoolClass, on: day).count)]
    }

    /// Returns a pupil's diary and his lines of the attendance reports. A recorded lesson stays held under a period that is entered late.
    private func register(of pupil: Int) -> [Fact] {
        var facts: [Fact] = []
        var due: [Int: Int] = [:]
        var missed: [Int: Int] = [:]
        for day in DayPlan.days {
            let own: [Int] = classes(of: pupil, on: day, at: Self.afterWeek).filter { plan.isInTimetable($0, on: day) }
            var lessons: [Lesson] = []
            for schoolClass in own {
                let last: Known = known(schoolClass, on: day, at: Self.afterWeek)
                let held: [Int] = recorded(schoolClass, on: day)
                // Nobody records the subgroups' lessons.
                let divided: [Int] = dividedLessons(of: pupil, in: schoolClass, on: day)
                let away: Presence = last.kind == nil || last.kind == .remote ? .absent : .excused
                let presence: Presence = takesPart(pupil, on: day) ? .present : away
                lessons += DayPlan.lessons.map { held.contains($0) ? .held(presence, bySubstitute: last.hasSubstitute) : .cancelled }
                lessons += divided.map { _ in .held(.present, bySubstitute: false) }
                // A class's report counts the days on which the school had him on its lists.
                if listed(pupil, on: day, at: Self.afterWeek) != nil { due[schoolClass, default: 0] += held.count + divided.count }
                guard presence != .present, !held.isEmpty else { continue }
                missed[schoolClass, default: 0] += held.count
                facts.append(.missed(pupil: pupil, day: day, lessons: held.count, excused: presence == .excused ? held.count : 0))
            }
            guard let kind = own.first.map({ known($0, on: day, at: Self.afterWeek).kind }) else { continue }
            facts.append(.diary(pupil: pupil, day: day, kind == .holidays ? [] : lessons, atHome: kind))
        }
        for (schoolClass, count) in due where count > 0 {
            let share: Double = Double(count - missed[schoolClass, default: 0]) * 10000 / Double(count)
            facts.append(.attended(pupil: pupil, schoolClass: schoolClass, share: Int(share.rounded())))
        }
        return facts
    }
}
