/// Where orders put single pupils, and which lessons are theirs.
extension DayModel {
    /// Returns the order about a pupil that stands at a moment, with the day on which it was entered.
    private func order(about pupil: Int, at moment: Moment) -> (to: Int?, from: Int, entered: Int)? {
        var found: (shape: DayPlan.Shape, to: Int?, from: Int, entered: Int)?
        for step in plan.steps where step.at <= moment {
            if case .order(let shape, pupil, let home, let from) = step.act { found = (shape, home, from, step.at.day) }
            if case .cancelOrder(let shape) = step.act, shape == found?.shape { found = nil }
        }
        return found.map { ($0.to, $0.from, $0.entered) }
    }

    /// Returns the class to which a pupil really goes in the morning of a day; nil once he has gone for good.
    func attended(_ pupil: Int, on day: Int) -> Int? {
        guard let order = order(about: pupil, at: Self.afterWeek), order.entered < day else { return DayPlan.schoolClass(of: pupil) }
        return order.to
    }

    /// Returns the class whose list has a pupil on a day.
    func listed(_ pupil: Int, on day: Int, at moment: Moment) -> Int? {
        guard let order = order(about: pupil, at: moment), order.from <= day else { return DayPlan.schoolClass(of: pupil) }
        return order.to
    }

    /// Returns the classes whose lessons a pupil has on a day. The kitchen expects him in the first of them.
    func classes(of pupil: Int, on day: Int, at moment: Moment) -> [Int] {
        guard let order = order(about: pupil, at: moment), order.entered == day else {
            return listed(pupil, on: day, at: moment).map { [$0] } ?? []
        }
        let former: Int = DayPlan.schoolClass(of: pupil)
        guard order.from == day else { return hasEntered(pupil, on: day, by: moment) ? [former] : [] }
        return [former] + [order.to].compactMap(\.self).filter { plan.shift(of: $0, on: day) > plan.shift(of: former, on: day) }
    }

    func hasEntered(_ pupil: Int, on day: Int, by moment: Moment) -> Bool {
        guard passesGate(pupil, on: day), let home = attended(pupil, on: day) else { return false }
        return Moment(day, 0, Self.firstBell(of: plan.shift(of: home, on: day), on: day).minute - 20) <= moment
    }

    /// Returns the third lesson, if a pupil has it in a class on a day. A pupil in no subgroup has those of both.
    func dividedLessons(of pupil: Int, in schoolClass: Int, on day: Int) -> [Int] {
        guard let (divided, days) = plan.divided, divided == schoolClass, let group = days.firstIndex(of: day) else { return [] }
        let own: Int? = pupil == divided * 2 ? 1 : pupil == divided * 2 + 1 && plan.isEverybodyPlaced ? 0 : nil
        return group == own ?? group ? [DayPlan.dividedLesson] : []
    }

    /// Returns the minutes of a pupil's lessons in a class, and whether a note covers each.
    func hours(of pupil: Int, in schoolClass: Int, on day: Int, at moment: Moment) -> [(minutes: Range<Int>, isExcused: Bool)] {
        func starts(_ number: Int, _ home: Int) -> Int {
            Self.firstBell(of: plan.shift(of: home, on: day), on: day).minute + (number - 1) * 55
        }
        let hasNote: Bool = plan.steps.contains { if case .note(pupil, day) = $0.act { true } else { false } }
        let away: Int = hasNote ? starts(2, DayPlan.schoolClass(of: pupil)) : .max
        return (held(schoolClass, on: day, at: moment) + dividedLessons(of: pupil, in: schoolClass, on: day)).map { number in
            let begins: Int = starts(number, schoolClass)
            return (begins..<begins + 45, away < begins + 45)
        }
    }

    /// Returns whom the gate holds and whom the roll call waits for at a moment.
    func guarding(at moment: Moment) -> [Fact] {
        let (day, minute) = (moment.day, moment.minute)
        let isGateWorking: Bool = DayPlan.pupils.contains { hasEntered($0, on: day, by: moment) }
        return DayPlan.pupils.flatMap { pupil -> [Fact] in
            let isInside: Bool = hasEntered(pupil, on: day, by: moment)
            let runs: [[(minutes: Range<Int>, isExcused: Bool)]] = classes(of: pupil, on: day, at: moment)
                .filter { !isRemote($0, on: day, at: moment) }.map { hours(of: pupil, in: $0, on: day, at: moment) }
            let isHeld: Bool = runs.contains { lessons in
                guard let first = lessons.first, first.minutes.lowerBound - 60 <= minute else { return false }
                return lessons.first { minute < $0.minutes.upperBound }?.isExcused == false
            }
            let hasLessons: Bool = runs.contains { lessons in
                guard let first = lessons.first, let last = lessons.last, first.minutes.lowerBound - 15 <= minute,
                    minute < last.minutes.upperBound + 15
                else { return false }
                return !(lessons.first { minute < $0.minutes.upperBound } ?? last).isExcused
            }
            let isAwaited: Bool = isInside || hasLessons && (hasCardAtHome(pupil, on: day) || !isGateWorking || !isWatched(pupil))
            return (isInside && isHeld ? [.heldAtGate(pupil: pupil, day: day, minute: minute)] : [])
                + (isAwaited ? [.onRoll(pupil: pupil, day: day, minute: minute)] : [])
        }
    }
}
