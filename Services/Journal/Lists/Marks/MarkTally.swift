import Directory
import Foundation
import Kernel
import Lists
import Tables

/// What becomes of a file's cells, for its preview and its result.
struct MarkTally {
    private struct Line {
        let name: String
        let schoolClass: String
        let subject: String
        var texts: [String] = []
    }

    var marks: Int = 0
    var absences: Int = 0
    var results: Int = 0
    /// Marks, signs and results that stand in the gradebook already.
    var known: Int = 0
    var account: CellAccount
    /// One sentence for each class and subject that has days without a lesson.
    var missing: [Sentence] = []
    private var lines: [Line] = []
    private var places: [String: Int] = [:]

    init(_ account: CellAccount) { self.account = account }

    /// Adds something new to the preview's line of its pupil, class and subject.
    mutating func show(_ text: String, of entry: MarkEntry, in schoolClass: String) {
        let key: String = "\(entry.pupil.id) \(schoolClass) \(entry.subject)"
        let place: Int = places[key] ?? lines.count
        if place == lines.count {
            lines.append(Line(name: entry.name, schoolClass: schoolClass, subject: entry.subject))
        }
        places[key] = place
        lines[place].texts.append(text)
    }

    func outcome(bad: [ListOutcome.BadRow]) -> ListOutcome {
        let counts: [ListOutcome.Count] = [
            .init("new marks", marks), .init("new absences", absences), .init("new results", results),
            .init("in the gradebook already", known),
        ]
        let stored: [ListOutcome.Stored] = lines.map {
            ListOutcome.Stored([
                ("Pupil", $0.name), ("Class", $0.schoolClass), ("Subject", $0.subject),
                ("Marks", $0.texts.joined(separator: "; ")),
            ])
        }
        return ListOutcome(
            counts.filter { $0.value > 0 }, isNews: marks + absences + results > 0, bad: bad, remarks: missing,
            account: account, stored: stored)
    }
}
