import Foundation
import Kernel
import Postgres
import Web

/// The official days off that lie within terms, and about which the school's calendar says nothing yet.
struct PublicHolidays: Sendable, Equatable {
    /// The box beside the terms, which makes them days without lessons.
    struct Offer: Encodable, Sendable, Equatable {
        let label: String
        let isTicked: Bool
    }

    let days: [Day]
    /// Whether none of the terms' days has been entered before.
    private let isOfNewTerms: Bool

    /// - Parameter calendar: as it is stored. Days that have passed in a stored term stay as they were.
    init(within terms: [SchoolCalendar.Term], _ calendar: SchoolCalendar, today: Day) {
        let all: Set<Day> = Set(terms.flatMap { $0.starts...max($0.starts, $0.ends) }.filter(Self.isOff))
        let isStored: (Day) -> Bool = { day in calendar.terms.contains { $0.starts <= day && day <= $0.ends } }
        days = all.filter { calendar.unusual[$0] == nil && ($0 >= today || !isStored($0)) }.sorted()
        isOfNewTerms = !all.contains(where: isStored)
    }

    /// Whether it is a holiday, or a day off moved to a weekday. A Saturday counts, for some classes learn on it.
    static func isOff(_ day: Day) -> Bool {
        day.weekday < 6 ? !day.isWorkingDay : day.weekday == 6 && day.isPublicHoliday
    }

    /// Returns the box, ticked for terms that are only proposed; nil when there are no such days.
    func offer(_ form: FormRenderer) -> Offer? {
        guard !days.isEmpty else { return nil }
        let named: String = days.map { form.visit.format.date($0) }.joined(separator: ", ")
        return Offer(
            label: form.visit.tr("No lessons on public holidays: %@", named),
            isTicked: form.reader.map { $0[SchoolYearForms.term.withHolidays] ?? false } ?? isOfNewTerms)
    }

    func store(at school: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into unusual_day (school_id, day, name)
            select \(school), holiday.day, holiday.name
            from unnest(\(days)::date[], \(days.map(Self.name))::text[]) as holiday (day, name)
            on conflict (school_id, day) do nothing
            """)
    }

    /// The name that families read, as the school's own data are in Russian.
    static func name(of day: Day) -> String {
        guard day.isPublicHoliday else { return "Выходной за праздник" }
        return switch day.month {
        case 1: "Новогодние каникулы"
        case 2: "День защитника Отечества"
        case 3: "Международный женский день"
        case 5: day.day == 1 ? "Праздник Весны и Труда" : "День Победы"
        case 6: "День России"
        default: "День народного единства"
        }
    }
}
