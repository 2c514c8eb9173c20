import Directory
import Foundation
import Kernel
import Lists
import Tables

/// What becomes of a file's cells, for its preview and its result.
struct MarkTally {
    /// What is new in one day or period.
    private struct Cell {
        let title: String
        var values: [String]

        /// It is never broken between two lines.
        var text: String { (["\(title):"] + values).joined(separator: "\u{A0}") }
    }

    private struct Line {
        let name: String
        let schoolClass: String
        let subject: String
        var cells: [Cell] = []
    }

    var marks = 0
    var absences = 0
    var results = 0
    /// Marks, signs and results that stand in the gradebook already.
    var known = 0
    /// The account of single cells.
    var account = CellAccount()
    /// The periods that have not ended, so that their results are news.
    var openPeriods: Set<String> = []
    /// One sentence for each class and subject that has days without a lesson.
    var missing: [Sentence] = []
    private var lines: [Line] = []
    private var places: [String: Int] = [:]

    /// Adds something new to the preview's line of its pupil, class and subject.
    mutating func show(_ value: String, under title: String, of entry: MarkEntry, in schoolClass: String) {
        let key = "\(entry.pupil.id) \(schoolClass) \(entry.subject)"
        let place: Int = places[key] ?? lines.count
        if place == lines.count {
            lines.append(Line(name: entry.name, schoolClass: schoolClass, subject: entry.subject))
        }
        places[key] = place
        if let index = lines[place].cells.lastIndex(where: { $0.title == title }) {
            lines[place].cells[index].values.append(value)
        } else {
            lines[place].cells.append(Cell(title: title, values: [value]))
        }
    }

    /// Returns the whole account. A page folds all but its first lines, so news and lost marks come first.
    private func account(with file: CellAccount) -> CellAccount {
        var all = CellAccount()
        for period in openPeriods.sorted() {
            all.guess(Sentence("«%@» has not ended: its results are dated today, and families are told.", period))
        }
        for guess in file.guesses { all.guess(guess) }
        all.add(account)
        all.add(file)
        return all
    }

    func outcome(of matched: MatchedMarks) -> ListOutcome {
        let counts: [ListOutcome.Count] = [
            .init("new marks", marks), .init("new absences", absences), .init("new results", results),
            .init("in the gradebook already", known),
        ]
        let stored: [ListOutcome.Stored] = lines.map {
            ListOutcome.Stored([
                ("Pupil", $0.name), ("Class", $0.schoolClass), ("Subject", $0.subject),
                ("Marks", $0.cells.map(\.text).joined(separator: "; ")),
            ])
        }
        return ListOutcome(
            counts.filter { $0.value > 0 }, isNews: marks + absences + results > 0, bad: matched.bad,
            remarks: missing, account: account(with: matched.account), stored: stored)
    }
}
