import Events
import Foundation
import Kernel
import Web

extension ChildDay {
    /// For how long a trip that the family has declined stays in the child's first lines.
    private static let refusalLifetime: TimeInterval = 3 * 86_400

    /// Returns the child's first lines on the home page beside his remark and homework: declined trips, two events and the marks.
    func newsInShort(_ report: ChildReport, _ words: Words) -> [String] {
        let declined: [TripStory.Told] = toldTrips(words).filter { isToday && $0.story.isRefused }
        let trips: [String] = declined.filter { $0.story.answeredAt > now - Self.refusalLifetime }.map(\.sentence)
        let isUnexplained: Bool = report.matters.contains { $0.weight == .unexplainedAbsence }
        let events: [String] = report.matters.compactMap { matter in
            // «Впереди» tells of a coming move.
            if case .transfer(.confirmed, _, _)? = matter.only?.facts { return nil }
            switch matter.weight {
            case .remark, .mark, .lowMoney, .other, .passage, .payment: return nil
            case .excusedAbsence:
                return isExcused || isUnexplained ? nil : matter.headline.map { "\($0) \(words.tr("for a valid reason"))" }
            default: return matter.headline
            }
        }
        let marks: [String] = [report.marksInShort].compactMap(\.self).map { report.countsMarks ? $0 : words.tr("Marks: %@", $0) }
        return (trips + events.withoutRepeats.prefix(2) + marks).map(\.asSentence)
    }
}
