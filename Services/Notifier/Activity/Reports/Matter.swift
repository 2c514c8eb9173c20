import Foundation
import Kernel

/// One thing to tell about a child: all that one cause has produced, in one line of the reader's language.
struct Matter: Sendable, Equatable {
    enum Rank: Sendable, CaseIterable {
        /// The parent must answer or do something.
        case asked
        case unusual, coming, rest
    }

    /// The kinds of matter, the weightiest first.
    enum Weight: Int, Sendable, Comparable, CaseIterable {
        case failingResult, unexplainedAbsence, lackOfMoney, answer, failingTerm, confirmation
        case result, mismatch, remark
        /// Of no matter: where the marks stand among the headlines when several of them are failing.
        case failingMarks
        case praise, calendar, changedLesson, plannedChange, lowMoney, canteen, place, nextDay, work
        case excusedAbsence, lateness, mark, other, passage, payment

        var rank: Rank {
            if [.calendar, .plannedChange, .nextDay, .work].contains(self) { return .coming }
            return self <= .confirmation ? .asked : self <= .place ? .unusual : .rest
        }

        /// Whether it happens every day, so that a letter sums it up instead of listing it.
        var isRoutine: Bool { self >= .passage }

        static func < (one: Weight, other: Weight) -> Bool { one.rawValue < other.rawValue }
    }

    struct Link: Sendable, Equatable {
        let title: String
        /// The link's path in the portal.
        let path: String
    }

    let weight: Weight
    /// A few words to follow the child's name and a colon; nil for what is too far ahead to lead, and for a mark that was retaken.
    ///
    /// It never quotes a teacher, because a locked telephone shows subjects (JR-15).
    var headline: String?
    var line: String
    /// The mark or the sum that stands beside the line.
    var value: String?
    /// Its reason, or what follows from it.
    var note: String?
    /// What the lesson was about.
    var topic: String?
    var link: Link?
    /// What it is made of, oldest first; none for a state or a plan.
    var notices: [Notice] = []
    /// The first day of planned days at home, holidays or other bells.
    var begins: Day?
    /// The day of any other plan.
    var day: Day?
    /// The subject of a planned test, or of the one lesson that is cancelled.
    var subject: String?
    /// The planned days at home or holidays that it tells.
    var homeDays: HomeDays?
    /// A second link, to the payment that the first one needs.
    var topUp: Link?
    /// Whether it asks nothing of this reader whatever its weight, because it is too old or not his to answer.
    var isMereNews: Bool = false
    /// Whether its headline is the sentence of a `TripStory`, whose subject is the child.
    var isOfTrip: Bool = false

    /// The weight that decides in which part of a digest it is listed.
    var listedWeight: Weight { isMereNews && weight.rank == .asked ? .mismatch : weight }

    /// Its notice, if it has no other.
    var only: Notice? { notices.count == 1 ? notices.first : nil }

    /// The line with its value, for a place without columns. A correction names its mark itself.
    var text: String { value.flatMap { only?.mark?.previousValue == nil ? "\(line): \($0)" : nil } ?? line }
}
