import Foundation
import Kernel

/// A cell below a class: hours («3», «4+1»), those of subgroups («3/3») or of a week and a year («3/102»), and perhaps teachers.
struct HoursCell {
    /// No subject has more hours in a week, and none has as few in a year.
    static let weeklyLimit: Double = 15

    let text: String
    /// The hours of the class, or of each subgroup; empty if the cell holds no hours.
    private(set) var hours: [Double] = []
    private(set) var teachers: String = ""
    /// Whether the hours of a year were dropped.
    private(set) var hasYear: Bool = false

    /// Returns nil for a cell that is empty or holds only a dash or the mark of a footnote.
    init?(_ text: String) {
        guard !text.allSatisfy({ "-–—−_*xXхХ/ ".contains($0) }) else { return nil }
        self.text = text
        guard text.utf8.count < 2000 else { return }
        let figures: Substring = text.prefix { $0.isNumber || ",./*+ \u{A0}".contains($0) }
        var parts: [Substring] = figures.split(separator: "/")
        var rest: String = text.dropFirst(figures.count).trimmingCharacters(in: CharacterSet(charactersIn: "()\r\n "))
        if parts.count == 1, let year = Self.number(rest[...]), year > Self.weeklyLimit {
            parts.append(rest[...])
            rest = ""
        }
        var numbers: [Double] = parts.compactMap(Self.number)
        guard numbers.count == parts.count, numbers.count <= 9, !rest.contains(where: \.isNumber) else { return }
        if numbers.count == 2, let week = numbers.min(), let year = numbers.max(), year > Self.weeklyLimit, year >= week * 4 {
            numbers = [week]
            hasYear = true
        }
        hours = numbers
        teachers = CurriculumItem.halfHours("1" + rest) == nil ? rest : ""
    }

    /// Whether the cell holds more hours than a week has for one subject.
    var isBeyondWeek: Bool { hours.contains { $0 > Self.weeklyLimit } }

    /// The hours of one pupil.
    var perPupil: Double { hours.max() ?? 0 }

    /// Writes hours as people do: `3`, `0,5`.
    static func text(_ hours: Double) -> String { Int(exactly: hours).map(String.init) ?? "\(hours)".replacing(".", with: ",") }

    private static func number(_ text: Substring) -> Double? {
        let terms: [Substring] = text.split(separator: "+", omittingEmptySubsequences: false)
        let numbers: [Double] = terms.compactMap { term in
            let bare: String = term.trimmingCharacters(in: CharacterSet(charactersIn: "*, \u{A0}")).replacing(",", with: ".")
            return bare.utf8.count < 20 && bare.allSatisfy({ $0.isNumber || $0 == "." }) ? Double(bare) : nil
        }
        return numbers.count == terms.count ? numbers.reduce(0, +) : nil
    }
}
