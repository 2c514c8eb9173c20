import Foundation

/// The rules of a family's round of meetings: no two at once, and time to walk between teachers (PO-5, PO-6).
struct MeetingPlanner: Sendable {
    /// A meeting that a family wants, with the slots that it could have.
    struct Wish: Sendable {
        let teacher: UUID
        /// In the order of time.
        let slots: [Range<Date>]
    }

    /// The most wishes of one proposal: the search doubles with each.
    static let maximumWishes = 12

    let walk: TimeInterval

    /// Divides some hours into slots; a shorter rest at the end is left out.
    static func slots(from start: Date, until end: Date, minutes: Int) -> [Range<Date>] {
        let length = TimeInterval(minutes * 60)
        return (0..<max(0, Int(end.timeIntervalSince(start) / length))).map { index in
            let begins: Date = start + length * TimeInterval(index)
            return begins..<begins + length
        }
    }

    /// Whether a family can be at both meetings.
    func allows(_ one: Range<Date>, with teacher: UUID, beside other: Range<Date>, with otherTeacher: UUID) -> Bool {
        let gap: TimeInterval = gap(teacher, otherTeacher)
        return one.upperBound + gap <= other.lowerBound || other.upperBound + gap <= one.lowerBound
    }

    /// Returns a slot for each wish, or nil where none fits.
    ///
    /// The round has as many meetings as any could, and ends as early as such a round can.
    func propose(_ wishes: [Wish]) -> [Range<Date>?] {
        var round: [Range<Date>?] = wishes.map { _ in nil }
        var next: (wish: Int, slot: Range<Date>)?
        // From the last meeting back, each as late as the next one allows, so that the family does not stand waiting.
        for (wish, earliest) in bestOrder(wishes) {
            var slot: Range<Date> = earliest
            if let next {
                let end: Date = next.slot.lowerBound - gap(wishes[wish].teacher, wishes[next.wish].teacher)
                slot = wishes[wish].slots.last { $0.upperBound <= end } ?? earliest
            }
            round[wish] = slot
            next = (wish, slot)
        }
        return round
    }

    /// Nobody walks between two meetings with one teacher, as about two siblings.
    private func gap(_ teacher: UUID, _ other: UUID) -> TimeInterval { teacher == other ? 0 : walk }

    /// The end of a round: its last meeting, and the place in the search's table of the round without that one.
    private struct Step {
        let slot: Range<Date>
        let before: Int?
    }

    /// Returns the meetings of the best round, the last one first.
    ///
    /// For every set of wishes (the bits of a number) and every last one of them, the table keeps the earliest end.
    private func bestOrder(_ wishes: [Wish]) -> [(wish: Int, slot: Range<Date>)] {
        let count: Int = wishes.count
        var table: [Step?] = Array(repeating: nil, count: count << count)
        for (index, wish) in wishes.enumerated() {
            table[(1 << index) * count + index] = wish.slots.first.map { Step(slot: $0, before: nil) }
        }
        var best: Int?
        var most = 0
        var soonest: Date = .distantFuture
        for place in table.indices {
            guard let end = table[place]?.slot.upperBound else { continue }
            let met: Int = place / count
            if met.nonzeroBitCount > most || met.nonzeroBitCount == most && end <= soonest {
                best = place
                most = met.nonzeroBitCount
                soonest = end
            }
            for (index, wish) in wishes.enumerated() where met & (1 << index) == 0 {
                let arrival: Date = end + gap(wishes[place % count].teacher, wish.teacher)
                guard let slot = wish.slots.first(where: { $0.lowerBound >= arrival }) else { continue }
                let longer: Int = (met | 1 << index) * count + index
                if slot.upperBound <= table[longer]?.slot.upperBound ?? .distantFuture {
                    table[longer] = Step(slot: slot, before: place)
                }
            }
        }
        var order: [(wish: Int, slot: Range<Date>)] = []
        while let place = best, let step = table[place] {
            order.append((place % count, step.slot))
            best = step.before
        }
        return order
    }
}
