import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The fields that say which classes learn in the second shift.
struct ShiftInputs: Inputs {
    let late: Input<[UUID]> = Input.identifier("late").many
    /// The page sends it; without it the shifts hold on all days, which programs rely on.
    let from: Input<Day?> = Input<Day>.holdsFrom.optional
    /// The day whose shifts the page had ticked. Without it every tick counts as the user's choice.
    let shown: Input<Day?> = Input.day("shown").optional
}

/// The fields that give classes another shift or bells of their own.
struct ClassHoursInputs: Inputs {
    let classes: Input<[UUID]> = Input.identifier("class").many
    /// None means every day.
    let weekdays: Input<[Int]> = Input.whole("weekday", in: 1...7).many
    let first: Input<Day> = Input.nearDay("first", .tr("First day"))
    let last: Input<Day?> = Input.day("last", .tr("Last day"), hint: .tr("Leave it empty if there is no end.")).optional
    /// None means the shift that the classes have on those days.
    let shift: Input<Int?> = Input.whole("shift", .tr("Shift"), in: 1...3).optional
    let from: Input<TimeOfDay?> = BellInputs().from
    let to: Input<TimeOfDay?> = BellInputs().to
}

extension SchoolYearForms {
    static let shift: ShiftInputs = ShiftInputs()
    static let classHours: ClassHoursInputs = ClassHoursInputs()
    /// The record of `ClassHours` that is to end.
    static let endedHours: Input<UUID> = Input.identifier("hours")

    /// Saves which classes learn in the second shift.
    func shifts(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        guard let late = reader[Self.shift.late].map({ Set($0) }) else { throw Problem.badRequest }
        let first: Day? = try reader.read(Self.shift.from)
        if first == nil, reader.has(Self.shift.from) { throw FieldErrors(Self.shift.from, visit.tr("Enter a date.")) }
        let shown: Day? = reader[Self.shift.shown]
        return try await save(visit, shift: 2) { school, tx in
            let classes: [ClassRecord] = try Directory.classes(ofSchool: school, in: tx)
            var known: [UUID] = classes.map(\.id)
            guard let first else { return try ShiftChange.replaceAll(late: known.filter(late.contains), school: school, in: tx) }
            if let shown {
                let ringing: SchoolBells = try SchoolBells.of(school: school, in: tx)
                let day: Day = max(first, visit.today)
                let planned: [UUID] = ringing.classesPlannedOtherwise(among: known, late: late, shown: shown, on: day)
                guard planned.isEmpty else {
                    let names: String = classes.filter { planned.contains($0.id) }.map(\.name.text).joined(separator: ", ")
                    throw FieldErrors(
                        Self.shift.from, visit.tr("On this day %@ will be in another shift. The ticks now show that: save again.", names))
                }
                // A change that is dated back leaves the past of the other classes alone.
                let changed: [UUID] = known.filter { late.contains($0) != (ringing.standingShift(of: $0, on: day) == 2) }
                if !changed.isEmpty { known = changed }
            }
            let shifts: [UUID: Int] = Dictionary(known.map { ($0, late.contains($0) ? 2 : 1) }) { $1 }
            try ShiftChange.store(shifts, from: first, today: visit.today, school: school, in: tx)
        }
    }

    /// Takes back the changes of shift that are planned for a coming day.
    func endShiftChange(_ visit: Visit) async throws -> Answer {
        guard let day = Day(try visit.parameter("day")) else { throw Problem.notFound }
        return try await save(visit) { school, tx in
            try tx.execute("delete from shift_change where school_id = \(school) and from_on = \(day) and from_on > \(visit.today)")
        }
    }

    /// Saves the shift and the bells of some classes. The same classes and days, sent again, replace what they had.
    func addClassHours(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let reader: FormReader = try await visit.formReader()
        let inputs: ClassHoursInputs = Self.classHours
        var errors: FieldErrors = FieldErrors()
        let bells: [Int: SchoolBells.Bell] = Self.typedBells(reader, noting: &errors)
        let known: [UUID] = try await database.read { try Directory.classes(ofSchool: school, in: $0).map(\.id) }
        let classes: [UUID] = Set(reader[inputs.classes] ?? []).sorted()
        if classes.isEmpty || !classes.allSatisfy(known.contains) { errors[inputs.classes] = visit.tr("Tick the classes.") }
        if let first = reader[inputs.first], let last = reader[inputs.last], last < first {
            errors[inputs.last] = visit.tr("Not before the first day.")
        }
        let (ticked, first, last, chosen) = try reader.read(inputs.weekdays, inputs.first, inputs.last, inputs.shift, besides: errors)
        let weekdays: [Int] = Set(ticked).sorted()
        if chosen == nil, bells.isEmpty { throw FieldErrors(inputs.shift, visit.tr("Choose a shift, or enter bells of their own.")) }
        let id: UUID = .derived(from: school, "class hours \(classes.map(\.text)) \(weekdays) \(first) \(last?.iso ?? "")")
        _ = try await save(visit) { school, tx in
            let ringing: SchoolBells = try SchoolBells.of(school: school, in: tx)
            guard let shift = chosen ?? ringing.onlyShift(of: classes, on: weekdays, from: first, until: last) else {
                throw FieldErrors(inputs.shift, visit.tr("On these days the classes learn in different shifts. Enter each shift apart."))
            }
            if bells.isEmpty, shift > 1, !ringing.hasBells(ofShift: shift) {
                throw FieldErrors(inputs.shift, visit.tr("This shift has no bells yet. Enter them on the page of the school year."))
            }
            try ClassHours(id: id, classIDs: classes, weekdays: weekdays, first: first, last: last, shift: shift, bells: bells)
                .store(at: school, in: tx)
        }
        return .seeOther(ClassHoursPage.address(school, isSaved: true))
    }

    func endClassHours(_ visit: Visit) async throws -> Answer {
        guard let id = try await visit.formReader()[Self.endedHours] else { throw Problem.badRequest }
        _ = try await save(visit) { school, tx in try ClassHours.end(id, from: visit.today, school: school, in: tx) }
        return .seeOther(ClassHoursPage.address(try visit.uuid("school"), isSaved: true))
    }
}
