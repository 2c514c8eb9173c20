import Web

/// The part of a school year that a result is for: a period, the year, the examination or the final mark.
package enum ResultPart: Sendable, Hashable, Comparable {
    /// A period by its number, counted from 1.
    case period(Int)
    case year
    case exam
    case final

    init?(_ key: String) {
        switch key {
        case "year": self = .year
        case "exam": self = .exam
        case "final": self = .final
        default:
            guard let number = Int(key), (1...9).contains(number) else { return nil }
            self = .period(number)
        }
    }

    /// The part as a string for the database, events and addresses.
    var key: String {
        switch self {
        case .period(let number): "\(number)"
        case .year: "year"
        case .exam: "exam"
        case .final: "final"
        }
    }

    /// Whether only the school's heads enter this result, from an examination's protocol.
    var isForHeads: Bool { self == .exam || self == .final }
}

/// Which part of which school year a page shows.
struct ResultPartInputs: Inputs {
    let year = Input.whole("year", in: 2000...2100)
    let part = ResultPartInputs.key("part")

    static func key(_ name: String) -> Input<ResultPart> {
        Input.line(name, maximumLength: 5).converted(.tr("Choose one."), read: { ResultPart($0) }, written: \.key)
    }
}

/// The parts of one school year for which a grade gets results.
struct ResultParts: Sendable {
    /// The grade's periods in the year; empty for a year whose terms the school has not entered.
    let periods: [StudyPeriods.Period]
    let year: StudyPeriods.Period
    let all: [ResultPart]

    /// After which grades there are an examination and a final mark.
    static let gradesWithExam: Set = [9, 11]

    init(_ periods: StudyPeriods, year: Int, grade: Int) {
        self.periods = periods.all.filter { $0.year == year && !$0.isYear }
        self.year = periods.all.first { $0.year == year && $0.isYear } ?? periods.year(of: periods.all[0])
        let parts: [ResultPart] = self.periods.map { .period($0.number) }
        all = parts + (Self.gradesWithExam.contains(grade) ? [.year, .exam, .final] : [.year])
    }

    /// Returns the days that a part covers: its period, or else the whole year.
    func days(of part: ResultPart) -> StudyPeriods.Period {
        guard case .period(let number) = part else { return year }
        return periods.first { $0.number == number } ?? year
    }

    /// Returns a part's title: `2 четверть`, `Год`, `Экзамен`, `Итоговая`.
    func title(_ part: ResultPart, _ visit: Visit) -> String {
        switch part {
        case .period: days(of: part).title(visit)
        case .year: visit.tr("Year")
        case .exam: visit.tr("Exam")
        case .final: visit.tr("Final")
        }
    }

    /// The Russian title for events. A term has the school's own name.
    func toldTitle(_ part: ResultPart) -> String {
        switch part {
        case .period: days(of: part).name
        case .year: "год"
        case .exam: "экзамен"
        case .final: "итоговая оценка"
        }
    }
}
