import Kernel
import Web

/// What a school calls its grading periods, as the name of a term shows it.
package enum PeriodWord: String, Sendable {
    case quarter = "четверть"
    case trimester = "триместр"
    case halfYear = "полугодие"
    case module = "модуль"
    case semester = "семестр"
    /// The neutral word, for a name that has none of the others.
    case period = "период"

    init(ofTerm name: String?) {
        let words: [Substring] = (name ?? "").lowercased().split { !$0.isLetter }
        self = words.lazy.compactMap { PeriodWord(rawValue: String($0)) }.first ?? .period
    }

    /// Returns the word as the subject of a sentence: «четверть».
    func nominative(_ visit: Visit) -> String {
        switch self {
        case .quarter: visit.tr("quarter")
        case .trimester: visit.tr("trimester")
        case .halfYear: visit.tr("half-year")
        case .module: visit.tr("module")
        case .semester: visit.tr("semester")
        case .period: visit.tr("term")
        }
    }

    /// Returns the word as it follows a noun: «уроки четверти».
    func genitive(_ visit: Visit) -> String {
        switch self {
        case .quarter: visit.tr("of this quarter")
        case .trimester: visit.tr("of this trimester")
        case .halfYear: visit.tr("of this half-year")
        case .module: visit.tr("of this module")
        case .semester: visit.tr("of this semester")
        case .period: visit.tr("of this term")
        }
    }

    /// Returns the word as a title: «Четверть».
    package func title(_ visit: Visit) -> String {
        let word: String = nominative(visit)
        return word.prefix(1).uppercased() + word.dropFirst()
    }

    /// Returns the title of a child's statistics: «Как идёт четверть».
    func progressTitle(_ visit: Visit) -> String { visit.tr("How the %@ is going", nominative(visit)) }
}

extension SchoolCalendar {
    /// Returns the word for the term that a grade is in on a day; in holidays, for the one that ended last.
    package func periodWord(on day: Day, grade: Int?) -> PeriodWord {
        let own: [Term] = terms(of: grade)
        return PeriodWord(ofTerm: (own.last { $0.starts <= day } ?? own.first)?.name)
    }
}
