import Events
import Foundation
import Kernel
import Web

/// Lists, counts and periods as they stand inside a sentence.
extension Words {
    /// `a, b и c`.
    func list(_ parts: [String]) -> String {
        guard let last = parts.last, parts.count > 1 else { return parts.joined() }
        return parts.dropLast().joined(separator: ", ") + " " + tr("and") + " " + last
    }

    /// «вчера», «в среду», «11 января». A weekday without a date is always one of the coming six days.
    func when(_ day: Day, seenFrom today: Day) -> String {
        switch today.days(until: day) {
        case -1: return tr("yesterday")
        case 0: return tr("today")
        case 1: return tr("tomorrow")
        case 2...6:
            let names = [
                tr("on Monday"), tr("on Tuesday"), tr("on Wednesday"), tr("on Thursday"), tr("on Friday"), tr("on Saturday"),
                tr("on Sunday"),
            ]
            return names[day.weekday - 1]
        default: return format.date(day)
        }
    }

    /// «16–18 ноября» for days in a row, else «16 и 19 ноября».
    func dates(_ days: [Day]) -> String {
        guard let first = days.first, let last = days.last, days.count > 1, first + (days.count - 1) == last else {
            let isOneMonth: Bool = Set(days.map(\.month)).count == 1
            return list(days.map { isOneMonth && $0 != days.last ? "\($0.day)" : format.date($0) })
        }
        return format.days(first, last)
    }

    /// Returns one subject's name or a count of subjects, worded to follow «по» without declining the name.
    func named(subjects: [String]) -> String {
        subjects.count == 1 ? tr("the subject «%@»", subjects[0]) : trn(subjects.count, "%d subject", "%d subjects")
    }

    /// «5 оценок (3 двойки и 2 пятёрки)», the failing ones first; «4 пятёрки» where there are no others.
    func tally(of marks: [String]) -> String {
        let values: [String] = marks.map { MarkValue.plain($0) }
        let order: [String] = values.contains("2") ? ["2", "3", "4", "5"] : ["5", "4", "3"]
        let among: [String] = order.filter { values.contains($0) }.map { value in
            let count: Int = values.count { $0 == value }
            return switch value {
            case "2": trn(count, "%d two", "%d twos")
            case "3": trn(count, "%d three", "%d threes")
            case "4": trn(count, "%d four", "%d fours")
            default: trn(count, "%d five", "%d fives")
            }
        }
        let all: String = trn(marks.count, "%d mark", "%d marks")
        guard !among.isEmpty else { return all }
        guard values.allSatisfy({ order.contains($0) }) else { return tr("%@, among them %@", all, list(among)) }
        return among.count == 1 ? among[0] : "\(all) (\(list(among)))"
    }

    /// Returns the word for a mark that the gradebook abbreviates, and any other mark as it is.
    func spelledOut(mark value: String) -> String {
        switch value {
        case "зач": tr("pass")
        case "незач": tr("fail")
        case "обр": tr("exemplary")
        case "уд": tr("satisfactory")
        case "неуд": tr("unsatisfactory")
        case "осв": tr("exempt")
        case "н/а": tr("not assessed")
        default: value
        }
    }

    /// Whether a result's title names a quarter or the like, and not the year or an exam.
    func isPartOfYear(_ title: String?) -> Bool {
        ["четверть", "полугодие", "триместр", "модуль", "семестр"].contains { title?.lowercased().contains($0) == true }
    }

    /// «за 2-ю четверть», «за год»; a title that cannot be declined stands in brackets.
    func forPeriod(_ title: String?) -> String {
        guard let title else { return tr("for the period") }
        if title.lowercased() == "год" { return tr("for the year") }
        guard isPartOfYear(title) else { return "(\(subjectInSentence(title)))" }
        guard language == .russian else { return "for \(format.term(title))" }
        let endings: [(String, String)] = [("-я ", "-ю "), ("ая ", "ую "), ("ья ", "ью ")]
        let declined: String = endings.reduce(subjectInSentence(format.term(title))) { $0.replacing($1.0, with: $1.1) }
        return "за \(declined)"
    }
}

extension String {
    /// With a capital first letter.
    var asSentence: String { prefix(1).uppercased() + dropFirst() }

    /// Cut between words, where it has several.
    func shortened(to limit: Int) -> String {
        guard count > limit else { return self }
        let head: Substring = prefix(limit - 1)
        return head[..<(head.lastIndex(of: " ") ?? head.endIndex)] + "…"
    }
}
