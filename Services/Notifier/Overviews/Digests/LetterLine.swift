import Events
import Kernel
import Web

/// The line of the day in a letter, as rows of table cells, because mail programs draw no SVG.
///
/// Three rows over one scale from 7:00 to 19:00: the marks above their lessons, the lessons with the way around them, and below the
/// times of the doors. Labels keep their order and step aside where things crowd. Sums stand in the list below, where they have names.
struct LetterLine: Sendable, Codable, Equatable {
    struct Cell: Sendable, Codable, Equatable {
        /// In percent of the line.
        let width: String
        var text: String?
        /// The classes of `letter.css` that draw it.
        var look = ""
    }

    let marks: [Cell]
    let course: [Cell]
    let doors: [Cell]

    /// Nil for a day without lessons and doors.
    ///
    /// - Parameter unknown: when the lessons begin of which nobody has said whether the child was there.
    init?(_ line: DayLine, unknown: Set<TimeOfDay>, accent: Accent, _ words: Words) {
        guard !line.lessons.isEmpty || !line.doors.isEmpty else { return nil }
        marks = Self.row(
            line.marks.map { Label(at: $0.at, width: 2 + $0.value.count, text: $0.value, look: MarkValue.hasFailing($0.value) ? "z-alarm" : "z-1") })
        course = Self.course(line, unknown, accent)
        doors = Self.row(
            line.doors.map { door in
                Label(at: door.at, width: 12, text: door.entered ? words.tr("in at %@", door.at.text) : words.tr("out at %@", door.at.text))
            })
    }

    /// Fifty columns, two percent of the day each: labels span some of them.
    private static let columns = 50

    /// A text over a moment of the day.
    struct Label: Equatable {
        let at: TimeOfDay
        /// Columns it needs.
        let width: Int
        let text: String
        var look = ""
    }

    /// Places labels in one row: each as near to its moment as those before it allow; what finds no room is left out, because
    /// the list below the line says it too.
    static func placed(_ labels: [Label]) -> [(from: Int, label: Label)] {
        var placed: [(from: Int, label: Label)] = []
        var free = 0
        for label in labels.sorted(by: { $0.at < $1.at }) {
            let middle = Double(label.at.minutes - 420) / 720 * Double(columns)
            let from = max(free, min(columns - label.width, Int((middle - Double(label.width) / 2).rounded())))
            guard from + label.width <= columns else { continue }
            placed.append((from, label))
            free = from + label.width
        }
        return placed
    }

    private static func row(_ labels: [Label]) -> [Cell] {
        guard !labels.isEmpty else { return [] }
        var cells: [Cell] = []
        var at = 0
        for (from, label) in placed(labels) {
            if from > at { cells.append(Cell(width: "\((from - at) * 2)")) }
            cells.append(Cell(width: "\(label.width * 2)", text: label.text, look: label.look))
            at = from + label.width
        }
        if at < columns { cells.append(Cell(width: "\((columns - at) * 2)")) }
        return cells
    }

    /// The lessons; what was missed and what lies ahead look different, the way to school and back is a thin line.
    private static func course(_ line: DayLine, _ unknown: Set<TimeOfDay>, _ accent: Accent) -> [Cell] {
        var cells: [Cell] = []
        var at = 0.0
        let ink = "z-there-\(accent.rawValue)"
        func cell(upTo end: Double, _ look: String) {
            guard end > at + 0.05 else { return }
            cells.append(Cell(width: number(end - at), look: look))
            at = end
        }
        func thin(upTo end: Double) {
            // Between the first and the last door the line is the child's.
            let first = line.doors.filter(\.entered).map { percent($0.at) }.min() ?? 100
            let last = line.doors.max { $0.at < $1.at }.map { $0.entered ? percent(line.now ?? $0.at) : percent($0.at) } ?? 0
            cell(upTo: min(end, first), "z-thin z-line")
            cell(upTo: min(end, last), "z-thin \(ink)")
            cell(upTo: end, "z-thin z-line")
        }
        for lesson in line.lessons {
            let (from, to) = (percent(lesson.startsAt), percent(lesson.endsAt))
            guard from >= at - 0.05 else { continue }
            thin(upTo: from)
            switch lesson.presence {
            case .missed: cell(upTo: to, "z-thin z-gap")
            case .late(let minutes):
                cell(upTo: min(to, percent(lesson.startsAt.adding(minutes: minutes))), "z-thin z-gap")
                cell(upTo: to, "z-thick \(ink)")
            case .there:
                let isAhead = !line.isOver && line.now.map { lesson.startsAt > $0 } ?? false
                let isOpen = isAhead || unknown.contains(lesson.startsAt)
                cell(upTo: to, "z-thick " + (isOpen ? "z-line" : lesson.isClub ? "z-club-\(accent.rawValue)" : ink))
            }
        }
        thin(upTo: 100)
        return cells
    }

    private static func percent(_ time: TimeOfDay) -> Double { min(100, max(0, Double(time.minutes - 420) / 7.2)) }

    private static func number(_ value: Double) -> String {
        let hundredths = Int((value * 100).rounded())
        let (whole, rest) = hundredths.quotientAndRemainder(dividingBy: 100)
        return rest == 0 ? "\(whole)" : rest < 10 ? "\(whole).0\(rest)" : "\(whole).\(rest)"
    }
}
