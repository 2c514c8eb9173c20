import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Where the deputy head says on which weekdays the classes without a timetable learn, and when they usually begin (BS-3).
struct ClassRoutinesPage: Page {
    /// Classes that have the same week.
    struct Row: Encodable, Sendable, Equatable {
        let title: String
        let detail: String
    }

    /// The entries that begin on one coming day.
    struct Planned: Encodable, Sendable, Equatable {
        let heading: String
        let rows: [Row]
        let cancellation: String
    }

    static let template: String = "school-year/class-days"
    let title: String
    let section: String = "timetable"
    let address: String
    let schoolYear: String
    let saved: String?
    /// What holds today.
    let rows: [Row]
    let planned: [Planned]
    let classes: [ClassHoursPage.Box]
    let wrongClasses: String?
    let weekdays: [ClassHoursPage.Box]
    let wrongWeekdays: String?
    let fields: [Field]
}

extension ClassRoutinesPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school: UUID = try visit.uuid("school")
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let snapshot: TimetableSnapshot = try await database.read { try TimetableSnapshot.of(school: school, in: $0) }
        let records: [ClassRecord] = snapshot.days.classes.filter { !$0.hasEnded }
        let days: SchoolDays = snapshot.timetable().schoolDays
        let entries: [EnteredRoutine] = snapshot.days.enteredRoutines
        let inputs: RoutineInputs = SchoolYearForms.routine
        let today: Day = visit.today
        title = visit.tr("School days of classes")
        address = Self.address(school)
        schoolYear = Routes.address("/journal/schools/{school}/school-year", school)
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        rows = Self.rows(records) { id in
            guard let routine = days.routine(of: id, on: today) else { return visit.tr("by the timetable") }
            let words: String = routine.words(visit)
            return entries.contains { $0.classID == id && $0.first <= today } ? words : visit.tr("not entered, so %@", words)
        }
        planned = Set(entries.map(\.first)).filter { today < $0 }.sorted().map { day in
            Planned(
                heading: visit.tr("Planned for %@", visit.format.date(day)),
                rows: Self.rows(records) { id in
                    entries.first { $0.classID == id && $0.first == day }.map {
                        ClassRoutine(classID: id, weekdays: $0.weekdays, start: $0.start).words(visit)
                    }
                }, cancellation: Routes.address("/journal/schools/{school}/school-year/class-days/{day}/end", school, day))
        }
        // An untouched form offers the classes that still wait for their entry.
        let waiting: [UUID] = records.map(\.id).filter { id in
            days.routine(of: id, on: today) != nil && !entries.contains { $0.classID == id }
        }
        let chosen: [UUID] = form.reader.map { $0[inputs.classes] ?? [] } ?? waiting
        classes = records.map {
            ClassHoursPage.Box(name: inputs.classes.name, value: $0.id.text, title: $0.name.text, isTicked: chosen.contains($0.id))
        }
        wrongClasses = form.errors[inputs.classes]
        let ticked: [Int] = form.reader.map { $0[inputs.weekdays] ?? [] } ?? EnteredRoutine.usualWeekdays
        weekdays = (1...7).map {
            ClassHoursPage.Box(
                name: inputs.weekdays.name, value: "\($0)", title: visit.format.weekday(number: $0), isTicked: ticked.contains($0))
        }
        wrongWeekdays = form.errors[inputs.weekdays]
        fields = [form.field(inputs.start), form.field(inputs.first, today)]
    }

    static func address(_ school: UUID, isSaved: Bool = false) -> String {
        Routes.address("/journal/schools/{school}/school-year/class-days", school, query: ["saved": isSaved ? 1 : nil])
    }

    /// Lists the classes with equal details together, and leaves out those without any.
    private static func rows(_ classes: [ClassRecord], detail: (UUID) -> String?) -> [Row] {
        let details: [String?] = classes.map { detail($0.id) }
        return details.compactMap(\.self).withoutRepeats.map { text in
            Row(title: zip(classes, details).filter { $1 == text }.map(\.0.name.text).joined(separator: ", "), detail: text)
        }
    }
}

extension ClassRoutine {
    /// Returns the weekdays and the start: `понедельник — пятница; начало в 8:30`.
    func words(_ visit: Visit) -> String {
        let names: [String] = weekdays.map { visit.format.weekday(number: $0) }
        let isRun: Bool = names.count > 2 && zip(weekdays, weekdays.dropFirst()).allSatisfy { $0 + 1 == $1 }
        let days: String = isRun ? "\(names[0]) — \(names[names.count - 1])" : names.joined(separator: ", ")
        return start.map { visit.tr("%@; the day begins at %@", days, $0.text) } ?? days
    }
}
