import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Where the deputy head gives classes another shift or bells of their own, by weekday and dates.
struct ClassHoursPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let id: String
        let title: String
        let detail: String
        /// Whether it holds today or later, and so can be ended.
        let mayEnd: Bool
    }

    struct Box: Encodable, Sendable, Equatable {
        let name: String
        let value: String
        let title: String
        let isTicked: Bool
    }

    static let template: String = "school-year/class-hours"
    let title: String
    let section: String = "timetable"
    let address: String
    let schoolYear: String
    let saved: String?
    /// The records of this school year and later ones, the newest first.
    let rows: [Row]
    let classes: [Box]
    let wrongClasses: String?
    let weekdays: [Box]
    let wrongWeekdays: String?
    let fields: [Field]
    let bells: [SchoolYearPage.Line]
    let areBellsOpen: Bool
}

extension ClassHoursPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school: UUID = try visit.uuid("school")
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let (timetable, records): (SchoolTimetable, [ClassRecord]) = try await database.read { tx in
            (try SchoolTimetable.of(school: school, in: tx), try Directory.classes(ofSchool: school, in: tx))
        }
        let inputs: ClassHoursInputs = SchoolYearForms.classHours
        title = visit.tr("Shifts and bells of single classes")
        address = Self.address(school)
        schoolYear = Routes.address("/journal/schools/{school}/school-year", school)
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        let begin: Day = min(visit.today, timetable.calendar.firstDay(ofYearWith: visit.today))
        rows = timetable.ringing.classHours.filter { begin <= $0.last ?? begin }.reversed().map { hours in
            Row(
                id: hours.id.text, title: hours.names(among: records), detail: hours.words(visit),
                mayEnd: visit.today <= hours.last ?? visit.today)
        }
        let chosen: [UUID] = form.reader?[inputs.classes] ?? []
        classes = records.map { Box(name: inputs.classes.name, value: $0.id.text, title: $0.name.text, isTicked: chosen.contains($0.id)) }
        wrongClasses = form.errors[inputs.classes]
        let ticked: [Int] = form.reader?[inputs.weekdays] ?? []
        weekdays = (1...6).map {
            Box(name: inputs.weekdays.name, value: "\($0)", title: visit.format.weekday(number: $0), isTicked: ticked.contains($0))
        }
        wrongWeekdays = form.errors[inputs.weekdays]
        let shifts: [(value: Int?, title: String)] = Set(timetable.ringing.plans.keys.map(\.shift) + [1, 2]).sorted().map {
            ($0, visit.tr("Shift %@", $0))
        }
        fields = [
            form.field(inputs.first, visit.today), form.field(inputs.last),
            form.field(inputs.shift, among: shifts, blank: visit.tr("their usual shift")),
        ]
        bells = (0...max(7, timetable.numbers.max() ?? 0)).filter { $0 > 0 || timetable.numbers.contains(0) }.map { number in
            SchoolYearPage.Line(
                title: visit.tr("lesson %@", number), fields: [form.field(inputs.from.row(number)), form.field(inputs.to.row(number))])
        }
        areBellsOpen = bells.contains { $0.fields.contains { !$0.value.isEmpty } }
    }

    static func address(_ school: UUID, isSaved: Bool = false) -> String {
        Routes.address("/journal/schools/{school}/school-year/class-hours", school, query: ["saved": isSaved ? 1 : nil])
    }
}

extension ClassHours {
    func names(among classes: [ClassRecord]) -> String {
        let known: [String] = classes.filter { classIDs.contains($0.id) }.map(\.name.text)
        return known.isEmpty ? "…" : known.joined(separator: ", ")
    }

    /// Returns the shift, the days and the bells: `2-я смена; среда; с 1 сентября; 1. 14:00–14:35`.
    fileprivate func words(_ visit: Visit) -> String {
        let format: Format = visit.format
        let times: [String] = bells.sorted { $0.key < $1.key }.map { "\($0.key).\u{A0}\($0.value.starts.text)–\($0.value.ends.text)" }
        return [
            visit.tr("Shift %@", shift),
            weekdays.isEmpty ? visit.tr("every day") : weekdays.map { format.weekday(number: $0) }.joined(separator: ", "),
            last.map { format.days(first, $0) } ?? visit.tr("from %@ on", format.date(first)),
            times.joined(separator: ", "),
        ].filter { !$0.isEmpty }.joined(separator: "; ")
    }
}
