import Events
import Kernel
import Web

/// The week in a letter, as a table, because mail programs draw no SVG: above each day its marks and what was missed, below it its name.
struct LetterWeek {
    struct OneDay: Equatable {
        let day: Day
        var marks: [String] = []
        /// Whether a passage, a mark or a late arrival shows that the child was at school.
        var isThere = false
        /// Whether a lesson was missed.
        var isMissed = false
    }

    let days: [OneDay]
    let accent: Accent
    let language: Language

    /// - Parameter told: what the letter tells of, oldest first.
    init(_ told: [Notice], until last: Day, accent: Accent, language: Language) {
        (self.accent, self.language) = (accent, language)
        let all = Dictionary(grouping: told.filter { !$0.isEnded }, by: \.day)
        let week = ((last - 6)...last).map { day -> OneDay in
            let own = all[day] ?? []
            return OneDay(
                day: day, marks: own.compactMap(\.mark?.value),
                isThere: own.contains { [.entered, .left, .mark, .late].contains($0.kind) },
                isMissed: own.contains { $0.kind == .absence && $0.attendance != nil })
        }
        // Nobody misses a Sunday on which nothing was.
        days = week.filter { $0.day.weekday != 7 || $0.isThere || $0.isMissed }
    }

    private static let names: [Language: [String]] = [
        .russian: ["пн", "вт", "ср", "чт", "пт", "сб", "вс"], .english: ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"],
    ]
    private static let sans = "font-family:'PT Sans','Segoe UI',Roboto,Arial,sans-serif"
    private static let serif = "font-family:'PT Serif',Georgia,'Times New Roman',serif"

    /// As a gradebook writes it.
    private var missed: String { language == .russian ? "н" : "abs" }

    var html: String {
        let open =
            #"<table role="presentation" width="100%" cellpadding="0" cellspacing="0" border="0" style="table-layout:fixed;width:100%">"#
        let above = row("\(Self.serif);font-size:18px;line-height:24px;font-weight:bold;color:#16233d", "z-1", marks(of:))
        let course = row("height:12px;line-height:12px;font-size:1px;padding:0 2px", "", bar(of:))
        let below = row("\(Self.sans);font-size:13px;line-height:20px;color:#4d5568", "z-2", name(of:))
        return "\(open)\(above)\(course)\(below)</table>"
    }

    private func row(_ style: String, _ kind: String, _ cell: (OneDay) -> String) -> String {
        let width = 100 / max(1, days.count)
        let cells = days.map { one -> String in
            #"<td width="\#(width)%" align="center" valign="bottom" class="\#(kind)" style="\#(style)">\#(cell(one))</td>"#
        }
        return "<tr>\(cells.joined())</tr>"
    }

    private func name(of one: OneDay) -> String { "\(Self.names[language]?[one.day.weekday - 1] ?? "") \(one.day.day)" }

    private func marks(of one: OneDay) -> String {
        func alarm(_ text: String) -> String { #"<span class="z-alarm" style="color:#a02c1a">\#(text)</span>"# }
        let marks = one.marks.map { MarkValue.hasFailing($0) ? alarm($0.htmlEscaped) : $0.htmlEscaped }
        return (marks + (one.isMissed ? [alarm(missed)] : [])).joined(separator: " ")
    }

    private func bar(of one: OneDay) -> String {
        let (kind, colour, height) =
            one.isThere
            ? ("z-b-\(accent.rawValue)", LetterLine.ink(of: accent), 12)
            : one.isMissed ? ("z-missed", "#a02c1a", 2) : ("z-line", "#ddd3bf", 2)
        let style = "height:\(height)px;line-height:\(height)px;font-size:1px;background:\(colour)"
        return #"<div class="\#(kind)" style="\#(style)">&nbsp;</div>"#
    }
}
