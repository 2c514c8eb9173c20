import Kernel
import Web

/// The school year for which a curriculum or a teacher's wishes are entered. It runs from 1 July to 30 June.
struct PlanningYear: Sendable, Hashable {
    static let input: Input<Int?> = Input.whole("year", in: 2000...2198).optional

    /// The calendar year in which it begins.
    let number: Int

    init(number: Int) { self.number = number }

    init(of day: Day) { number = day.month >= 7 ? day.year : day.year - 1 }

    /// The year that a page's query asks for, or else the default one.
    init(_ visit: Visit) {
        let offered: [PlanningYear] = Self.offered(today: visit.today)
        self = offered.first { $0.number == visit.query(Self.input) } ?? offered[0]
    }

    /// The year that a form changes. A page that stood open while its year ended must not change another.
    init(changedBy visit: Visit) throws {
        self.init(visit)
        if let asked = visit.query(Self.input), asked != number { throw Problem.notFound }
    }

    /// Returns this year and the next, the default first: in June that is the next.
    static func offered(today: Day) -> [PlanningYear] {
        let years: [PlanningYear] = [0, 1].map { PlanningYear(number: PlanningYear(of: today).number + $0) }
        return today.month == 6 ? years.reversed() : years
    }

    var first: Day { Day(year: number, month: 7, day: 1) ?? Day(daysSince1970: 0) }
    var last: Day { Day(year: number + 1, month: 6, day: 30) ?? first }
    var title: String { "\(number)/\(String(number + 1).suffix(2))" }

    /// Returns the day whose teachers and lessons the pages show: today, or the first school day of a coming year.
    func shownDay(_ calendar: SchoolCalendar, today: Day) -> Day { max(today, calendar.firstDay(ofYearWith: first)) }

    /// Returns the links to a page in both years.
    func tabs(_ visit: Visit, address: (PlanningYear) -> String) -> LinkRow {
        let years: [PlanningYear] = Self.offered(today: visit.today).sorted { $0.number < $1.number }
        return LinkRow(visit.tr("School year"), years.map { .init($0.title, address($0), isCurrent: $0 == self) })
    }
}
