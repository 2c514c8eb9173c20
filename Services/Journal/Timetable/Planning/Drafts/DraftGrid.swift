import Foundation
import Kernel
import Web

/// The week of a class or a teacher in a draft, for the partial `planning/draft-grid`. For a chosen lesson it shows where that can go.
struct DraftGrid: Encodable, Sendable {
    struct Lesson: Encodable, Sendable {
        let id: String
        let subject: String
        let detail: String
        /// Where it is moved or pinned; nil for a lesson outside the curriculum.
        let link: String?
        let isPinned: Bool
        let isMoved: Bool
        let isChosen: Bool
        /// Why it cannot be held at this hour.
        let clash: String?
    }

    /// What moving the chosen lesson to an hour would do.
    struct Target: Encodable, Sendable {
        let hour: String
        /// The hour in words, for those who hear the page.
        let name: String
        /// The button's label; nil if the hour is not free.
        let button: String?
        /// Why the hour is not free, or else what the move would break.
        let drawback: String?
    }

    struct Cell: Encodable, Sendable {
        let lessons: [Lesson]
        let target: Target?
    }

    struct Row: Encodable, Sendable {
        let number: Int
        /// The name of the shift that begins with this row, where a teacher has several.
        let shift: String?
        let cells: [Cell]
    }

    /// A row's position.
    private struct Line: Hashable {
        let shift: Int
        let number: Int
    }

    let days: [String]
    let columns: Int
    let rows: [Row]

    init(of owner: UUID, chosen: Int?, _ words: DraftWords) {
        let sheet: DraftWeek = words.sheet
        let home: SchoolWeek.SchoolClass? = sheet.week.schoolClass(owner)
        func line(_ lesson: Int, _ weekday: Int, _ number: Int) -> Line {
            let day: SchoolWeek.StudyDay? = sheet.week.lessons[lesson].classes.first.flatMap(sheet.week.schoolClass)?.day(weekday)
            return Line(shift: home == nil ? day?.shift ?? 1 : 1, number: number)
        }
        var lessons: [Line: [Int: [Lesson]]] = [:]
        for index in sheet.lessons(of: owner) {
            guard let hour = sheet.placement[index]?.hour else { continue }
            for step in 0..<sheet.week.lessons[index].length {
                lessons[line(index, hour.weekday, hour.number + step), default: [:]][hour.weekday, default: []]
                    .append(words.lesson(index, shownFor: owner, isChosen: index == chosen))
            }
        }
        var targets: [Line: [Int: Target]] = [:]
        if let chosen {
            for move in sheet.problem.moves(of: chosen, in: sheet.placement) {
                targets[line(chosen, move.hour.weekday, move.hour.number), default: [:]][move.hour.weekday] = words.target(move)
            }
        }
        let usual: [Int] = home?.days.map(\.weekday) ?? Array(1...5)
        let weekdays: [Int] = Set(usual).union(lessons.values.flatMap(\.keys)).union(targets.values.flatMap(\.keys)).sorted()
        let shifts: [Int: [Line]] = Dictionary(grouping: Set(lessons.keys).union(targets.keys), by: \.shift)
        days = weekdays.map { words.visit.format.weekday(number: $0) }
        columns = weekdays.count + 1
        rows = shifts.sorted { $0.key < $1.key }.flatMap { shift, lines -> [Row] in
            let first: Int = lines.map(\.number).reduce(1, min)
            return (first...lines.map(\.number).reduce(1, max)).map { number in
                let line: Line = Line(shift: shift, number: number)
                return Row(
                    number: number, shift: number == first && (shifts.count > 1 || shift > 1) ? words.visit.tr("Shift %@", shift) : nil,
                    cells: weekdays.map { Cell(lessons: lessons[line]?[$0] ?? [], target: targets[line]?[$0]) })
            }
        }
    }
}
