import Foundation

/// The rules about a lesson's own place: its bell, room, pin and tie.
struct LessonRules {
    let index: WeekIndex
    let placement: WeekPlacement

    func findings(of lessons: [Int]) -> [WeekFinding] {
        let placed: [Int] = lessons.filter { placement[$0] != nil && index[$0].tie != nil }
        let apart: [[Int]] = Dictionary(grouping: placed) { index[$0].tie }.values.filter { Set($0.map { placement[$0]?.hour }).count > 1 }
        return lessons.flatMap(findings(ofLesson:)) + apart.map { index.finding(.tieBroken, $0, at: placement[$0[0]]?.hour) }
    }

    private func findings(ofLesson id: Int) -> [WeekFinding] {
        guard let place = placement[id] else { return [index.finding(.unplaced, [id], at: nil)] }
        let lesson: SchoolWeek.Lesson = index[id]
        var found: [WeekFinding] = []
        if let pin = lesson.pinned, pin.hour != place.hour || !pin.rooms.allSatisfy(place.rooms.contains) {
            found.append(index.finding(.pinMoved, [id], at: pin.hour))
        }
        let allowed: [String] = lesson.roomChoices + (lesson.pinned?.rooms ?? [])
        if !lesson.roomChoices.isEmpty, !place.rooms.contains(where: allowed.contains) {
            found.append(index.finding(.wrongRoom, [id], at: place.hour))
        }
        for sitting in index.sittings(of: id, at: place) {
            guard let span = sitting.span, index.ringsForAll(sitting) else {
                found.append(index.finding(.noBell, [id], at: sitting.hour))
                continue
            }
            if lesson.counts, span.starts < index.week.norms.earliestStart || span.ends > index.week.norms.latestEnd {
                found.append(index.finding(.outsideSchoolHours, [id], at: nil))
            }
        }
        return found
    }
}

extension WeekIndex {
    /// Whether every class of a lesson has its hour, and at about the same time.
    func ringsForAll(_ sitting: Sitting) -> Bool {
        guard let span = sitting.span else { return false }
        return self[sitting.lesson].classes.dropFirst().allSatisfy { classes[$0]?.span(of: sitting.hour)?.overlaps(span) == true }
    }
}
