import Foundation
import Kernel

/// Marks of lessons.
extension MatterSorter {
    /// The end of a retake's title, by which alone Journal's event tells a retake from a first attempt.
    private static let retakeWord: String = "пересдача"

    /// One work of one lesson, with all its parts and attempts.
    private struct Work: Hashable {
        let day: Day
        let lessonNumber: Int?
        let subject: String?
        let title: String
    }

    /// Returns one matter for each mark, in the order of days. An attempt that was retaken keeps its line, but has no headline.
    mutating func takeMarks() -> [Matter] {
        let marks: [Notice] = take { $0.mark != nil }.sorted { $0.day < $1.day }
        let retaken: Set<UUID> = Set(split(marks, by: Self.work(of:)).flatMap(Self.retaken(among:)))
        return marks.map { (notice: Notice) -> Matter in
            var one: Matter = matter(notice)
            if retaken.contains(notice.id) { one.headline = nil }
            return one
        }
    }

    static func isRetake(_ notice: Notice) -> Bool {
        let title: String = notice.mark?.work ?? ""
        return title == retakeWord || title.hasSuffix(", \(retakeWord)")
    }

    private static func work(of notice: Notice) -> Work {
        let whole: String = notice.mark?.work ?? ""
        let title: String = isRetake(notice) ? String(whole.dropLast(", \(retakeWord)".count)) : whole
        return Work(day: notice.day, lessonNumber: notice.mark?.lessonNumber, subject: notice.mark?.subject, title: title)
    }

    /// Returns the marks of one work that its retakes replace, one for each.
    ///
    /// The event does not say which part of a work was retaken, so a failing mark is taken first, and then the earliest and lowest.
    private static func retaken(among attempts: [Notice]) -> [UUID] {
        func order(_ notice: Notice) -> (Int, Int, Date, String) {
            let value: String = notice.mark?.value ?? ""
            return (MarkValue.hasFailing(value) ? 0 : 1, isRetake(notice) ? 1 : 0, notice.at, value)
        }
        let retakes: [Notice] = attempts.filter(isRetake)
        let newest: Notice? = retakes.max { (one: Notice, other: Notice) -> Bool in
            one.at == other.at ? order(one) < order(other) : one.at < other.at
        }
        let earlier: [Notice] = attempts.filter { $0.id != newest?.id }.sorted { order($0) < order($1) }
        return earlier.prefix(retakes.count).map(\.id)
    }
}
